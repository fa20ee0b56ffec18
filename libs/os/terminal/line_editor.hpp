// The line that somebody types at a prompt, with the keys of readline that move, delete and recall. Pure: keys in, the
// text for the screen out.
#pragma once
#include <deque>
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop::kubelet_sim {

// How many columns a text takes, if each character takes one.
std::size_t shown_width(std::string_view text);

class LineEditor {
 public:
  // The prompt is on the screen already. `history` must outlive this.
  LineEditor(std::string prompt, std::size_t columns, const std::deque<std::string>& history);

  // All return what to print.
  std::string press(const std::string& key);  // any key but Enter and Tab
  std::string insert(std::string_view text);
  std::string leave();       // moves below the line
  std::string show_again();  // with the prompt, on a new line

  const std::string& line() const { return line_; }
  std::string before_cursor() const { return line_.substr(0, cursor_); }

 private:
  std::optional<std::size_t> target_of_move(const std::string& key) const;
  std::size_t word_before(std::string_view separators) const;
  std::string move_to(std::size_t cursor);
  std::string replace(std::size_t from, std::size_t to, std::string_view text);
  std::string cut(std::size_t from, std::size_t to);
  std::string recall(std::size_t entry);
  std::string search(const std::string& key);

  std::string prompt_, line_, cut_, unfinished_;
  std::size_t columns_, cursor_ = 0;
  const std::deque<std::string>& history_;
  std::size_t entry_;                    // of the history; its size for the new line
  std::optional<std::string> searched_;  // after Ctrl-R
};

}  // namespace kubeloop::kubelet_sim
