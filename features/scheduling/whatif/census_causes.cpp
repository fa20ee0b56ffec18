// Finds out why a workload has lost pods, and what the release has changed in it. Declared in census.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/scheduling/whatif/census.hpp"
#include "libs/api/node_rules.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;

// "node" if a rule keeps the pods apart at all, and "zone" too if it does so by zones. A rule whose selector does not
// match their own labels does neither.
std::set<std::string> spread_levels(const Part& pod_template) {
  const Part pod_spec = pod_template["spec"];
  api::StringMap labels;
  for (const Part& label : pod_template["metadata"]["labels"].items()) labels[label.key()] = label.text();
  const Part apart = pod_spec["affinity"]["podAntiAffinity"];
  auto rules = pod_spec["topologySpreadConstraints"].items();
  for (const Part& term : apart["requiredDuringSchedulingIgnoredDuringExecution"].items()) rules.push_back(term);
  for (const Part& term : apart["preferredDuringSchedulingIgnoredDuringExecution"].items())
    rules.push_back(term["podAffinityTerm"]);
  std::set<std::string> levels;
  for (const Part& rule : rules) {
    const Part selector = rule["labelSelector"];
    if (!selector || !scheduler::selects(api::view_of<api::SelectorSpec>(*selector), labels)) continue;
    levels.insert("node");
    if (rule["topologyKey"].text().ends_with("zone")) levels.insert("zone");
  }
  return levels;
}

nlohmann::json resources_of_containers(const Part& pod_spec) {
  nlohmann::json all = nlohmann::json::array();
  for (const Part& container : diagnosis::container_parts(pod_spec)) all.push_back(*container["resources"]);
  return all;
}

// Fills in `changes` and `lost_spread`. Returns whether the pods were replaced by ones that are placed the same way.
bool compare_with_original(const Part& original, const Part& now, LossStory& story) {
  const Part old_pod = original["spec"]["template"]["spec"];
  const Part new_pod = now["spec"]["template"]["spec"];
  const std::int64_t old_replicas = original["spec"]["replicas"].number();
  const std::int64_t new_replicas = now["spec"]["replicas"].number();
  std::vector<std::string> changed;
  for (const char* field : {"topologySpreadConstraints", "affinity", "nodeSelector", "tolerations", "volumes"}) {
    if (*old_pod[field] != *new_pod[field]) changed.emplace_back(field);
  }
  if (*original["spec"]["strategy"] != *now["spec"]["strategy"]) changed.emplace_back("strategy");
  const bool is_placed_alike = changed.empty() && new_replicas >= old_replicas;
  if (resources_of_containers(old_pod) != resources_of_containers(new_pod)) changed.emplace_back("resources");
  if (new_replicas != old_replicas)
    changed.push_back(fmt::format("replicas from {} to {}", old_replicas, new_replicas));
  if (!changed.empty()) story.changes = fmt::format("the release changes its {}", fmt::join(changed, ", "));
  if (new_replicas > 1) story.lost_spread = spread_levels(original["spec"]["template"]);
  for (const auto& level : spread_levels(now["spec"]["template"])) story.lost_spread.erase(level);
  return is_placed_alike && *original["spec"]["template"] != *now["spec"]["template"];
}

// Whether a rollout takes no more pods down at a time than it did before the release.
bool rolls_out_alike(const Part& original, const Part& now) {
  return *original["spec"]["strategy"] == *now["spec"]["strategy"] &&
         *original["spec"]["updateStrategy"] == *now["spec"]["updateStrategy"] &&
         original["spec"]["replicas"].number() <= now["spec"]["replicas"].number();
}

// `message` is in the words of Kubernetes' scheduler.
LossCause cause_in_scheduler_message(const std::string& message) {
  const bool is_full = message.contains("Insufficient ") || message.contains("Too many pods");
  const bool is_spread = message.contains("topology spread constraints");
  const bool is_affine = message.contains("affinity rules");
  if (is_full) return is_spread || is_affine ? LossCause::kNoRoomWithinRules : LossCause::kNoRoom;
  if (is_spread) return LossCause::kSpreadRule;
  return is_affine ? LossCause::kAntiAffinity : LossCause::kNoMatchingNode;
}

}  // namespace

LossCause Census::cause_of_dip(const Workload& workload, const std::vector<const Pod*>& pods) const {
  std::set<std::string> nodes;
  std::set<std::string> zones;
  for (const Pod* pod : pods) {
    if (!pod->is_displaced) continue;
    nodes.insert(pod->view->spec.nodeName);
    if (const auto zone = zones_.find(pod->view->spec.nodeName); zone != zones_.end()) zones.insert(zone->second);
  }
  const bool is_daemon = workload.plural == "daemonsets";
  if (nodes.empty() && std::ranges::any_of(pods, &Pod::is_victim)) return LossCause::kPreempted;
  if (is_daemon && workload.wanted() == 0) return LossCause::kNoDaemonNode;
  if (nodes.empty() && workload.must_roll_out && (workload.plural == "deployments" || workload.wanted() > 1))
    return LossCause::kRolloutStrategy;
  if (workload.wanted() == 1) return LossCause::kOneReplica;
  if (nodes.empty()) return LossCause::kUnknown;
  if (nodes.size() == 1) return LossCause::kOneNode;
  return zones.size() == 1 && !zones.contains("") ? LossCause::kOneZone : LossCause::kAllNodesGo;
}

