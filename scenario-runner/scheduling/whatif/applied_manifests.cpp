// Applies manifests to a small cluster in virtual time, which has the dump's classes, limits and quotas but no
// scheduler, and takes what is made there into the dump. Declared in whatif.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/import/kept_fields.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/volume_rules.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using nlohmann::json;

constexpr const char* kMakersOfPods =
    "deployment,replicaset,replicationcontroller,statefulset,daemonset,job,resourcequota,ephemeral-volume,"
    "resourceclaim-controller,persistentvolume-binder";

bool is_workload_kind(const std::string& kind) {
  return kind == "Deployment" || kind == "ReplicaSet" || kind == "ReplicationController" || kind == "StatefulSet" ||
         kind == "DaemonSet";
}

bool is_kept_as_it_is(const std::string& kind) {
  return kind == "Namespace" || kind.starts_with("PersistentVolume") || kind == "ResourceClaim";
}

// Whether the object is a pod or a ReplicaSet of the manifest's workload.
bool is_selected_by_workload(const json& manifest, const json& object) {
  const std::string kind = dump_kind(object);
  if (!is_workload_kind(dump_kind(manifest)) || (kind != "Pod" && kind != "ReplicaSet")) return false;
  if (apiserver::text_at(manifest["metadata"], "namespace") != apiserver::text_at(object["metadata"], "namespace"))
    return false;
  const json& selector = member(member(manifest, "spec"), "selector");
  const json& wanted = dump_kind(manifest) == "ReplicationController" ? selector : member(selector, "matchLabels");
  const json& labels = member(object["metadata"], "labels");
  const auto pairs = wanted.items();
  return wanted.is_object() && !wanted.empty() && std::all_of(pairs.begin(), pairs.end(), [&](const auto& one) {
           return member(labels, one.key()) == one.value();
         });
}

// A misspelt kind or field would make the answer better than the truth. "" if there is none.
std::string misspelling_in(const json& manifest) {
  if (is_custom_object(manifest)) return "";
  const std::string& name = apiserver::text_at(manifest, "kind");
  const auto* kind = find_served_kind(name);
  if (kind == nullptr || kind->kind != name) return "there is no kind \"" + name + "\"";
  if (kind->api_version() != apiserver::text_at(manifest, "apiVersion")) return "";
  const auto decoded = api::decode_document(api::Schema::builtin(), *kind, manifest);
  if (!decoded || decoded->warnings.empty()) return "";
  return fmt::format("{} {}: {}", name, apiserver::text_at(manifest["metadata"], "name"), decoded->warnings.front());
}

// Leaves the manifests that matter for scheduling, and removes from the dump what they replace.
void prepare_manifests(Dump& dump, std::vector<json>& manifests, WhatIfAnswer& answer) {
  const KeptFields kept = kept_fields_with({});
  std::set<std::string> keys;
  for (const json& object : dump.objects) keys.insert(dump_key(object));
  std::vector<json> applied;
  for (json& manifest : manifests) {
    const std::string kind = dump_kind(manifest);
    if (is_custom_object(manifest) || kind == "CronJob")
      answer.notes.push_back("the pods, if any, of the " + kind + " " +
                             apiserver::text_at(manifest["metadata"], "name"));
    if (kind != "Job" && (kept.find(kind) == nullptr || is_definition(manifest))) continue;
    if (find_served_kind(kind)->is_namespaced) manifest["metadata"].emplace("namespace", "default");
    if (is_kept_as_it_is(kind) && keys.contains(dump_key(manifest))) continue;
    // No pod becomes Ready here, for which the next one could wait.
    if (kind == "StatefulSet" && member(manifest, "spec").is_object())
      manifest["spec"]["podManagementPolicy"] = "Parallel";
    std::size_t replaced = 0;
    std::erase_if(dump.objects, [&, key = dump_key(manifest)](const json& object) {
      const bool goes = dump_key(object) == key || is_selected_by_workload(manifest, object);
      replaced += goes && dump_kind(object) == "Pod" ? 1 : 0;
      return goes;
    });
    if (replaced > 0) {
      answer.notes.push_back(fmt::format("the way of the rollout of {} {}: its {} old pods are simply gone", kind,
                                         names_in_dump(manifest), replaced));
    }
    applied.push_back(std::move(manifest));
  }
  std::ranges::stable_partition(applied, [](const json& one) { return dump_kind(one) == "Namespace"; });
  manifests = std::move(applied);
}

// Without the workloads, and with pods only where a quota counts them.
Result<Dump> surroundings_of(const Dump& dump, const std::vector<json>& manifests) {
  std::set<std::string> with_quota;
  for (const auto* objects : {&dump.objects, &manifests}) {
    for (const json& object : *objects) {
      if (dump_kind(object) == "ResourceQuota") with_quota.insert(apiserver::text_at(object["metadata"], "namespace"));
    }
  }
  Dump part;
  for (const json& object : dump.objects) {
    const std::string kind = dump_kind(object);
    const bool is_idle_pod = kind == "Pod" && !with_quota.contains(apiserver::text_at(object["metadata"], "namespace"));
    if (!is_idle_pod && !is_workload_kind(kind)) part.objects.push_back(object);
  }
  DumpIndex namespaces;
  for (const json& manifest : manifests) {
    add_missing(namespaces, "v1", "Namespace", apiserver::text_at(manifest["metadata"], "namespace"), nullptr);
  }
  for (auto& [key, object] : namespaces) part.objects.insert(part.objects.begin(), std::move(object));
  auto settled = settle_dump(part);
  return settled ? Result<Dump>(std::move(part)) : failure(settled.error());
}

