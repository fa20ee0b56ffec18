// Follows all changes of a cluster from its start, and judges its scheduler by the rules that any scheduler must keep.
// It reports only what is certain. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "clusters/observe/observer.hpp"
#include "features/scheduling/check/timeline.hpp"
#include "features/scheduling/reach/reach.hpp"
#include "features/scheduling/regression/pod_groups.hpp"
#include "scenario-runner/language/rules_step.hpp"

namespace kubeloop::simulator {

// `configuration` is a KubeSchedulerConfiguration, which may have plugins that we do not know.
SchedulerTraits traits_of(const nlohmann::json& configuration, std::set<std::string> names);

// What the scheduler was made to do.
struct RuleReach {
  std::int64_t arrivals = 0;  // of pods for it
  std::int64_t bindings = 0, evictions = 0;
  std::int64_t late_bindings = 0;  // of pods that have waited at a rest
  std::int64_t gang_pods = 0, gang_bindings = 0;
  std::set<std::string> plugins;     // whose rule has kept a waiting pod off a node
  std::set<std::string> known_bugs;  // for which a waiting pod was excused
  scheduling::Reach account;         // of the bindings
};

class RuleJudge final : public Observer {
 public:
  explicit RuleJudge(SchedulerTraits traits);

  void committed(const apiserver::Change& change, Instant at) override;
  // A request of the scheduler, before its change. Without these, only a victim's condition tells of an eviction.
  void note_request(std::string_view method, std::string_view path);

  // What the scheduler may still be about to do.
  struct Outlook {
    bool is_owed = false;        // it would break a rule by doing nothing, or is in the middle of a binding
    bool is_unanswered = false;  // a new pod is neither bound nor rejected
    bool is_excused = false;     // a pod fits, but a known bug may keep it waiting
  };
  [[nodiscard]] Outlook outlook(const RuleChoice& choice) const;
  // Grows with each change that matters.
  [[nodiscard]] std::int64_t progress() const { return progress_; }

  // The first of those that are known before the scheduler is at rest.
  [[nodiscard]] std::optional<RuleViolation> violation(const RuleChoice& choice) const;
  // The scheduler has seen all changes, and does nothing more. Judges all since the last call.
  std::optional<RuleViolation> judge_rest(const RuleChoice& choice);

  [[nodiscard]] const HeldObjects& held() const { return held_; }
  [[nodiscard]] const RuleReach& reach() const { return reach_; }

 private:
  using PodOnNode = std::pair<std::string, std::string>;  // by the pod's uid
  struct Waiting {
    std::optional<RuleViolation> violation;
    std::set<std::string> known_bugs;
  };

  [[nodiscard]] ChangeWindow window() const { return {base_, std::span(changes_).subspan(window_begin_)}; }
  [[nodiscard]] bool is_own(const HeldPod& pod) const;
  [[nodiscard]] std::vector<const HeldPod*> waiting_pods() const;
  [[nodiscard]] std::set<PodOnNode> open_places() const;
  [[nodiscard]] bool is_binding_volumes() const;
  [[nodiscard]] Waiting judge_waiting(const RuleChoice& choice) const;
  [[nodiscard]] std::optional<RuleViolation> judge_gangs() const;
  [[nodiscard]] SeenChange::Kind kind_of_pod_change(const SeenChange& seen) const;
  [[nodiscard]] SeenChange::Kind kind_of_other_change(const apiserver::Change& change) const;
  void note_pod(const SeenChange& seen);
  void judge_binding(Instant at);
  void close_window();

  SchedulerTraits traits_;
  HeldObjects held_, base_;
  std::vector<SeenChange> changes_;
  std::size_t window_begin_ = 0;
  std::int64_t progress_ = 0;
  Instant changed_at_{};
  std::vector<RuleViolation> found_;
  std::optional<RuleViolation> unless_reordered_;
  bool may_have_lost_decision_ = false;     // in this window, a pod has gone that the scheduler may have counted
  std::map<PodOnNode, Instant> overtaken_;  // when a change has made a binding illegal
  std::set<std::string> evicted_, sent_bindings_, touched_claims_, waited_;
  std::map<std::string, std::size_t> first_windows_;  // where that of its arrival begins, by the pod's uid
  PodGroups gangs_;
  std::map<std::string, std::string> gang_of_;  // by the pod's key
  std::set<std::string> disturbed_gangs_;
  RuleReach reach_;
};

}  // namespace kubeloop::simulator
