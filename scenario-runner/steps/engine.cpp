// Runs the steps of a scenario one after the other. While faults are injected, a failed step is repeated, since the
// fault may have caused the failure.
#include "scenario-runner/steps/engine.hpp"

#include <fmt/format.h>

#include <boost/asio/this_coro.hpp>
#include <exception>

#include "clusters/spec/object_reference.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/served_kinds.hpp"
#include "scenario-runner/steps/background_tasks.hpp"
#include "scenario-runner/steps/check_steps.hpp"
#include "scenario-runner/steps/installer.hpp"
#include "scenario-runner/steps/kubectl.hpp"
#include "scenario-runner/steps/manifest_places.hpp"
#include "scenario-runner/steps/step_times.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

struct Outcome {
  Verdict verdict = Verdict::kPassed;
  std::string message;
  bool may_be_done = false;  // it has failed as it would after an earlier attempt had succeeded
  int code = 0;              // the HTTP status with which the server has refused a request
  bool is_skipped = false;
  std::shared_ptr<const Diagnosis> diagnosis;
  std::string output;
  int line = 0;  // of the value at fault, if that is known

  Outcome() = default;
  Outcome(Verdict v, std::string m) : verdict(v), message(std::move(m)) {}
};

Outcome refused_outcome(const Status& status) {
  Outcome outcome(Verdict::kError, status.message());
  outcome.may_be_done = status.code() == 404;
  outcome.code = status.code();
  return outcome;
}

Outcome refused_creation(const Status& status) {
  Outcome outcome = refused_outcome(status);
  outcome.may_be_done = false;  // what may be missing is its namespace or its kind
  return outcome;
}

// Custom kinds take no strategic merge patch.
client::PatchType patch_type_of(const CustomKindPtr& custom) {
  return custom ? client::PatchType::kMerge : client::PatchType::kStrategicMerge;
}

// For a step that must be refused: it passes if it was refused in this way, and then has the server's message.
Outcome judge_refusal(const Refusal& expected, Outcome outcome) {
  outcome.may_be_done = false;
  if (outcome.verdict == Verdict::kPassed) {
    outcome.verdict = Verdict::kAssertion;
    outcome.message = fmt::format("the API server accepted it, expected a rejection ({})", expected.code);
  } else if (outcome.code == expected.code && outcome.message.contains(expected.message)) {
    outcome.verdict = Verdict::kPassed;
  } else {
    outcome.verdict = Verdict::kError;
    outcome.message = fmt::format("rejected with {}: {}; expected {}: {}", outcome.code, outcome.message, expected.code,
                                  expected.message);
  }
  return outcome;
}

Outcome outcome_of(CheckSteps::Judged judged) {
  Outcome outcome(judged.verdict, std::move(judged.message));
  outcome.is_skipped = judged.is_skipped;
  outcome.output = std::move(judged.output);
  return outcome;
}

Outcome outcome_of(const Result<void>& result) {
  if (result) return Outcome();
  return Outcome(result.error().code() == 504 ? Verdict::kTimeout : Verdict::kError, result.error().message());
}

// While faults are injected, failed requests are repeated at this interval, for at most this time.
constexpr Duration kRetryInterval = std::chrono::milliseconds(500);
constexpr Duration kRetryTime = std::chrono::minutes(1);
// After a heal step the cluster counts as recovered when nothing but background writes has happened for this long.
constexpr Duration kHealedQuiet = std::chrono::seconds(10);
constexpr Duration kTimeoutDiagnosisTime = std::chrono::seconds(5);

class Runner {
 public:
  Runner(const StepContext& context, const Scenario& scenario)
      : env_(context.env),
        cluster_(context.cluster),
        flow_(context.flow),
        faults_(context.faults),
        wait_policy_(context.wait_policy),
        explain_(context.explain),
        client_(context.cluster.admin(), identity()),
        installation_(installer_factory()(context, client_, scenario)),
        background_(context.env, context.cluster, identity(), context.progress),
        checks_(context, identity()),
        kubectl_(context, identity().actor) {}

  CheckSteps& checks() { return checks_; }

  BackgroundTasks& background() { return background_; }

  awaitable<Outcome> run(const ApplyStep& step) {
    last_applied_ = files_of(step);
    const auto applied = co_await installation_->apply(step);
    if (applied) co_return Outcome();
    Outcome outcome = refused_creation(applied.error());
    outcome.line = line_of_rejected_value(step, applied.error());
    co_return outcome;
  }

