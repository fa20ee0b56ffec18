// Follows the pods and workloads of a played cluster, and says what a change has done to them.
#pragma once
#include <deque>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "clusters/observe/observer.hpp"
#include "features/scheduling/whatif/availability.hpp"
#include "features/scheduling/whatif/whatif.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::simulator {

class Census final : public Observer {
 public:
  struct Workload {
    api::ObjectPtr object;  // null if no controller of Kubernetes runs it; then it wants a pod for each name
    api::ObjectPtr original;  // `object` before any change
    std::string name, plural;
    std::set<std::string> names;
    std::int64_t ready = 0, running = 0, running_before = 0, missing_before = 0;
    std::int64_t created = 0, most_pods = 0, pods = 0;
    std::int64_t stranded = 0;  // pods on failed nodes that are still in the cluster
    std::int64_t unbound = 0, unbound_before = 0;
    ReadyTimeline timeline;
    bool is_touched = false, must_roll_out = false;
    bool has_rolled_out = false;    // and only a later stage can have undone that
    bool awaited_eviction = false;  // one of its pods did so before the change
    std::string refusal;            // of its last pod
    std::optional<std::int64_t> replicas;  // what `object` wants, if its spec says so
    [[nodiscard]] std::int64_t wanted() const;
    [[nodiscard]] bool is_short() const {
      return wanted() - running > missing_before || running < std::min(wanted(), running_before);
    }
  };
  struct Pod {
    std::shared_ptr<const api::Pod> view;
    Workload* workload = nullptr;
    PodFate fate;
    bool is_deleted = false, is_displaced = false, is_victim = false, was_on_dead_node = false;
    bool counts = false, is_ready = false, is_running = false, is_stranded = false, is_unbound = false;
    SelectedPods::PeersEntry* peers = nullptr;  // while it is Ready
    Instant created, bound;
    std::optional<Instant> evicted;
    std::string no_scale_up;  // why the autoscaler adds no node for it
    [[nodiscard]] std::string key() const { return view->metadata.namespace_ + "/" + view->metadata.name; }
    [[nodiscard]] bool is_pinned() const;
    [[nodiscard]] bool has_controller() const;
  };

  struct Problem {
    std::string text;
    bool is_loss = false;  // of pods; otherwise the change cannot be carried out
    std::string subject{};  // the workload or Service, if it is about one
  };

  // Changes up to this revision are the imported objects.
  explicit Census(apiserver::Revision imported) : imported_(imported) {}
  void committed(const apiserver::Change& change, Instant at) override;

  // What is wrong now is not the fault of the change.
  void begin_change(Instant now);
  void note_rollouts_finished();
  void note_release(const Release& release);
  // The pods on these nodes will have to leave. With `are_dead` they no longer count. With `stay` the nodes are
  // not deleted.
  void note_removal(const std::set<std::string>& nodes, Instant now, bool are_dead, bool stay = false);
  void note_preemption(const std::string& uid, const std::string& victim);

  [[nodiscard]] Instant last_change() const { return last_change_; }
  // The longest time for which minReadySeconds, a grace period or a toleration can hold things up now.
  [[nodiscard]] Duration longest_timer() const;
  [[nodiscard]] bool has_runaway() const { return !runaway_.empty(); }
  [[nodiscard]] bool is_dead(const std::string& node) const { return dead_.contains(node); }
  [[nodiscard]] const std::deque<Pod>& pods() const { return pods_; }
  // The pods that have been on a failed node.
  [[nodiscard]] const std::vector<const Pod*>& stranded_pods() const { return stranded_; }
  // Of a resource other than pods, by "namespace/name".
  std::map<std::string, api::ObjectPtr>& objects(const std::string& plural) { return objects_[plural]; }
  // The PVCs and VolumeAttachments that have changed since the last call, as plural and key.
  std::set<std::pair<std::string, std::string>> take_storage_changes() { return std::exchange(storage_changes_, {}); }

  // census_verdict.cpp.
  [[nodiscard]] std::vector<Problem> problems() const;
  void describe(WhatIfAnswer& answer, Instant now) const;
  // The names of all workloads and Services.
  [[nodiscard]] std::vector<std::string> subjects() const;
  // The subjects with a pod that a PDB selects, and that has been Ready.
  [[nodiscard]] std::vector<std::string> subjects_with_budgets() const;
  [[nodiscard]] bool has_lost_endpoints(const std::string& service) const;
  // A new Service without endpoints is no problem, because its pods may be those that are not simulated.
  bool excuses_new_services = false;
  // A DaemonSet whose pods merely go with their nodes is described too, and not only if none is left.
  bool describes_daemons = false;

 private:
  void take_pod(const apiserver::Change& change);
  void take_node(const apiserver::Change& change);
  void take_workload(const apiserver::Change& change, const std::string& plural);
  void take_selector(const apiserver::Change& change, bool is_budget);
  Workload& workload_named(const std::string& name);
  void count(Pod& pod);
  void count_ready(Pod& pod, const std::string& workload);
  [[nodiscard]] double seconds_at(Instant at) const { return std::chrono::duration<double>(at - began_).count(); }
  // The pods that tolerate a NoExecute taint of their live node only for a while, each with those seconds.
  [[nodiscard]] std::vector<std::pair<const Pod*, std::int64_t>> pods_before_eviction() const;
  static std::string why_not_running(const api::Pod& pod);
  [[nodiscard]] std::string why_not_replaced(const Pod& pod) const;
  void describe_pods(const std::vector<const Pod*>& pods, WhatIfAnswer& answer) const;
  void describe_selections(WhatIfAnswer& answer) const;
  // As problem subjects without a problem, so that the simulation goes on and the Judge can accept them.
  void describe_emptied_budgets(WhatIfAnswer& answer) const;
  // census_causes.cpp. `pods` are those of the workload that have not simply stayed.
  [[nodiscard]] LossStory story_of(const Workload& workload, const std::vector<const Pod*>& pods) const;
  [[nodiscard]] LossCause cause_of_dip(const Workload& workload, const std::vector<const Pod*>& pods) const;
  [[nodiscard]] LossCause cause_of_rest(const Pod& pod, std::string& detail) const;
  [[nodiscard]] LossCause cause_in_disks(const Pod& pod, std::string& detail) const;

  apiserver::Revision imported_;
  bool has_counted_ = false, has_begun_ = false;
  std::deque<Pod> pods_;
  std::vector<const Pod*> stranded_;
  std::unordered_map<std::string, Pod*> by_uid_;
  std::map<std::string, Workload> workloads_;   // by "Deployment shop/web"
  std::map<std::string, std::string> parents_;  // of ReplicaSets, by the same names
  std::map<std::string, std::map<std::string, api::ObjectPtr>> objects_;
  std::set<std::pair<std::string, std::string>> storage_changes_;
  std::map<std::string, std::vector<api::Taint>> evicting_taints_;  // by node, for those that have any
  std::set<std::string> leaving_, dead_, deleted_;                  // nodes
  std::map<std::string, Instant> tainted_;                          // by node: its first NoExecute taint
  api::StringMap zones_;                                            // by node, also for deleted ones
  std::int64_t min_ready_seconds_ = 0;
  SelectedPods selected_;
  std::vector<ScaledNode> scaled_;  // without their prices
  Instant began_, now_, last_change_;
  std::string runaway_;
};

}  // namespace kubeloop::simulator
