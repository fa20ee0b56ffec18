// Judges an eviction. Some waiting pod must be allowed to preempt the victim. Whether that was needed, and enough, can
// be told only if nothing else has happened that the scheduler may have seen or missed. Declared in timeline.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "features/scheduling/check/timeline.hpp"
#include "scenario-runner/language/rules_step.hpp"

namespace kubeloop::simulator {
namespace {

class EvictionCheck {
 public:
  EvictionCheck(const ChangeWindow& window, std::size_t index, const SchedulerTraits& traits)
      : window_(window), index_(index), traits_(traits), victim_(*window.changes[index].before) {
    const auto note = [&](const HeldPodPtr& pod) {
      if (pod && pod->node.empty() && traits.names.contains(pod->pod->spec.schedulerName.str()))
        waiting_.emplace(pod->key, pod);
    };
    for (const auto& [key, pod] : window.base.pods()) note(pod);
    for (const SeenChange& change : window.changes.first(index)) note(change.after);
  }

  [[nodiscard]] std::optional<RuleViolation> run() const {
    std::vector<const HeldPod*> higher, allowed;
    for (const auto& [key, pod] : waiting_) {
      if (pod->priority() > victim_.priority()) higher.push_back(pod.get());
    }
    if (higher.empty()) {
      return unjustified("priority", fmt::format("No waiting pod has a priority above its {}", victim_.priority()));
    }
    std::ranges::copy_if(higher, std::back_inserter(allowed),
                         [](const HeldPod* pod) { return pod->pod->spec.preemptionPolicy != "Never"; });
    if (allowed.empty()) {
      return unjustified("never", higher.front()->name() + " is more important, but has the preemptionPolicy Never");
    }
    if (!is_undisturbed()) return std::nullopt;
    std::optional<RuleViolation> found;
    for (const HeldPod* pod : allowed) {
      auto problem = check_preemptor(*pod);
      if (!problem) return std::nullopt;
      if (!found || found->cause == "no help") found = std::move(problem);
    }
    return found;
  }

 private:
  using enum SeenChange::Kind;

  [[nodiscard]] RuleViolation unjustified(const char* cause, std::string why) const {
    return {kJustifiedPreemption,
            "a pod was evicted without need or right",
            cause,
            {fmt::format("The scheduler evicts {} from {}", victim_.name(), victim_.node), std::move(why)}};
  }

  static bool is_part_of_preemption(const SeenChange& one) {
    return one.kind == kMinor || one.kind == kArrival || one.kind == kEviction;
  }

  [[nodiscard]] bool is_undisturbed() const {
    const auto is_consequence = [](const SeenChange& one) {
      const bool is_end = one.kind == kPodGone && one.before->is_terminating();
      return is_part_of_preemption(one) || one.kind == kBinding || is_end;
    };
    return std::ranges::all_of(window_.changes.first(index_), is_part_of_preemption) &&
           std::ranges::all_of(window_.changes, is_consequence);
  }

  // Whether another pod may hold room that the API server does not show.
  [[nodiscard]] bool has_rival(const HeldPod& pod) const {
    const auto is_nominee = [&](const HeldPodPtr& other) {
      return other && other->key != pod.key && other->node.empty() && !other->pod->status.nominatedNodeName.empty();
    };
    const auto may_hold_room = [&](const HeldPodPtr& other) {
      return is_nominee(other) || (other->key != pod.key && may_fit_somewhere(window_.base, *other));
    };
    return std::ranges::any_of(std::views::values(waiting_), may_hold_room) ||
           std::ranges::any_of(window_.changes, is_nominee, &SeenChange::after);
  }

  [[nodiscard]] std::optional<RuleViolation> check_preemptor(const HeldPod& pod) const {
    if (has_rival(pod)) return std::nullopt;
    if (const std::string node = node_that_takes(window_.base, pod, traits_); !node.empty()) {
      return unjustified("fits", fmt::format("But {} fits on {} without that", pod.name(), node));
    }
    HeldObjects spared = window_.base;
    for (const SeenChange& one : window_.changes) {
      if (!is_part_of_preemption(one)) break;
      if (one.kind == kEviction && one.before->node == victim_.node && !one.is_of(victim_))
        spared.erase_pod(one.before->key);
    }
    if (surely_fits(spared, pod, victim_.node, traits_)) {
      return unjustified("needless",
                         fmt::format("But {} fits there beside it, once the other victims are gone", pod.name()));
    }
    for (const SeenChange& one : window_.changes) {
      if (one.kind == kEviction && one.before->node == victim_.node) spared.erase_pod(one.before->key);
    }
    if (breaches_of(spared, pod, victim_.node, BindingStage::kDecided).empty()) return std::nullopt;
    for (const auto& [key, other] : window_.base.load_of(victim_.node).pods) {
      if (other->is_terminating()) spared.erase_pod(key);
    }
    const auto breaches = breaches_of(spared, pod, victim_.node, BindingStage::kDecided);
    if (breaches.empty() || may_fit_somewhere(spared, pod)) return std::nullopt;
    return unjustified("no help", fmt::format("But {} still does not fit: {}", pod.name(), breaches.front().text));
  }

  ChangeWindow window_;
  std::size_t index_;
  const SchedulerTraits& traits_;
  const HeldPod& victim_;
  HeldObjects::Pods waiting_;  // at some time before the eviction
};

}  // namespace

std::optional<RuleViolation> check_eviction(const ChangeWindow& window, std::size_t index,
                                            const SchedulerTraits& traits) {
  return EvictionCheck(window, index, traits).run();
}

}  // namespace kubeloop::simulator
