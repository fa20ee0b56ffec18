// Flattens a spec into the fields that admission usually changes, and compares or sets them one by one.
#include "features/scheduling/whatif/pod_changes.hpp"

#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/quantity.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

// With the defaults of a pod, and each quantity in one spelling.
json usual_resources(const json& resources) {
  json usual;
  for (const char* part : {"limits", "requests"}) {
    for (const auto& [name, amount] : member_of(resources, part).items()) {
      const auto quantity = api::parse_quantity(amount.is_string() ? amount.get<std::string>() : amount.dump());
      usual["requests"][name] = quantity.value_or(api::Quantity()).text();
      usual[part][name] = usual["requests"][name];
    }
  }
  return usual;
}

// Without those that are empty or have their default.
std::map<std::string, json> admitted_fields(const json& spec) {
  std::map<std::string, json> fields;
  for (const std::string map : {"nodeSelector", "affinity"}) {
    for (const auto& [key, value] : member_of(spec, map).items()) fields[map + "/" + key] = value;
  }
  for (const json& toleration : member_of(spec, "tolerations")) {
    const std::string& key = api::text_at(toleration, "key");
    const std::string taint = key + "=" + api::text_at(toleration, "value") + ":" + api::text_at(toleration, "effect");
    if (!key.starts_with("node.kubernetes.io/")) fields["tolerations/" + taint] = toleration;
  }
  for (const std::string list : {"containers", "initContainers"}) {
    for (const json& container : member_of(spec, list))
      fields[list + "/" + api::text_at(container, "name")] = usual_resources(member_of(container, "resources"));
  }
  fields["topologySpreadConstraints"] = member_of(spec, "topologySpreadConstraints");
  if (api::text_at(spec, "schedulerName") != "default-scheduler")
    fields["schedulerName"] = member_of(spec, "schedulerName");
  if (!api::text_at(spec, "priorityClassName").empty()) {
    for (const char* field : {"priorityClassName", "priority", "preemptionPolicy"})
      fields["priorityClassName"][field] = member_of(spec, field);
  }
  std::erase_if(fields, [](const auto& field) { return field.second.empty(); });
  return fields;
}

void set_admitted_field(json& spec, const std::string& key, const json& value) {
  const auto slash = key.find('/');
  const std::string field = key.substr(0, slash);
  if (field == "priorityClassName") {
    spec.merge_patch(value);
  } else if (field == "tolerations") {
    spec[field].push_back(value);
  } else if (slash == std::string::npos) {
    spec[field] = value;
  } else if (field == "nodeSelector" || field == "affinity") {
    spec[field][key.substr(slash + 1)] = value;
  } else if (spec.contains(field)) {
    for (json& container : spec[field]) {
      if (api::text_at(container, "name") == key.substr(slash + 1)) container["resources"].update(value);
    }
  }
}

}  // namespace

AdmittedChanges changes_between(const json& model, const json& pod) {
  auto before = admitted_fields(model);
  AdmittedChanges changes;
  for (auto& [key, after] : admitted_fields(pod)) {
    const json& own = before[key];
    // The API server merges matchLabelKeys into the selectors, and looks up the value of a priority class.
    const bool is_completed = own.dump().contains("atchLabelKeys") || (key == "priorityClassName" && !own.is_null());
    if (own != after && !is_completed) changes[key] = {own, std::move(after)};
  }
  return changes;
}

AdmittedChanges changes_that_miss(const AdmittedChanges& changes, const json& spec) {
  auto fields = admitted_fields(spec);
  AdmittedChanges missing = changes;
  std::erase_if(missing, [&fields](const auto& change) { return fields[change.first] == change.second.before; });
  return missing;
}

void repeat_changes(const AdmittedChanges& changes, json& spec) {
  const AdmittedChanges missing = changes_that_miss(changes, spec);
  for (const auto& [key, change] : changes) {
    if (!missing.contains(key)) set_admitted_field(spec, key, change.after);
  }
}

std::string_view name_of_change(std::string_view key) {
  const std::string_view field = key.substr(0, key.find('/'));
  return field == "containers" || field == "initContainers" ? "requests" : field;
}

}  // namespace kubeloop::simulator
