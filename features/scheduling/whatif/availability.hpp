// Records how many pods of a workload, a Service or a PDB are Ready over time, and measures when they were too few.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/whatif/answer.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::simulator {

// Appends the count, unless it is the last one.
void extend_timeline(ReadyTimeline& timeline, double second, std::int64_t count);
// Until the second `end`. Dips that are shorter than `shortest` do not count.
Shortage time_below(const ReadyTimeline& timeline, std::int64_t floor, double end, double shortest = 0);
// All but `wanted`, `pending`, `missing` and what concerns PDBs.
Availability availability_of(const ReadyTimeline& timeline, double end);

// The Ready pods that each Service and each PDB selects.
class SelectedPods {
 public:
  // Ready pods with the same labels, which a selector matches together.
  struct Peers {
    std::int64_t ready = 0;
    std::set<std::string> workloads;
  };
  using PeersEntry = std::pair<const api::StringMap, Peers>;
  struct Selection {
    std::string namespace_;
    api::SelectorSpec selector;
    std::string selector_text;               // tells when it changes
    bool is_budget = false, is_new = false;  // the latter: the change has created it
    std::int64_t ready = 0, before = 0, desired = 0;
    bool was_ready = false;  // at any time
    bool has_new_selector = false;
    ReadyTimeline timeline;  // of a PDB, the Ready pods beyond those that it requires
  };

  PeersEntry& peers_of(const api::ObjectMeta& pod) { return *peers_[pod.namespace_].try_emplace(pod.labels).first; }
  void count(const std::string& namespace_, PeersEntry& peers, int change, double second);
  // `name` is like "Service shop/web". Of `wanted`, the selector, `is_budget` and `desired` count.
  void set(const std::string& name, const Selection& wanted, double second);
  // The timelines begin, or begin anew. Until then only the pods are counted.
  void begin();

  [[nodiscard]] const std::map<std::string, Selection>& all() const { return selections_; }
  [[nodiscard]] std::set<std::string> workloads_in(const Selection& selection) const;

 private:
  void recount(Selection& selection);
  static void record(Selection& selection, double second);

  bool has_begun_ = false;
  std::map<std::string, std::map<api::StringMap, Peers>> peers_;  // by namespace and labels
  std::map<std::string, Selection> selections_;
  std::map<std::string, std::vector<Selection*>> by_namespace_;
};

}  // namespace kubeloop::simulator
