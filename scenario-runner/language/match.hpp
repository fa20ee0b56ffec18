// Partial match of JSON documents: the fields that the pattern names must be present and equal, all others are ignored.
// A mapping whose keys all begin with "$" is an operator: {$gte: 3}, {$in: [a, b]}, {$size: {$gt: 1}}. Also validates
// and describes patterns and counts, and hides values of Secrets in them. Pure functions. Whatever the file or the
// object contains, they throw nothing but the PatternTooCostly of a $regex (pattern.hpp).
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace kubeloop::simulator {

// Returns "" when `document` matches, else the first mismatch: `status.phase is "Pending", expected "Running"`.
// An object matches when every member of the pattern does, a list when its elements match elements of the document in
// the same order, a scalar when it is equal. `path` is the prefix for fields in messages.
std::string match_partially(const nlohmann::json& document, const nlohmann::json& pattern,
                            const std::string& path = "");

// The pattern as text: `status.phase=Running, status.conditions[type=Ready, status=True], spec.nodeName unset`.
std::string describe_pattern(const nlohmann::json& pattern);

// Whether `pattern` is a non-empty mapping whose keys all begin with "$".
bool is_operator(const nlohmann::json& pattern);

// Like match_partially, for a pattern that is an operator; all its keys must hold. A null `document` means that the
// field does not exist.
// - $gt, $gte, $lt, $lte compare numbers, quantities ("100m" is less than "1") and RFC 3339 times.
// - $ne also holds for a missing field. $regex searches anywhere in a string.
// - $size counts elements, members or characters.
// - $all, $any and $none take a pattern, or a list of alternatives, that every, some or no element must match.
// - $schedule, $allowsNode and $refusesNode: see effect_operators.hpp.
std::string match_operator(const nlohmann::json* document, const nlohmann::json& pattern, const std::string& path);

// "at least 3", `one of "a", "b"`, "unset": fits after "expected".
std::string describe_operator(const nlohmann::json& pattern);

struct PatternProblem {
  std::string pointer;  // JSON pointer within the pattern
  std::string message;
};
// The first error in a pattern: an unknown operator, or an operand of the wrong type.
std::optional<PatternProblem> check_pattern(const nlohmann::json& pattern);

// `test` is a count as written in scenario files: a whole number, or operators on one.
bool passes(std::int64_t number, const nlohmann::json& test);
std::string describe_count(const nlohmann::json& test);  // "3", "at least 3"
// Returns "" when `test` is a valid count, else the error.
std::string check_count(const nlohmann::json& test);

// Step descriptions and failures end up in reports that people share, so they must not contain values of Secrets.
// Returns `pattern`, a pattern or patch for an object of `kind` (any name that scenarios accept); if that is a Secret,
// every value in data and stringData is replaced by "(hidden)".
nlohmann::json without_secret_values(const std::string& kind, nlohmann::json pattern);
// The same for a message from match_partially: for data of a Secret only the path remains.
std::string without_secret_values(const std::string& kind, const std::string& problem);

}  // namespace kubeloop::simulator
