// Checker "rollout-limits": a rolling update of a Deployment, a DaemonSet or a StatefulSet stays within maxSurge and
// maxUnavailable. Controllers promise that only while nothing else changes the pods, so the checker judges a rollout
// that begins with all pods ready, until a disturbance: a pod fails, somebody else deletes one, or a node changes.
#include <fmt/core.h>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"
#include "controller-manager/framework/field_values.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Under faults, a controller may learn of a disturbance this late.
constexpr Duration kLongestLag = 5min;
// Who made a commit is known only from the answer that follows it.
constexpr Duration kWaitForAnswer = 5s;

struct RolloutBounds {
  std::int64_t wanted = 0, most = 0, least_ready = 0;
};

// No value for a workload whose updates have no limits.
std::optional<RolloutBounds> bounds_of(json workload) {
  json& spec = workload["spec"];
  auto strategy =
      api::view_of<api::UpdateStrategy>(spec[workload["kind"] == "Deployment" ? "strategy" : "updateStrategy"]);
  if (strategy.type != "RollingUpdate") return std::nullopt;
  auto pace = strategy.rollingUpdate.value_or(api::RollingUpdate());
  bool is_daemon = workload["kind"] == "DaemonSet";
  std::int64_t wanted = is_daemon ? workload["status"].value("desiredNumberScheduled", 0) : spec.value("replicas", 1);
  auto surge = controller_manager::int_or_percent(pace.maxSurge, wanted, true).value_or(0);
  auto unavailable = controller_manager::int_or_percent(pace.maxUnavailable, wanted, is_daemon).value_or(0);
  return RolloutBounds{wanted, wanted + surge, wanted - (surge + unavailable == 0 ? 1 : unavailable)};
}

// The part of a spec that says how many pods there are, and on which nodes.
json size_and_places(std::string_view text) {
  json spec = json::parse(text);
  for (const char* key : {"nodeName", "nodeSelector", "affinity", "tolerations"})
    spec[key] = spec["template"]["spec"][key];
  spec.erase("template");
  return spec;
}

class RolloutLimits final : public Checker {
 public:
  std::string_view name() const override { return "rollout-limits"; }
  std::string_view rule() const override {
    return "an undisturbed rolling update never has more replicas than wanted plus maxSurge, nor fewer ready pods than "
           "wanted minus maxUnavailable";
  }

  void check(const Commit& commit) override {
    if (suspicion_ && commit.at - suspicion_->at >= kWaitForAnswer) {
      report_violation(suspicion_->text, suspicion_->revision, suspicion_->at);
      suspicion_.reset();
    }
    if (commit.is_of("pods")) on_pod(commit);
    if (commit.is_of("replicasets.apps")) on_replica_set(commit);
    if (commit.is_of("deployments.apps") || commit.is_of("daemonsets.apps") || commit.is_of("statefulsets.apps"))
      on_workload(commit);
    if (!commit.is_of("nodes")) return;
    auto labels = [](std::string_view metadata) { return client::find_member(metadata, "labels"); };
    if (commit.is_delete() || commit.part("spec") != commit.part_before("spec") ||
        labels(commit.part("metadata")) != labels(commit.part_before("metadata")))
      disturb(commit.at);
  }

  void answered(const Answered& answer, Instant at) override {
    if (answer.method == "GET" || answer.actor.starts_with("kubelet-sim")) return;
    for (const char* controller : {"/deployment", "/replicaset", "/statefulset", "/daemonset", "/job"}) {
      if (answer.actor.ends_with(controller)) return;
    }
    if (answer.method == "DELETE" || answer.target.contains("/replicasets")) disturb(at);
  }
  void hub_restarted(apiserver::Revision, Instant at) override { disturb(at); }

 private:
  // What a pod or a ReplicaSet adds to its workload. A lost answer can make a controller create a pod twice, so
  // replicas are counted as the sizes of ReplicaSets, or as the different versions on each node.
  struct Share {
    std::string workload;  // uid
    std::int64_t ready = 0, replicas = 0;
    std::string version_on_node{};
  };
  struct Totals {
    std::int64_t ready = 0, replicas = 0;
    std::map<std::string, int> versions_on_nodes;
    std::int64_t size() const { return replicas + std::ssize(versions_on_nodes); }
  };

  void disturb(Instant at) {
    rollouts_.clear();
    suspicion_.reset();
    disturbed_at_ = at;
    disturbed_after_ = ledger().head();
  }

