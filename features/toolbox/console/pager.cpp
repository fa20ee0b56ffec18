// less and more. They page at the terminal of `kubeloop ssh`, and are like cat anywhere else.
#include <fmt/format.h>

#include "features/toolbox/console/tools.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/text_format.hpp"
#include "libs/os/terminal/line_editor.hpp"
#include "libs/os/terminal/user_terminal.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The rows of the screen that a text needs.
Words screen_rows(Shell& shell, std::string_view text, std::size_t columns, bool has_numbers) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  shell.use_memory(sizeof(std::string) * static_cast<std::size_t>(std::ranges::count(text, '\n')));
  Words rows;
  std::size_t number = 0;
  for (auto line : split(text, '\n')) {
    std::string shown = has_numbers ? fmt::format("{:7} ", ++number) : "";
    shown += replace_all(printable(line), "\t", "        ");
    shell.use_memory(shown.size());
    rows.emplace_back();
    std::size_t width = 0;
    for (char c : shown) {
      width += shown_width({&c, 1});
      if (width > columns) {
        rows.emplace_back();
        width = 1;
      }
      rows.back() += c;
    }
  }
  return rows;
}

class Pager {
 public:
  Pager(Shell& shell, UserTerminal& terminal, Words rows, bool ignores_case)
      : shell_(shell), terminal_(terminal), rows_(std::move(rows)), ignores_case_(ignores_case) {}

  // `ends_at_bottom`: as more does.
  void run(bool begins_at_bottom, bool ends_at_bottom) {
    if (begins_at_bottom) top_ = last_top();
    shell_.process().handled.set(SIGINT);
    shell_.print("\x1b[?1049h");  // the other screen
    for (;;) {
      draw();
      const auto key = terminal_.read_key(shell_.process());
      if (!key || key->empty() || *key == "q" || *key == "Q") break;
      if (ends_at_bottom && top_ >= last_top() && (*key == " " || *key == "\r")) break;
      press(*key);
    }
    shell_.print("\x1b[?1049l");
  }

 private:
  std::size_t height() const { return terminal_.rows - 1; }
  std::size_t last_top() const { return rows_.size() - std::min(height(), rows_.size()); }
  void down(std::size_t count) { top_ = std::max(top_, std::min(top_ + count, last_top())); }
  void up(std::size_t count) { top_ -= std::min(top_, count); }

  void draw() {
    std::string text = "\x1b[H\x1b[J";
    for (std::size_t row = top_; row < top_ + height(); ++row) text += (row < rows_.size() ? rows_[row] : "~") + "\n";
    const std::string note = std::exchange(note_, "");
    shell_.print(text + (!note.empty() ? note : top_ >= last_top() ? "(END)" : ":"));
  }

  void press(const std::string& key) {
    if (key == " " || key == "f" || key == "\x06" || key == "\x1b[6~") return down(height());
    if (key == "b" || key == "\x02" || key == "\x1b[5~") return up(height());
    if (key == "d" || key == "\x04") return down(height() / 2);
    if (key == "u" || key == "\x15") return up(height() / 2);
    if (key == "j" || key == "\r" || key == "\x1b[B" || key == "\x1bOB") return down(1);
    if (key == "k" || key == "\x1b[A" || key == "\x1bOA") return up(1);
    if (key == "g" || key == "<" || key == "\x1b[H") return up(top_);
    if (key == "G" || key == ">" || key == "\x1b[F") return down(rows_.size());
    if (key == "n" || key == "N") return search((key == "n") == is_forward_, 1);
    if (key != "/" && key != "?") return;
    is_forward_ = key == "/";
    if (read_pattern(key)) search(is_forward_, is_forward_ ? 0 : 1);
  }

  bool read_pattern(const std::string& prompt) {
    shell_.print("\r\x1b[K" + prompt);
    const std::deque<std::string> no_history;
    LineEditor editor(prompt, terminal_.columns, no_history);
    for (;;) {
      const auto key = terminal_.read_key(shell_.process());
      if (!key || key->empty()) return false;
      if (*key == "\r") break;
      shell_.print(editor.press(*key));
    }
    if (!editor.line().empty())
      pattern_ = RegularExpression::parse(editor.line(), true, ignores_case_, &shell_.process());
    return true;
  }

  // Going back from row 0 wraps around to a number beyond all rows.
  void search(bool is_forward, std::size_t skipped) {
    for (auto row = is_forward ? top_ + skipped : top_ - skipped; pattern_ && row < rows_.size();
         row = is_forward ? row + 1 : row - 1) {
      if (!pattern_->matches(rows_[row])) continue;
      top_ = row;
      return;
    }
    note_ = "Pattern not found";
  }

  Shell& shell_;
  UserTerminal& terminal_;
  Words rows_;
  bool ignores_case_, is_forward_ = true;
  std::size_t top_ = 0;
  std::optional<RegularExpression> pattern_;
  std::string note_;
};

}  // namespace

int run_pager(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  Words files = options.operands;
  const bool begins_at_bottom = std::ranges::count(files, "+G") > 0;
  std::erase_if(files, [](const auto& word) { return word.starts_with('+'); });
  if (files.empty() && shell.input()->is_terminal) return shell.fail("Missing filename (\"less --help\" for help)");
  const auto terminal = UserTerminal::of(shell.process().streams[1]);
  if (!terminal) return for_each_input(shell, line, files, [&](Stream& stream) { print_stream(shell, stream); });
  std::string text;
  const int code = for_each_input(shell, line, files, [&](Stream& stream) { text += shell.read_all(stream); });
  Words rows = screen_rows(shell, text, terminal->columns, options.has('N'));
  if (rows.size() >= terminal->rows) {
    Pager(shell, *terminal, std::move(rows), options.has('i')).run(begins_at_bottom, base_name(line[0]) == "more");
  } else if (!text.empty()) {
    for (const auto& row : rows) shell.print(row + "\n");
  }
  return code;
}

}  // namespace kubeloop::kubelet_sim
