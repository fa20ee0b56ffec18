// Implements list_types.hpp.
#include "apiserver/kinds/custom/schema/list_types.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

#include "libs/api/field_error.hpp"

namespace kubeloop::apiserver::structural {
namespace {

using ItemOrder = std::function<std::weak_ordering(std::size_t, std::size_t)>;

// The second item of each group of equal ones, in the order of the list.
std::vector<std::size_t> repeated_items(std::size_t count, const ItemOrder& order) {
  std::vector<std::size_t> sorted(count);
  std::iota(sorted.begin(), sorted.end(), 0);
  std::ranges::stable_sort(sorted, [&](std::size_t left, std::size_t right) { return std::is_lt(order(left, right)); });
  std::vector<std::size_t> repeated;
  bool was_equal = false;
  for (std::size_t i = 1; i < count; ++i) {
    const bool is_equal = std::is_eq(order(sorted[i - 1], sorted[i]));
    if (is_equal && !was_equal) repeated.push_back(sorted[i]);
    was_equal = is_equal;
  }
  std::ranges::sort(repeated);
  return repeated;
}

// Kubernetes compares scalars as Go values, and everything else by its JSON text.
std::weak_ordering compare_set_items(const Json& left, const Json& right) {
  const bool are_compound = left.is_structured() && right.is_structured();
  return compare(left, right, are_compound ? Numbers::kByValue : Numbers::kByType);
}

StatusCause duplicate_item(const Place& place, const Json& value) {
  return {.reason = "FieldValueDuplicate", .message = "Duplicate value: " + shown(value), .field = place.text()};
}

void check_set(const Json::array_t& items, const Place& place, Findings& findings) {
  if (items.size() < 2) return;
  auto order = [&](std::size_t left, std::size_t right) { return compare_set_items(items[left], items[right]); };
  for (const std::size_t index : repeated_items(items.size(), order)) {
    if (findings.is_full()) return;
    findings.add(duplicate_item(place.item(index), items[index]));
  }
}

void check_map_list(const Node& node, const Json::array_t& items, const Place& place, Findings& findings) {
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (items[i].is_object() || items[i].is_null()) continue;
    findings.add(api::field::invalid_text(place.item(i).text(), shown(items[i]),
                                          "must be an object for an array of list-type map"));
    return;
  }
  if (items.size() < 2) return;
  std::vector<ItemKeys> keys;
  keys.reserve(items.size());
  for (const Json& item : items) keys.push_back(keys_of(node, item));
  auto order = [&](std::size_t left, std::size_t right) { return compare_keys(node, keys[left], keys[right]); };
  for (const std::size_t index : repeated_items(items.size(), order)) {
    if (findings.is_full()) return;
    Json shown_keys = Json::object();
    for (const auto& [position, value] : keys[index]) shown_keys[node.list_map_keys[position]] = *value;
    findings.add(duplicate_item(place.item(index), shown_keys));
  }
}

}  // namespace

ItemKeys keys_of(const Node& list, const Json& item) {
  ItemKeys keys;
  if (!item.is_object()) return keys;
  // It goes through the item, because a schema may name thousands of keys.
  for (const auto& [name, value] : item.get_ref<const Json::object_t&>()) {
    const auto key = std::ranges::lower_bound(list.list_map_keys, name);
    if (key != list.list_map_keys.end() && *key == name) keys.emplace_back(key - list.list_map_keys.begin(), &value);
  }
  return keys;
}

std::weak_ordering compare_keys(const Node& list, const ItemKeys& left, const ItemKeys& right) {
  if (left.size() != right.size()) return left.size() <=> right.size();
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (left[i].first != right[i].first) return left[i].first <=> right[i].first;
    const auto order = list.list_map_keys.size() == 1 ? compare_set_items(*left[i].second, *right[i].second)
                                                      : compare(*left[i].second, *right[i].second, Numbers::kByValue);
    if (std::is_neq(order)) return order;
  }
  return std::weak_ordering::equivalent;
}

void check_list_types(const Node& node, const Json& value, const Place& place, Findings& findings) {
  if (!node.has_list_types || findings.is_full()) return;
  if (const auto* members = value.get_ptr<const Json::object_t*>()) {
    for (const auto& [name, inner] : *members) {
      const Node* child = inner.is_structured() ? node.schema_of(name) : nullptr;
      if (child == nullptr) continue;
      check_list_types(*child, inner, child == node.values.get() ? place.key(name) : place.field(name), findings);
    }
  } else if (const auto* items = value.get_ptr<const Json::array_t*>()) {
    if (node.list_type == ListType::kSet) check_set(*items, place, findings);
    if (node.list_type == ListType::kMap) check_map_list(node, *items, place, findings);
    if (!node.items) return;
    for (std::size_t i = 0; i < items->size(); ++i) check_list_types(*node.items, (*items)[i], place.item(i), findings);
  }
}

}  // namespace kubeloop::apiserver::structural
