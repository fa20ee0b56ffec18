// A scenario file as plain data: the cluster, the steps, the checks and the faults. loading.hpp reads a file and
// validates all of it before anything runs. engine.hpp runs the steps; docs/reference/scenarios.md describes the
// language.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "clusters/faults/fault_plan.hpp"
#include "clusters/spec/cluster_spec.hpp"
#include "clusters/spec/control_plane.hpp"
#include "clusters/spec/definitions.hpp"
#include "clusters/spec/program_spec.hpp"
#include "libs/base/result.hpp"
#include "libs/base/time.hpp"
#include "libs/os/images/image.hpp"
#include "scenario-runner/language/apply_mode.hpp"
#include "scenario-runner/language/check.hpp"
#include "scenario-runner/language/deployer.hpp"
#include "scenario-runner/language/finding_rules.hpp"
#include "scenario-runner/language/object_template.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

struct Manifest;  // manifest_file.hpp
struct ApplyStep {
  std::vector<nlohmann::json> objects;                     // the manifests, in order
  std::vector<std::shared_ptr<const Manifest>> origins{};  // of each, if they come from files
  bool is_diagnosed = false;  // by the next step, which then reports what the API server refuses
  // Whose rules hold if it is diagnosed. Without one, CRDs and Namespaces come first, then Helm's hooks run around the
  // other objects, and all are patched as `applyMode` says.
  std::optional<Deployer> deployer{};
  std::map<std::string, int> lines{};  // of the values of inline manifests, by "KIND/NAME" and a JSON pointer
};
// Waits until the cluster has settled, and says which of the applied objects are not ready, and why.
struct DiagnoseStep {
  Duration quiet = std::chrono::minutes(2);   // for so long nothing must change once everything is ready
  Duration within = std::chrono::minutes(5);  // it gives up after so long without progress
  bool may_fail = false;
  bool fails_on_warnings = false;
  std::vector<IgnoredFinding> ignored{};
  std::vector<FileFinding> of_files{};
};
struct WaitStep {
  Check expected;
  Duration within{};
  std::optional<Duration> not_before;  // fails if the check holds earlier
};
struct AssertStep {
  Check expected;
};
// always and never: checked in the background while the following steps run.
struct InvariantStep {
  Check check;
  bool is_never = false;
  std::optional<Duration> span;  // unset = until the end of the run
};
// The check must hold at some moment between this step and the end of the run.
struct EventuallyStep {
  Check check;
};
// Waits until the check has held for `span` without interruption.
struct SustainedStep {
  Check check;
  Duration span{};
  Duration within{};
};
struct NodeStep {
  bool is_start = false;
  std::string name;
};
struct ComponentStep {
  bool is_start = false;
  std::string name;   // see processes_of() in control_plane.hpp
  std::string place;  // kill only: the named place at which it dies ("before-bind"); "" = immediately
};
// A restart does both.
struct ProgramStep {
  std::string name;
  bool stops = false;
  bool starts = false;
};
struct SleepStep {
  Duration duration{};
};
struct DeleteStep {
  ObjectPath object;     // has no name when `is_bulk`
  bool is_bulk = false;  // deletes all objects of the kind that `selector` matches
  std::string selector;
  bool is_eviction = false;  // asks for an eviction, which PodDisruptionBudgets may refuse
  std::optional<std::int64_t> grace_period_seconds;
  std::string propagation_policy;  // Background, Foreground or Orphan
};
struct PatchStep {
  ObjectPath object;
  nlohmann::json with;      // a strategic merge patch
  std::string subresource;  // "" = the object itself
};
struct ScaleStep {
  ObjectPath object;
  std::int64_t replicas = 0;
};
// See undo_rollout in step_actions.hpp.
struct UndoStep {
  ObjectPath object;
  std::int64_t to_revision = 0;  // 0 = the previous one
};
// See drain_node in step_actions.hpp.
struct DrainStep {
  std::string node;
  Duration within{};
  bool expects_blocked = false;  // passes only if PodDisruptionBudgets keep pods on the node
  bool forces = false;           // also evicts the pods without a controller
};
// Waits until the cluster has written nothing but background updates for `quiet`.
struct BarrierStep {
  Duration quiet{};
  Duration within{};
};
// Creates the objects with the numbers 1 to `count`.
struct CreateStep {
  ObjectTemplate what;
  std::int64_t count = 1;
};
// Creates objects one after the other for a while, and may delete them again.
struct LoadStep {
  enum class Distribution { kConstant, kPoisson, kUniform };
  ObjectTemplate what;
  std::int64_t arrivals = 1;  // average number in each `per`
  Duration per = std::chrono::seconds(1);
  Distribution distribution = Distribution::kConstant;
  Duration length{};
  std::optional<Duration> lifetime;  // unset = objects are not deleted
  Duration lifetime_spread{};        // the lifetime varies by up to this much in both directions
  bool is_in_background = false;
  std::string user;  // who creates the objects; "" = the administrator
};
// Runs a program outside the cluster. Real time only.
struct ExecStep : CommandCheck {};
// Runs the simulated kubectl as the administrator. `command` begins with "kubectl".
struct KubectlStep : CommandCheck {
  std::string shown;  // the command line for reports: quoted as for a shell, without the values of Secrets
  std::map<std::string, std::string> files;  // what it may read, by the path from the scenario's directory
};
// Asks the scheduler about a pod, like `kubeloop explain`. The report shows the answer.
struct ExplainStep {
  std::string target;  // of the request to the scheduler
  TextCheck expected;
};
// Injects a fault.
struct FaultStep {
  Fault fault;
};
// Ends all faults, then waits until the cluster has become quiet.
struct HealStep {
  Duration within{};
};

