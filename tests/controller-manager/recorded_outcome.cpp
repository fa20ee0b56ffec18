// Brings the objects and events of a run into the notation of the recordings, and lists where they differ from these.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <regex>
#include <set>

#include "libs/api/codec/json_text.hpp"
#include "tests/controller-manager/recorded_run.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;
using Differences = std::vector<std::string>;

// Regular expressions are slow, so each is tried only on text that contains its `hint`.
struct Rewrite {
  const char* hint;
  std::regex pattern;
  const char* replacement;
};

std::string rewritten(std::string text, const std::vector<Rewrite>& rewrites) {
  for (const auto& [hint, pattern, replacement] : rewrites) {
    if (text.contains(hint)) text = std::regex_replace(text, pattern, replacement);
  }
  return text;
}

void rewrite_strings(json& value, const std::function<std::string(std::string)>& rewrite) {
  if (value.is_string()) value = rewrite(value);
  if (!value.is_structured()) return;
  for (auto& part : value) rewrite_strings(part, rewrite);
}

void erase_members(json& object, std::initializer_list<const char*> keys) {
  if (!object.is_object()) return;
  for (const char* key : keys) object.erase(key);
}

void erase_elements(json& list, bool (*is_unwanted)(const json&)) {
  if (list.is_array()) std::erase_if(list.get_ref<json::array_t&>(), is_unwanted);
}

// A member that is empty counts as absent.
void erase_empty(json& value) {
  if (!value.is_structured()) return;
  for (auto& part : value) erase_empty(part);
  if (!value.is_object()) return;
  std::erase_if(value.get_ref<json::object_t&>(),
                [](const auto& one) { return one.second.empty() || one.second == ""; });
}

void erase_pod_defaults(json& spec) {
  static const json kDefaults = json::parse(R"({"restartPolicy": "Always", "terminationGracePeriodSeconds": 30,
    "dnsPolicy": "ClusterFirst", "schedulerName": "default-scheduler", "serviceAccountName": "default", "priority": 0,
    "serviceAccount": "default", "enableServiceLinks": true, "preemptionPolicy": "PreemptLowerPriority"})");
  for (const auto& [key, value] : kDefaults.items()) {
    if (spec[key] == value) spec.erase(key);
  }
  auto is_token = [](const json& volume) { return volume.value("name", "").starts_with("kube-api-access"); };
  erase_elements(spec["volumes"], is_token);
  erase_elements(spec["tolerations"], [](const json& one) { return one.value("tolerationSeconds", 0) == 300; });
  for (auto& container : spec["containers"]) {
    erase_elements(container["volumeMounts"], is_token);
    erase_members(container, {"terminationMessagePath", "terminationMessagePolicy", "imagePullPolicy"});
  }
}

json short_pod_status(json status) {
  json result;
  for (const char* key : {"phase", "reason", "message", "nominatedNodeName"}) result[key] = status[key];
  for (auto& condition : status["conditions"]) {
    erase_members(condition, {"lastProbeTime", "lastTransitionTime"});
    if (condition["type"] != "Initialized" && condition["type"] != "ContainersReady") result["conditions"] += condition;
  }
  for (auto& container : status["containerStatuses"]) {
    result["exitCode"] = container["state"]["terminated"]["exitCode"];
    if (container["restartCount"] != 0) result["restartCount"] = container["restartCount"];
  }
  return result;
}

void mask(json& value, const char* placeholder) {
  if (!value.is_null()) value = placeholder;
}

RunOutcome recorded_outcome(const json& recording) {
  RunOutcome outcome;
  outcome.events = recording["events"];
  std::map<std::string, json> first_states;
  for (const auto& entry : recording["timeline"]) {
    if (entry.contains("of")) {
      outcome.objects[entry["of"]].merge_patch(entry["change"]);
    } else if (std::string name = entry.value("new", ""); !name.empty()) {
      json object = first_states[name.substr(0, name.find('/') + 1) + entry.value("like", "")];
      object.merge_patch(entry["object"]);
      first_states.emplace(name, object);
      outcome.objects[name] = object;
      outcome.order.push_back("new " + name);
    } else {
      outcome.objects.erase(entry.value("gone", ""));
      outcome.order.push_back("gone " + entry.value("gone", ""));
    }
  }
  return outcome;
}

