// Commands that pass text on line by line: cat, tee, wc, cut, tr and their relatives.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// "1,3-5,7-" as a test for one position.
class Positions {
 public:
  explicit Positions(const std::string& list) {
    for (auto part : split(list, ',')) {
      auto dash = part.find('-');
      std::int64_t from = std::max<std::int64_t>(whole_number(part.substr(0, dash)), 1), to = from;
      if (dash != std::string_view::npos)
        to = dash + 1 == part.size() ? INT64_MAX : whole_number(part.substr(dash + 1));
      ranges_.emplace_back(from, to);
    }
  }
  bool contains(std::size_t position) const {
    auto at = static_cast<std::int64_t>(position);
    return std::ranges::any_of(ranges_, [&](const auto& range) { return range.first <= at && at <= range.second; });
  }

 private:
  std::vector<std::pair<std::int64_t, std::int64_t>> ranges_;
};

// "a-z\n[:digit:]" with each of its signs.
std::string signs_of_set(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 12> kClasses = {
      {{"[:upper:]", "A-Z"},
       {"[:lower:]", "a-z"},
       {"[:digit:]", "0-9"},
       {"[:blank:]", "\t "},
       {"[:print:]", " -~"},
       {"[:graph:]", "!-~"},
       {"[:xdigit:]", "0-9A-Fa-f"},
       {"[:cntrl:]", "\\0-\\37\\177"},
       {"[:alpha:]", "A-Za-z"},
       {"[:alnum:]", "0-9A-Za-z"},
       {"[:space:]", "\t-\r "},
       {"[:punct:]", "!-/:-@[-`{-~"}}};
  std::string plain, result;
  while (!text.empty()) {
    const auto* known = std::ranges::find_if(kClasses, [&](const auto& one) { return text.starts_with(one.first); });
    bool is_class = known != kClasses.end();
    plain += is_class ? known->second : text.substr(0, 1);
    text.remove_prefix(is_class ? known->first.size() : 1);
  }
  plain = with_escapes(plain, true).text;
  for (std::size_t i = 0; i < plain.size(); ++i) {
    bool is_range = i + 2 < plain.size() && plain[i + 1] == '-';
    auto from = static_cast<unsigned char>(plain[i]), to = is_range ? static_cast<unsigned char>(plain[i + 2]) : from;
    for (int c = from; c <= to; ++c) result += static_cast<char>(c);
    if (is_range) i += 2;
  }
  return result;
}

// "[x*]", "[x*3]" or "[=x=]"
bool has_repeat_or_equivalence(std::string_view set) {
  const std::string plain = with_escapes(std::string(set), true).text;
  for (auto at = plain.find('['); at != plain.npos && at + 3 < plain.size(); at = plain.find('[', at + 1)) {
    const std::string_view rest = std::string_view(plain).substr(at + 1);
    if (rest[1] == '*' && rest.find(']', 2) == rest.find_first_not_of("0123456789", 2) && rest.contains(']'))
      return true;
    if (rest[0] == '=' && rest.substr(2).starts_with("=]")) return true;
  }
  return false;
}

std::string with_visible_controls(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const char low = static_cast<char>(c & 0x7f);
    if (low != c) out += "M-";
    out += (low < ' ' && c != '\t') || low == 0x7f ? std::string{'^', static_cast<char>(low ^ 0x40)} : std::string{low};
  }
  return out;
}

}  // namespace

int play_cat(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  int number = 0;
  bool was_empty = false;
  const auto has_any = [&](std::string_view letters) {
    return std::ranges::any_of(letters, [&](char c) { return options.has(c); });
  };
  if (options.options.empty())
    return for_each_input(shell, line, options.operands, [&](Stream& stream) { print_stream(shell, stream); });
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool has_end) {
    if (std::exchange(was_empty, text.empty()) && text.empty() && options.has('s')) return;
    if (has_any("Avet")) text = with_visible_controls(text);
    if (has_any("ATt")) text = fmt::format("{}", fmt::join(split(text, '\t'), "^I"));
    if (options.has('b') ? !text.empty() : options.has('n')) text = fmt::format("{:6}\t{}", ++number, text);
    if (has_end) text += has_any("AEe") ? "$\n" : "\n";
    shell.print(text);
  });
}

