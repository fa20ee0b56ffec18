// Kubernetes' library of semantic versions, version 1. The errors are those of github.com/blang/semver.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/api/field_error.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/meter.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/text/number_text.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::string_view kSemverType = "kubernetes.Semver";

// A part of a pre-release. Numbers have no word, and so come before all words.
using Identifier = std::pair<std::string, std::uint64_t>;

struct SemanticVersion {
  std::array<std::uint64_t, 3> numbers{};
  bool is_release = true;
  std::vector<Identifier> pre_release;

  auto operator<=>(const SemanticVersion&) const = default;
};

struct SemverValue final : Opaque {
  explicit SemverValue(SemanticVersion value) : version(std::move(value)) {}
  std::string_view type_name() const override { return kSemverType; }
  bool equals(const Opaque& other) const override { return version == static_cast<const SemverValue&>(other).version; }

  SemanticVersion version;
};

bool is_identifier_character(char c) {
  return is_letter(c) || is_digit(c) || c == '-';
}

std::unexpected<std::string> invalid_characters(std::string_view part, std::string_view text) {
  return std::unexpected(fmt::format("Invalid character(s) found in {} {}", part, api::go_quoted(text)));
}

// `part` names it in errors.
std::expected<std::uint64_t, std::string> parse_version_number(std::string_view text, std::string_view part) {
  if (!has_only(text, is_digit)) return invalid_characters(to_lower(part), text);
  if (text.size() > 1 && text[0] == '0') {
    return std::unexpected(fmt::format("{} must not contain leading zeroes \"{}\"", part, text));
  }
  if (const auto number = parse_uint(text)) return *number;
  return std::unexpected(fmt::format("strconv.ParseUint: parsing \"{}\": {}", text,
                                     text.empty() ? "invalid syntax" : "value out of range"));
}

// Cuts off what follows the first `mark`, and returns its parts between dots.
std::vector<std::string_view> take_identifiers(std::string_view& text, char mark) {
  const std::size_t at = text.find(mark);
  if (at == std::string_view::npos) return {};
  auto identifiers = split(text.substr(at + 1), '.');
  text = text.substr(0, at);
  return identifiers;
}

// At most three: the last has all the rest.
std::vector<std::string> version_parts(std::string_view text) {
  std::vector<std::string> parts;
  for (std::size_t dot = text.find('.'); parts.size() < 2 && dot != std::string_view::npos; dot = text.find('.')) {
    parts.emplace_back(text.substr(0, dot));
    text.remove_prefix(dot + 1);
  }
  parts.emplace_back(text);
  return parts;
}

std::expected<SemanticVersion, std::string> parse_version_parts(const std::vector<std::string>& parts) {
  if (parts.size() == 1 && parts[0].empty()) return std::unexpected("Version string empty");
  if (parts.size() < 3) return std::unexpected("No Major.Minor.Patch elements found");
  std::string_view patch = parts[2];
  const auto build = take_identifiers(patch, '+');
  const auto pre_release = take_identifiers(patch, '-');
  SemanticVersion version{.is_release = pre_release.empty()};
  constexpr std::string_view kParts[] = {"Major number", "Minor number", "Patch number"};
  for (std::size_t i = 0; i < version.numbers.size(); ++i) {
    const auto number = parse_version_number(i == 2 ? patch : std::string_view(parts[i]), kParts[i]);
    if (!number) return std::unexpected(number.error());
    version.numbers[i] = *number;
  }
  for (const std::string_view identifier : pre_release) {
    if (identifier.empty()) return std::unexpected("Prerelease is empty");
    if (!has_only(identifier, is_identifier_character)) return invalid_characters("prerelease", identifier);
    if (!has_only(identifier, is_digit)) {
      version.pre_release.emplace_back(identifier, 0);
      continue;
    }
    const auto number = parse_version_number(identifier, "Numeric PreRelease version");
    if (!number) return std::unexpected(number.error());
    version.pre_release.emplace_back("", *number);
  }
  for (const std::string_view identifier : build) {
    if (identifier.empty()) return std::unexpected("Build meta data is empty");
    if (!has_only(identifier, is_identifier_character)) return invalid_characters("build meta data", identifier);
  }
  return version;
}

// With a second argument that is true, it also takes a "v" in front, leading zeros, and missing numbers.
Value make_semver(const Call& call) {
  std::string_view text = call[0].as_string();
  call.meter.allocate_items(text.size());
  const bool is_tolerant = call.arguments.size() == 2 && call[1].as_bool();
  if (is_tolerant) skip(text, "v");
  std::vector<std::string> parts = version_parts(text);
  if (is_tolerant) {
    if (parts.size() < 3 && parts.back().find_first_of("+-") != std::string::npos) {
      return Value::error("short version cannot contain PreRelease/Build meta data");
    }
    for (std::string& part : parts) {
      if (part.size() < 2) continue;
      part.erase(0, part.find_first_not_of('0'));
      if (part.empty() || !is_digit(part[0])) part.insert(0, "0");
    }
    parts.resize(3, "0");
  }
  auto version = parse_version_parts(parts);
  return version ? Value::opaque<SemverValue>(std::move(*version)) : Value::error(version.error());
}

Value is_semver(const Call& call) {
  return Value::boolean(!make_semver(call).is_error());
}

int version_order(const Call& call) {
  const SemanticVersion& version = call[0].as<SemverValue>()->version;
  call.meter.step(version.pre_release.size());
  const auto order = version <=> call[1].as<SemverValue>()->version;
  return (order > 0) - (order < 0);
}

template <std::size_t kIndex>
Value version_number(const Call& call) {
  return size_value(call[0].as<SemverValue>()->version.numbers[kIndex]);
}

}  // namespace

void declare_semver(Library& library) {
  const TypePtr semver = opaque_type(std::string(kSemverType));
  library.function("semver", {string_type()}, semver, make_semver, kReadingCosts);
  library.function("semver", {string_type(), bool_type()}, semver, make_semver, kReadingCosts);
  library.function("isSemver", {string_type()}, bool_type(), is_semver, kReadingCosts);
  library.function("isSemver", {string_type(), bool_type()}, bool_type(), is_semver, kReadingCosts);
  library.member("isGreaterThan", {semver, semver}, bool_type(),
                 [](const Call& call) { return Value::boolean(version_order(call) > 0); });
  library.member("isLessThan", {semver, semver}, bool_type(),
                 [](const Call& call) { return Value::boolean(version_order(call) < 0); });
  library.member("compareTo", {semver, semver}, int_type(),
                 [](const Call& call) { return Value::integer(version_order(call)); });
  library.member("major", {semver}, int_type(), version_number<0>);
  library.member("minor", {semver}, int_type(), version_number<1>);
  library.member("patch", {semver}, int_type(), version_number<2>);
}

}  // namespace kubeloop::cel