// An operation of a workload of scheduler_perf (workload.hpp).
struct PerfOperation;
struct PerfStep {
  std::shared_ptr<const PerfOperation> operation;
};

// Submits batch jobs over time (job_trace.hpp). Only `sched record` and `sched diff` run it.
struct JobTrace;
struct JobsStep {
  std::shared_ptr<const JobTrace> trace;
};

// Code of a command that builds its own scenario (engine.hpp). No file has such a step.
struct StepCode;
struct CodeStep {
  std::shared_ptr<const StepCode> code;
};

// Whether a step works in real time, in virtual time or in both.
enum class StepTime { kBoth, kReal, kVirtual };

// The answer of a server that refuses a request.
struct Refusal {
  int code = 0;         // the HTTP status
  std::string message;  // a part of it
};

struct Step {
  std::string text;  // generated description: "wait until pod/default/web is Ready, within 30s"
  int line = 0;
  std::string name;            // given by the author, for reports; may be empty
  std::optional<Duration> at;  // earliest start, counted from the start of the first step
  StepTime time = StepTime::kBoth;
  bool is_skipped_under_faults = false;  // underFaults: false
  std::optional<Refusal> refusal;        // passes only if the server refuses the request in this way
  std::variant<ApplyStep, WaitStep, AssertStep, InvariantStep, EventuallyStep, SustainedStep, NodeStep, ComponentStep,
               SleepStep, DeleteStep, BarrierStep, PatchStep, ScaleStep, UndoStep, DrainStep, CreateStep, LoadStep,
               ExecStep, ExplainStep, FaultStep, PerfStep, HealStep, DiagnoseStep, CodeStep, ProgramStep, KubectlStep,
               JobsStep>
      action;
};

struct Scenario : ClusterSpec {
  std::string name;
  std::string description;
  std::string question;  // that the story answers; may be empty
  std::string answer;    // the author's; may be empty
  std::map<std::string, std::string> labels;
  // The values of the matrix's parameters in this combination; `name` contains them too: "web[replicas=3]".
  std::vector<std::pair<std::string, std::string>> parameters;
  std::uint64_t seed = 1;
  std::optional<std::uint64_t> shuffle_seed;  // virtual time: runs ready tasks in an order drawn from this seed
  bool runs_in_real_time = true;
  bool runs_in_virtual_time = true;
  std::optional<ApplyMode> apply_mode;  // absent: kKubectl
  std::optional<Duration> horizon;    // virtual time: the run fails when it takes longer
  bool starts_cold = false;           // the first step does not wait until the cluster is ready
  // Faults that are injected while the steps run.
  std::vector<PlannedFault> faults;
  // Whether the cluster must become and stay quiet after the last step.
  bool comes_to_rest = true;
  std::vector<ProgramSpec> programs;
  std::vector<Step> steps;
  std::size_t setup_steps = 0;     // so many of the first steps come from spec.setup
  std::vector<NamedCheck> checks;  // judged after the last step
  // What was left out when it was made of the user's files. The report of each run gets these entries.
  std::vector<LeftOut> left_out;
  std::vector<AcceptedEntry> accepted;
};

// The values that --set gives to parameters of the matrix: name -> value as typed.
using Settings = std::map<std::string, std::string>;

// Durations in Go's notation: "10s", "1m30s", "500ms". nullopt when malformed or negative.
std::optional<Duration> parse_duration(std::string_view text);

}  // namespace kubeloop::simulator