int play_tee(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  if (options.has('i')) shell.process().ignored.set(SIGINT);
  int status = 0;
  std::vector<StreamPointer> files;
  for (const auto& file : options.operands) {
    if (auto stream = shell.open(file, options.has('a') ? Process::Open::kAppend : Process::Open::kTruncate)) {
      files.push_back(*stream);
    } else {
      status = shell.fail(fmt::format("{}: {}: {}", line[0], file, stream.error()));
    }
  }
  for (;;) {
    const auto piece = shell.process().read(*shell.input());
    if (!piece || piece->empty()) return status;
    shell.print(*piece);
    for (const auto& file : files) shell.write(*file, *piece);
  }
}

int play_wc(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  struct Count {
    std::size_t lines = 0, words = 0, bytes = 0, longest = 0;
    std::string name;
  };
  std::vector<Count> counts;
  int status = 0;
  const bool needs_only_size = options.options.size() == 1 && options.has('c');
  for (const auto& file : options.operands.empty() ? Words{"-"} : options.operands) {
    status |= for_each_input(shell, line, {file}, [&](Stream& stream) {
      Count& count = counts.emplace_back(Count{.name = options.operands.empty() ? "" : file});
      bool is_in_word = false;
      std::size_t length = 0;
      for (std::string piece; !(piece = shell.read(stream)).empty();) {
        count.bytes += piece.size();
        if (needs_only_size) continue;
        shell.scan(piece.size() / 2);
        for (char c : std::string_view(piece)) {
          count.words += !is_space(c) && !is_in_word;
          is_in_word = !is_space(c);
          length = c == '\n' ? 0 : length + 1;
          count.longest = std::max(count.longest, length);
          count.lines += c == '\n';
        }
      }
    });
  }
  if (options.operands.size() > 1) {
    Count total;
    total.name = "total";
    for (const auto& one : counts) {
      total.lines += one.lines;
      total.words += one.words;
      total.bytes += one.bytes;
      total.longest = std::max(total.longest, one.longest);
    }
    counts.push_back(std::move(total));
  }
  bool is_all = options.options.empty();
  bool is_single = options.options.size() == 1 && options.operands.size() < 2;
  std::size_t width = options.operands.empty() ? 7 : counts.empty() ? 1 : std::to_string(counts.back().bytes).size();
  if (shell.has_busybox()) width = 9;
  if (is_single) width = 1;
  for (const auto& count : counts) {
    std::string row;
    auto show = [&](bool is_wanted, std::size_t number) {
      if (is_wanted) row += fmt::format("{}{:>{}}", row.empty() ? "" : " ", number, width);
    };
    show(is_all || options.has('l'), count.lines);
    show(is_all || options.has('w'), count.words);
    show(is_all || options.has('c') || options.has('m'), count.bytes);
    show(options.has('L'), count.longest);
    shell.print(row + (count.name.empty() ? "" : " " + count.name) + "\n");
  }
  return status;
}

int play_tac(Shell& shell, const Words& line) {
  Words rows;
  int status = for_each_line(shell, line, CommandLine(shell, line).operands, [&](std::string&& text, bool has_end) {
    shell.use_memory(sizeof text + text.size());
    rows.push_back(std::move(text) + (has_end ? "\n" : ""));
  });
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) shell.print(*row);
  return status;
}

int play_rev(Shell& shell, const Words& line) {
  return for_each_line(shell, line, CommandLine(shell, line).operands, [&](std::string&& text, bool has_end) {
    std::ranges::reverse(text);
    shell.print(text + (has_end ? "\n" : ""));
  });
}

int play_fold(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  auto width = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(options.value('w', "80")), 1));
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool has_end) {
    constexpr std::size_t kTabWidth = 8;
    std::string rows;
    std::size_t column = 0;
    for (const char c : text) {
      const auto after = [&](std::size_t at) {
        return at + (c == '\t' && !options.has('b') ? kTabWidth - at % kTabWidth : 1);
      };
      if (column > 0 && after(column) > width) {
        rows += '\n';
        column = 0;
      }
      column = after(column);
      rows += c;
    }
    shell.print(rows + (has_end ? "\n" : ""));
  });
}

int play_nl(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  auto number = static_cast<std::int64_t>(byte_count(options.value('v', "1"))) - 1;
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool /*has_end*/) {
    bool is_numbered = !text.empty() || options.value('b') == "a";
    shell.print(
        is_numbered
            ? fmt::format("{:>{}}{}{}\n", ++number, std::min(byte_count(options.value('w', "6")), kPipeBytes),
                          options.value('s', "\t"), text)
            : std::string(std::min(byte_count(options.value('w', "6")), kPipeBytes) + options.value('s', "\t").size(),
                          ' ') +
                  "\n");
  });
}

