// The patterns of the shell ("*.txt", "[a-z]?") and, for grep, sed and awk, regular expressions.
// Matching can take long, so a process that is given as `payer` uses CPU time for it, and may pause or end meanwhile.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

class Process;

// A backslash takes the meaning from the sign that follows.
bool matches_pattern(std::string_view pattern, std::string_view text, Process* payer = nullptr);
// Matches a character with the set that begins at `at`, after its "[". Moves `at` behind the set; npos if that has no
// end. In a regular expression, "!" and the backslash are plain characters.
bool is_in_set(std::string_view pattern, std::size_t& at, char c, bool is_regular_expression = false);
// Whether it has signs that stand for other text.
bool has_wildcards(std::string_view pattern);
// Puts backslashes before everything that has a meaning in patterns; without_escapes() removes them.
std::string with_escaped_signs(std::string_view text, std::string_view signs = "*?[\\");
std::string without_escapes(std::string_view pattern);

// Matches as the options of bash say.
struct PatternMatcher {
  bool matches(std::string_view pattern, std::string_view text) const;
  bool is_plain(std::string_view pattern) const;  // it matches only its own text

  Process* payer;
  bool has_groups = false;  // @(a|b), ?(a), *(a), +(a) and !(a)
  bool ignores_case = false;
};

// A regular expression as POSIX defines it, with the additions of GNU ("\+", "\w").
class RegularExpression {
 public:
  struct Range {
    std::size_t from = std::string::npos, to = std::string::npos;  // npos: this group has matched nothing
  };
  // Nothing if the text is invalid or too large. Without a payer, a search that takes too long finds nothing.
  static std::optional<RegularExpression> parse(const std::string& text, bool is_extended, bool ignores_case,
                                                Process* payer = nullptr);
  // As PCRE reads it, in nginx and `grep -P`: the first alternative that matches wins. Nothing for what is not
  // simulated either: atomic groups, possessive quantifiers, recursion, conditions and Unicode classes.
  static std::optional<RegularExpression> parse_perl(const std::string& text, bool ignores_case,
                                                     Process* payer = nullptr);
  // As Go and RE2 read it: the same without lookaround, back references and \K.
  static std::optional<RegularExpression> parse_go(const std::string& text, bool ignores_case = false);
  // The first and longest match at or after `from`, and nine groups; empty if there is none.
  // With `skipped`, the nine are those after so many; a back reference needs it to be 0.
  std::vector<Range> find(const std::string& text, std::size_t from = 0, std::size_t skipped = 0) const;
  bool matches(const std::string& text) const { return !find(text).empty(); }

  struct Program;

 private:
  static std::optional<RegularExpression> of(std::shared_ptr<Program> program, bool is_valid);

  std::shared_ptr<const Program> program_;
};

}  // namespace kubeloop::kubelet_sim
