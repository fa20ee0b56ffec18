// Commands that print what their arguments say: echo, printf, seq, and texts in another notation.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "kubelet-sim/shell/commands/commands.hpp"
#include "kubelet-sim/shell/commands/text_format.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim {

int play_echo(Shell& shell, const Words& line) {
  bool is_dash = shell.kind() == ShellKind::kDash, has_end = true, has_escapes = is_dash;
  std::size_t first = 1;
  for (; first < line.size(); ++first) {
    const std::string& word = line[first];
    bool is_option =
        word.size() > 1 && word[0] == '-' && word.find_first_not_of(is_dash ? "n" : "neE", 1) == std::string::npos;
    if (!is_option || (is_dash && (first > 1 || word != "-n"))) break;
    has_end = has_end && !word.contains('n');
    has_escapes = is_dash || (has_escapes || word.contains('e'));
  }
  std::string text;
  for (std::size_t i = first; i < line.size(); ++i) text += (i == first ? "" : " ") + line[i];
  if (has_escapes) {
    auto unescaped = with_escapes(text, false);
    text = std::move(unescaped.text);
    has_end = has_end && !unescaped.has_stop;
  }
  shell.print(text + (has_end ? "\n" : ""));
  return 0;
}

int play_printf(Shell& shell, const Words& line) {
  std::size_t first = line.size() > 1 && line[1] == "--" ? 2 : 1;
  if (line.size() <= first) return shell.fail("printf: usage: printf format [arg ...]", 2);
  auto result = format_text(line[first], {line.begin() + static_cast<std::ptrdiff_t>(first) + 1, line.end()});
  shell.print(result.text);
  return result.error.empty() ? 0 : shell.fail("printf: " + result.error);
}

int play_seq(Shell& shell, const Words& line) {
  constexpr double kMost = 1'000'000, kMostFormatted = 50'000;  // numbers
  Words numbers;
  std::string separator = "\n";
  bool has_width = false;
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (line[i].starts_with("-s") && (line[i].size() > 2 || i + 1 < line.size())) {
      separator = line[i].size() > 2 ? line[i].substr(2) : line[i + 1];
      if (line[i].size() == 2) ++i;
    } else if (line[i] == "-w") {
      has_width = true;
    } else {
      numbers.push_back(line[i]);
    }
  }
  std::size_t digits = 0;
  std::vector<double> values;
  for (const auto& number : numbers) {
    char* end = nullptr;
    values.push_back(std::strtod(number.c_str(), &end));
    if (*end != '\0' || number.empty()) {
      return shell.fail(fmt::format("seq: invalid floating point argument: '{}'", number));
    }
    if (auto dot = number.find('.'); dot != std::string::npos) digits = std::max(digits, number.size() - dot - 1);
  }
  if (values.empty()) return shell.fail("seq: missing operand");
  double from = values.size() > 1 ? values[0] : 1, step = values.size() > 2 ? values[1] : 1, to = values.back();
  if (step == 0) return shell.fail("seq: invalid Zero increment value: '0'");
  std::string text;
  std::size_t width =
      has_width ? std::max(fmt::format("{:.{}f}", from, digits).size(), fmt::format("{:.{}f}", to, digits).size()) : 0;
  bool is_plain = digits == 0 && width == 0;
  double count = std::min(std::floor((to - from) / step + 1e-9), is_plain ? kMost : kMostFormatted);
  for (double i = 0; i <= count; ++i) {
    if (i > 0) text += separator;
    double value = from + i * step;
    if (is_plain && std::abs(value) < 1e15) {
      text += std::to_string(static_cast<std::int64_t>(value));
    } else {
      text += fmt::format("{:0{}.{}f}", value, width, std::min<std::size_t>(digits, 20));
    }
  }
  if (!text.empty()) shell.print(text + "\n");
  return 0;
}

int play_yes(Shell& shell, const Words& line) {
  constexpr int kShown = 10'000;
  std::string row = line.size() > 1 ? line[1] : "y", text;
  for (std::size_t i = 2; i < line.size(); ++i) row += " " + line[i];
  for (int i = 0; i < kShown && text.size() < 1 << 16; ++i) text += row + "\n";
  for (;;) shell.print(text);
}

int play_basename(Shell& shell, const Words& line) {
  CommandLine options(line, "s");
  if (options.operands.empty()) return shell.fail("basename: missing operand");
  std::string end = options.has('s') ? options.value('s') : options.operands.size() == 2 ? options.operands[1] : "";
  bool is_all = options.has('a') || options.has('s');
  for (std::size_t i = 0; i < (is_all ? options.operands.size() : 1); ++i) {
    std::string path = options.operands[i];
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    std::string name(path == "/" ? "/" : base_name(path));
    if (name.size() > end.size() && name.ends_with(end)) name.resize(name.size() - end.size());
    shell.print(name + "\n");
  }
  return 0;
}

int play_dirname(Shell& shell, const Words& line) {
  if (line.size() < 2) return shell.fail("dirname: missing operand");
  for (std::size_t i = 1; i < line.size(); ++i) {
    std::string path = line[i];
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    auto slash = path.rfind('/');
    path = slash == std::string::npos ? "." : path.substr(0, std::max<std::size_t>(slash, 1));
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    shell.print(path + "\n");
  }
  return 0;
}

int play_base64(Shell& shell, const Words& line) {
  CommandLine options(line, "w");
  std::string text;
  int status = for_each_line(shell, line, options.operands,
                             [&](std::string&& row, bool has_end) { text += row + (has_end ? "\n" : ""); });
  if (!shell.is_live()) return status;
  if (options.has('d') || options.has('D')) {
    auto decoded = crypto::base64_decode(text);
    if (!decoded) return shell.fail("base64: invalid input");
    shell.print(*decoded);
    return status;
  }
  std::string encoded = crypto::base64_encode(text);
  auto width = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(options.value('w', "76")), 0));
  if (width == 0) {
    shell.print(encoded);
    return status;
  }
  std::string rows;
  for (std::size_t i = 0; i < encoded.size(); i += width) rows += encoded.substr(i, width) + "\n";
  shell.print(rows);
  return status;
}

}  // namespace kubeloop::kubelet_sim
