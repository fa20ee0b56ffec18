// Unlike that of kubectl, the patch also repeats what is unchanged.
#include "libs/api/patch/client_apply.hpp"

#include <map>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

std::map<json, const json*> items_by_merge_key(const json& list, const std::string& key) {
  std::map<json, const json*> items;
  for (const json& item : list) items[member_of(item, key)] = &item;
  return items;
}

// The members of a union, such as the strategy of a Deployment, exclude each other. So all that the manifest does not
// name go, even the defaults.
json member_patch(const json& last, const json& wanted, const json& live, const Field* field) {
  json patch = client_apply_patch(last, wanted, live, field && field->shape != Shape::kMap ? field->type : nullptr);
  const bool retains_keys = field && (field->merge_strategy == MergeStrategy::kRetainKeys ||
                                      field->merge_strategy == MergeStrategy::kMergeRetainKeys);
  if (!retains_keys || !live.is_object()) return patch;
  for (const auto& kept : wanted.items()) {
    if (!kept.value().is_null()) patch["$retainKeys"].push_back(kept.key());
  }
  return patch;
}

void add_keyed_list_patch(const json& last, const json& wanted, const json& live, const Field& field, json& patch) {
  static const json kNone;
  const std::string& key = field.merge_key;
  auto gone = items_by_merge_key(last, key);
  if (gone.size() < last.size() && wanted == last) return;  // no patch can tell port 53 for UDP from that for TCP
  const auto present = items_by_merge_key(live, key);
  json items = json::array(), order = json::array();
  for (const json& item : wanted) {
    const auto before = gone.extract(member_of(item, key));
    const auto now = present.find(member_of(item, key));
    const bool is_merged = item.is_object() && now != present.end();
    items.push_back(is_merged ? member_patch(before ? *before.mapped() : kNone, item, *now->second, &field) : item);
    order.push_back({{key, member_of(item, key)}});
  }
  for (const auto& [name, item] : gone) items.push_back({{key, name}, {"$patch", "delete"}});
  patch[field.name] = std::move(items);
  if (!order.empty()) patch["$setElementOrder/" + field.name] = std::move(order);
}

// For a list that is merged as a set, such as the finalizers.
void add_set_patch(const json& last, const json& wanted, const json& live, const std::string& name, json& patch) {
  json gone = json::array(), sorted_live = live;
  for (const json& item : last) {
    if (std::find(wanted.begin(), wanted.end(), item) == wanted.end()) gone.push_back(item);
  }
  // kubectl sorts the live list before it compares. So a manifest with sorted items does not change their order.
  std::sort(sorted_live.begin(), sorted_live.end());
  if (gone.empty() && wanted == sorted_live) return;
  patch[name] = wanted;
  if (!wanted.empty()) patch["$setElementOrder/" + name] = wanted;
  if (!gone.empty()) patch["$deleteFromPrimitiveList/" + name] = std::move(gone);
}

}  // namespace

json client_apply_patch(const json& last, const json& wanted, const json& live, const Type* type) {
  json patch = json::object();
  for (const auto& [name, value] : wanted.items()) {
    const Field* field = type ? type->find(name) : nullptr;
    const json &before = member_of(last, name), &now = member_of(live, name);
    const bool is_merged_list = value.is_array() && now.is_array() && field;
    if (is_merged_list && !field->merge_key.empty()) {
      add_keyed_list_patch(before, value, now, *field, patch);
    } else if (is_merged_list && field->merge_strategy == MergeStrategy::kMerge) {
      add_set_patch(before, value, now, name, patch);
    } else {
      patch[name] = value.is_object() && now.is_object() ? member_patch(before, value, now, field) : value;
    }
  }
  if (!last.is_object()) return patch;
  for (const auto& old : last.items()) {
    if (!wanted.contains(old.key())) patch[old.key()] = nullptr;
  }
  return patch;
}

void note_as_applied(json& manifest) {
  json& annotations = manifest["metadata"]["annotations"];
  if (annotations.is_null()) annotations = json::object();
  if (!annotations.is_object()) return;  // the server will refuse it
  annotations.erase(kLastApplied);
  std::string text = json_text(manifest) + "\n";
  annotations[kLastApplied] = std::move(text);
}

}  // namespace kubeloop::api