  awaitable<Outcome> run(const DiagnoseStep& step) {
    auto found = co_await installation_->diagnose_when_settled(step);
    if (!found) co_return Outcome(Verdict::kError, found.error().message());
    const bool is_one_of_several = std::exchange(has_diagnosed_, true) || step.may_fail;
    Outcome outcome(found->passes() || step.may_fail ? Verdict::kPassed : Verdict::kAssertion,
                    fmt::format("Diagnosis{}: {}\n{}", is_one_of_several ? " after " + last_applied_ : "",
                                diagnosis_summary(*found), diagnosis_text(*found)));
    outcome.diagnosis = std::make_shared<Diagnosis>(std::move(*found));
    co_return outcome;
  }

  // Null without findings, and if the API server does not respond.
  awaitable<std::shared_ptr<const Diagnosis>> diagnose_timeout() {
    auto found = co_await with_deadline(env_, kTimeoutDiagnosisTime, installation_->diagnose_now());
    if (!found || !*found || (*found)->objects.empty()) co_return nullptr;
    co_return std::make_shared<const Diagnosis>(std::move(**found));
  }

  awaitable<Outcome> run(const WaitStep& step) {
    auto judged = co_await checks_.run(step);
    co_return outcome_of(std::move(judged));
  }

  awaitable<Outcome> run(const AssertStep& step) {
    auto judged = co_await checks_.run(step);
    co_return outcome_of(std::move(judged));
  }

  awaitable<Outcome> run(const SustainedStep& step) {
    auto judged = co_await checks_.run(step);
    co_return outcome_of(std::move(judged));
  }

  // These checks continue in the background: `number` is the index of the step whose outcome they set.
  awaitable<Outcome> run(const InvariantStep& step, std::size_t number) {
    auto judged = co_await checks_.run(step, number);
    co_return outcome_of(std::move(judged));
  }

  awaitable<Outcome> run(const EventuallyStep& step, std::size_t number) {
    auto judged = co_await checks_.run(step, number);
    co_return outcome_of(std::move(judged));
  }

  awaitable<Outcome> run(const FaultStep& step) {
    auto begun = co_await faults_.begin(step.fault);
    co_return outcome_of(begun);
  }

  awaitable<Outcome> run(const HealStep& step) {
    co_await faults_.heal();
    BarrierStep rest;
    rest.quiet = kHealedQuiet;
    rest.within = step.within;
    auto outcome = co_await run(rest);
    if (outcome.verdict == Verdict::kTimeout) outcome.verdict = Verdict::kLiveness;
    co_return outcome;
  }

  awaitable<Outcome> run(const NodeStep& step) {
    if (step.is_start) {
      auto started = co_await cluster_.start_node(step.name);
      co_return outcome_of(started);
    }
    auto stopped = co_await cluster_.stop_node(step.name);
    co_return outcome_of(stopped);
  }

  awaitable<Outcome> run(const ComponentStep& step) {
    if (step.is_start) {
      auto started = co_await cluster_.start_component(step.name);
      co_return outcome_of(started);
    }
    auto killed = co_await cluster_.kill_component(step.name, step.place);
    co_return outcome_of(killed);
  }

  awaitable<Outcome> run(const ProgramStep& step) {
    Result<void> done;
    if (step.stops) done = co_await cluster_.kill_component(step.name, "");
    if (done && step.starts) done = co_await cluster_.start_component(step.name);
    co_return outcome_of(done);
  }

  awaitable<Outcome> run(const SleepStep& step) {
    co_await sleep_for(env_, step.duration);
    co_return Outcome();
  }

  awaitable<Outcome> run(const CreateStep& step) {
    auto created = co_await background_.create(step, wait_policy_.is_lenient);
    co_return outcome_of(created);
  }

  awaitable<Outcome> run(const LoadStep& step) {
    auto ended = co_await background_.load(step);
    co_return outcome_of(ended);
  }

  awaitable<Outcome> run(const ExecStep& step) {
    auto problem = co_await background_.exec(step);
    if (!problem) co_return outcome_of(std::unexpected(problem.error()));
    if (!problem->empty()) co_return Outcome(Verdict::kAssertion, *problem);
    co_return Outcome();
  }

  awaitable<Outcome> run(const KubectlStep& step) {
    auto ran = co_await kubectl_.run(step);
    if (ran.effects.has_deleted) installation_->note_deletion();
    installation_->note_kubectl(std::move(ran.effects.written));
    last_applied_ = step.shown;
    // Under faults, what kubectl prints may become true later, so the step is repeated like one that has an error.
    const bool is_repeated = ran.verdict == Verdict::kAssertion && wait_policy_.is_lenient;
    Outcome outcome(is_repeated ? Verdict::kError : ran.verdict, std::move(ran.message));
    outcome.code = ran.effects.refusal_code;
    outcome.may_be_done = ran.effects.is_done_already;
    outcome.output = std::move(ran.output);
    co_return outcome;
  }

