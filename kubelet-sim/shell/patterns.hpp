// The patterns of the shell ("*.txt", "[a-z]?") and, for grep, sed and awk, regular expressions. Pure functions.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

// A backslash takes the meaning from the sign that follows.
bool matches_pattern(std::string_view pattern, std::string_view text);
// Whether it has signs that stand for other text.
bool has_wildcards(std::string_view pattern);
// Puts backslashes before everything that has a meaning in patterns; without_escapes() removes them.
std::string with_escaped_signs(std::string_view text);
std::string without_escapes(std::string_view pattern);

// A regular expression as POSIX defines it, with the additions of GNU ("\+", "\w").
class RegularExpression {
 public:
  struct Range {
    std::size_t from = std::string::npos, to = std::string::npos;  // npos: this group has matched nothing
  };
  // Nothing if the text is no valid expression, or so large that it could take much time.
  static std::optional<RegularExpression> parse(const std::string& text, bool is_extended, bool ignores_case);
  // The whole match and its groups; empty if there is none. `is_first`: `from` is where a line begins.
  std::vector<Range> find(const std::string& text, std::size_t from = 0) const;
  bool matches(const std::string& text) const { return !find(text).empty(); }

 private:
  std::shared_ptr<void> compiled_;  // a regex_t
};

}  // namespace kubeloop::kubelet_sim