  void on_workload(const Commit& commit) {
    const std::string& uid = commit.header().uid;
    if (commit.before && !commit.is_delete() && commit.part("spec") == commit.part_before("spec")) return;
    rollouts_.erase(uid);
    const Totals totals = totals_[uid];
    if (commit.is_delete()) totals_.erase(uid);
    if (commit.is_delete() || !commit.before || totals.ready == 0) return;
    if (disturbed_after_ >= commit.change.create_revision && commit.at - disturbed_at_ < kLongestLag) return;
    json before = commit.before->object->copy_document();
    auto bounds = bounds_of(before);
    bool was_settled =
        bounds && totals.ready == bounds->wanted && totals.size() == bounds->wanted &&
        before["status"]["observedGeneration"] == before["metadata"]["generation"] &&
        before["status"][before["kind"] == "DaemonSet" ? "numberAvailable" : "availableReplicas"] == totals.ready;
    if (was_settled && size_and_places(commit.part("spec")) == size_and_places(commit.part_before("spec")))
      rollouts_[uid] = {commit.name(), *bounds};
  }

  void on_replica_set(const Commit& commit) {
    auto set = commit.change.object->view<api::ReplicaSet>().value();
    const auto* owner = api::controller_of(set->metadata);
    update(commit, {owner ? owner->uid : "", 0, set->spec.replicas.value_or(1)});
  }

  void on_pod(const Commit& commit) {
    auto pod = commit.change.object->view<api::Pod>().value();
    Share share{"", is_active(*pod) && is_ready(*pod)};
    if (const auto* owner = api::controller_of(pod->metadata)) {
      auto replica_set = shares_.find(owner->uid);
      share.workload = replica_set == shares_.end() ? owner->uid.str() : replica_set->second.workload;
      share.replicas = owner->kind == "StatefulSet";
      auto version = pod->metadata.labels.find("controller-revision-hash");
      if (owner->kind == "DaemonSet" && is_active(*pod) && !pod->spec.nodeName.empty() &&
          version != pod->metadata.labels.end()) {
        share.version_on_node = version->second + " " + pod->spec.nodeName;
      }
    }
    const Share& before = shares_[pod->metadata.uid];
    bool has_failed = before.ready > share.ready && pod->metadata.deletionTimestamp.empty();
    if (totals_.contains(before.workload) && (has_failed || before.workload != share.workload ||
                                              api::find_condition(pod->status.conditions, "DisruptionTarget")))
      disturb(commit.at);
    update(commit, share);
  }

  void count(const Share& share, int sign) {
    auto it = totals_.find(share.workload);
    if (it == totals_.end()) return;
    Totals& totals = it->second;
    totals.ready += sign * share.ready;
    totals.replicas += sign * share.replicas;
    const std::string& version = share.version_on_node;
    if (!version.empty() && (totals.versions_on_nodes[version] += sign) == 0) totals.versions_on_nodes.erase(version);
  }

  void update(const Commit& commit, const Share& share) {
    count(std::exchange(shares_[commit.header().uid], share), -1);
    if (commit.is_delete()) {
      shares_.erase(commit.header().uid);
    } else {
      count(share, 1);
    }
    auto rollout = rollouts_.find(share.workload);
    if (rollout == rollouts_.end() || suspicion_) return;
    const auto& [workload, bounds] = rollout->second;
    const Totals& totals = totals_[share.workload];
    if (totals.size() <= bounds.most && totals.ready >= bounds.least_ready) return;
    auto text = fmt::format("{} has {} replicas, {} of them ready; its rollout may have at most {}, and needs {} ready",
                            workload, totals.size(), totals.ready, bounds.most, bounds.least_ready);
    suspicion_ = Violation{"", text, commit.change.revision, commit.at};
    rollouts_.erase(rollout);
  }

  std::unordered_map<std::string, Share> shares_;                          // by uid of the pod or ReplicaSet
  std::unordered_map<std::string, Totals> totals_;                         // by uid of the workload
  std::map<std::string, std::pair<std::string, RolloutBounds>> rollouts_;  // those that are judged, with their names
  std::optional<Violation> suspicion_;
  Instant disturbed_at_{};
  apiserver::Revision disturbed_after_ = 0;
};

}  // namespace

std::unique_ptr<Checker> make_rollout_limits() {
  return std::make_unique<RolloutLimits>();
}

}  // namespace kubeloop::simulator