  awaitable<Outcome> run(const ExplainStep& step) {
    auto answer = co_await explain_(env_, cluster_, step.target);
    if (!answer) co_return Outcome(Verdict::kError, answer.error().message());
    if (answer->ends_with('\n')) answer->pop_back();
    // A scheduler that a fault has restarted has forgotten its decisions.
    std::string problem = wait_policy_.is_lenient ? "" : check_text(step.expected, *answer, "the explanation");
    if (problem.empty()) co_return Outcome(Verdict::kPassed, *answer);
    co_return Outcome(Verdict::kAssertion, problem + "\n" + *answer);
  }

  awaitable<Outcome> run(const PerfStep& step) {
    auto measured = co_await background_.perf(step);
    co_return measured ? Outcome(Verdict::kPassed, *measured) : outcome_of(failure(measured.error()));
  }

  awaitable<Outcome> run(const DeleteStep& step) {
    installation_->note_deletion();
    if (step.is_bulk) {
      auto gone = co_await background_.remove(step);
      co_return outcome_of(gone);
    }
    const auto object = co_await await_served_kind(env_, client_, step.object);
    if (!object) co_return refused_outcome(object.error());
    const auto resource = find_resource(*object);
    client::DeleteOptions options;
    options.propagation_policy = step.propagation_policy;
    options.grace_seconds = step.grace_period_seconds;
    std::string namespace_ = namespace_or_default(*resource, step.object.namespace_);
    std::string body = options.json();
    client::Cause cause;
    if (step.is_eviction) {
      std::string eviction = eviction_of(namespace_, step.object.name);
      auto evicted = co_await client_.create(*resource, namespace_, eviction, cause, step.object.name, "eviction");
      if (!evicted) co_return refused_outcome(evicted.error());
      co_return Outcome();
    }
    auto removed = co_await client_.remove(*resource, namespace_, step.object.name, body, cause);
    if (!removed) co_return refused_outcome(removed.error());
    co_return Outcome();
  }

  awaitable<Outcome> run(const PatchStep& step) {
    const auto object = co_await await_served_kind(env_, client_, step.object);
    if (!object) co_return refused_outcome(object.error());
    const auto resource = find_resource(*object);
    std::string body = step.with.dump();
    std::string namespace_ = namespace_or_default(*resource, step.object.namespace_);
    client::Cause cause;
    auto type = patch_type_of(object->custom);
    auto patched = co_await client_.patch(*resource, namespace_, step.object.name, type, body, cause, step.subresource);
    if (!patched) co_return refused_outcome(patched.error());
    co_return Outcome();
  }

  awaitable<Outcome> run(const ScaleStep& step) {
    const auto object = co_await await_served_kind(env_, client_, step.object);
    if (!object) co_return refused_outcome(object.error());
    const auto resource = find_resource(*object);
    std::string body = json{{"spec", {{"replicas", step.replicas}}}}.dump();
    std::string namespace_ = namespace_or_default(*resource, step.object.namespace_);
    client::Cause cause;
    auto type = client::PatchType::kMerge;
    auto scaled = co_await client_.patch(*resource, namespace_, step.object.name, type, body, cause, "scale");
    if (!scaled) co_return refused_outcome(scaled.error());
    co_return Outcome();
  }

  awaitable<Outcome> run(const UndoStep& step) {
    auto undone = co_await undo_rollout(client_, step);
    co_return outcome_of(undone);
  }

  awaitable<Outcome> run(const DrainStep& step) {
    DrainStep patient = step;
    if (!step.expects_blocked) patient.within = wait_policy_.deadline(env_.clock.now(), step.within) - env_.clock.now();
    auto drained = co_await drain_node(env_, client_, patient);
    if (!step.expects_blocked) co_return outcome_of(drained);
    if (drained) co_return Outcome(Verdict::kAssertion, step.node + " became empty: no PDB blocked it");
    if (drained.error().code() == 504) co_return Outcome();
    co_return outcome_of(drained);
  }

  awaitable<Outcome> run(const BarrierStep& step) {
    Instant deadline = wait_policy_.deadline(env_.clock.now(), step.within);
    for (;;) {
      Instant quiet_at = flow_.last_activity() + step.quiet;
      if (env_.clock.now() >= quiet_at) co_return Outcome();
      if (quiet_at > deadline) {
        co_await sleep_until(env_, deadline);
        if (flow_.last_activity() + step.quiet <= deadline) continue;
        co_return Outcome(Verdict::kTimeout,
                          "not quiet for " + format_duration(step.quiet) + " within " + format_duration(step.within));
      }
      co_await sleep_until(env_, quiet_at);
    }
  }

