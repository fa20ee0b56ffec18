// Says how the parts of a report that are no aggregates travel.
#include "scenario-runner/sweep/parallel_runs.hpp"

#include <memory>
#include <tuple>
#include <utility>

#include "scenario-runner/diagnosis/diagnosis.hpp"
#include "scenario-runner/views/moments/moment.hpp"

namespace kubeloop::simulator {

// Only the narrator reads the request of a moment, and it has finished.
void carry_fields(WorkerMessage& /*message*/, std::shared_ptr<const ToldRequest>& /*request*/) {}

void carry_fields(WorkerMessage& message, Sentence& one) {
  std::apply([&message](auto&... field) { (message.carry(field), ...); },
             std::tie(static_cast<MomentWords&>(one), one.time, one.end, one.actor, one.server, one.tone, one.arrow,
                      one.revision, one.quoted, one.begins_act, one.is_unsimulated, one.moment));
}

Result<void> run_in_parallel(const WorkerSettings& settings, std::size_t count,
                             const std::function<RunReport(std::size_t)>& run,
                             const std::function<void(RunReport)>& take) {
  return take_results_in_order<RunReport>(settings, "runs", count, run, [&take](Result<RunReport> report) {
    take(report ? std::move(*report) : RunReport{.verdict = Verdict::kError, .message = report.error().message()});
    return true;
  });
}

}  // namespace kubeloop::simulator
