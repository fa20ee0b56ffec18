// Implements correlation.hpp.
#include "apiserver/kinds/custom/schema/correlation.hpp"

#include <algorithm>

namespace kubeloop::apiserver::structural {
namespace {

bool are_usable_keys(const Node& list, const ItemKeys& keys) {
  auto is_scalar = [](const auto& key) { return key.second->is_primitive() && !key.second->is_null(); };
  return !keys.empty() && keys.size() == list.list_map_keys.size() && std::ranges::all_of(keys, is_scalar);
}

}  // namespace

OldItems::OldItems(const Node& list, const Json* old) : list_(list) {
  if (old == nullptr || !old->is_array() || list.list_type != ListType::kMap) return;
  for (const Json& item : *old) {
    ItemKeys keys = keys_of(list, item);
    if (are_usable_keys(list, keys)) sorted_.emplace_back(std::move(keys), &item);
  }
  std::ranges::stable_sort(sorted_, [&](const auto& left, const auto& right) {
    return std::is_lt(compare_keys(list, left.first, right.first));
  });
}

const Json* OldItems::find(const Json& item) const {
  if (sorted_.empty()) return nullptr;
  const ItemKeys keys = keys_of(list_, item);
  const auto found = std::ranges::partition_point(
      sorted_, [&](const auto& entry) { return std::is_lt(compare_keys(list_, entry.first, keys)); });
  return found != sorted_.end() && std::is_eq(compare_keys(list_, found->first, keys)) ? found->second : nullptr;
}

bool is_unchanged(const Node& node, const Json& value, const Json& old) {
  if (value.is_object() && old.is_object()) {
    if (value.size() != old.size()) return false;
    auto before = old.get_ref<const Json::object_t&>().begin();
    for (const auto& [name, inner] : value.get_ref<const Json::object_t&>()) {
      const Node* child = node.schema_of(name);
      if (child == nullptr || name != before->first || !is_unchanged(*child, inner, before->second)) return false;
      ++before;
    }
    return true;
  }
  if (value.is_array() && old.is_array() && node.list_type == ListType::kMap && node.items) {
    if (value.size() != old.size()) return false;
    const OldItems old_items(node, &old);
    return std::ranges::all_of(value.get_ref<const Json::array_t&>(), [&](const Json& item) {
      const Json* before = old_items.find(item);
      return before != nullptr && is_unchanged(*node.items, item, *before);
    });
  }
  return std::is_eq(compare(value, old, Numbers::kByType));
}

}  // namespace kubeloop::apiserver::structural
