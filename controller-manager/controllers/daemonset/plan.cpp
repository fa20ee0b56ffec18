// Decides the next step of a DaemonSet: which pods to create or delete so that each suitable node has one, which
// outdated pods a rolling update replaces, which old revisions to delete, and what the status says.
#include "controller-manager/controllers/daemonset/plan.hpp"

#include <fmt/core.h>

#include <set>

#include "controller-manager/framework/field_values.hpp"
#include "controller-manager/framework/object_writes.hpp"
#include "controller-manager/framework/references.hpp"
#include "controller-manager/framework/template_hash.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr std::size_t kMostDaemonsAtOnce = 250;
constexpr Duration kFirstDaemonBackoff = 1s, kLongestDaemonBackoff = 15min;

struct DaemonSetPlanner {
  // A node with the set's pods on it.
  struct NodeDaemons {
    bool exists = false, should_start = false, may_stay = false;
    std::vector<const api::Pod*> pods;                       // bound ones first, then the oldest
    const api::Pod *updated = nullptr, *outdated = nullptr;  // the pods that stay for now
  };

  const api::DaemonSet& set;
  const DaemonPod wanted;
  DaemonBackoffs& backoffs;
  const WallTime now;
  Effects& plan;
  const bool is_rolling = set.spec.updateStrategy.type == "RollingUpdate";
  const api::RollingUpdate pace = set.spec.updateStrategy.rollingUpdate.value_or(api::RollingUpdate());
  const bool surges = is_rolling && int_or_percent(pace.maxSurge, 1, true) > 0;
  std::map<std::string, NodeDaemons> places{};
  api::DaemonSetStatus status{.observedGeneration = set.metadata.generation,
                              .collisionCount = set.status.collisionCount};

  bool is_available(const api::Pod* pod) { return pod && check_available(*pod, set.spec.minReadySeconds, now, plan); }
  void create(const std::string& node, const char* rule) {
    if (plan.writes.size() < kMostDaemonsAtOnce)
      plan.add(wanted.create_on(node).because(Reason(rule).with("node", node)));
  }
  void remove(const api::Pod* pod, const char* rule) { plan.add(delete_owned_pod(*pod).because(Reason(rule))); }

  void find_places(const NodesByName& nodes, const OwnedPods::Pods& pods) {
    for (const auto& [name, node] : nodes)
      places[name] = {true, wanted.should_start_on(*node), wanted.may_stay_on(*node), {}};
    for (const auto& [key, pod] : in_namespace(pods, set.metadata.namespace_)) {
      if (!pod->is_terminal() || pod->metadata.deletionTimestamp.empty())
        places[DaemonPod::node_of(*pod)].pods.push_back(pod.get());
    }
    places.erase("");
    auto rank = [](const api::Pod* pod) {
      return std::tuple(pod->spec.nodeName.empty(), pod->metadata.creationTimestamp, pod->metadata.name);
    };
    for (auto& [node, place] : places) std::ranges::sort(place.pods, {}, rank);
  }

  void write_status() {
    for (const auto& [node, place] : places) {
      status.desiredNumberScheduled += place.should_start;
      if (place.pods.empty() || !place.exists) continue;
      ++(place.should_start ? status.currentNumberScheduled : status.numberMisscheduled);
      if (!place.should_start) continue;
      status.numberReady += is_ready(*place.pods[0]);
      status.numberAvailable += is_available(place.pods[0]);
      status.updatedNumberScheduled += wanted.is_same_version(*place.pods[0]);
    }
    status.numberUnavailable = status.desiredNumberScheduled - status.numberAvailable;
    if (status == set.status) return;
    plan.end_with(update_status(api::kDaemonSets, set.metadata,
                                {{"observedGeneration", status.observedGeneration},
                                 {"desiredNumberScheduled", status.desiredNumberScheduled},
                                 {"currentNumberScheduled", status.currentNumberScheduled},
                                 {"updatedNumberScheduled", status.updatedNumberScheduled},
                                 {"numberMisscheduled", status.numberMisscheduled},
                                 {"numberReady", status.numberReady},
                                 {"numberAvailable", status.numberAvailable},
                                 {"numberUnavailable", status.numberUnavailable}}));
  }

  void remove_ended(const std::string& node, const api::Pod* pod) {
    std::string which = fmt::format("daemon pod {} on node {}, will try to", client::key_of(*pod), node);
    if (pod->status.phase == "Succeeded") {
      plan.events.push_back({"Normal", "SucceededDaemonPod", "Found succeeded " + which + " delete it"});
      return remove(pod, "pod-ended");
    }
    auto& backoff = backoffs[node];
    if (now < backoff.since + backoff.delay) {
      plan.again_within(backoff.since + backoff.delay - now);
      return;
    }
    backoff = {now, std::clamp(2 * backoff.delay, kFirstDaemonBackoff, kLongestDaemonBackoff)};
    plan.events.push_back({"Warning", "FailedDaemonPod", "Found failed " + which + " kill it"});
    remove(pod, "pod-ended");
  }