int play_cut(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  bool is_by_field = options.has('f');
  std::string list = options.value(is_by_field ? 'f' : options.has('c') ? 'c' : 'b');
  if (list.empty()) return shell.fail("cut: you must specify a list of bytes, characters, or fields");
  Positions positions(list);
  std::string delimiter = options.value('d', "\t").substr(0, 1);
  std::string joint = options.has('o') ? options.value('o') : delimiter;
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool /*has_end*/) {
    auto is_wanted = [&](std::size_t position) {
      return shell.scan(list.size() + joint.size()), positions.contains(position) != options.has('C');
    };
    std::string result;
    if (!is_by_field) {
      for (std::size_t i = 0; i < text.size(); ++i) {
        if (is_wanted(i + 1)) result += text[i];
      }
    } else if (!text.contains(delimiter)) {
      if (options.has('s')) return;
      result = std::move(text);
    } else {
      auto parts = split(text, delimiter.empty() ? '\t' : delimiter[0]);
      bool is_first = true;
      for (std::size_t i = 0; i < parts.size(); ++i) {
        if (!is_wanted(i + 1)) continue;
        if (!std::exchange(is_first, false)) result += joint;
        result += parts[i];
        shell.set_memory(result.size());
      }
    }
    shell.print(result + "\n");
  });
}

int play_tr(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  if (options.operands.size() < (options.has('d') || options.has('s') ? 1 : 2))
    return shell.fail(line[0] + ": missing operand");
  if (!shell.has_busybox() && std::ranges::any_of(options.operands, has_repeat_or_equivalence))
    refuse_unknown(shell, "tr", "a set with [CHAR*COUNT] or [=CHAR=]");
  std::string from = signs_of_set(options.operands[0]);
  std::string to = options.operands.size() > 1 ? signs_of_set(options.operands[1]) : "";
  if (options.has('c') || options.has('C')) {
    std::string others;
    for (int c = 0; c < 256; ++c) {
      if (!from.contains(static_cast<char>(c))) others += static_cast<char>(c);
    }
    from = std::move(others);
  }
  struct Rule {
    char becomes = 0;
    bool is_deleted = false, is_squeezed = false;
  } rules[256];
  auto rule = [&](char c) -> Rule& { return rules[static_cast<unsigned char>(c)]; };
  for (int c = 0; c < 256; ++c) rules[c].becomes = static_cast<char>(c);
  for (std::size_t i = 0; i < from.size(); ++i)
    rule(from[i]) = {to.empty() ? from[i] : to[std::min(i, to.size() - 1)], options.has('d')};
  for (char c : to.empty() ? from : to) rule(c).is_squeezed = options.has('s');
  int last = 256;
  for (std::string piece; !(piece = shell.read(*shell.input())).empty();) {
    shell.scan(piece.size() / 2);
    char* end = piece.data();
    for (char c : std::string_view(piece)) {
      const Rule& own = rule(c);
      if (!own.is_deleted && !(own.becomes == last && rule(own.becomes).is_squeezed)) last = *end++ = own.becomes;
    }
    shell.print(std::string_view(piece.data(), end));
  }
  return 0;
}

int play_paste(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  std::string delimiter = with_escapes(options.value('d', "\t"), true).text;
  Words files = options.operands;
  if (files.empty()) files.emplace_back("-");
  std::vector<StreamPointer> columns;
  for (const auto& file : files) {
    columns.push_back(file == "-" ? shell.input() : shell.open(file).value_or(nullptr));
    if (!columns.back()) return report_missing(shell, line, file);
    shell.use_memory(kPipeBytes);
  }
  auto next = [&](std::size_t i) {
    auto row = shell.read_line(*columns[i]);
    if (row && row->ends_with('\n')) row->pop_back();
    return row;
  };
  auto joint = [&](std::size_t i) { return delimiter.empty() ? "" : delimiter.substr(i % delimiter.size(), 1); };
  if (options.has('s')) {
    for (std::size_t i = 0; i < files.size(); ++i) {
      shell.print(next(i).value_or(""));
      for (std::size_t count = 0; auto row = next(i); ++count) shell.print(joint(count) + *row);
      shell.print("\n");
    }
    return 0;
  }
  while (shell.is_live()) {
    std::string whole;
    bool is_over = true;
    for (std::size_t i = 0; i < files.size(); ++i) {
      auto row = next(i);
      is_over &= !row;
      whole += (i > 0 ? joint(i - 1) : "") + row.value_or("");
      shell.set_memory(whole.size());
    }
    if (is_over) break;
    shell.print(whole + "\n");
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
