// Matches the patterns of the shell, and wraps the regular expressions of the C library.
#include "kubelet-sim/shell/patterns.hpp"

#include <regex.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kSigns = "*?[\\";

bool is_in_class(std::string_view name, char c) {
  using Test = int (*)(int);
  static constexpr std::array<std::pair<std::string_view, Test>, 11> kClasses = {{{"alpha", std::isalpha},
                                                                                  {"digit", std::isdigit},
                                                                                  {"alnum", std::isalnum},
                                                                                  {"upper", std::isupper},
                                                                                  {"lower", std::islower},
                                                                                  {"space", std::isspace},
                                                                                  {"punct", std::ispunct},
                                                                                  {"print", std::isprint},
                                                                                  {"graph", std::isgraph},
                                                                                  {"cntrl", std::iscntrl},
                                                                                  {"xdigit", std::isxdigit}}};
  const auto* known = std::ranges::find(kClasses, name, &std::pair<std::string_view, Test>::first);
  return known != kClasses.end() && known->second(static_cast<unsigned char>(c)) != 0;
}

// Matches one sign with the set that begins after "[". Moves `at` behind the set; npos if that has no end.
bool is_in_set(std::string_view pattern, std::size_t& at, char c) {
  bool is_negated = at < pattern.size() && (pattern[at] == '!' || pattern[at] == '^'), is_found = false;
  if (is_negated) ++at;
  for (std::size_t first = at; at < pattern.size(); ++at) {
    if (pattern[at] == ']' && at != first) {
      ++at;
      return is_found != is_negated;
    }
    if (pattern.substr(at).starts_with("[:")) {
      std::size_t end = pattern.find(":]", at);
      if (end != std::string_view::npos) {
        is_found |= is_in_class(pattern.substr(at + 2, end - at - 2), c);
        at = end + 1;
        continue;
      }
    }
    if (pattern[at] == '\\' && at + 1 < pattern.size()) ++at;
    char low = pattern[at], high = low;
    if (at + 2 < pattern.size() && pattern[at + 1] == '-' && pattern[at + 2] != ']') {
      at += 2;
      if (pattern[at] == '\\' && at + 1 < pattern.size()) ++at;
      high = pattern[at];
    }
    is_found |= low <= c && c <= high;
  }
  at = std::string_view::npos;
  return false;
}

// Matches one sign with the beginning of the pattern, and moves `at` behind that.
bool matches_sign(std::string_view pattern, std::size_t& at, char c) {
  char sign = pattern[at++];
  if (sign == '?') return true;
  if (sign == '\\' && at < pattern.size()) return pattern[at++] == c;
  if (sign == '[') {
    std::size_t end = at;
    bool is_match = is_in_set(pattern, end, c);
    if (end != std::string_view::npos) {
      at = end;
      return is_match;
    }
  }
  return sign == c;
}

// Large numbers of repetitions take very long, and so do references to groups that are repeated themselves.
bool is_cheap(std::string_view expression) {
  constexpr std::size_t kMaxLength = 500, kMaxRepetitions = 200;
  if (expression.size() > kMaxLength) return false;
  std::size_t repetitions = 1;
  bool has_reference = false, has_repeated_group = false;
  for (std::size_t i = 0; i + 1 < expression.size(); ++i) {
    has_reference |= expression[i] == '\\' && expression[i + 1] >= '1' && expression[i + 1] <= '9';
    has_repeated_group |= expression[i] == ')' && std::string_view("*+{\\").contains(expression[i + 1]);
    if (expression[i] != '{') continue;
    for (std::size_t number = 0; ++i < expression.size() && expression[i] != '}';) {
      number = is_digit(expression[i]) ? number * 10 + static_cast<std::size_t>(expression[i] - '0') : 0;
      if (number > kMaxRepetitions) return false;
      if (number > 0 && (i + 1 == expression.size() || !is_digit(expression[i + 1]))) repetitions *= number;
    }
    if (repetitions > kMaxRepetitions) return false;
  }
  return !has_reference || !has_repeated_group;
}

}  // namespace

bool matches_pattern(std::string_view pattern, std::string_view text) {
  // After a star, the rest is tried at each position; only the last star needs to be tried again.
  std::size_t at = 0, position = 0, star = std::string_view::npos, star_position = 0;
  while (position < text.size()) {
    if (at < pattern.size() && pattern[at] == '*') {
      star = ++at;
      star_position = position;
      continue;
    }
    if (at < pattern.size() && matches_sign(pattern, at, text[position])) {
      ++position;
      continue;
    }
    if (star == std::string_view::npos) return false;
    at = star;
    position = ++star_position;
  }
  while (at < pattern.size() && pattern[at] == '*') ++at;
  return at == pattern.size();
}

bool has_wildcards(std::string_view pattern) {
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '\\') {
      ++i;
    } else if (kSigns.contains(pattern[i]) && (pattern[i] != '[' || pattern.find(']', i) != std::string_view::npos)) {
      return true;
    }
  }
  return false;
}

std::string with_escaped_signs(std::string_view text) {
  std::string result;
  result.reserve(text.size());
  for (char c : text) {
    if (kSigns.contains(c)) result += '\\';
    result += c;
  }
  return result;
}

std::string without_escapes(std::string_view pattern) {
  std::string result;
  result.reserve(pattern.size());
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '\\' && i + 1 < pattern.size()) ++i;
    result += pattern[i];
  }
  return result;
}

std::optional<RegularExpression> RegularExpression::parse(const std::string& text, bool is_extended,
                                                          bool ignores_case) {
  if (!is_cheap(text)) return std::nullopt;
  auto compiled = std::make_unique<regex_t>();
  int flags = (is_extended ? REG_EXTENDED : 0) | (ignores_case ? REG_ICASE : 0);
  if (regcomp(compiled.get(), text.c_str(), flags) != 0) return std::nullopt;
  RegularExpression expression;
  expression.compiled_ = std::shared_ptr<regex_t>(compiled.release(), [](regex_t* one) {
    regfree(one);
    delete one;
  });
  return expression;
}

std::vector<RegularExpression::Range> RegularExpression::find(const std::string& text, std::size_t from) const {
  constexpr std::size_t kMaxLength = 50'000, kGroups = 10;
  if (from > text.size() || text.size() > kMaxLength) return {};
  std::array<regmatch_t, kGroups> found{};
  const auto* compiled = static_cast<const regex_t*>(compiled_.get());
  if (regexec(compiled, text.c_str() + from, kGroups, found.data(), from > 0 ? REG_NOTBOL : 0) != 0) return {};
  std::vector<Range> ranges(kGroups);
  for (std::size_t i = 0; i < kGroups; ++i) {
    if (found[i].rm_so < 0) continue;
    ranges[i].from = from + static_cast<std::size_t>(found[i].rm_so);
    ranges[i].to = from + static_cast<std::size_t>(found[i].rm_eo);
  }
  return ranges;
}

}  // namespace kubeloop::kubelet_sim
