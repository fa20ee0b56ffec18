// Records and compares what programs do with their own queues. Declared in recording.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "features/scheduling/regression/recording.hpp"

namespace kubeloop::simulator {
namespace {

std::size_t common_steps(const QueueTrace& a, const QueueTrace& b) {
  return static_cast<std::size_t>(std::ranges::mismatch(a.steps, b.steps).in1 - a.steps.begin());
}

std::string queue_step_text(const QueueTrace& trace, std::size_t index) {
  if (index == trace.steps.size()) return "does nothing more";
  const QueueStep& step = trace.steps[index];
  return fmt::format("{} {}{}{} at {}s", step.verb, step.pod, before_any(" to ", step.node), step.node, step.second);
}

}  // namespace

QueueDifference compare_queues(const QueueTrace& a, const QueueTrace& b) {
  const std::size_t same = common_steps(a, b);
  const auto unknown = [same](const std::string& why) {
    return QueueDifference{.untested = fmt::format("the program's own queue after its first {} steps: {}", same, why)};
  };
  for (const auto* side : {&a, &b}) {
    if (same == side->steps.size() && !side->cut.empty()) return unknown(side->cut);
  }
  if (a.steps == b.steps) return {};
  if (same < std::min(a.steps.size(), b.steps.size())) {
    QueueStep moved = a.steps[same];
    moved.node = b.steps[same].node;
    if (moved == b.steps[same]) return unknown(moved.pod + " gets another node there, perhaps by a tie");
  }
  return {fmt::format("their own queues differ at step {}: A {}, but B {}", same + 1, queue_step_text(a, same),
                      queue_step_text(b, same))};
}

Result<QueueTrace> record_own_queue(const StartState& start, const OwnQueueRun& run, const QueueTrace* rival) {
  auto first = run_own_queue(start, run);
  if (!first || (rival != nullptr && compare_queues(*rival, *first).change.empty())) return first;
  auto second = run_own_queue(start, run);
  if (!second || (first->steps == second->steps && first->cut == second->cut)) return second;
  first->steps.resize(common_steps(*first, *second));
  first->cut = "two runs of the same program differ there";
  return first;
}

}  // namespace kubeloop::simulator