 private:
  static client::ClientIdentity identity() {
    client::ClientIdentity identity;
    identity.actor = "kubeloop";
    return identity;
  }

  const Env& env_;
  Cluster& cluster_;
  FlowRecord& flow_;
  FaultDriver& faults_;
  const WaitPolicy& wait_policy_;
  decltype(StepContext::explain) explain_;
  client::ApiClient client_;
  std::unique_ptr<Installer> installation_;
  BackgroundTasks background_;
  CheckSteps checks_;
  KubectlRunner kubectl_;
  std::string last_applied_ = "the start";  // tells the diagnoses of one run apart
  bool has_diagnosed_ = false;
};

// `number` is the index of the step in the outcomes.
awaitable<Outcome> run_step(Runner& runner, const Step& step, std::size_t number) {
  if (auto* apply = std::get_if<ApplyStep>(&step.action)) co_return co_await runner.run(*apply);
  if (auto* wait = std::get_if<WaitStep>(&step.action)) co_return co_await runner.run(*wait);
  if (auto* check = std::get_if<AssertStep>(&step.action)) co_return co_await runner.run(*check);
  if (auto* invariant = std::get_if<InvariantStep>(&step.action)) co_return co_await runner.run(*invariant, number);
  if (auto* later = std::get_if<EventuallyStep>(&step.action)) co_return co_await runner.run(*later, number);
  if (auto* sustained = std::get_if<SustainedStep>(&step.action)) co_return co_await runner.run(*sustained);
  if (auto* node = std::get_if<NodeStep>(&step.action)) co_return co_await runner.run(*node);
  if (auto* component = std::get_if<ComponentStep>(&step.action)) co_return co_await runner.run(*component);
  if (auto* program = std::get_if<ProgramStep>(&step.action)) co_return co_await runner.run(*program);
  if (auto* sleep = std::get_if<SleepStep>(&step.action)) co_return co_await runner.run(*sleep);
  if (auto* remove = std::get_if<DeleteStep>(&step.action)) co_return co_await runner.run(*remove);
  if (auto* patch = std::get_if<PatchStep>(&step.action)) co_return co_await runner.run(*patch);
  if (auto* scale = std::get_if<ScaleStep>(&step.action)) co_return co_await runner.run(*scale);
  if (auto* undo = std::get_if<UndoStep>(&step.action)) co_return co_await runner.run(*undo);
  if (auto* drain = std::get_if<DrainStep>(&step.action)) co_return co_await runner.run(*drain);
  if (auto* create = std::get_if<CreateStep>(&step.action)) co_return co_await runner.run(*create);
  if (auto* load = std::get_if<LoadStep>(&step.action)) co_return co_await runner.run(*load);
  if (auto* exec = std::get_if<ExecStep>(&step.action)) co_return co_await runner.run(*exec);
  if (auto* kubectl = std::get_if<KubectlStep>(&step.action)) co_return co_await runner.run(*kubectl);
  if (auto* explain = std::get_if<ExplainStep>(&step.action)) co_return co_await runner.run(*explain);
  if (auto* diagnose = std::get_if<DiagnoseStep>(&step.action)) co_return co_await runner.run(*diagnose);
  if (auto* perf = std::get_if<PerfStep>(&step.action)) co_return co_await runner.run(*perf);
  if (auto* fault = std::get_if<FaultStep>(&step.action)) co_return co_await runner.run(*fault);
  if (auto* heal = std::get_if<HealStep>(&step.action)) co_return co_await runner.run(*heal);
  co_return co_await runner.run(std::get<BarrierStep>(step.action));
}

bool is_skipped(const StepContext& context, const Step& step) {
  return context.wait_policy.is_lenient && step.is_skipped_under_faults;
}

