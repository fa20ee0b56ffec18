// grep, egrep and fgrep: print each matching line as soon as it arrives, and read no further than they must.
#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class LineSearch {
 public:
  LineSearch(Shell& shell, const CommandLine& options, const std::string& patterns, bool is_extended, bool is_fixed)
      : is_whole_line_(options.has('x')), is_word_(options.has('w')) {
    for (auto one : split(patterns, '\n')) {
      std::string text(one);
      if (is_fixed) {
        std::string escaped;
        for (char c : text) escaped += (std::string_view(".[]*^$\\").contains(c) ? "\\" : "") + std::string(1, c);
        text = std::move(escaped);
      }
      auto expression = options.has('P') ? RegularExpression::parse_perl(is_whole_line_ ? "^(?:" + text + ")$" : text,
                                                                         options.has('i'), &shell.process())
                                         : RegularExpression::parse(text, is_extended && !is_fixed, options.has('i'),
                                                                    &shell.process());
      is_valid &= expression.has_value();
      if (expression) expressions_.push_back(std::move(*expression));
    }
  }

  // The first match at or after `from`.
  std::optional<RegularExpression::Range> find(const std::string& text, std::size_t from = 0) const {
    std::optional<RegularExpression::Range> best;
    for (const auto& expression : expressions_) {
      for (std::size_t at = from; at <= text.size();) {
        auto found = expression.find(text, at);
        if (found.empty()) break;
        if (is_accepted(text, found[0])) {
          if (!best || found[0].from < best->from) best = found[0];
          break;
        }
        at = found[0].from + 1;
      }
    }
    return best;
  }

  bool is_valid = true;

 private:
  bool is_accepted(const std::string& text, const RegularExpression::Range& range) const {
    if (is_whole_line_) return range.from == 0 && range.to == text.size();
    return !is_word_ || ((range.from == 0 || !is_name_character(text[range.from - 1])) &&
                         (range.to == text.size() || !is_name_character(text[range.to])));
  }

  std::vector<RegularExpression> expressions_;
  bool is_whole_line_, is_word_;
};

// Prints the selected lines of one file, with their context.
struct GrepOutput {
  void show(std::size_t number, const std::string& text, char sign) {
    const bool has_gap = std::exchange(has_shown, true) && (last_shown == 0 || number > last_shown + 1);
    if (before + after > 0 && has_gap && !options.has("no-group-separator")) shell.print("--\n");
    last_shown = number;
    shell.print((name.empty() ? "" : name + sign) + (options.has('n') ? std::to_string(number) + sign : "") + text +
                "\n");
  }

  void add(std::size_t number, std::string text, bool is_selected) {
    if (is_selected) {
      for (; !earlier.empty(); earlier.pop_front()) show(number - earlier.size(), earlier.front(), '-');
      bytes = 0;
      shown_until = number + after;
    }
    if (number <= shown_until) return show(number, text, is_selected ? ':' : '-');
    shell.set_memory(bytes += sizeof text + text.size());
    earlier.push_back(std::move(text));
    if (earlier.size() <= before) return;
    bytes -= sizeof text + earlier.front().size();
    earlier.pop_front();
  }

  // Returns how many lines are selected.
  std::size_t read(Stream& stream, const LineSearch& search) {
    const bool is_one_enough = options.has('q') || options.has('l') || options.has('L');
    const std::size_t most = is_one_enough ? 1 : options.has('m') ? byte_count(options.value('m')) : SIZE_MAX;
    std::size_t count = 0;
    for (std::size_t number = 1; count < most || number <= shown_until; ++number) {
      auto text = shell.read_line(stream);
      if (!text) break;
      if (text->ends_with('\n')) text->pop_back();
      auto found = search.find(*text);
      const bool is_selected = count < most && found.has_value() != options.has('v');
      count += is_selected;
      if (is_one_enough || options.has('c')) continue;
      if (!options.has('o')) add(number, *text, is_selected);
      for (; options.has('o') && is_selected && found;
           found = search.find(*text, std::max(found->to, found->from + 1))) {
        if (found->to > found->from) show(number, text->substr(found->from, found->to - found->from), ':');
      }
    }
    if (options.has('c') && !is_one_enough) shell.print(fmt::format("{}{}\n", name.empty() ? "" : name + ":", count));
    return count;
  }

