// Follows the documented rules of github.com/Masterminds/semver.
#include "features/toolbox/helm/versions.hpp"

#include <algorithm>

#include "features/toolbox/kubectl/flags.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

struct VersionPattern {
  Version version;
  std::size_t given = 0;  // how many numbers are neither missing nor wildcards
};

std::optional<VersionPattern> parse_version_pattern(std::string_view text, bool allows_wildcards) {
  VersionPattern pattern;
  text = text.substr(0, text.find('+'));
  text.remove_prefix(text.starts_with('v') ? 1 : 0);
  if (const auto dash = text.find('-'); dash != text.npos) {
    pattern.version.is_release = false;
    for (const auto part : split(text.substr(dash + 1), '.')) {
      if (part.empty() || part.find_first_of(" _/:") != part.npos) return std::nullopt;
      const auto number = parse_number<std::int64_t>(part);
      pattern.version.pre_release.emplace_back(number ? "" : part, number.value_or(0));
    }
    text = text.substr(0, dash);
  }
  const auto parts = split(text, '.');
  if (parts.size() > pattern.version.numbers.size()) return std::nullopt;
  for (const auto part : parts) {
    if (allows_wildcards && (part == "x" || part == "X" || part == "*")) break;
    const auto number = parse_number<std::int64_t>(part);
    if (!number) return std::nullopt;
    pattern.version.numbers[pattern.given++] = *number;
  }
  return pattern;
}

// Nothing for an unknown operator.
std::optional<bool> comparison_holds(const Version& version, std::string_view sign, const VersionPattern& pattern) {
  const auto& numbers = pattern.version.numbers;
  const auto order_of_first = [&](std::size_t count) {
    auto own = version.numbers;
    std::copy(numbers.begin() + count, numbers.end(), own.begin() + count);
    return own <=> numbers;
  };
  const bool is_whole = pattern.given == numbers.size();
  const bool is_at_least = version >= pattern.version;
  const bool is_greater = is_whole ? version > pattern.version : order_of_first(pattern.given) > 0;
  if (sign.empty() || sign == "=" || sign == "!=") return (is_at_least && !is_greater) != (sign == "!=");
  if (sign == ">" || sign == "<=" || sign == "=<") return is_greater == (sign == ">");
  if (sign == "<" || sign == ">=" || sign == "=>") return is_at_least != (sign == "<");
  if (sign == "~" || sign == "~>") return is_at_least && order_of_first(std::min<std::size_t>(pattern.given, 2)) == 0;
  std::size_t fixed = 1;
  while (fixed < pattern.given && numbers[fixed - 1] == 0) ++fixed;
  if (sign == "^") return is_at_least && order_of_first(std::min(fixed, pattern.given)) == 0;
  return std::nullopt;
}

// A pre-release only counts if one of the comparisons names one.
bool all_comparisons_hold(const Version& version, std::string_view all) {
  bool holds = true;
  bool may_match = version.is_release;
  std::string_view rest = trim(all, " ,");
  do {
    std::string_view sign = rest.substr(0, rest.find_first_not_of("=!<>~^"));
    rest = trim(rest.substr(sign.size()));
    if (sign.empty() && rest.starts_with("- ")) {
      sign = "<=";
      rest = trim(rest.substr(1));
    }
    const auto word = rest.substr(0, rest.find_first_of(" ,"));
    rest = trim(rest.substr(word.size()), " ,");
    const auto pattern = parse_version_pattern(word, true);
    const auto result =
        pattern ? comparison_holds(version, rest.starts_with("- ") ? ">=" : sign, *pattern) : std::nullopt;
    if (!result) kubectl::give_up(concatenated({"improper constraint: ", all}));
    holds &= *result;
    may_match |= !pattern->version.is_release;
  } while (!rest.empty());
  return holds && may_match;
}

}  // namespace

std::optional<Version> Version::parse(std::string_view text) {
  const auto pattern = parse_version_pattern(text, false);
  return pattern ? std::optional(pattern->version) : std::nullopt;
}

bool satisfies(std::string_view version, std::string_view constraint) {
  const auto parsed = Version::parse(version);
  if (!parsed) kubectl::give_up(concatenated({"invalid semantic version: \"", version, "\""}));
  const std::string alternatives = replace_all(std::string(constraint), "||", "|");
  bool holds = false;
  for (const auto alternative : split(alternatives, '|')) holds |= all_comparisons_hold(*parsed, alternative);
  return holds;
}

}  // namespace kubeloop::kubelet_sim::helm
