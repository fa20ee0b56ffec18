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
#include "features/scheduling/regression/job_changes.hpp"
#include "features/scheduling/regression/outcome.hpp"
#include "features/scheduling/schedulers/own_queue.hpp"
#include "libs/base/result.hpp"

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
  // These are not in the file.
  std::array<KubernetesRelease, 2> lockstep_releases;  // of A and B
  std::optional<api::StringMap> rival_settings;  // in lockstep
  QueueDifference queue_difference;              // in lockstep
  bool is_imported = false;
  std::vector<std::string> homeless;  // the pods that have a node in the dump, but have found none
  std::vector<Divergence> divergences;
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

struct RunDifference {
  std::string scenario;
  std::string problem;  // with the run as a whole; "" = none
  std::size_t pods = 0;
  std::vector<PodDifference> changed;

  const RecordedRun *a = nullptr, *b = nullptr;  // null: that side has no such scenario. In lockstep there is no B
  std::optional<std::size_t> ties;               // in lockstep
  std::vector<std::string> untested;
  std::optional<std::vector<std::string>> broken_limits;  // if there are limits, they alone decide, not `changed`

  std::optional<JobChanges> jobs;  // if both sides have replayed jobs; then `changed` is empty
  std::string unrepeatable;        // why changes may be due to chance, so that they do not fail the diff; "" = they do

  std::string queue_change;
  std::array<KubernetesRelease, 2> releases;  // of A and B

  bool has_changes() const { return !changed.empty() || !queue_change.empty() || (jobs && !jobs->changed.empty()); }
  bool differs() const {
    if (!problem.empty()) return true;
    return broken_limits ? !broken_limits->empty() : has_changes() && unrepeatable.empty();
  }
};

// Fails if two runs of one scenario have taken their pods in different orders, or were measured in different ways.
Result<void> check_comparable(const SchedRecording& a, const SchedRecording& b);
// One entry for each scenario. The result points into the recordings.
std::vector<RunDifference> compare_recordings(const SchedRecording& a, const SchedRecording& b);
// The same from the divergences of runs in lockstep.
std::vector<RunDifference> compare_in_lockstep(const SchedRecording& runs);
// The figure of A and of B, each if that side has it. `queue` is empty for the whole run.
std::array<std::optional<double>, 2> figures_in(const RunDifference& run, const OutcomeFigure& figure,
                                                const std::string& queue = "");
// The trace with the members of each gang of `run` under one name, so that their order makes no difference.
QueueTrace with_interchangeable_members(QueueTrace trace, const RecordedRun& run);
// Fails if a limit needs a figure that a recording lacks.
Result<void> apply_limits(std::vector<RunDifference>& runs, const std::vector<OutcomeLimit>& limits);
// Whether this run, among these, must fail because it has scheduled no pod. A suite may have such scenarios, but an
// imported cluster is there to be scheduled.
bool tests_nothing(const RecordedRun& run, const SchedRecording& all);
inline constexpr const char* kNothingTested =
    "the scheduler tried no pod, so nothing is tested; to test a dump, run `kubeloop import` and use its replay.yaml";
// The lines of "not tested", with one line in place of all those about unused plugins and features.
std::vector<std::string> summarize_untested(std::vector<std::string> lines);
// Null when the decision has no rating of that node.
const NodeRating* rating_of(const PodDecision& decision, const std::string& node);

// --- difference_effects.cpp

// A way in which B's outcome differs clearly from A's, as a sentence.
struct OutcomeEffect {
  bool is_worse = false;
  std::string text;
};
// What is worse comes first, and the largest relative change first in each part. Empty if plugins explain all changes
// and no group is placed in part.
std::vector<OutcomeEffect> outcome_effects(const RunDifference& run);

// --- difference_formats.cpp

// Lists at most `limit` pods of each scenario.
std::string differences_text(const std::vector<RunDifference>& runs, std::size_t limit);
std::string differences_json(const std::vector<RunDifference>& runs);
std::string differences_junit(const std::vector<RunDifference>& runs);
std::string run_headline(const RunDifference& run);
// A figure that A (`side` 0) or B (1) has. A makespan begins with ">" if jobs are unfinished.
std::string figure_cell(const RunDifference& run, const OutcomeFigure& figure, std::size_t side);
// A heading and a row for each queue, or nothing if there is only one.
std::vector<std::vector<std::string>> queue_table(const RunDifference& run);
// The node, "Pending" or "absent".
std::string place_of(const PodDecision* decision);

// --- difference_page.cpp, job_charts.cpp

// GPU use over time and the timeline of the jobs, for both sides; it needs the style of the page.
std::string job_charts_html(const BatchHistory& a, const BatchHistory& b);

// One page that needs nothing else. `a` and `b` name the sides.
std::string differences_html(const std::vector<RunDifference>& runs, const std::string& a, const std::string& b);

}  // namespace kubeloop::simulator
