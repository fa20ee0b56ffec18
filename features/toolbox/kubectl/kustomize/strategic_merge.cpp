// Kustomize's strategic merge. It shares the schema with that of the API server (libs/api/patch), but gives other
// results: the elements of the patch come first in a merged list, ports have two keys, unknown kinds and fields are
// allowed, and the parts that the patch does not mention lose their empty values and repeated elements.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

// Kustomize has the schema of Kubernetes 1.21, so it replaces the lists that came later.
constexpr std::string_view kNewerLists = "resourceClaims schedulingGates matchConditions variables";
constexpr std::string_view kNewerKinds =
    "DeviceClass IPAddress ResourceClaim ResourceClaimTemplate ResourceSlice ServiceCIDR ValidatingAdmissionPolicy "
    "ValidatingAdmissionPolicyBinding VolumeAttributesClass";

const api::Type* type_of_object(const Json& object) {
  if (!object.contains("apiVersion")) return nullptr;
  const ResourceId id = id_of(object);
  if (id.version == "v2" || is_in_list(id.kind, kNewerKinds)) return nullptr;
  const bool is_like_v1 = id.version == "v1beta1" && id.group != "apps";
  const auto* kind = api::Schema::builtin().find_kind(id.group, is_like_v1 ? "v1" : id.version, id.kind);
  return kind ? kind->type : nullptr;
}

bool is_merged_list(const api::Field* field) {
  using enum api::MergeStrategy;
  return field && (field->merge_strategy == kMerge || field->merge_strategy == kMergeRetainKeys) &&
         !is_in_list(field->name, kNewerLists);
}

// Removes "$patch" from a map, or the element that has nothing else from a list. Returns its value.
std::string take_patch_directive(Json& patch) {
  std::string directive = "merge";
  if (patch.is_array()) {
    const auto element = std::ranges::find_if(patch, [](const Json& one) { return one.contains("$patch"); });
    if (element == patch.end() || element->size() > 1) return directive;
    directive = take_patch_directive(*element);
    patch.erase(element);
  } else if (patch.contains("$patch")) {
    directive = scalar_text(patch["$patch"]);
    patch.erase("$patch");
  }
  if (!is_in_list(directive, "merge replace delete")) give_up(fmt::format("unknown patch strategy '{}'", directive));
  return directive;
}

// The values of an element's merge keys, "" for an absent one. Without keys, the element itself.
Words element_identity(const Json& element, const Words& keys) {
  if (keys.empty()) return {scalar_text(element)};
  Words identity;
  for (const auto& key : keys) identity.push_back(element.contains(key) ? scalar_text(element[key]) : "");
  if (identity[0].empty())
    give_up(fmt::format("kubeloop: merging a list whose element lacks the key \"{}\" is not simulated", keys[0]));
  return identity;
}

struct Element {
  Words identity;
  Json value;

  // An absent protocol in `wanted` matches any.
  bool has(const Words& wanted) const {
    return identity[0] == wanted[0] && (wanted.back().empty() || identity.back() == wanted.back());
  }
};

class Merger {
 public:
  Merger(Build& build, Resource& resource) : build_(build), resource_(resource) {}

  // Returns false if the value is to be removed. `patch` is null if the patch does not mention the value, which is
  // null if only the patch has it.
  bool merge(Json& value, const Json* patch, const api::Field* field) {
    build_.count_comparisons(1);
    if (patch && is_nothing(*patch)) return false;
    if (is_nothing(value)) {
      if (!patch) return !scalar_text(value).empty();
      value = *patch;
    }
    if (patch && (value.is_object() != patch->is_object() || value.is_array() != patch->is_array())) {
      give_up(fmt::format("wrong node kind in the patch for {}: expected {} but got {}", resource_.id().text(),
                          value.type_name(), patch->type_name()));
    }
    if (!value.is_object() && !(value.is_array() && is_merged_list(field))) {
      if (patch) value = *patch;
      return true;
    }
    Json changes = patch ? *patch : Json(value.type());
    const std::string directive = take_patch_directive(changes);
    if (directive == "delete") return false;
    if (directive == "replace" || (patch && value == *patch)) value = changes;
    value.is_array() ? merge_list(value, changes, *field) : merge_map(value, changes, field);
    return true;
  }

