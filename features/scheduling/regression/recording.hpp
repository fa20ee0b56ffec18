// Records where the scheduler puts the pods of a scenario and why, and compares two such recordings: the work behind
// `kubeloop sched record` and `kubeloop sched diff`. Pure, except for record_run() and what reads files.
#pragma once
#include <array>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "clusters/spec/cluster_spec.hpp"
#include "features/scheduling/reach/reach.hpp"
#include "features/scheduling/regression/job_changes.hpp"
#include "features/scheduling/regression/noise.hpp"
#include "features/scheduling/regression/outcome.hpp"
#include "features/scheduling/schedulers/own_queue.hpp"
#include "libs/base/result.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

struct Scenario;
struct Spectator;

// Stands in for a filter when the search had found enough nodes before it came to this one.
inline constexpr const char* kNotExamined = "percentageOfNodesToScore";

// A number for each of some plugins, sorted by their names. A large recording has a million of them.
using PluginNumbers = std::vector<std::pair<std::string_view, std::int64_t>>;
// The same text, in storage that lasts as long as the thread.
std::string_view plugin_name(std::string_view name);

// What the scheduler thought of one node.
struct NodeRating {
  std::string filter, reason;                  // "" = the pod fits
  std::optional<std::int64_t> total;           // nothing: refused, or the only node that fits
  PluginNumbers scores;                        // by plugin, from 0 to 100; zeros are left out
};

// The last decision about one pod.
struct PodDecision {
  // NAMESPACE/NAME. Random names differ between runs, so these pods are numbered: "shop/web-5974c5bb9c-#2". So is a
  // later pod with the same name.
  std::string pod;
  std::string node, message;      // one of them
  std::set<std::string> victims;  // of all its attempts
  PluginNumbers weights;          // 0: unknown, and the scores include it
  std::map<std::string, NodeRating> nodes;  // of a large cluster only the best, and the choice of the other run
  std::vector<std::string> devices;         // that its claims have got: "REQUEST=DRIVER/POOL/DEVICE"
  std::uint32_t ties = 0;                   // a digest of the nodes with the best total, if `nodes` lacks some of them
  int attempts = 1;
  Duration waited{};  // from its first attempt to its last
  std::string peers;  // see peers_of(); pods that have the same are interchangeable
};

// In lockstep: the first attempt about a pod at which B has not agreed with A.
struct Divergence {
  std::optional<PodDecision> a, b;  // nothing: that side has no such pod
  bool is_tie = false;
  std::optional<std::array<double, 2>> fullness;  // of the nodes that A and B chose, in percent, before this pod
};

// At most one member is set.
struct QueueDifference {
  std::string change, untested;
};

// Who has decided. A program is silent if it does not log its scores.
enum class DecidedBy : std::uint8_t { kKubeloop, kFramework, kSilentProgram };

// The bindings of one side that break the rule in rules/legal_binding.hpp.
struct IllegalBindings {
  std::size_t count = 0;
  std::string first;  // "shop/web to big: big has the taint ..."

  void add(const std::string& pod, const std::string& node, const std::string& breach);
  // "illegally binds shop/web to big: ... (and 2 more)"; "" if there is none.
  std::string text() const;
};

struct RecordedRun {
  std::string scenario;
  std::uint64_t seed = 0;
  std::string failure;            // why the scenario did not pass; "" = it did
  std::vector<PodDecision> pods;  // in the order of their first attempts
  std::optional<RunOutcome> outcome;  // absent if the scheduler did not run at the end
  std::vector<std::string> untested;
  DecidedBy decided_by = DecidedBy::kKubeloop;
  bool is_direct = false;      // a plain replay, whose times depend on nothing but the decisions
  bool is_one_by_one = false;  // see StartState
  api::StringMap settings;     // see settings_of()
  std::optional<QueueTrace> queue;
  std::optional<KubernetesRelease> release;  // absent: the default, which nobody has asked for
  std::optional<bool> is_repeatable;         // whether several runs of its programs agreed; absent: not tried
  // Run N of these has the seed plus N, and pods that arrive together in another order. Only its figures and jobs.
  std::vector<RunOutcome> further;
  std::string configuration;  // with which the built-in scheduler may repeat the run; "" = there is none
  scheduling::Reach reach;    // in lockstep, of both sides; empty in a recording of 0.2.0
  // These are not in the file.
  std::vector<LeftOut> idle_extenders;
  IllegalBindings illegal, illegal_in_lockstep;        // the latter are B's, on A's state
  std::array<KubernetesRelease, 2> lockstep_releases;  // of A and B
  std::optional<api::StringMap> rival_settings;  // in lockstep
  QueueDifference queue_difference;              // in lockstep
  bool is_imported = false;
  std::vector<std::string> homeless;  // the pods that have a node in the dump, but have found none
  std::vector<Divergence> divergences;

