// grep and its relatives.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/shell/commands/commands.hpp"
#include "kubelet-sim/shell/patterns.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class LineSearch {
 public:
  LineSearch(const CommandLine& options, const std::string& patterns, bool is_extended, bool is_fixed)
      : is_whole_line_(options.has('x')), is_word_(options.has('w')) {
    for (auto one : split(patterns, '\n')) {
      std::string text(one);
      if (is_fixed) {
        std::string escaped;
        for (char c : text) escaped += (std::string_view(".[]*^$\\").contains(c) ? "\\" : "") + std::string(1, c);
        text = std::move(escaped);
      }
      auto expression = RegularExpression::parse(text, is_extended && !is_fixed, options.has('i') || options.has('y'));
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

void add_files_below(const Shell& shell, const std::string& path, Words& out) {
  constexpr std::size_t kMost = 1000;
  if (!shell.has_folder(path)) return out.push_back(path);
  for (const auto& name : shell.names_in(path)) {
    if (out.size() < kMost) add_files_below(shell, path.ends_with('/') ? path + name : path + "/" + name, out);
  }
}

}  // namespace

int play_grep(Shell& shell, const Words& line) {
  CommandLine options(line, "emABCf");
  Words files = options.operands;
  std::string patterns;
  for (auto [one, end] = options.options.equal_range('e'); one != end; ++one) patterns += one->second + "\n";
  if (!patterns.empty()) {
    patterns.pop_back();
  } else if (!files.empty()) {
    patterns = files[0];
    files.erase(files.begin());
  } else {
    return shell.fail("Usage: grep [OPTION]... PATTERNS [FILE]...", 2);
  }
  bool is_fixed = options.has('F') || base_name(line[0]) == "fgrep";
  LineSearch search(options, patterns, options.has('E') || options.has('P') || base_name(line[0]) == "egrep", is_fixed);
  if (!search.is_valid) return shell.fail(line[0] + ": Invalid regular expression", 2);
  bool is_deep = options.has('r') || options.has('R');
  if (is_deep) {
    Words all;
    for (const auto& file : files.empty() ? Words{"."} : files) add_files_below(shell, file, all);
    files = std::move(all);
  }
  bool has_names = (files.size() > 1 || is_deep || options.has('H')) && !options.has('h');
  bool is_quiet = options.has('q'), is_listing = options.has('l') || options.has('L');
  std::int64_t most = options.has('m') ? whole_number(options.value('m')) : INT64_MAX;
  std::int64_t after = whole_number(options.value('A', options.value('C', "0")));
  auto before =
      static_cast<std::size_t>(std::max<std::int64_t>(whole_number(options.value('B', options.value('C', "0"))), 0));
  bool has_context = after > 0 || before > 0, is_found = false;
  int status = 0;
  if (files.empty()) files.emplace_back("-");
  for (const auto& file : files) {
    std::int64_t count = 0, number = 0, last_shown = 0, left = 0;
    Words earlier;
    auto show = [&](std::int64_t at, const std::string& text, char sign) {
      if (has_context && last_shown > 0 && at > last_shown + 1) shell.print("--\n");
      last_shown = at;
      shell.print((has_names ? file + sign : "") + (options.has('n') ? fmt::format("{}{}", at, sign) : "") + text +
                  "\n");
    };
    status = std::max(status, for_each_line(shell, line, {file}, [&](std::string&& text, bool /*has_end*/) {
                        ++number;
                        if (count >= most || (is_quiet && count > 0)) return;
                        auto found = search.find(text);
                        if (found.has_value() == options.has('v')) {
                          if (left-- > 0 && !options.has('c') && !is_quiet && !is_listing) show(number, text, '-');
                          earlier.push_back(std::move(text));
                          if (earlier.size() > before) earlier.erase(earlier.begin());
                          return;
                        }
                        ++count;
                        if (is_quiet || is_listing || options.has('c')) return;
                        if (options.has('o')) {
                          while (found) {
                            if (found->to > found->from)
                              show(number, text.substr(found->from, found->to - found->from), ':');
                            found = search.find(text, std::max(found->to, found->from + 1));
                          }
                          return;
                        }
                        for (std::size_t i = 0; i < earlier.size(); ++i) {
                          std::int64_t at = number - static_cast<std::int64_t>(earlier.size() - i);
                          if (at > last_shown) show(at, earlier[i], '-');
                        }
                        earlier.clear();
                        left = after;
                        show(number, text, ':');
                      }));
    if (options.has('c') && !is_quiet) shell.print((has_names ? file + ":" : "") + fmt::format("{}\n", count));
    if (is_listing && (count > 0) == options.has('l')) shell.print((file == "-" ? "(standard input)" : file) + "\n");
    // What nobody knows is assumed to match.
    is_found |= count > 0 || (file == "-" ? shell.input()->is_unknown() : shell.is_assumed(file));
    if (is_quiet && is_found) return 0;
  }
  return status > 0 ? 2 : is_found ? 0 : 1;
}

}  // namespace kubeloop::kubelet_sim