  Shell& shell;
  const CommandLine& options;
  bool& has_shown;   // also of earlier files
  std::string name;  // empty: it is not printed
  std::size_t before = byte_count(options.value('B', options.value('C')));
  std::size_t after = byte_count(options.value('A', options.value('C')));
  std::deque<std::string> earlier;
  std::size_t bytes = 0, last_shown = 0, shown_until = 0;
};

}  // namespace

int play_grep(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  Words files = options.operands;
  std::string patterns;
  for (const auto& one : options.values('e')) patterns += one + "\n";
  for (const auto& file : options.values('f')) {
    const auto add = [&](std::string&& text, bool /*has_end*/) {
      shell.use_memory(text.size() + 1);
      patterns += text + "\n";
    };
    if (for_each_line(shell, line, {file}, add) != 0) return 2;
  }
  if (patterns.ends_with('\n')) patterns.pop_back();
  if (!options.has('e') && !options.has('f')) {
    if (files.empty()) return shell.fail("Usage: grep [OPTION]... PATTERNS [FILE]...", 2);
    patterns = files[0];
    files.erase(files.begin());
  }
  shell.use_memory(patterns.size() * kTreeBytes);
  const LineSearch search(shell, options, patterns, options.has('E') || base_name(line[0]) == "egrep",
                          options.has('F') || base_name(line[0]) == "fgrep");
  if (!search.is_valid)
    return shell.fail(
        line[0] + ": Invalid regular expression" + (options.has('P') ? ", or one that is not simulated" : ""), 2);
  if (options.has('s')) shell.process().streams[2] = nullptr;
  const bool is_deep = options.has('r') || options.has('R');
  bool has_shown = false, is_found = false, has_error = false;
  auto is_named = [&](std::string_view option, const std::string& path) {
    return std::ranges::any_of(options.values(option), [&](const auto& one) {
      return matches_pattern(one, base_name(path), &shell.process());
    });
  };
  auto read = [&](const std::string& path, bool has_name) {
    if (path != "-" && (is_named("exclude", path) || (options.has("include") && !is_named("include", path)))) return;
    if (const auto file = options.has('I') ? shell.find_file(path) : nullptr; file && file->text().contains('\0'))
      return;
    has_error |=
        0 != for_each_input(shell, line, {path}, [&](Stream& stream) {
          const std::string name = path == "-" ? "(standard input)" : path;
          const auto count =
              GrepOutput{shell, options, has_shown, has_name && !options.has('h') ? name : ""}.read(stream, search);
          is_found |= count > 0 || stream.is_unknown();  // what nobody knows is assumed to match
          if (is_found && options.has('q')) shell.process().exit(0);
          if (options.has(count > 0 ? 'l' : 'L')) shell.print(name + "\n");
        });
  };
  auto visit = [&](const std::string& path, File& file, int depth) {
    if (file.kind == File::Kind::kRegular) read(files.empty() ? path.substr(2) : path, true);
    return depth == 0 || !is_named("exclude-dir", path);
  };
  for (const auto& path : files.empty() ? Words{is_deep ? "." : "-"} : files) {
    if (!is_deep || !shell.has_folder(path))
      read(path, files.size() > 1 || options.has('H'));
    else if (!walk_files(shell, line[0], path_below(path, ""), visit, nullptr, options.has('R')))
      has_error = true;
  }
  return has_error ? 2 : is_found ? 0 : 1;
}

}  // namespace kubeloop::kubelet_sim
