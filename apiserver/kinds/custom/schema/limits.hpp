// The limits that keep the work on a custom object bounded, whatever its schema says. Recursion follows the nesting of
// a schema or of an object, which the JSON parser limits (api::kMaxJsonDepth).
#pragma once
#include <cstddef>
#include <cstdint>

namespace kubeloop::apiserver::structural {

// Deeper parts of a schema are ignored. No request can contain them.
inline constexpr int kMaxSchemaDepth = 100;

// The JSON text that defaults may add to one object: each item of a long list can get a large default. An object that
// reaches this is too large to be stored.
inline constexpr std::size_t kMaxDefaultedBytes = std::size_t{3} * 1024 * 1024;

// The steps of checking one object's keywords, or all defaults of one schema. A step compares one value with one
// schema, or reads kBytesPerStep of a string. allOf, anyOf, oneOf and not multiply them. An object of the largest size
// needs a twentieth of this if its schema has none of these.
inline constexpr std::int64_t kMaxKeywordSteps = 10'000'000;
inline constexpr std::size_t kBytesPerStep = 16;
// A search reads each byte once more for so many instructions of its pattern. Most searches are far faster than that.
inline constexpr std::size_t kInstructionsPerByte = 64;
// With more schemas than this inside allOf, anyOf, oneOf and not, even a small object can take milliseconds.
inline constexpr std::size_t kFewAlternatives = 64;

// Kubernetes' limits for rules: the cost of all runs for one object, the estimated cost of one expression and of all
// in a schema, and the result of a messageExpression.
inline constexpr std::int64_t kRuleCostPerObject = 10'000'000;
inline constexpr std::uint64_t kMaxEstimatedRuleCost = 10'000'000;
inline constexpr std::uint64_t kMaxEstimatedSchemaCost = 100'000'000;
inline constexpr std::size_t kMaxRuleMessageBytes = std::size_t{5} * 1024;
// The rules that one object meets, which matters only for those that cost nothing, such as `true`.
inline constexpr std::int64_t kMaxRuleRuns = 10'000'000;
// The name of an object's type in CEL is its path. A longer one is replaced by a number.
inline constexpr std::size_t kMaxTypeNameBytes = 256;

// The text of all errors, warnings or unknown fields that are reported for one object. Each can quote a long key.
inline constexpr std::size_t kMaxReportedBytes = std::size_t{1024} * 1024;

}  // namespace kubeloop::apiserver::structural