  void remove_unwanted(const std::string& node, NodeDaemons& place) {
    for (const auto* pod : place.pods) {
      // The pod garbage collector removes the pods that were bound to a deleted node.
      if (!pod->metadata.deletionTimestamp.empty() || (!place.exists && !pod->spec.nodeName.empty())) continue;
      auto& kept = wanted.is_same_version(*pod) ? place.updated : place.outdated;
      if (place.may_stay && pod->is_terminal()) {
        remove_ended(node, pod);
      } else if (!place.may_stay || kept || (!surges && (place.updated || place.outdated))) {
        remove(pod, place.may_stay ? "daemon-duplicate" : "node-unsuitable");
      } else {
        kept = pod;
      }
    }
    if (place.updated && place.outdated && (is_available(place.updated) || !is_ready(*place.outdated)))
      remove(place.outdated, "daemon-duplicate");
  }

  // Deletions come first, so that refused creations do not hold them up.
  void settle_nodes() {
    for (auto& [node, place] : places) remove_unwanted(node, place);
    auto makes_way = [&](const api::Pod* pod) { return surges && is_terminating(*pod); };
    for (const auto& [node, place] : places) {
      if (place.should_start && std::ranges::all_of(place.pods, makes_way)) create(node, "daemon-missing");
    }
  }

  // An outdated pod that is not available is replaced whatever the budget, because nothing is lost with it.
  void update_pods() {
    auto limit = int_or_percent(surges ? pace.maxSurge : pace.maxUnavailable, status.desiredNumberScheduled, true);
    const std::int64_t most = std::max<std::int64_t>(1, limit.value_or(1));
    std::int64_t budget = most;
    // A failed pod that waits for its back-off keeps its place, or new ones would pile up beside it.
    auto has_successor = [&](const NodeDaemons& one) {
      return one.updated || (surges && std::ranges::any_of(one.pods, &api::Pod::is_terminal));
    };
    for (const auto& [node, place] : places) {
      bool is_down =
          (place.should_start || !place.pods.empty()) && !is_available(place.updated) && !is_available(place.outdated);
      budget -= surges ? has_successor(place) && place.outdated : is_down && place.exists;
    }
    for (const auto& [node, place] : places) {
      if (!place.outdated || has_successor(place)) continue;
      if (surges && !place.should_start) {
        if (status.numberUnavailable == 0) remove(place.outdated, "node-unsuitable");
      } else if (!is_available(place.outdated) || budget-- > 0) {
        surges ? create(node, "daemon-surge") : remove(place.outdated, "daemon-outdated");
      } else if (!plan.wait) {
        plan.wait = Reason("waits-daemons").with("field", surges ? "maxSurge" : "maxUnavailable").with("limit", most);
      }
    }
  }

  void shorten_history(const RevisionOwner& owner, const std::string& hash, const OwnedPods::Pods& pods) {
    std::int64_t too_many = std::ssize(owner.history()) - 1 - set.spec.revisionHistoryLimit;
    if (too_many <= 0) return;
    std::set<std::string> used = {hash};
    for (const auto& [key, pod] : pods) used.insert(entry_of(pod->metadata.labels, kRevisionLabel));
    for (const auto* revision : owner.history()) {
      const auto& metadata = revision->metadata;
      if (used.contains(entry_of(metadata.labels, kRevisionLabel)) || too_many-- <= 0) continue;
      if (metadata.deletionTimestamp.empty())
        plan.add(Write::remove(api::kControllerRevisions, any_revision(metadata))
                     .because(Reason("history-limit").with("limit", set.spec.revisionHistoryLimit)));
    }
  }
};

}  // namespace

Effects plan_daemon_set(const api::DaemonSet& set, const PodsAndRevisions& cluster, const NodesByName& nodes,
                        DaemonBackoffs& backoffs, WallTime now) {
  Effects plan;
  plan.subject = reference_to(api::kDaemonSets, set.metadata);
  if (!set.metadata.deletionTimestamp.empty()) return plan;
  RevisionOwner owner(api::kDaemonSets, set.metadata, cluster);
  owner.plan_ownership(set.spec.selector, plan);
  if (plan.changes_anything()) return plan;
  auto new_hash = [&](const auto&) { return template_hash(set.spec.template_.text, set.status.collisionCount); };
  const auto* revision =
      owner.plan_revision(set.spec.template_, {kRevisionLabel, set.status.collisionCount.value_or(0), new_hash}, plan);
  if (!revision) return plan;

  std::erase_if(backoffs, [&](const auto& one) { return now - one.second.since > 2 * kLongestDaemonBackoff; });
  auto hash = entry_of(revision->metadata.labels, kRevisionLabel);
  const auto& pods = cluster.pods.of(set.metadata.uid);
  DaemonSetPlanner planner{set, DaemonPod(set, hash), backoffs, now, plan};
  planner.find_places(nodes, pods);
  planner.write_status();
  planner.settle_nodes();
  if (plan.writes.empty() && planner.is_rolling) planner.update_pods();
  planner.shorten_history(owner, hash, pods);
  return plan;
}

}  // namespace kubeloop::controller_manager