  bool has_jobs() const { return outcome && outcome->batch; }
  // Whether further runs would add nothing: jobs have a recorded order, and these programs repeat themselves.
  bool is_exact() const { return has_jobs() && is_repeatable == true; }
};
using SchedRecording = std::vector<RecordedRun>;

// --- record.cpp

struct RecordOptions {
  const RecordedRun* other = nullptr;  // for each pod, the node that it has there is rated too
  // For lockstep, one of the two. The scenario's scheduler is then B, which follows this recording; or it is A, and
  // `follower` is B.
  const RecordedRun* leader = nullptr;
  std::optional<ComponentSetup> follower;
  KubernetesRelease follower_release;
  const Spectator* spectator = nullptr;
  int own_queue = 0;  // for so many moments of a replay, a program also runs its own queue
  // For one of RecordedRun::further: pods that arrive together get an order from the seed, and no scores are kept.
  bool is_further_run = false;
};

// Runs the scenario in virtual time. Fails when the cluster does not start, or a scheduler's program fails; a step that
// fails is only noted.
Result<RecordedRun> record_run(const Scenario& scenario, const RecordOptions& options);
// Null if there is none.
const RecordedRun* find_run(const SchedRecording& recording, const std::string& scenario);

// --- queue_traces.cpp

QueueDifference compare_queues(const QueueTrace& a, const QueueTrace& b);
// Keeps only what two runs have in common, unless the first agrees with `rival`, which may be null.
Result<QueueTrace> record_own_queue(const StartState& start, const OwnQueueRun& run, const QueueTrace* rival);

// --- recording_file.cpp

// JSON with one line for each pod, so that a change is easy to review.
std::string recording_text(const SchedRecording& recording);
// 400 if the text is damaged, has a newer format, or does not say how its runs were made.
Result<SchedRecording> parse_recording(std::string_view text);
// The same for a file or a pipe; errors begin with the path.
Result<SchedRecording> load_recording(const std::string& path);
// Whether the file is meant to be a recording, by its content or else by its name.
bool is_recording_file(const std::string& path);

// --- compare.cpp

struct PodDifference {
  const PodDecision *a = nullptr, *b = nullptr;  // null: that run has no such pod
  std::string plugin;                            // that turned the decision; "" = none did
  std::string why;
  bool is_estimated = false;  // a recording has no rating of the other one's node
  std::string effect;         // without a plugin, what happens to the pod: "Pending only in B"

  const std::string& pod() const { return (a ? a : b)->pod; }
};

struct LimitResult {
  OutcomeLimit limit;
  LimitAnswer answer = LimitAnswer::kKept;
  std::string text;  // "pending>+0 (0..1 -> 7..9)"
};

struct RunDifference {
  std::string scenario;
  std::string problem;  // with the run as a whole; "" = none
  std::size_t pods = 0;
  std::vector<PodDifference> changed;

  // Null: that side has no such scenario. In lockstep there is no B, unless it has also run by itself.
  const RecordedRun *a = nullptr, *b = nullptr;
  std::optional<std::size_t> ties;  // in lockstep
  std::vector<std::string> untested;
  std::vector<LimitResult> limits;  // if there are any, they decide, not `changed`

  std::optional<JobChanges> jobs;  // if both sides have replayed jobs; then `changed` is empty
  std::string doubt;               // why the changes may be due to chance; "" = they are not
  std::string illegal;             // "B illegally binds ..."; "" = no side does

