// The parsed objects of a cluster at one revision, limited to the kinds that checks need, and helpers that read fields
// of their JSON. Plain data: filled by reads (read_view.hpp) or by watches (cluster_watch.hpp). A key is
// "namespace/name", or "name" for cluster-scoped kinds; a kind is given by its plural, a custom one by
// "plural.group", as in the flow log.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::simulator {

class ClusterView {
 public:
  using Objects = std::map<std::string, nlohmann::json>;

  // All objects of a kind by key; empty when there are none.
  const Objects& objects(std::string_view plural) const;
  // Null when there is no such object.
  const nlohmann::json* find(std::string_view plural, const std::string& key) const;

  // Adds or replaces an object.
  void put(std::string_view plural, nlohmann::json object);
  // Removes and returns an object; nullopt when there is no such object.
  std::optional<nlohmann::json> remove(std::string_view plural, const std::string& key);

  std::uint64_t revision = 0;  // of the last change
  WallTime time{};             // when that change was written, as far as known

 private:
  std::map<std::string, Objects, std::less<>> kinds_;
};

// One change to a view. The pointers are valid during the call that passes it.
struct ViewChange {
  std::string_view plural;
  std::string key;
  const nlohmann::json* before = nullptr;  // null: the object was created
  const nlohmann::json* after = nullptr;   // null: the object was deleted
  std::uint64_t revision = 0;
  WallTime time{};

  const nlohmann::json& object() const { return after ? *after : *before; }
};

// "namespace/name", or "name" for a cluster-scoped object.
std::string key_of(const nlohmann::json& object);
std::string namespace_of(const nlohmann::json& object);
// Whether the object is in `namespace_` ("*": any; cluster-scoped objects always are) and its labels match.
bool is_selected(const nlohmann::json& object, const std::string& namespace_, const api::LabelSelector& selector);
// Parses a selector that is known to be valid.
api::LabelSelector selector_of(const std::string& text);

// The value at a path of members, or null when any of them is missing: at(pod, {"status", "phase"}).
const nlohmann::json* at(const nlohmann::json& object, std::initializer_list<std::string_view> path);
// The string at a path; "" when it is missing or not a string.
std::string text_at(const nlohmann::json& object, std::initializer_list<std::string_view> path);

// Null if the object has no condition of that type.
const nlohmann::json* find_condition(const nlohmann::json& object, std::string_view type);
// Whether the condition of that type has status True.
bool has_condition(const nlohmann::json& object, const std::string& type);

}  // namespace kubeloop::simulator
