// The JSONPath of kubectl and of printer columns: fields, wildcards, slices, unions, filters and recursive descent.
// Immutable and pure. Source: client-go util/jsonpath.
#pragma once
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

namespace kubeloop::api {

class JsonPath {
 public:
  // `text` has no braces around it: ".status.conditions[?(@.type=='Ready')].status". Nothing if it is malformed.
  static std::optional<JsonPath> parse(std::string_view text);

  // The first value that the path finds, which lives as long as `object` and the path. Null when it finds none, when it
  // does not fit the object (an index out of range, a comparison of different types), or when it visits too many
  // values.
  const nlohmann::json* find_first(const nlohmann::json& object) const;
  // All values; nothing where find_first() has an error. Adds the number of values that it has looked at to `visits`.
  std::optional<std::vector<const nlohmann::json*>> find_all(const nlohmann::json& object, std::size_t& visits) const;

 private:
  struct Parsed;
  std::shared_ptr<const Parsed> parsed_;
};

}  // namespace kubeloop::api
