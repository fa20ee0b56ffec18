// Implements pruning.hpp.
#include "apiserver/kinds/custom/schema/pruning.hpp"

#include "apiserver/kinds/custom/schema/limits.hpp"

namespace kubeloop::apiserver::structural {
namespace {

// What happens to the members that a schema does not know.
enum class Unknown : std::uint8_t {
  kDropped,
  kKeptHere,        // x-kubernetes-preserve-unknown-fields, which goes through lists and ends at known members
  kKeptEverywhere,  // in the metadata of an embedded resource, which is decoded by its own type
};

void prune_value(const Node* node, Json& value, Unknown mode, const Place& place, Notes& unknown);

bool is_dropped_null(const Node* node, const Json& value) {
  return value.is_null() && node != nullptr && !node->is_nullable && node->default_value.is_null();
}

// Returns whether the member stays. `node` is the schema of the object that has it.
bool prune_member(const Node* node, const std::string& name, Json& value, Unknown mode, const Place& place,
                  Notes& unknown) {
  const Node* child = node == nullptr ? nullptr : node->schema_of(name);
  if (is_dropped_null(child, value)) return false;
  const Place inner = place.field(name);
  if (mode == Unknown::kKeptEverywhere || (node != nullptr && node->is_embedded && is_resource_member(name))) {
    prune_value(child, value, Unknown::kKeptEverywhere, inner, unknown);
    return true;
  }
  if (child != nullptr || (node != nullptr && node->other_members != OtherMembers::kUnspecified)) {
    prune_value(child, value, Unknown::kDropped, inner, unknown);
    return true;
  }
  if (mode == Unknown::kKeptHere) return true;
  if (!unknown.is_full()) unknown.add(inner.dotted());
  return false;
}

// `node` is null where the schema says nothing about a value.
void prune_value(const Node* node, Json& value, Unknown mode, const Place& place, Notes& unknown) {
  if (node == nullptr && mode != Unknown::kDropped) return;
  if (node != nullptr && node->keeps_unknown && mode == Unknown::kDropped) mode = Unknown::kKeptHere;
  if (auto* members = value.get_ptr<Json::object_t*>()) {
    for (auto it = members->begin(); it != members->end();) {
      const bool stays = prune_member(node, it->first, it->second, mode, place, unknown);
      it = stays ? std::next(it) : members->erase(it);
    }
  } else if (auto* items = value.get_ptr<Json::array_t*>()) {
    const Node* child = node == nullptr ? nullptr : node->items.get();
    for (std::size_t i = 0; i < items->size(); ++i) prune_value(child, (*items)[i], mode, place.item(i), unknown);
  }
}

class Defaulter {
 public:
  void complete(const Node& node, Json& value) {
    if (value.is_null() && !node.is_nullable && !node.default_value.is_null() && spend(node)) {
      value = node.default_value;
    }
    if (!node.has_inner_defaults || is_spent_) return;
    if (auto* members = value.get_ptr<Json::object_t*>()) {
      complete_members(node, *members);
    } else if (value.is_array() && node.items) {
      for (Json& item : value.get_ref<Json::array_t&>()) complete(*node.items, item);
    }
  }

 private:
  void complete_members(const Node& node, Json::object_t& members) {
    for (const std::size_t index : node.defaulted) {
      const Node& property = node.properties[index];
      const auto next = members.lower_bound(property.name);
      if (next != members.end() && next->first == property.name) continue;
      if (!spend(property)) return;
      members.emplace_hint(next, property.name, property.default_value);
    }
    for (auto& [name, value] : members) {
      if (value.is_primitive() && !value.is_null()) continue;
      if (const Node* child = node.schema_of(name)) complete(*child, value);
    }
  }

  // The default that passes the limit is the last one.
  bool spend(const Node& node) {
    if (is_spent_) return false;
    constexpr std::size_t kQuotesColonAndComma = 4;
    added_bytes_ += node.default_bytes + (node.name.empty() ? 0 : node.name.size() + kQuotesColonAndComma);
    is_spent_ = added_bytes_ > kMaxDefaultedBytes;
    return true;
  }

  std::size_t added_bytes_ = 0;
  bool is_spent_ = false;
};

}  // namespace

void prune_object(const Node& root, Json& object, Notes& unknown) {
  auto* members = object.get_ptr<Json::object_t*>();
  if (members == nullptr) return;
  const Unknown mode = root.keeps_unknown ? Unknown::kKeptHere : Unknown::kDropped;
  for (auto it = members->begin(); it != members->end();) {
    const bool stays =
        is_resource_member(it->first) || prune_member(&root, it->first, it->second, mode, Place(), unknown);
    it = stays ? std::next(it) : members->erase(it);
  }
}

bool has_unknown_members(const Node& node, Json value) {
  std::vector<std::string> paths;
  Notes unknown(&paths);
  prune_value(&node, value, Unknown::kDropped, Place(), unknown);
  return !paths.empty();
}

void add_defaults(const Node& root, Json& object) {
  if (object.is_object()) Defaulter().complete(root, object);
}

}  // namespace kubeloop::apiserver::structural