std::string without_chance(std::string text) {
  static const std::vector<Rewrite> kRewrites = {
      {"-R", std::regex(R"(-R\d+\b)"), "-R"},
      {"node-", std::regex(R"(\bnode-\d\b)"), "node-N"},
      {"z", std::regex(R"(^z\d$)"), "zN"},
      {" from ", std::regex(R"(\(combined from similar events\): | from \d+ to \d+)"), ""}};
  return rewritten(std::move(text), kRewrites);
}

void sort_elements(json& list, const char* key = nullptr) {
  if (!list.is_array()) return;
  std::multimap<std::string, json> sorted;
  for (auto& one : list) sorted.emplace(api::json_text(key ? one[key] : one), one);
  list.clear();
  for (auto& [text, one] : sorted) list += std::move(one);
}

// A list of equal objects for each name.
json comparable_objects(const RunOutcome& outcome, bool has_base, bool has_nodes) {
  static const std::set<std::string> kBase = {"ServiceAccount/default", "ConfigMap/kube-root-ca.crt", "Namespace/{ns}"};
  json groups = json::object();
  for (auto [name, object] : outcome.objects) {
    if ((!has_base && kBase.contains(name)) || (!has_nodes && name.starts_with("Node/"))) continue;
    rewrite_strings(object, without_chance);
    if (name.starts_with("Pod/")) erase_members(object["metadata"]["labels"], {"topology.kubernetes.io/zone"});
    erase_members(object["metadata"], {"generation"});
    erase_members(object["metadata"]["annotations"], {"endpoints.kubernetes.io/last-change-trigger-time"});
    erase_members(object["spec"], {"nodeName", "podCIDR", "podCIDRs"});
    erase_members(object["status"], {"observedGeneration"});
    sort_elements(object["status"]["conditions"], "type");
    sort_elements(object["endpoints"]);
    erase_empty(object);
    groups[without_chance(name)] += std::move(object);
  }
  for (auto& group : groups) sort_elements(group);
  return groups;
}

json comparable_events(const RunOutcome& outcome) {
  static const std::set<std::string> kChance = {"Scheduled", "RegisteredNode", "RemovingNode", "CIDRAssignmentFailed"};
  json events = json::object();
  for (const auto& event : outcome.events) {
    std::string text;
    for (const char* key : {"about", "type", "reason", "message"}) text += " " + event.value(key, "");
    if (!kChance.contains(event.value("reason", ""))) events[without_chance(text)] = true;
  }
  return events;
}

std::string comparable_order(const RunOutcome& outcome, const std::string& prefix) {
  std::string order;
  for (const auto& entry : outcome.order) order += entry.contains(" " + prefix) ? without_chance(entry) + "; " : "";
  return order;
}

void compare_values(json recorded, json came, const std::string& where, Differences& found) {
  constexpr std::size_t kShown = 300;
  if (recorded == came) return;
  if (recorded.is_object() && came.is_object()) {
    for (const auto& [key, value] : came.items()) recorded.emplace(key, nullptr);
    for (const auto& [key, value] : recorded.items()) compare_values(value, came[key], where + "." + key, found);
  } else if (recorded.is_array() && came.is_array() && recorded.size() == came.size()) {
    for (std::size_t i = 0; i < came.size(); ++i)
      compare_values(recorded[i], came[i], fmt::format("{}[{}]", where, i), found);
  } else {
    auto show = [](const json& value) {
      return (value.is_array() ? fmt::format("{} of ", value.size()) : "") + value.dump().substr(0, kShown);
    };
    found.push_back(fmt::format("{}: {} recorded, {} came", where, show(recorded), show(came)));
  }
}

}  // namespace