// All objects of the cluster after the manifests have had their effect.
Result<std::vector<json>> run_controllers(const Dump& surroundings, std::vector<json> manifests) {
  constexpr Duration kQuiet = std::chrono::seconds(15), kLongest = std::chrono::minutes(30);
  Scenario scenario;
  scenario.nodes = 0;
  scenario.state = {.path = "the dump", .text = std::make_shared<const std::string>(state_text(surroundings))};
  scenario.components["scheduler"].is_off = scenario.components["kubelet-sim"].is_off = true;
  scenario.components["controller-manager"].flags = {{"controllers", kMakersOfPods}};
  scenario.components["apiserver"].flags = {{"disable-admission-plugins", "ServiceAccount"}};
  // Quotas are counted before any pod is made.
  const auto pods = std::ranges::stable_partition(manifests, [](const json& one) {
    return !is_workload_kind(dump_kind(one)) && dump_kind(one) != "Pod" && dump_kind(one) != "Job";
  });
  for (auto part : {std::vector(manifests.begin(), pods.begin()), std::vector(pods.begin(), pods.end())}) {
    scenario.steps.push_back({.text = "apply", .action = ApplyStep{std::move(part)}});
    scenario.steps.push_back({.text = "sleep", .action = SleepStep{kQuiet}});
  }
  scenario.steps.push_back({.text = "barrier", .action = BarrierStep{kQuiet, kLongest}});
  if (const auto oversize = find_oversize(scenario)) {
    return failure(400, "BadRequest",
                   fmt::format("--apply: the manifests ask for {} pods; the limit is {}", oversize->pods, kMaxRunPods));
  }
  VirtualRunOptions options;
  options.has_checkers = false;
  options.detail = Detail::kSteps;
  std::vector<json> objects;
  options.after_steps = [&objects](VirtualCluster& cluster) {
    if (!cluster.read_store()) return;
    for (const auto& [key, object] : cluster.stored_objects()) objects.push_back(json::parse(object->text()));
  };
  const RunReport report = run_in_virtual_time(scenario, options);
  if (report.verdict == Verdict::kPassed) return objects;
  return failure(400, "BadRequest",
                 "--apply: " + (report.steps.empty() ? report.message : report.steps.back().message));
}

// Does what the class's provisioner would do at once. Every node reaches the volume.
void provision_at_once(json& claim, const Dump& dump, std::vector<json>& made) {
  const std::string key = "StorageClass//" + apiserver::text_at(claim["spec"], "storageClassName");
  const auto is_provisioner = [&key](const json& object) {
    return dump_key(object) == key && apiserver::text_at(object, "volumeBindingMode") != "WaitForFirstConsumer" &&
           apiserver::text_at(object, "provisioner") != "kubernetes.io/no-provisioner";
  };
  const bool has_one = std::ranges::any_of(dump.objects, is_provisioner) || std::ranges::any_of(made, is_provisioner);
  if (!has_one || claim["spec"].contains("volumeName")) return;
  claim["spec"]["volumeName"] = "pvc-" + apiserver::text_at(claim["metadata"], "uid");
  claim["metadata"]["annotations"][api::kBindCompleted] = "yes";
  json volume = {
      {"apiVersion", "v1"}, {"kind", "PersistentVolume"}, {"metadata", {{"name", claim["spec"]["volumeName"]}}}};
  volume["spec"] = {{"accessModes", claim["spec"]["accessModes"]},
                    {"capacity", claim["spec"]["resources"]["requests"]}};
  made.push_back(std::move(volume));
}

}  // namespace

Result<std::set<std::string>> apply_manifests(Dump& dump, std::vector<json> manifests, WhatIfAnswer& answer) {
  for (const json& manifest : manifests) {
    const std::string mistake = misspelling_in(manifest);
    if (!mistake.empty()) return failure(400, "BadRequest", "--apply: " + mistake);
  }
  prepare_manifests(dump, manifests, answer);
  const auto surroundings = surroundings_of(dump, manifests);
  auto objects = surroundings ? run_controllers(*surroundings, std::move(manifests)) : failure(surroundings.error());
  if (!objects) return failure(objects.error());
  std::set<std::string> known, pods;
  for (const json& object : dump.objects) known.insert(dump_key(object));
  std::map<std::string, std::string> refusals;  // the last of each workload
  std::vector<json> made, claims;
  for (json& object : *objects) {
    const std::string kind = dump_kind(object);
    if (kind == "Event" && apiserver::text_at(object, "reason").starts_with("Failed") &&
        apiserver::text_at(object, "reason").contains("Creat")) {
      const json& about = member(object, "involvedObject");
      refusals[apiserver::text_at(about, "kind") + " " + apiserver::text_at(about, "namespace") + "/" +
               apiserver::text_at(about, "name")] = apiserver::text_at(object, "message");
    }
    // A volume may have been bound to a new claim.
    if (known.contains(dump_key(object)) && kind != "PersistentVolume") continue;
    if (kind == "Pod") pods.insert(names_in_dump(object));
    (kind == "PersistentVolumeClaim" ? claims : made).push_back(std::move(object));
  }
  for (json& claim : claims) provision_at_once(claim, dump, made);
  for (const auto& [workload, message] : refusals) answer.refusals.push_back(fmt::format("{}: {}", workload, message));
  std::ranges::move(claims, std::back_inserter(made));
  const auto read = parse_dump(json(std::move(made)).dump(), "--apply", dump);
  if (!read) return failure(read.error());
  if (pods.empty() && refusals.empty()) answer.notes.emplace_back("--apply: the manifests make no pod");
  return pods;
}

}  // namespace kubeloop::simulator
