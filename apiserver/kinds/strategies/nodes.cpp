// The strategy of Nodes, with the rules that the schema cannot express: allocatable defaults to capacity, podCIDR
// equals podCIDRs[0], and taints are unique by key and effect.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "apiserver/kinds/strategies/annotation_lists.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/rules/ip_forms.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// podCIDR and podCIDRs[0] must have the same value.
void mirror_pod_cidr(Json& object) {
  auto spec = object.find("spec");
  if (spec == object.end() || !spec->is_object()) return;
  const auto& all = member(*spec, "podCIDRs");
  auto first = text_at(*spec, "podCIDR");
  bool is_same = !all.empty() && all[0] == first;
  if (!first.empty() && !is_same) {
    (*spec)["podCIDRs"] = Json::array({first});
  } else if (first.empty() && !all.empty()) {
    (*spec)["podCIDR"] = Json(all[0]);
  }
}

void set_node_defaults(Json& object) {
  mirror_pod_cidr(object);
  const auto& status = member(object, "status");
  if (!member(status, "capacity").is_object() || member(status, "allocatable").is_object()) return;
  Json capacity = status.at("capacity");
  object["status"]["allocatable"] = std::move(capacity);
}

constexpr const char* kTaintsPath = "metadata.taints";  // the path that Kubernetes reports for spec.taints

void validate_taints(const Json& taints, const std::string& list_path, FieldErrors& errors) {
  std::set<std::pair<std::string, std::string>> seen;
  for (std::size_t i = 0; i < taints.size() && errors.size() < api::field::kEnoughErrors; ++i) {
    auto path = indexed(list_path, i);
    auto key = text_at(taints[i], "key"), value = text_at(taints[i], "value"), effect = text_at(taints[i], "effect");
    add_errors(errors, path + ".key", key, api::check_qualified_name(key));
    const auto why = joined_messages(api::check_label_value(value), ";");
    if (!why.empty()) errors.push_back(api::field::invalid(path + ".value", value, why));
    std::vector<std::string> effects{"NoSchedule", "PreferNoSchedule", "NoExecute"};
    if (effect.empty()) {
      errors.push_back(api::field::required(path + ".effect"));
    } else if (std::ranges::find(effects, effect) == effects.end()) {
      errors.push_back(api::field::not_supported(path + ".effect", effect, effects));
    }
    if (!seen.emplace(key, effect).second) {
      errors.push_back(
          duplicate_struct(path, "core/v1.Taint", taints[i], "taints must be unique by key and effect pair"));
    }
  }
}

void validate_node_amounts(const Json& node, FieldErrors& errors) {
  for (const char* list : {"capacity", "allocatable"}) {
    for (const auto& [name, amount] : member(member(node, "status"), list).items()) {
      validate_resource_amount(name, amount, fmt::format("status.{}.{}", list, name), errors);
    }
  }
}

void validate_pod_cidrs(const Json& cidrs, FieldErrors& errors) {
  std::set<bool> families;
  for (std::size_t i = 0; i < cidrs.size(); ++i) {
    const auto text = api::without_leading_zeros(cidrs[i].get_ref<const std::string&>());
    if (const auto network = api::parse_network(text)) families.insert(network->ip.is_v4);
    add_errors(errors, indexed("spec.podCIDRs", i), cidrs[i], api::check_cidr(text));
  }
  if (cidrs.size() < 2 || families.size() == cidrs.size()) return;
  errors.push_back(api::field::invalid("spec.podCIDRs", cidrs, "may specify no more than one CIDR for each IP family"));
}

// "Feature" or "Feature/subFeature".
bool is_feature_name(std::string_view name) {
  const auto is_part = [](std::string_view part) {
    return !part.empty() && !is_digit(part.front()) &&
           std::ranges::all_of(part, [](unsigned char letter) { return std::isalnum(letter) != 0; });
  };
  return !name.empty() && name.front() >= 'A' && name.front() <= 'Z' && std::ranges::all_of(split(name, '/'), is_part);
}