void replace_everywhere(std::string& text, const std::string& from, const std::string& to) {
  for (auto at = text.find(from); at != text.npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

void StableNames::learn(const std::string& kind, const api::ObjectMeta& object) {
  const std::string &name = object.name, &prefix = object.generateName;
  std::string last = name.substr(name.rfind('-') + 1);
  if (kind == "ControllerRevision" || (kind == "ReplicaSet" && object.labels.contains("pod-template-hash"))) {
    hashes_.emplace(last, fmt::format("H{}", hashes_.size() + 1));
  } else if (!prefix.empty() && name.size() == prefix.size() + 5) {
    names_[name] = fmt::format("{}R{}", prefix, ++suffixes_[prefix]);
  } else if (kind == "Job" && last.size() == 8 && last.find_first_not_of("0123456789") == last.npos) {
    if (first_minute_ == 0) first_minute_ = std::stol(last);
    names_[name] = fmt::format("{}M{}", name.substr(0, name.size() - 8), std::stol(last) - first_minute_);
  }
}

std::string StableNames::stable(std::string text) const {
  static const std::vector<Rewrite> kRewrites = {
      {"10.200.", std::regex(R"(10\.200\.\d+\.\d+)"), "<ip>"},
      {":", std::regex(R"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d))"), "<time>"},
      {"-4", std::regex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"), "<uid>"},
      {"is forbidden", std::regex(R"((pods "[\w-]+-)[b-z2-9]{5}(" is forbidden))"), "$1R0$2"}};
  if (text.contains('-')) {
    for (const auto& [real, name] : names_) replace_everywhere(text, real, name);
  }
  for (const auto& [real, name] : hashes_) replace_everywhere(text, real, name);
  replace_everywhere(text, kRunNamespace, "{ns}");
  return rewritten(std::move(text), kRewrites);
}

std::string StableNames::real(std::string text) const {
  replace_everywhere(text, "{ns}", kRunNamespace);
  for (const auto& [real, name] : hashes_) replace_everywhere(text, name, real);
  for (const auto& [real, name] : names_) {
    if (text == name) return real;
  }
  return text;
}

json StableNames::stable_object(json object) const {
  json &metadata = object["metadata"], &spec = object["spec"], &status = object["status"], &data = object["data"];
  const std::string kind = object["kind"];
  erase_members(object, {"apiVersion", "kind"});
  erase_members(metadata, {"uid", "resourceVersion", "creationTimestamp", "managedFields", "namespace"});
  for (auto& owner : metadata["ownerReferences"]) owner.erase("uid");
  json& holder = kind == "CronJob" ? spec["jobTemplate"] : kind == "ControllerRevision" ? data : object;
  erase_pod_defaults(kind == "Pod" ? spec : holder["spec"]["template"]["spec"]);
  if (kind == "Pod") status = short_pod_status(status);
  if (spec["clusterIP"] != "None") erase_members(spec, {"clusterIP", "clusterIPs"});
  for (auto& port : spec["ports"]) mask(port["nodePort"], "<port>");
  mask(spec["claimRef"]["resourceVersion"], "<rv>");
  mask(spec["request"], "<request>");
  mask(status["certificate"], "<certificate>");
  if (kind == "CronJob") {
    for (auto& job : status["active"]) mask(job["resourceVersion"], "<rv>");
  } else if (kind == "Secret") {
    for (auto& value : data) mask(value, "<data>");
  } else if (data["ca.crt"].dump().starts_with("\"---")) {
    data["ca.crt"] = "<certificate>";
  }
  rewrite_strings(object, [this](std::string text) { return stable(std::move(text)); });
  // The namespace also occurs in the keys of labels.
  std::string text = api::json_text(object);
  replace_everywhere(text, kRunNamespace, "{ns}");
  return api::parse_document(text);
}

std::vector<std::string> differences(const json& recording, const RunOutcome& outcome) {
  Differences found = outcome.failed_steps;
  RunOutcome recorded = recorded_outcome(recording);
  bool has_base = recording.value("base", false);
  bool has_nodes =
      std::ranges::any_of(recorded.objects, [](const auto& one) { return one.first.starts_with("Node/"); });
  compare_values(comparable_objects(recorded, has_base, has_nodes), comparable_objects(outcome, has_base, has_nodes),
                 "objects", found);
  compare_values(comparable_events(recorded), comparable_events(outcome), "events", found);
  for (std::string prefix : recording.value("inOrder", json())) {
    compare_values(comparable_order(recorded, prefix), comparable_order(outcome, prefix), "order", found);
  }
  return found;
}

}  // namespace kubeloop::controller_manager
