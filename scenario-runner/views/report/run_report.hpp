// The report of one run as data, and its text and JSON forms (formats.hpp has the others). They contain no path, pid,
// host name or build, so that in virtual time the same seed gives the same bytes. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

#include "clusters/flow/pod_phases.hpp"
#include "scenario-runner/steps/engine.hpp"
#include "scenario-runner/views/report/stage_recording.hpp"
#include "scenario-runner/views/story/plain_story.hpp"
#include "scenario-runner/views/story/story.hpp"

namespace kubeloop::simulator {

// A step that the run did not reach.
struct UnrunStep {
  std::string text;
  int line = 0;
};

// The violation that a checker reported.
struct ReportedViolation {
  std::string checker, text;
  std::uint64_t revision = 0;
  WallTime time{};
};

struct ReportedFault {
  WallTime time{};
  std::string text;
};

struct ProgramLog {
  std::string program;
  std::string text;  // printable
};

struct RunReport {
  std::string scenario, description;
  std::string question, answer;  // as in the Scenario
  std::size_t setup_steps = 0;   // likewise
  bool is_virtual = false;
  KubernetesRelease release;  // reports name it unless it is the default
  std::uint64_t seed = 0;
  std::optional<std::uint64_t> shuffle_seed;
  Verdict verdict = Verdict::kPassed;
  std::string message;  // of the step that failed, or why the run could not start
  std::vector<StepOutcome> steps;
  std::vector<UnrunStep> unrun;
  std::vector<CheckOutcome> checks;  // of spec.checks
  std::string command;               // the command that repeats the run; "" when it was not started from a command line
  std::vector<std::string> skipped_checks;     // the names of those spec.checks that are left out because of faults
  std::optional<ReportedViolation> violation;  // the first violation
  std::vector<std::string> causes;             // the commits that led to the violation or failure, newest first
  std::vector<ReportedFault> faults;           // faults that were injected
  WallTime healed{};                           // when the faults were healed; zero = no fault phase
  Duration virtual_time{};                     // virtual duration of the whole run
  std::uint64_t loop_steps = 0;                // tasks and timers that the virtual loop has run
  std::vector<ProgramLog> program_logs;
  std::vector<StoryLine> story;
  PlainStory plain_story;
  bool is_told = false;  // the title and the plain story were printed while the run went on
  std::vector<PodPhases> pods;
  std::vector<Timing> shortened;  // timings that are shorter in real time than Kubernetes' defaults
  std::string history;            // hash of the whole flow log; virtual time only
  StageRecording stage;           // only when a report needs it
  std::size_t flow_events = 0;
  bool is_truncated = false;  // limits were exceeded, so the story has gaps
  WallTime began{};           // times are shown relative to this
  std::vector<LeftOut> left_out{};  // call settle_verdict() after a change

  // From the first event to the end of the last step.
  Duration duration() const;
  // How many of `steps` were skipped because of faults.
  std::size_t skipped_steps() const;
  // Those steps and the skipped checks: "line 18: always ...", "check NAME".
  std::vector<std::string> skipped() const;
  // The last step that has findings(); null if there is none.
  const StepOutcome* last_diagnosed_step() const;
  // Whether a finding in a file says why the run could not begin.
  [[nodiscard]] bool has_unreadable_file() const;
};

// Marks the entries of `left_out` that are accepted. With an open one, a run that has passed gets kCannotTell.
void settle_verdict(RunReport& report, const std::vector<AcceptedEntry>& accepted = {});
// The result of all these runs, with the worst verdict and all their entries, but no summary.
Judgement judgement_of(const std::vector<RunReport>& reports);
// Adds "result" ("PASS", "FAIL" or "CANNOT TELL") and, if there is any entry, "leftOut".
void add_judgement(nlohmann::ordered_json& document, const Judgement& judgement);

// How much the text tells.
enum class Verbosity : std::uint8_t {
  kPlain,     // the plain story, and of the steps and checks those that failed or have an answer
  kSteps,     // the plain story, the phases of the pods, and all steps and checks
  kWrites,    // the raw log: each write with its cause, the phases of the pods, and all steps and checks
  kRequests,  // also the stages of the user's requests, and the rule that allowed each request
};
// The scenario's name and its question, or else its description.
std::string title_text(const RunReport& report, std::size_t width = kStoryWidth);
// The title and the plain story.
std::vector<Paragraph> paragraphs_of(const RunReport& report, std::size_t width = kStoryWidth);
// A long list of writes is cut, with a line that says so. Control characters are escaped.
std::string to_text(const RunReport& report, Verbosity verbosity = Verbosity::kRequests,
                    std::size_t width = kStoryWidth);
// Only the diagnoses and the failed steps and checks.
std::string to_diagnosis_text(const std::vector<RunReport>& reports);
// {"format":1,"scenarios":[...]}
std::string to_json_text(const std::vector<RunReport>& reports);
// One line: "pod-creation (virtual, seed 1): passed, 10 steps".
std::string verdict_line(const RunReport& report);
// The phases of the pods as text bars, `width` characters wide.
std::string gantt(const std::vector<PodPhases>& pods, std::size_t width = 60);

}  // namespace kubeloop::simulator