void validate_declared_features(const Json& node, FieldErrors& errors) {
  constexpr std::size_t kLongestName = 253;
  const Json& features = member(member(node, "status"), "declaredFeatures");
  for (std::size_t i = 0; i < features.size() && errors.size() < api::field::kEnoughErrors; ++i) {
    const auto& name = features[i].get_ref<const std::string&>();
    const auto path = indexed("status.declaredFeatures", i);
    if (i > 0 && features[i - 1] == features[i]) errors.push_back(api::field::duplicate(path, name));
    if (i > 0 && features[i] < features[i - 1]) {
      errors.push_back(api::field::invalid(path, name, "list must be sorted alphabetically"));
    }
    const auto refuse = [&](std::string_view why) {
      const auto detail = fmt::format("invalid feature name {}: {}", api::go_quoted(name), why);
      errors.push_back(api::field::invalid(path, name, detail));
    };
    if (name.size() > kLongestName) {
      refuse(fmt::format("must be no more than {} characters", kLongestName));
    } else if (!is_feature_name(name)) {
      refuse(
          "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or "
          "MyFeature/mySubFeature), and contain only alphanumeric characters and slashes");
    }
  }
}

void validate_node(const Json& node, FieldErrors& errors) {
  const std::string key = "scheduler.alpha.kubernetes.io/taints";
  const Json annotated = list_in_annotation(annotations_of(node), key, "Taint", "metadata.annotations", errors);
  validate_taints(annotated, "metadata.annotations." + key, errors);
  validate_taints(member(member(node, "spec"), "taints"), kTaintsPath, errors);
  validate_node_amounts(node, errors);
  const Json& swap = member(member(member(node, "status"), "nodeInfo"), "swap");
  if (swap.contains("capacity") && number_at(swap, "capacity") <= 0) {
    errors.push_back(
        api::field::invalid("metadata.nodeSwapStatus.capacity", swap["capacity"], "must be greater than zero"));
  }
  validate_declared_features(node, errors);
  validate_pod_cidrs(member(member(node, "spec"), "podCIDRs"), errors);
}

void validate_node_status(const Json& node, const Json&, FieldErrors& errors) {
  validate_node_amounts(node, errors);
  validate_declared_features(node, errors);
  const Json& addresses = member(member(node, "status"), "addresses");
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    if (seen.emplace(text_at(addresses[i], "type"), text_at(addresses[i], "address")).second) continue;
    errors.push_back(duplicate_struct(indexed("status.addresses", i), "core/v1.NodeAddress", addresses[i]));
  }
}

void validate_node_update(const Json& node, const Json& old, FieldErrors& errors) {
  validate_node(node, errors);
  const Json &spec = member(node, "spec"), &before = member(old, "spec");
  auto check_set_once = [&](const std::string& name, const char* shown) {
    if (member(before, name).is_null() || member(spec, name) == member(before, name)) return;
    errors.push_back(api::field::forbidden(
        "spec." + name, fmt::format("node updates may not change {} except from \"\" to valid", shown)));
  };
  check_set_once("podCIDRs", "podCIDR");
  check_set_once("providerID", "providerID");
  validate_taints(member(spec, "taints"), kTaintsPath, errors);  // Kubernetes reports these errors twice
  if (text_at(spec, "externalID") != text_at(before, "externalID")) {
    errors.push_back(api::field::forbidden("spec.externalID", "may not be updated"));
  }
}

}  // namespace

const Strategy& node_strategy() {
  static const Strategy kStrategy{
      .resource = "nodes",
      .rechecks_metadata = true,
      .set_defaults = set_node_defaults,
      .validate = validate_node,
      .validate_update = validate_node_update,
      .validate_status_update = validate_node_status,
      .takes_given_status = true,  // a kubelet creates its node together with the status
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
