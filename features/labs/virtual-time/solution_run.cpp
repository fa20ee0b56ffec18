// Runs the recording script as the learner, and grades what it leaves.
#include "features/labs/virtual-time/solution_run.hpp"

#include "features/labs/transcripts/transcript.hpp"
#include "features/labs/virtual-time/virtual_trials.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr Duration kLongestRecording = 10min, kWaitForAllPoints = 1min;

awaitable<Result<void>> record_and_grade(VirtualLab& lab, std::string script, std::string& recording) {
  const auto end = co_await lab.run_as_learner(std::move(script), kLongestRecording);
  if (!end) co_return failure(end.error());
  recording = end->out;
  const Instant deadline = lab.env().clock.now() + kWaitForAllPoints;
  const GoesOn goes_on = [&lab, deadline](const TaskResult& result, Instant) {
    return (!result.is_solved() || result.is_api_down) && lab.env().clock.now() < deadline;
  };
  const auto result = co_await grade(lab, goes_on);
  if (!result) co_return failure(result.error());
  for (const CheckResult& check : result->checks) {
    if (!check.holds) co_return failure(400, "BadRequest", "in virtual time, a check still fails: " + check.sentence);
  }
  co_return Result<void>();
}

std::string without_output(const Lab& lab, const Status& error) {
  const std::string_view reason = error.message();
  return concatenated({"# No output is shown, because the solution could not be run here: ",
                       reason.substr(0, reason.find('\n')), "\n", with_plain_ssh(paragraph(lab.solution))});
}

}  // namespace

Result<std::string> record_transcript(const LabStart& start) {
  if (const std::string obstacle = virtual_obstacle(start.lab); !obstacle.empty())
    return failure(501, "NotImplemented", "the lab " + obstacle);
  const auto commands = typed_commands(start.lab.solution);
  std::string recording;
  const auto ran = run_virtual_lab(
      start, [&](VirtualLab& lab) { return record_and_grade(lab, recording_script(commands), recording); });
  if (!ran) return failure(ran.error());
  auto text = transcript_text(commands, recording);
  if (!text) return failure(400, "BadRequest", "the script does not reach its end");
  return std::move(*text);
}

std::string shown_solution(const LabStart& start) {
  const auto text = record_transcript(start);
  if (!text) return without_output(start.lab, text.error());
  return "# Run on a new copy of this lab. Your times, addresses and generated names may differ.\n\n" + *text;
}

std::string shown_solution(const Lab& lab, std::uint64_t seed) {
  const auto start = prepare_lab(lab, seed);
  return start ? shown_solution(*start) : without_output(lab, start.error());
}

}  // namespace kubeloop::lab
