// Measures the figures of a run over time. Pure.
#pragma once
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "features/scheduling/regression/pod_groups.hpp"
#include "features/scheduling/regression/recording.hpp"
#include "scheduler/cache.hpp"

namespace kubeloop::simulator {

// How much of the node is requested, in percent, of the resource that matters most to the pod: its GPUs if it requests
// any, or else the fuller of CPU and memory.
double fullness_for(const scheduler::PodInfo& pod, const scheduler::NodeInfo& node);

class OutcomeMeter {
 public:
  // Pods come and go, so the end of the run says little.
  bool is_period = false;

  void note_attempt(const scheduler::PodInfo& pod, bool is_placed, Instant now);
  void end_wait(const std::string& uid, Instant now);
  // This state lasts until the next call. Only the nodes that have changed cost time.
  void sample(const scheduler::Cache& cache, Instant now);
  RunOutcome finish(const scheduler::Cache& cache, Instant now, const std::vector<PodDecision>& pods);
  PodGroups& groups() { return groups_; }

 private:
  struct Use {
    std::int64_t nodes = 0, stranded = 0, cpu = 0, all_cpu = 0, memory = 0, all_memory = 0, gpus = 0, all_gpus = 0;
  };
  struct SeenNode {
    std::shared_ptr<const api::Node> node;
    std::vector<scheduler::PodInfoPtr> pods;
    std::string zone;
    Use use;
  };
  using ByZone = std::map<std::string, std::int64_t>;

  void count(const SeenNode& node, int sign);
  void look_at(const scheduler::NodeInfo& node, SeenNode& seen);
  [[nodiscard]] double skew_of(const ByZone& pods) const;
  // `length` is that of the period, or 0 to measure the present state.
  void add_gpu_and_group_figures(double length, RunOutcome& outcome);
  void drop_idle_figures(const scheduler::Cache& cache, RunOutcome& outcome) const;
  void raise(const char* peak, double value) { peaks_[peak] = std::max(peaks_[peak], value); }

  std::map<std::string, SeenNode> nodes_;
  ByZone zones_;                                      // their nodes
  std::unordered_map<std::string, ByZone> by_owner_;  // their pods, by uid
  std::set<const ByZone*> changed_owners_;
  std::vector<scheduler::ResourceAmounts> gpu_pods_;  // the different requests
  bool has_new_gpu_pod_ = false;
  std::unordered_map<std::string, std::string> first_tried_;  // the uid of a pod, by that of its controller
  bool has_tried_replicas_ = false;
  Use use_;
  PodGroups groups_;
  PodGroups::Partial partial_;  // at the last sample
  std::set<std::string> ever_partial_;
  std::int64_t stranded_ = 0;  // GPUs, at the last sample
  std::map<std::string, double> peaks_, sums_;        // the sums are over seconds
  std::unordered_map<std::string, Instant> waiting_;  // since when, by uid
  std::vector<RunOutcome::Point> series_;
};

}  // namespace kubeloop::simulator
