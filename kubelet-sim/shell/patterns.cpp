// Matches texts with the shell's wildcard patterns ("*.txt", "[a-z]?"), and adds or removes the escapes of their signs.
#include "kubelet-sim/shell/patterns.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "kubelet-sim/kernel/process.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kSigns = "*?[\\";

bool is_in_class(std::string_view name, char c) {
  using Test = int (*)(int);
  static constexpr std::array<std::pair<std::string_view, Test>, 12> kClasses = {{{"alpha", std::isalpha},
                                                                                  {"digit", std::isdigit},
                                                                                  {"blank", std::isblank},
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

}  // namespace

bool is_in_set(std::string_view pattern, std::size_t& at, char c, bool is_regular_expression) {
  bool is_negated = at < pattern.size() && ((pattern[at] == '!' && !is_regular_expression) || pattern[at] == '^'),
       is_found = false;
  if (is_negated) ++at;
  for (std::size_t first = at; at < pattern.size(); ++at) {
    if (pattern[at] == ']' && at != first) {
      ++at;
      return is_found != is_negated;
    }
    if (pattern.substr(at).starts_with("[:")) {
      std::size_t end = pattern.substr(0, at + sizeof "[:xdigit:]").find(":]", at + 2);
      if (end != std::string_view::npos) {
        is_found |= is_in_class(pattern.substr(at + 2, end - at - 2), c);
        at = end + 1;
        continue;
      }
    }
    if (!is_regular_expression && pattern[at] == '\\' && at + 1 < pattern.size()) ++at;
    char low = pattern[at], high = low;
    if (at + 2 < pattern.size() && pattern[at + 1] == '-' && pattern[at + 2] != ']') {
      at += 2;
      if (!is_regular_expression && pattern[at] == '\\' && at + 1 < pattern.size()) ++at;
      high = pattern[at];
    }
    is_found |= low <= c && c <= high;
  }
  at = std::string_view::npos;
  return false;
}

bool matches_pattern(std::string_view pattern, std::string_view text, Process* payer) {
  // After a star, the rest is tried at each position; only the last star needs to be tried again.
  std::size_t at = 0, position = 0, star = std::string_view::npos, star_position = 0;
  while (position < text.size()) {
    if (payer) payer->work(kScanCost * (at < pattern.size() && pattern[at] == '[' ? std::ssize(pattern) : 2));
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
  if (std::ranges::none_of(kSigns, [&](char c) { return pattern.contains(c); })) return false;
  const std::size_t sets_end = pattern.rfind(']') + 1;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '\\') {
      ++i;
    } else if (kSigns.contains(pattern[i]) && (pattern[i] != '[' || i < sets_end)) {
      return true;
    }
  }
  return false;
}

std::string with_escaped_signs(std::string_view text) {
  if (std::ranges::none_of(kSigns, [&](char c) { return text.contains(c); })) return std::string(text);
  std::string result;
  result.reserve(text.size());
  for (char c : text) {
    if (kSigns.contains(c)) result += '\\';
    result += c;
  }
  return result;
}

std::string without_escapes(std::string_view pattern) {
  if (!pattern.contains('\\')) return std::string(pattern);
  std::string result;
  result.reserve(pattern.size());
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '\\' && i + 1 < pattern.size()) ++i;
    result += pattern[i];
  }
  return result;
}

}  // namespace kubeloop::kubelet_sim