// A disk that none of the remaining nodes can reach.
LossCause Census::cause_in_disks(const Pod& pod, std::string& detail) const {
  const auto stored = [this](const char* plural, const std::string& key) {
    const auto all = objects_.find(plural);
    return all != objects_.end() && all->second.contains(key) ? Part(all->second.at(key)->document()) : Part();
  };
  for (const auto& volume : pod.view->spec.volumes) {
    if (!volume.persistentVolumeClaim) continue;
    const std::string key = pod.view->metadata.namespace_ + "/" + volume.persistentVolumeClaim->claimName;
    const Part disk =
        stored("persistentvolumes", "/" + stored("persistentvolumeclaims", key)["spec"]["volumeName"].text());
    const Part written = disk["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"];
    std::vector<api::NodeSelectorTerm> terms;
    for (const Part& term : written.items()) terms.push_back(api::view_of<api::NodeSelectorTerm>(*term));
    const auto reaches_it = [&](const auto& entry) {
      const auto node = entry.second->template view<api::Node>().value();
      const std::string& name = node->metadata.name;
      return !is_dead(name) && !leaving_.contains(name) && api::matches_any_term(terms, *node);
    };
    if (terms.empty() || std::ranges::any_of(objects_.at("nodes"), reaches_it)) continue;
    const Part place = written["0"]["matchExpressions"]["0"];
    detail = fmt::format("the PV of the PVC {} needs {}={}", key, place["key"].text(), place["values"]["0"].text());
    return (*written).dump().contains("zone\"") ? LossCause::kZonalDisk : LossCause::kLocalDisk;
  }
  return LossCause::kUnknown;
}

// For a pod that does not run, or that has left its node.
LossCause Census::cause_of_rest(const Pod& pod, std::string& detail) const {
  if (const LossCause disk = cause_in_disks(pod, detail); disk != LossCause::kUnknown) return disk;
  const api::Pod& view = *pod.view;
  if (pod.is_unbound) {
    const auto* tried = api::find_condition(view.status.conditions, "PodScheduled");
    const std::string message = tried == nullptr ? why_not_running(view) : std::string(tried->message);
    detail = message.substr(0, std::min(message.find(" preemption: "), message.find(" no new claims")));
    const LossCause cause = cause_in_scheduler_message(detail);
    detail += pod.no_scale_up;
    return cause;
  }
  if (pod.counts) {
    detail = why_not_running(view);
    const auto is_disk = [](const api::Volume& volume) { return volume.persistentVolumeClaim.has_value(); };
    return std::ranges::any_of(view.spec.volumes, is_disk) ? LossCause::kAttachedDisk : LossCause::kUnknown;
  }
  if (!pod.has_controller()) return LossCause::kNoController;
  if (pod.is_deleted || !is_dead(view.spec.nodeName) || !pod.workload->refusal.empty()) return LossCause::kUnknown;
  return pod.evicted ? LossCause::kStaysTerminating : LossCause::kNotEvicted;
}

LossStory Census::story_of(const Workload& workload, const std::vector<const Pod*>& pods) const {
  LossStory story{.of_dip = cause_of_dip(workload, pods)};
  const auto waits = [](const Pod* pod) { return pod->counts && !pod->is_running; };
  const auto is_stuck = [](const Pod* pod) { return pod->is_displaced && !pod->is_deleted; };
  auto witness = std::ranges::find_if(pods, waits);
  if (witness == pods.end() && workload.is_short()) witness = std::ranges::find_if(pods, is_stuck);
  if (witness == pods.end() && workload.is_short()) witness = std::ranges::find_if(pods, &Pod::is_displaced);
  if (witness != pods.end()) story.of_rest = cause_of_rest(**witness, story.detail);
  if (story.of_rest == LossCause::kUnknown && !workload.refusal.empty()) {
    story.of_rest = LossCause::kRejected;
    story.detail = workload.refusal;
  }
  for (const Pod* pod : pods) {
    const auto tainted = tainted_.find(pod->view->spec.nodeName);
    if (!pod->is_displaced || tainted == tainted_.end() || !pod->evicted || *pod->evicted < tainted->second) continue;
    if (story.evicted >= 0 && story.evicted < seconds_at(*pod->evicted)) continue;
    story.noticed = seconds_at(tainted->second);
    story.evicted = seconds_at(*pod->evicted);
  }
  if (!workload.object) return story;
  if (!workload.original) {
    story.changes = "the release adds it";
    return story;
  }
  const Part original(workload.original->document());
  const Part now(workload.object->document());
  const bool is_placed_alike = compare_with_original(original, now, story);
  // Where the new pods go does not matter for the gap in a rollout, unless they have to wait for a node.
  const bool is_usual_gap =
      story.of_dip == LossCause::kRolloutStrategy && scaled_.empty() && rolls_out_alike(original, now);
  const bool has_recovered = witness == pods.end() && !workload.is_short();
  story.is_old_risk = (is_placed_alike || is_usual_gap) && story.of_dip != LossCause::kPreempted &&
                      (has_recovered || story.of_rest == LossCause::kStaysTerminating);
  return story;
}

}  // namespace kubeloop::simulator