// While faults are injected, a step that fails is repeated: the fault, such as a dead hub or an error 500, may be the
// reason. If the object is missing when the step is repeated, an earlier attempt has deleted it, and only the response
// was lost. So it is with an object that kubectl cannot create because it exists.
awaitable<Outcome> run_with_retries(Runner& runner, const StepContext& context, const Step& step, std::size_t number) {
  if (const auto* own = std::get_if<CodeStep>(&step.action)) {
    const auto done = co_await own->code->run(context);
    co_return outcome_of(done);
  }
  Instant deadline = context.wait_policy.deadline(context.env.clock.now(), kRetryTime);
  for (bool is_first = true;; is_first = false) {
    Outcome outcome = co_await run_step(runner, step, number);
    if (step.refusal) outcome = judge_refusal(*step.refusal, std::move(outcome));
    bool is_over = outcome.verdict != Verdict::kError || !context.wait_policy.is_lenient;
    if (is_over || context.env.clock.now() >= deadline) co_return outcome;
    if (outcome.may_be_done && !is_first) co_return Outcome();
    co_await sleep_for(context.env, kRetryInterval);
  }
}

awaitable<void> run_all(Runner& runner, const StepContext& context, const Scenario& scenario,
                        const std::function<void(const Step&)>& on_step, ScenarioOutcome& outcome) {
  const Env& env = context.env;
  auto prepared = co_await runner.checks().prepare(scenario);
  if (prepared.verdict != Verdict::kPassed) throw std::runtime_error(prepared.message);
  Instant first = env.clock.now();
  StepTimes times(first);
  for (const auto& step : scenario.steps) {
    if (const Instant at = times.begin_of(step); at > env.clock.now()) co_await sleep_until(env, at);
    const bool is_left_out = is_skipped(context, step);
    if (on_step && !is_left_out) on_step(step);
    StepOutcome result;
    result.text = step.text;
    result.line = step.line;
    if (const auto* kubectl = std::get_if<KubectlStep>(&step.action)) result.command = kubectl->shown;
    result.started = env.clock.wall();
    result.next_event = context.flow.next();
    if (is_left_out) {
      result.ended = result.started;
      result.is_skipped = true;
      outcome.steps.push_back(result);
      continue;
    }
    auto ran =
        co_await runner.checks().run_unless_violated(run_with_retries(runner, context, step, outcome.steps.size()));
    if (runner.checks().record_violation(outcome)) co_return;
    Outcome done = std::move(*ran);
    result.ended = env.clock.wall();
    times.note_end(step, env.clock.now());
    std::string problem = runner.background().problem();
    if (done.verdict == Verdict::kPassed && !problem.empty()) done = Outcome(Verdict::kError, problem);
    result.verdict = done.verdict;
    result.is_skipped = done.is_skipped;
    result.diagnosis = done.diagnosis;
    result.output = std::move(done.output);
    const bool is_refused = step.refusal && done.verdict == Verdict::kPassed;
    if (!is_refused) result.message = std::move(done.message);
    if (!is_refused && done.line > 0) result.line = done.line;
    outcome.steps.push_back(result);
    if (result.verdict == Verdict::kPassed) continue;
    std::string ended = context.cluster.ended();
    if (!ended.empty()) outcome.steps.back().message += " (ended by itself: " + ended + ")";
    const bool is_first_failure = outcome.verdict == Verdict::kPassed;  // later ones may only follow from it
    if (is_first_failure) outcome.verdict = result.verdict;
    const bool has_waited = std::holds_alternative<WaitStep>(step.action) || !result.command.empty();
    if (is_first_failure && result.verdict == Verdict::kTimeout && has_waited)
      outcome.steps.back().timeout_diagnosis = co_await runner.diagnose_timeout();
    const bool is_failed_check = result.verdict == Verdict::kAssertion || result.verdict == Verdict::kTimeout;
    if (!is_failed_check || !context.outlasts_failed_checks) co_return;
  }
  if (times.all_seen() > env.clock.now()) co_await sleep_until(env, times.all_seen());
  co_await runner.checks().finish(scenario, outcome);
}

}  // namespace

awaitable<ScenarioOutcome> run_steps(StepContext context, const Scenario& scenario,
                                     std::function<void(const Step&)> on_step) {
  ScenarioOutcome outcome;
  for (const Step& step : scenario.steps) {
    if (!std::holds_alternative<JobsStep>(step.action)) continue;
    const WallTime now = context.env.clock.wall();
    outcome.verdict = Verdict::kError;
    outcome.steps.push_back({step.text, step.line, Verdict::kError,
                             "only `kubeloop sched record` and `kubeloop sched diff` can run a `jobs` step", now, now});
    co_return outcome;
  }
  Runner runner(context, scenario);
  std::exception_ptr error;
  try {
    co_await run_all(runner, context, scenario, on_step, outcome);
  } catch (...) {
    error = std::current_exception();
  }
  // Also after a cancellation: background tasks must end before the objects that they use are destroyed.
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await runner.background().stop();
  co_await runner.checks().stop();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
  co_return outcome;
}

}  // namespace kubeloop::simulator
