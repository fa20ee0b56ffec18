// The changes of a cluster as the rules for schedulers read them, and the rules that need more than one state. A
// *window* is the time since the scheduler was last at rest: it has seen all changes before, and any of those within.
// Pure.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "features/scheduling/rules/legal_binding.hpp"

namespace kubeloop::simulator {

struct RuleViolation {
  std::string rule;                // its name
  std::string headline;            // "a pod was left waiting"
  std::string cause;               // tells failures with one headline apart; may be empty
  std::vector<std::string> lines;  // sentences, without their full stops

  [[nodiscard]] bool is_like(const RuleViolation& other) const {
    return headline == other.headline && cause == other.cause;
  }
};

// What the rules must know of the scheduler.
struct SchedulerTraits {
  std::set<std::string> names;                              // the values of spec.schedulerName that it serves
  std::map<std::string, api::NodeSelector> added_affinity;  // by name
  std::set<std::string> with_default_spread;                // the names that add DoNotSchedule constraints
  std::set<std::string, std::less<>> ignored_resources;
  bool is_kube_scheduler = false;  // a program that is built on it, and runs its own queue
  bool is_foreign = false;         // a program that is neither that nor our own scheduler
  Duration lag{};                  // for so long after a change, a binding that was decided before it may arrive
  Duration catch_up{};             // after so long without a change, it has seen all; zero: only at rest
};

struct SeenChange {
  enum class Kind : std::uint8_t {
    kMinor,    // changes no pod's chances
    kArrival,  // of a pod without a node
    kBinding,
    kEviction,  // by the scheduler
    kPodPlaced,  // it is created on a node
    kPodChanged,
    kPodTerminating,
    kPodGone,
    kNodeAdded,
    kNodeChanged,
    kNodeGone,
    kOther,  // of a claim, a volume and the like
  };
  Kind kind = Kind::kMinor;
  apiserver::Change change;
  HeldPodPtr before, after;  // of a pod; null while there is none, or it has ended

  [[nodiscard]] bool is_of_pod() const { return before || after; }
  [[nodiscard]] const HeldPod& pod() const { return after ? *after : *before; }
  [[nodiscard]] bool is_of(const HeldPod& one) const {
    return is_of_pod() && pod().pod->metadata.uid == one.pod->metadata.uid;
  }
  void apply_to(HeldObjects& held) const;
};

struct ChangeWindow {
  const HeldObjects& base;  // at its beginning
  std::span<const SeenChange> changes;
};

// --- stale_views.cpp

enum class Legality : std::uint8_t {
  kLegal,
  kIllegal,
  kDependsOnOrder,  // of the decisions, which need not be that of the bindings
};
// For the binding at `index`, in any view that the scheduler may have had. It always knows its own bindings.
Legality legality_in(const ChangeWindow& window, std::size_t index);
// Whether the window's bindings are all legal in some order of the decisions; also if the search takes too long.
bool has_legal_order(const ChangeWindow& window);

// --- waiting_rule.cpp

// Whether the scheduler has marked it as unschedulable.
bool has_scheduler_answer(const HeldPod& pod);
// A node on which the pod surely fits, although the nominated pods hold their room; "" if there is none.
std::string node_that_takes(const HeldObjects& held, const HeldPod& pod, const SchedulerTraits& traits);
bool surely_fits(const HeldObjects& held, const HeldPod& pod, const std::string& node, const SchedulerTraits& traits);
// Whether some node has no certain objection.
bool may_fit_somewhere(const HeldObjects& held, const HeldPod& pod);

// A change after which an objection to a waiting pod on a node was gone.
struct LiftedObjection {
  Objection objection;
  const SeenChange* change = nullptr;
  std::string text;  // of the change: "the taints of node-1 change"
};
// `all` are the changes from the beginning. The scheduler may have seen the pod before any of those from `since` on.
std::vector<LiftedObjection> lifted_objections(std::span<const SeenChange> all, std::size_t since, const HeldPod& pod,
                                               const std::string& node);
// The bug for which kube-scheduler does not try the pod again after such a change; "" if it has none.
std::string known_missed_retry(const LiftedObjection& lifted, const HeldPod& pod);
RuleViolation left_waiting(const HeldPod& pod, const std::string& node, std::span<const LiftedObjection> lifted);

// --- preemption_rule.cpp

// For the eviction at `index`.
std::optional<RuleViolation> check_eviction(const ChangeWindow& window, std::size_t index,
                                            const SchedulerTraits& traits);

}  // namespace kubeloop::simulator
