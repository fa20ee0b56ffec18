// Runs one scenario and returns its report: in virtual time in this process, or in real time against real daemons.
#pragma once
#include <boost/asio/io_context.hpp>

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "clusters/cluster/virtual_options.hpp"
#include "clusters/faults/fault_client.hpp"
#include "clusters/faults/fault_plan.hpp"
#include "clusters/launcher/cluster_directory.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/views/report/run_report.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::apiserver {
class WebhookDialer;
}

namespace kubeloop::simulator {

// How much a report contains. The run records only what the report needs.
enum class Detail {
  kSteps,         // the results of the steps; no object is watched
  kFailureStory,  // also the plain story, if the run fails
  kPlainStory,    // also if it passes
  kStory,         // also the raw log and the phases of the pods
  kObjects,       // also all states of the objects
};

inline constexpr const char* kInterruptedMessage = "interrupted";  // the message of a run that the user has ended

// Called now and then during a step with many objects.
using StepProgress = std::function<void(std::int64_t done, std::int64_t all)>;

// --- Virtual time.

// Callbacks that show a run in virtual time to the user while it runs. All may be null, and each may block.
struct Spectator {
  std::function<void(const FlowEvent&)> on_event;   // each event of the flow log as it happens
  std::function<void(const std::string&)> on_step;  // when a step begins
  StepProgress on_progress;
  std::function<void(Duration)> on_jump;            // before the clock moves, with the length of the jump
  std::function<bool()> has_quit;                   // whether to abort the run
  bool needs_only_commits = false;                  // then `on_event` may miss the other events
};

class Observer;
class VirtualCluster;
struct StartState;

struct VirtualRunOptions {
  std::uint64_t seed = 1;
  std::optional<std::uint64_t> shuffle_seed;
  Fidelity fidelity = Fidelity::kDirect;
  Medium medium = Medium::kMemory;
  // Draws faults from the seed. While they are active, only the checkers and the checks always and never apply; then
  // the faults are healed, and everything that the scenario expects must become true. `fault_areas` limits them; empty
  // = all areas.
  bool draws_faults = false;
  std::set<FaultArea> fault_areas;
  // Used instead of the scenario's and the drawn faults.
  std::optional<std::vector<PlannedFault>> faults;
  const StartState* start = nullptr;  // used instead of the scenario's state file; runs may share it
  Spectator spectator;
  scheduler::Steering steering;
  Observer* commit_observer = nullptr;               // like `observer`, but cheaper: it gets only the changes
  std::shared_ptr<apiserver::WebhookDialer> webhook_dialer;  // reaches webhooks by their URLs; may be null
  std::function<void(VirtualCluster&)> after_steps;  // may be null
  std::function<void(VirtualCluster&, Instant, Instant)> before_jump;  // from and to; replaces spectator.on_jump
  bool plays_all_heartbeats = false;  // also those that nothing can see (libs/api/heartbeats.hpp)
  // A short run then skips no heartbeat, so that its revisions are the same with and without an HTML report.
  bool shows_revisions = false;
  bool skips_all_heartbeats = false;  // the caller promises that no step reads them
  // The caller promises that no step reads Normal events or the steps of the kubelets. They are then left out, unless
  // the run is shown.
  bool may_skip_normal_events = false;
  // false: runs without the checkers of clusters/observe/; for benchmarks.
  bool has_checkers = true;
  // The run is aborted as timed out when the virtual clock reaches this.
  Duration horizon = kDefaultHorizon;
  Detail detail = Detail::kStory;
  StoryLevel story_level = StoryLevel::kShort;
  // For labs, whose setup must end at the present. The cluster runs on after the last step until `lasts` has passed.
  std::optional<WallTime> begins_at;
  Duration lasts{};
  Observer* observer = nullptr;  // must outlive the run
  // For tests, see VirtualClusterOptions. `patience` multiplies the timeouts of all steps, because a killed component
  // delays them.
  std::optional<KillPlan> kill;
  int patience = 1;
  std::optional<Duration> hold_first_binding;
  std::string throws_at;
};

// Called with the cluster and the flow log after the last step, before the cluster is stopped. For tests that inspect
// them.
using AtEnd = std::function<void(VirtualCluster&, const std::vector<FlowEvent>&)>;
// Runs the scenario on a cluster in this process. The same options give the same report.
RunReport run_in_virtual_time(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end = nullptr);
// Runs the scenario. With `is_twice` it runs a second time, without a spectator, and both reports must be equal.
RunReport run_and_compare(const Scenario& scenario, VirtualRunOptions options, bool is_twice);

// The faults of a run with these options: those that the scenario plans and those drawn from the seed. Pure.
std::vector<PlannedFault> planned_faults(const Scenario& scenario, const VirtualRunOptions& options);

// --- For both.

// Waits until the scenario's nodes take pods and the default service account exists, as far as the components that run
// can bring that about. 504 with what is missing.
awaitable<Result<void>> wait_until_ready(const Env& env, http::Transport& hub, const Scenario& scenario);

class FlowRecord;
class ObjectRecord;
// Fills the report from what was recorded, for both ways of running. Leaves out everything before `since`.
void complete_report(RunReport& report, const StoryFrame& frame, const FlowRecord& flow, const ObjectRecord& objects,
                     Detail detail, WallTime since = WallTime{});
// What the story needs to know about the steps that have begun.
StoryFrame frame_of(const std::vector<StepOutcome>& steps, const Scenario& scenario, const std::string& store,
                    const ObjectRecord& objects);
// Keeps `steps` such that it could stand in the report if the run were interrupted during this step, which begins.
void note_begun_step(std::vector<StepOutcome>& steps, const Step& step, WallTime now);
// Moves the verdict, the steps and the checks into the report.
void note_outcome(RunReport& report, ScenarioOutcome outcome);
// Lists the steps that the run did not reach.
void note_unrun_steps(RunReport& report, const Scenario& scenario);
// Call last: gives the report what the scenario has left out, and settles the verdict.
void note_left_out(RunReport& report, const Scenario& scenario);

// --- Real time.

class ClusterWithPrograms;
struct RealRunView {
  ClusterWithPrograms& cluster;
  const FlowRecord& flow;
  const ObjectRecord& objects;
};

struct RealRunOptions {
  std::uint64_t seed = 1;
  std::string on;  // name of a running cluster; "" = create a private one
  bool keeps_cluster = false;
  EtcdAccess etcd;      // with servers: used instead of members of our own, below a prefix for this run
  std::string bin_dir;  // the directory of the program kubeloop
  Detail detail = Detail::kStory;
  StoryLevel story_level = StoryLevel::kShort;
  std::function<void(const std::string&)> progress;       // called with each step that begins; may be null
  StepProgress step_progress;                             // may be null
  std::function<void(RunReport)> on_interruption;         // gets what is known if the run is cut short; may be null
  // These may be null too.
  std::function<void(const std::vector<Paragraph>&)> print_story;  // gets the plain story while it happens
  std::size_t story_width = kStoryWidth;
  std::function<void()> on_long_step;                          // once, when a step has taken several seconds
  std::function<awaitable<void>(std::string cluster)> beside;  // runs while the steps do
  std::function<awaitable<void>(const RealRunView&)> after_steps;  // if they have passed; the programs still run

  std::string cluster_suffix;  // of the private cluster's name, for runs at the same time
  std::optional<Fault> fault;  // of a program, set before the first step
  WaitPolicy wait_policy;
};

struct RealRunResult {
  RunReport report;
  std::string kept_cluster;  // its name, if it was kept
  FaultStatus fault;         // of RealRunOptions::fault
};

// Runs the scenario against real daemons: on a private cluster, which is created for it and removed afterwards, or on a
// running one. Errors are in the report.
awaitable<RealRunResult> run_in_real_time(const Env& env, boost::asio::io_context& context, Scenario scenario,
                                          RealRunOptions options);

}  // namespace kubeloop::simulator