 private:
  void merge_map(Json& map, const Json& patch, const api::Field* field) {
    const api::Type* type = field && field->shape != api::Shape::kMap ? field->type : nullptr;
    if (!type) type = type_of_object(map);
    for (const auto& member : patch.items()) map.emplace(member.key(), nullptr);
    for (auto member = map.begin(); member != map.end();) {
      const std::string& key = member.key();
      const Json* change = patch.contains(key) ? &patch[key] : nullptr;
      const bool keeps_quotes = change && has_quotes(key, *member);
      if (!merge(*member, change, type ? type->find(key) : nullptr)) {
        member = map.erase(member);
        continue;
      }
      if (keeps_quotes) {
        *member = scalar_text(*member);
        resource_.quoted.emplace(key, scalar_text(*member));
      }
      ++member;
    }
  }

  // A new value takes over the quotes of the old one, so `cpu: "500m"` with the patch `cpu: 1` is a string.
  bool has_quotes(const std::string& key, const Json& value) const {
    if (!value.is_string()) return false;
    return resource_.quoted.contains({key, scalar_text(value)}) ||
           api::resolve_plain_scalar(scalar_text(value)) != value;
  }

  void merge_list(Json& list, const Json& patch, const api::Field& field) {
    Words keys = field.list_map_keys;
    if (keys.empty() && !field.merge_key.empty()) keys = {field.merge_key};
    if (patch.empty() && list.size() == 1 && !keys.empty() && !list[0].contains(keys[0])) return;
    std::vector<Element> all;  // those of the patch first
    for (const Json& value : patch) all.push_back({element_identity(value, keys), value});
    for (Json& value : list) all.push_back({element_identity(value, keys), std::move(value)});
    build_.count_comparisons(all.size() * all.size() / 8);
    const auto own = all.begin() + static_cast<std::ptrdiff_t>(patch.size());
    std::vector<Element> merged;
    for (const Element& element : all) {
      const Words wanted = completed_identity(element.identity, all);
      const auto is_wanted = [&](const Element& other) { return other.has(wanted); };
      if (std::ranges::any_of(merged, is_wanted)) continue;
      const auto change = std::find_if(all.begin(), own, is_wanted);
      const auto old = std::find_if(own, all.end(), is_wanted);
      Json value = old == all.end() ? Json() : old->value;
      if (!merge(value, change == own ? nullptr : &change->value, &field)) value = nullptr;
      // "$patch: replace" has no effect on an existing element.
      const bool is_ignored = change != own && text_at(change->value, "$patch") == "replace";
      if (old != all.end() && (!is_ignored || old->value == change->value)) old->value = value;
      merged.push_back({wanted, std::move(value)});
    }
    const bool has_two_keys =
        keys.size() > 1 && std::ranges::any_of(all, [](const Element& one) { return !one.identity.back().empty(); });
    for (Element& element : std::ranges::subrange(own, all.end())) {
      const auto is_same = [&](const Element& other) { return other.has(element.identity); };
      const auto place = std::ranges::find_if(merged, is_same);
      if (place != merged.end() && place->value.is_null()) continue;
      if (place != merged.end() && !has_two_keys) {
        place->value = std::move(element.value);
      } else {
        std::erase_if(merged, is_same);
        merged.push_back(std::move(element));
      }
    }
    list.clear();
    for (Element& element : merged) {
      if (!element.value.is_null()) list.push_back(std::move(element.value));
    }
  }

  // A port without a protocol takes that of another element with its number.
  static Words completed_identity(const Words& identity, const std::vector<Element>& all) {
    const auto complete = std::ranges::find_if(
        all, [&](const Element& other) { return other.has(identity) && !other.identity.back().empty(); });
    return complete == all.end() ? identity : complete->identity;
  }

  Build& build_;
  Resource& resource_;
};

}  // namespace

void merge_into(Build& build, Resource& resource, const Json& patch) {
  build.count_value(patch);
  if (!Merger(build, resource).merge(resource.object, &patch, nullptr)) resource.object = nullptr;
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