  std::string queue_change;
  std::array<KubernetesRelease, 2> releases;  // of A and B
  std::vector<std::string> settings;          // those of the configurations that differ
  std::size_t without_profile = 0;            // pods that A schedules, and for which B has no profile
  std::vector<LeftOut> left_out;              // what is configured here, and had work in no scenario of the diff

  bool has_changes() const { return !changed.empty() || !queue_change.empty() || (jobs && !jobs->changed.empty()); }
  LimitAnswer worst_limit() const;
  // Passed, cannot tell, or a failed assertion.
  Verdict verdict() const;
  bool differs() const { return verdict() != Verdict::kPassed; }
};

// Fails if two runs of one scenario have taken their pods in different orders, or were measured in different ways.
Result<void> check_comparable(const SchedRecording& a, const SchedRecording& b);
// One entry for each scenario. The result points into the recordings.
std::vector<RunDifference> compare_recordings(const SchedRecording& a, const SchedRecording& b);
// The same from the divergences of runs in lockstep.
std::vector<RunDifference> compare_in_lockstep(const SchedRecording& runs);
// Fills `left_out` of each.
void note_idle_parts(std::vector<RunDifference>& runs);
// Takes what has gone wrong in `a` and `b`, also in their further runs, and which pods B leaves out.
void note_faults_of_sides(RunDifference& difference);
// The trace with the members of each gang of `run` under one name, so that their order makes no difference.
QueueTrace with_interchangeable_members(QueueTrace trace, const RecordedRun& run);
// Whether this run, among these, must fail because it has scheduled no pod. A suite may have such scenarios, but an
// imported cluster is there to be scheduled.
bool tests_nothing(const RecordedRun& run, const SchedRecording& all);
std::string nothing_tested(const RecordedRun& run);
// The scheduler names that pods of the run have, but none of its profiles.
std::set<std::string> unserved_names(const RecordedRun& run);
// The lines of "not tested", with one line in place of all those about unused plugins and features.
std::vector<std::string> summarize_untested(std::vector<std::string> lines, bool keeps_preemption = false);
// Null when the decision has no rating of that node.
const NodeRating* rating_of(const PodDecision& decision, const std::string& node);

// --- limit_results.cpp

// The figure in each run of A and of B that counts; empty for a side that lacks it. Without limits, only the first
// runs count. `queue` is empty for the whole run.
using FigureRuns = std::array<std::vector<double>, 2>;
FigureRuns figure_runs(const RunDifference& run, const OutcomeFigure& figure, const std::string& queue = "");
// The same for the first runs.
std::array<std::optional<double>, 2> figures_in(const RunDifference& run, const OutcomeFigure& figure,
                                                const std::string& queue = "");
// With several runs: beyond their noise.
bool has_figure_changed(const RunDifference& run, const OutcomeFigure& figure);
// Sets `run.limits`. Fails if a limit needs a figure that a side lacks.
Result<void> apply_limits(RunDifference& run, const std::vector<OutcomeLimit>& limits);

// --- difference_formats.cpp

Judgement judgement_of_diff(const std::vector<RunDifference>& runs);
// Lists at most `limit` pods of each scenario.
std::string differences_text(const std::vector<RunDifference>& runs, std::size_t limit);
std::string differences_json(const std::vector<RunDifference>& runs);
std::string differences_junit(const std::vector<RunDifference>& runs);
std::string run_headline(const RunDifference& run);
// A figure that A (`side` 0) or B (1) has. A makespan begins with ">" if jobs are unfinished.
std::string figure_cell(const RunDifference& run, const OutcomeFigure& figure, std::size_t side);
// A heading and a row for each queue, or nothing if there is only one.
std::vector<std::vector<std::string>> queue_table(const RunDifference& run);
// The node, "Pending", "nominated" if it has preempted others, or "absent".
std::string place_of(const PodDecision* decision);

// --- difference_page.cpp, job_charts.cpp

// GPU use over time and the timeline of the jobs, for both sides; it needs the style of the page.
std::string job_charts_html(const BatchHistory& a, const BatchHistory& b);

// One page that needs nothing else. `a` and `b` name the sides.
std::string differences_html(const std::vector<RunDifference>& runs, const std::string& a, const std::string& b);

}  // namespace kubeloop::simulator
