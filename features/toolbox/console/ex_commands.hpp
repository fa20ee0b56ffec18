// The commands of vi that begin with a colon, for scripts that edit a file without a terminal.
#pragma once
#include <functional>

#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {

class ExBuffer {
 public:
  // `next_line` gives the text for `a`, `i` and `c`, without its line break.
  ExBuffer(Shell& shell, std::string path, std::string_view text, bool begins_at_end,
           std::function<std::optional<std::string>()> next_line);

  // Runs one line. Prints an error as Vim does and returns false if it fails.
  bool run(std::string_view command);
  bool has_quit() const { return has_quit_; }
  std::string text() const;

 private:
  struct Line {
    std::string text;
    bool is_marked = false;  // by `g`
  };
  struct Range {
    std::size_t first = 0, last = 0;  // from 1
    bool is_given = false;
  };
  struct Mistake {
    std::string text;
  };

  // Each takes what it understands from the beginning of `rest`, and throws a Mistake if it fails.
  void run_one(std::string_view& rest);
  std::optional<std::size_t> take_address(std::string_view& rest);
  Range take_range(std::string_view& rest);
  void substitute(Range range, std::string_view& rest);
  void run_on_matches(Range range, std::string_view& rest, bool is_inverted);
  void write_or_quit(const std::string& verb, bool is_forced, std::string_view& rest);
  void copy_or_move(Range range, std::string_view& rest, bool moves);

  RegularExpression pattern_of(const std::string& text, bool ignores_case = false);
  void add_lines(std::size_t after, std::string_view text);
  void add_typed_lines(std::size_t after);
  void remove(Range range);

  Shell& shell_;
  std::string path_, last_pattern_;
  std::function<std::optional<std::string>()> next_line_;
  std::vector<Line> lines_;
  std::size_t current_ = 0;
  bool is_changed_ = false, has_quit_ = false, is_global_ = false;
};

}  // namespace kubeloop::kubelet_sim
