// Writes the allocation of a claim: its devices, the parameters for their drivers, and the nodes that reach them.
// Declared in allocator.hpp.
#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

#include "libs/api/device_rules.hpp"
#include "scheduler/devices/allocator.hpp"

namespace kubeloop::scheduler {
namespace {

using nlohmann::json;

json driver_parameters(const char* source, const api::DeviceConfiguration& config,
                       const std::vector<std::string>& requests) {
  json entry = {{"source", source}, {"opaque", json::parse(config.opaque.text.str(), nullptr, false)}};
  if (entry["opaque"].is_discarded()) entry.erase("opaque");
  if (!requests.empty()) entry["requests"] = requests;
  return entry;
}

// Those of the classes first, then those of the claim that concern a chosen alternative.
json all_driver_parameters(const api::ResourceClaim& claim, const PickedDevices& picked,
                           const ClusterObjects& objects) {
  std::vector<std::string> classes, met;
  std::map<std::string, std::vector<std::string>> requests_of_class;
  for (const auto& one : picked) {
    const std::string name = api::request_name(*one.request, *one.choice);
    auto& requests = requests_of_class[one.choice->deviceClassName];
    if (requests.empty()) classes.push_back(one.choice->deviceClassName);
    if (requests.empty() || requests.back() != name) requests.push_back(name);
    met.insert(met.end(), {name, one.request->name});
  }
  json entries = json::array();
  for (const auto& name : classes) {
    for (const auto& config : objects.device_classes.find(name)->spec.config) {
      entries.push_back(driver_parameters("FromClass", config, requests_of_class[name]));
    }
  }
  for (const auto& config : claim.spec.devices.config) {
    const bool applies =
        config.requests.empty() || std::ranges::find_first_of(config.requests, met) != config.requests.end();
    if (applies) entries.push_back(driver_parameters("FromClaim", config, config.requests));
  }
  return entries;
}

void add_requirements(json& term, const char* list, const std::vector<api::NodeSelectorRequirement>& requirements) {
  for (const auto& one : requirements) {
    json entry = {{"key", one.key}, {"operator", one.operator_}};
    if (!one.values.empty()) entry["values"] = one.values;
    json& known = term[list];
    if (std::find(known.begin(), known.end(), entry) == known.end()) known.push_back(std::move(entry));
  }
}

// The one term that a node must match to reach all devices; null if every node does.
json term_of_reaching_nodes(const PickedDevices& picked) {
  json term;
  for (const auto& one : picked) {
    const auto& slice = one.slice->spec();
    if (!slice.nodeName.empty()) {
      term = nullptr;
      add_requirements(term, "matchFields", {{"metadata.name", "In", {slice.nodeName}}});
      break;
    }
    if (!slice.nodeSelector) continue;
    for (const auto& own : slice.nodeSelector->nodeSelectorTerms) {
      add_requirements(term, "matchFields", own.matchFields);
      add_requirements(term, "matchExpressions", own.matchExpressions);
    }
  }
  return term;
}

}  // namespace

std::string allocation_json(const api::ResourceClaim& claim, const PickedDevices& picked,
                            const ClusterObjects& objects) {
  json allocation = {{"devices", json::object()}};
  for (const auto& one : picked) {
    json result = {{"request", api::request_name(*one.request, *one.choice)},
                   {"driver", one.slice->spec().driver},
                   {"pool", one.slice->spec().pool.name},
                   {"device", one.device().name}};
    if (one.choice->adminAccess) result["adminAccess"] = true;
    allocation["devices"]["results"].push_back(std::move(result));
  }
  if (json config = all_driver_parameters(claim, picked, objects); !config.empty()) {
    allocation["devices"]["config"] = std::move(config);
  }
  if (json term = term_of_reaching_nodes(picked); !term.is_null()) {
    allocation["nodeSelector"]["nodeSelectorTerms"].push_back(std::move(term));
  }
  return allocation.dump();
}

}  // namespace kubeloop::scheduler
