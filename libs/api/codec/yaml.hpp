// Parses and writes YAML with Kubernetes' semantics (sigs.k8s.io/yaml): documents become JSON, plain scalars are typed
// by the YAML 1.1 rules (yes, no, on, off are booleans; 0777 is octal), quoted ones are strings. Refuses repeated
// keys unless they are allowed, recursive or exponentially growing aliases, and too deep nesting. Pure.
#pragma once
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/base/result.hpp"

namespace kubeloop::api {

inline constexpr std::size_t kMaxYamlBytes = 4 * 1024 * 1024;
inline constexpr std::size_t kMaxYamlValues = 100'000;  // in all documents; anchors and aliases count as copies
inline constexpr int kMaxYamlDepth = 100;

// A position in the text. Both count from 1, columns in bytes.
struct Position {
  int line = 0;
  int column = 0;
};

struct YamlDocument {
  nlohmann::json value;
  // Where each value and its key begin, by JSON pointer ("/spec/containers/0/name"; "" is the document itself). Values
  // inside an alias have no positions of their own.
  std::map<std::string, Position> positions;
  std::map<std::string, Position> key_positions;
  // With RepeatedKeys::kUseLast, a message for each: `line 8: key "a" already set in map`.
  std::vector<std::string> repeated_keys;
};

// What happens when a map has the same key twice. kUseLast is for the bodies of requests. kRefuse is for files, in
// which an invisible character in the place of a space is refused too.
enum class RepeatedKeys { kRefuse, kUseLast };

// All documents of the text in order, without empty ones (nothing but comments between "---"). The error is a 400 with
// the message "NAME:LINE:COLUMN: MESSAGE".
Result<std::vector<YamlDocument>> parse_yaml(std::string_view text, std::string_view name,
                                             RepeatedKeys repeated = RepeatedKeys::kRefuse);

// Block style as kubectl prints it: two spaces, lists not indented below their key, strings quoted where they would
// otherwise be read as another type. Ends with a newline.
std::string to_yaml(const nlohmann::json& value);

// The value of a plain (unquoted) scalar; the writer quotes strings by the same rule. null, a boolean, a whole number
// (decimal, 0x, 0b, octal as 0 or 0o; underscores are dropped), a float, or the text itself. Nothing for what JSON
// cannot represent: infinity and not-a-number. Source: YAML 1.1 as go-yaml v2 reads it.
std::optional<nlohmann::json> resolve_plain_scalar(std::string_view text);

}  // namespace kubeloop::api
