// A template (ObjectTemplate) from which create and load steps create many objects: a manifest, a name, and fields to
// set in it. "{i}" in the name and in these fields is replaced by the number of the object. Plain data and pure
// functions.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxOverrides = 100;
inline constexpr std::size_t kMaxPathParts = 32;
inline constexpr std::size_t kMaxListIndex = 1000;

// "spec.containers[0].image", "metadata.labels[app.kubernetes.io/name]" as a list of keys and list indexes.
using FieldPath = std::vector<std::variant<std::string, std::size_t>>;

// 400 with the reason when `text` is not a valid path.
Result<FieldPath> parse_field_path(std::string_view text);

// The value at `path`; null when there is none.
nlohmann::json field_at(const nlohmann::json& object, const FieldPath& path);

struct Override {
  FieldPath path;
  nlohmann::json value;  // may contain {i} in its strings
};

struct ObjectTemplate {
  nlohmann::json manifest;
  std::string name;        // "web-{i}"
  std::string namespace_;  // "" = that of the manifest
  std::vector<Override> overrides;
};

// Sets the value at `path` and creates missing mappings and list elements on the way. 400 when the path leads through a
// scalar, or when a list index is greater than the size of the list.
Result<void> set_field(nlohmann::json& object, const FieldPath& path, nlohmann::json value);

// Replaces each "{i}" in `text` by the number.
std::string numbered(std::string_view text, std::int64_t number);

// Creates the object with that number. Errors: those of set_field.
Result<nlohmann::json> make_object(const ObjectTemplate& source, std::int64_t number);

}  // namespace kubeloop::simulator
