// Matches texts with the shell's wildcard patterns ("*.txt", "[a-z]?"), and adds or removes the escapes of their signs.
#include "libs/os/shell/patterns.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "libs/base/text.hpp"
#include "libs/os/kernel/process.hpp"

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

// A group such as "+(a|b)" at the beginning of a pattern.
struct PatternGroup {
  char sign;
  std::vector<std::string_view> choices;
  std::string_view rest;  // of the pattern
};

std::optional<PatternGroup> leading_group(std::string_view pattern, Process& payer) {
  if (pattern.size() < 3 || pattern[1] != '(' || !std::string_view("@?*+!").contains(pattern[0])) return std::nullopt;
  payer.work(kScanCost * std::ssize(pattern));
  PatternGroup group{pattern[0]};
  int depth = 0;
  for (std::size_t from = 2, i = 2; i < pattern.size(); i += pattern[i] == '\\' ? 2 : 1) {
    depth += static_cast<int>(pattern[i] == '(') - static_cast<int>(pattern[i] == ')');
    if (depth >= 0 && (depth > 0 || pattern[i] != '|')) continue;
    group.choices.push_back(pattern.substr(from, i - from));
    from = i + 1;
    group.rest = pattern.substr(from);
    if (depth < 0) return group;
  }
  return std::nullopt;
}

bool matches_with_groups(std::string_view pattern, std::string_view text, Process& payer, int depth);

bool matches_group(const PatternGroup& group, std::string_view text, Process& payer, int depth) {
  auto is_choice = [&](std::string_view part) {
    return std::ranges::any_of(group.choices, [&](auto one) { return matches_with_groups(one, part, payer, depth); });
  };
  const bool repeats = group.sign == '*' || group.sign == '+';
  std::vector<bool> is_reached(text.size() + 1);  // the group can end there
  for (std::size_t end = 0; end <= text.size(); ++end) {
    is_reached[end] = is_reached[end] || (end == 0 && (group.sign == '*' || group.sign == '?')) ||
                      is_choice(text.substr(0, end)) != (group.sign == '!');
    if (!is_reached[end]) continue;
    if (matches_with_groups(group.rest, text.substr(end), payer, depth)) return true;
    payer.work(kScanCost * std::ssize(text));
    for (std::size_t next = end + 1; repeats && next <= text.size(); ++next)
      is_reached[next] = is_reached[next] || is_choice(text.substr(end, next - end));
  }
  return false;
}

bool matches_with_groups(std::string_view pattern, std::string_view text, Process& payer, int depth) {
  constexpr int kMaxGroupDepth = 100;
  constexpr std::size_t kMaxGroupPatternBytes = 4096;
  payer.work(kScanCost * (10 + std::ssize(pattern)));
  if (!pattern.contains('(')) return matches_pattern(pattern, text, &payer);
  if (depth > kMaxGroupDepth || pattern.size() > kMaxGroupPatternBytes) payer.run_out_of_memory();
  for (std::size_t at = 0; at < pattern.size(); text.remove_prefix(1)) {
    if (const auto group = leading_group(pattern.substr(at), payer))
      return matches_group(*group, text, payer, depth + 1);
    for (std::size_t skipped = 0; pattern[at] == '*' && skipped <= text.size(); ++skipped) {
      if (matches_with_groups(pattern.substr(at + 1), text.substr(skipped), payer, depth + 1)) return true;
    }
    if (pattern[at] == '*' || text.empty() || !matches_sign(pattern, at, text[0])) return false;
  }
  return text.empty();
}

}  // namespace

bool PatternMatcher::matches(std::string_view pattern, std::string_view text) const {
  if (ignores_case) {
    payer->work(kScanCost * static_cast<std::int64_t>(pattern.size() + text.size()));
    return PatternMatcher{payer, has_groups}.matches(to_lower(pattern), to_lower(text));
  }
  return has_groups ? matches_with_groups(pattern, text, *payer, 0) : matches_pattern(pattern, text, payer);
}

bool PatternMatcher::is_plain(std::string_view pattern) const {
  const auto is_in_pattern = [&](const char* opening) { return pattern.contains(opening); };
  return !has_wildcards(pattern) && !(has_groups && std::ranges::any_of(std::array{"@(", "+(", "!("}, is_in_pattern));
}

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

std::string with_escaped_signs(std::string_view text, std::string_view signs) {
  if (std::ranges::none_of(signs, [&](char c) { return text.contains(c); })) return std::string(text);
  std::string result;
  result.reserve(text.size());
  for (char c : text) {
    if (signs.contains(c)) result += '\\';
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
