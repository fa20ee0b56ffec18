// Knows the keys that people use at a prompt: Enter, Backspace, Ctrl-C, Ctrl-D, Ctrl-U, and the arrows up and down for
// earlier lines. Other escape sequences do nothing.
#include "libs/os/terminal/terminal.hpp"

#include <utility>

namespace kubeloop::kubelet_sim {
namespace {

constexpr char kEscape = '\x1b', kCtrlC = '\x03', kCtrlD = '\x04', kCtrlU = '\x15', kBackspace = '\b', kDelete = '\x7f';
constexpr std::size_t kLongestLine = 64 * 1024;
constexpr std::size_t kLongestHistory = 500;

// How many columns a line takes: all bytes but those that continue a character of UTF-8.
std::size_t width_of(std::string_view text) {
  std::size_t width = 0;
  for (char c : text) width += (c & '\xc0') != '\x80' ? 1 : 0;
  return width;
}

void erase(std::size_t columns, std::string& shown) {
  for (std::size_t i = 0; i < columns; ++i) shown += "\b \b";
}

}  // namespace

void Terminal::replace_line(const std::string& line, std::string& shown) {
  if (shown.size() > 4 * kLongestLine) return;  // a flood of arrow keys
  erase(width_of(line_), shown);
  line_ = line;
  shown += line;
}

void Terminal::type_escape(char c, std::string& shown) {
  escape_ += c;
  const bool is_over = escape_.size() > 2 || (escape_.size() == 2 && c != '[' && c != 'O');
  if (!is_over || (escape_.size() < 8 && (c == ';' || (c >= '0' && c <= '9')))) return;
  escape_.clear();
  if (c == 'A' && at_in_history_ > 0) replace_line(history_[--at_in_history_], shown);
  if (c == 'B' && at_in_history_ < history_.size()) {
    ++at_in_history_;
    replace_line(at_in_history_ < history_.size() ? history_[at_in_history_] : "", shown);
  }
}

std::vector<Terminal::Entry> Terminal::type(std::string_view bytes, std::string& shown) {
  std::vector<Entry> entries;
  auto finish = [&](Key key) {
    entries.push_back({key, std::exchange(line_, "")});
    at_in_history_ = history_.size();
  };
  for (char c : bytes) {
    const bool follows_return = std::exchange(was_return_, c == '\r');
    if (!escape_.empty() || c == kEscape) {
      type_escape(c, shown);
    } else if (c == '\r' || c == '\n') {
      if (c == '\n' && follows_return) continue;
      shown += "\r\n";
      if (!line_.empty() && history_.size() < kLongestHistory) history_.push_back(line_);
      finish(Key::kLine);
    } else if (c == kCtrlC) {
      shown += "^C\r\n";
      finish(Key::kInterrupt);
    } else if (c == kCtrlD) {
      if (line_.empty()) finish(Key::kEnd);
    } else if (c == kCtrlU) {
      replace_line("", shown);
    } else if (c == kDelete || c == kBackspace) {
      if (line_.empty()) continue;
      while (line_.size() > 1 && (line_.back() & '\xc0') == '\x80') line_.pop_back();
      line_.pop_back();
      erase(1, shown);
    } else if (static_cast<unsigned char>(c) >= ' ' && line_.size() < kLongestLine) {
      line_ += c;
      shown += c;
    }
  }
  return entries;
}

std::string for_terminal(std::string_view text) {
  std::string out;
  for (char c : text) out += c == '\n' ? std::string("\r\n") : std::string(1, c);
  return out;
}

}  // namespace kubeloop::kubelet_sim
