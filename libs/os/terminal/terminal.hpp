// The terminal of `kubectl exec -it`: shows what somebody types, lets them correct it, and gives whole lines. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

class Terminal {
 public:
  enum class Key { kLine, kInterrupt, kEnd };  // Enter, Ctrl-C, Ctrl-D on an empty line
  struct Entry {
    Key key = Key::kLine;
    std::string line;
  };

  // Takes typed bytes. Appends to `shown` what the terminal shows for them.
  std::vector<Entry> type(std::string_view bytes, std::string& shown);

 private:
  void type_escape(char c, std::string& shown);
  void replace_line(const std::string& line, std::string& shown);

  std::string line_;
  std::string escape_;  // the beginning of an escape sequence, such as that of an arrow key
  std::vector<std::string> history_;
  std::size_t at_in_history_ = 0;
  bool was_return_ = false;
};

// Ends lines as a terminal needs it: with "\r\n".
std::string for_terminal(std::string_view text);

}  // namespace kubeloop::kubelet_sim
