// Plans the fault points from a run without faults, runs them, and judges where each run comes to rest.
#include "features/operators/each-write/each_write.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <deque>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "apiserver/faults/change_pattern.hpp"
#include "clusters/programs/cluster_with_programs.hpp"
#include "features/operators/each-write/creations.hpp"
#include "features/operators/each-write/final_objects.hpp"
#include "libs/api/time.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

struct WriteFault {
  std::string_view name;
  FaultKind kind;
};
constexpr std::array<WriteFault, 5> kWriteFaults{{{"kill", FaultKind::kKill},
                                                  {"lost-reply", FaultKind::kLostReply},
                                                  {"server-error", FaultKind::kServerError},
                                                  {"conflict", FaultKind::kConflict},
                                                  {"stale", FaultKind::kWatchStale}}};

constexpr Duration kQuietAtEnd = std::chrono::milliseconds(1500);  // longer than the usual first retry
constexpr Duration kLongestBusyEnd = std::chrono::seconds(10);     // a program that polls is never idle
constexpr Duration kRepairTime = std::chrono::seconds(20);         // longer than the usual Lease of a leader
constexpr Duration kLongestRepair = std::chrono::seconds(60);      // with the time in which the program is busy
constexpr Duration kSettlePoll = std::chrono::milliseconds(100);
constexpr Duration kControlMargin = std::chrono::seconds(3);       // so that one long run serves several faults
constexpr Duration kControlPoll = std::chrono::seconds(1);
constexpr std::size_t kMaxLaterStates = 100;
constexpr std::size_t kMaxShownDifferences = 10;

struct AimedWrite {
  ClientWrite write;     // without a `change`, it is found by its number among all writes
  std::uint64_t number;  // among the writes that make the same change
};

// The changes that both runs have made come first, so that their places do not depend on what a program repeats.
// `names` are those of the run that has made `writes`.
std::vector<AimedWrite> aim_at_writes(const std::vector<ClientWrite>& writes, const std::vector<ClientWrite>& again,
                                      const RandomNames& names) {
  std::vector<AimedWrite> aimed;
  for (auto write = writes.begin(); write != writes.end(); ++write) {
    std::string change = names.masked(write->change);
    if (change != write->change) std::ranges::replace(change, '*', kAnyWord);
    const auto fits = [&change](const ClientWrite& other) { return fits_word_pattern(change, other.change); };
    const auto number = std::count_if(writes.begin(), write + 1, fits);
    const bool is_recognized = !change.empty() && number > 0 && number <= std::ranges::count_if(again, fits);
    AimedWrite& aim = aimed.emplace_back(AimedWrite{*write, static_cast<std::uint64_t>(number)});
    aim.write.change = is_recognized ? change : "";
    if (!is_recognized) aim.number = aimed.size();
  }
  std::ranges::stable_partition(aimed, [](const AimedWrite& aim) { return !aim.write.change.empty(); });
  return aimed;
}

Fault fault_at_write(const std::string& program, FaultKind kind, const AimedWrite& aim) {
  Fault fault{.kind = kind, .target = program, .is_of_client = true, .at_write = aim.number};
  fault.change = aim.write.change;
  if (kind == FaultKind::kKill) {
    fault.is_committed = true;
    fault.duration = 100ms;
  } else if (kind == FaultKind::kWatchStale) {
    fault.resource = aim.write.resource;  // so that the events of other kinds overtake that of the write
    fault.duration = fault.amount = kUsualFaultDelay;
    fault.count = 1000;
  }
  return fault;
}

template <typename Difference>
std::string run_differences_text(const std::vector<Difference>& differences) {
  std::vector<std::string> texts;
  for (const auto& difference : differences | std::views::take(kMaxShownDifferences))
    texts.push_back(difference.text());
  if (differences.size() > texts.size()) texts.push_back(fmt::format("and {} more", differences.size() - texts.size()));
  return fmt::format("{}", fmt::join(texts, "; "));
}

void fail_passed_run(RunReport& report, Verdict verdict, const std::string& name, const std::string& problem) {
  if (report.verdict != Verdict::kPassed) return;
  report.verdict = verdict;
  report.message = "check " + name + ": " + problem;
  CheckOutcome& check = report.checks.emplace_back();
  check.name = name;
  check.problem = problem;
}

std::optional<WallTime> first_program_write(const FlowRecord& flow) {
  const auto found = std::ranges::find_if(flow.events(), [](const FlowEvent& event) {
    return event.kind == FlowKind::kCommit && is_client(event.actor()) && event.actor() != kScenarioActor;
  });
  return found == flow.events().end() ? std::nullopt : std::optional(found->time);
}

// Operators copy resourceVersions into annotations. In two runs, those must not be equal by chance.
awaitable<Result<void>> use_up_revisions(const StepContext& context) {
  client::ApiClient client(context.cluster.admin(), {.actor = "kubeloop"});
  const std::string lease = R"({"metadata":{"generateName":"kubeloop-"}})";
  for (int i = 0; i < 50; ++i) {
    const auto created = co_await client.create(api::kLeases, "kube-system", lease, client::Cause());
    if (!created) co_return failure(created.error());
  }
  co_return Result<void>();
}

bool is_check_of_loops(const Check& check) {
  return std::holds_alternative<ControlLoopsCheck>(check.what);
}

// Runs with a fault skip the check controlLoops, so they never make the writes that come while it waits.
Scenario without_checks_of_loops(Scenario scenario) {
  const auto checks_loops = [](const Step& step) {
    if (const auto* wait = std::get_if<WaitStep>(&step.action)) return is_check_of_loops(wait->expected);
    if (const auto* now = std::get_if<AssertStep>(&step.action)) return is_check_of_loops(now->expected);
    if (const auto* always = std::get_if<InvariantStep>(&step.action)) return is_check_of_loops(always->check);
    const auto* eventually = std::get_if<EventuallyStep>(&step.action);
    return eventually != nullptr && is_check_of_loops(eventually->check);
  };
  scenario.setup_steps -= static_cast<std::size_t>(
      std::ranges::count_if(scenario.steps | std::views::take(scenario.setup_steps), checks_loops));
  std::erase_if(scenario.steps, checks_loops);
  std::erase_if(scenario.checks, [](const NamedCheck& named) { return is_check_of_loops(named.check); });
  return scenario;
}

class EachWrite {
 public:
  EachWrite(const Env& env, boost::asio::io_context& context, const Scenario& scenario, const EachWriteOptions& options)
      : env_(env),
        context_(context),
        scenario_(scenario),
        compared_(without_checks_of_loops(scenario)),
        options_(options) {}

  // Two runs, because what differs between them says nothing about a fault. Before them, one for controlLoops.
  awaitable<void> run_without_faults() {
    std::optional<RunReport> checked;
    if (compared_.steps.size() + compared_.checks.size() < scenario_.steps.size() + scenario_.checks.size()) {
      Trial whole = co_await run_trial(write_counter(), false, Duration(), true);
      checked = std::move(whole.run.report);
      if (checked->verdict != Verdict::kPassed && checked->verdict != Verdict::kCannotTell) {
        options_.on_result({.report = std::move(*checked)});
        co_return;
      }
    }
    const Instant began = env_.clock.now();
    Trial first = co_await run_trial(write_counter());
    std::vector<AimedWrite> writes;
    if (first.run.report.verdict == Verdict::kPassed) {
      Trial second = co_await run_trial(write_counter(), true);
      usual_run_time_ = (env_.clock.now() - began) / 2;
      writes = learn_from(first, second);
      if (second.run.report.verdict != Verdict::kPassed) first = std::move(second);
    }
    RunReport& report = first.run.report;
    if (std::ranges::count(varying_, "", &FinalDifference::field) > 0)
      fail_passed_run(report, Verdict::kDiverged, "two runs end alike", run_differences_text(varying_));
    const bool passes = report.verdict == Verdict::kPassed;
    if (passes) plan_points(writes);
    if (waiting_.empty()) {
      fail_passed_run(report, Verdict::kError, "a fault can be tried",
                      fmt::format("{} made {} writes, and none is selected", options_.program, writes.size()));
    }
    if (checked && report.verdict == Verdict::kPassed) report = std::move(*checked);
    options_.on_result({.is_nothing_selected = passes && waiting_.empty(), .report = std::move(report)});
    if (waiting_.empty()) co_return;
    options_.on_note(fmt::format("{} makes {}{} writes; {} faults to try", options_.program, writes.size(),
                                 writes.size() == kMaxListedWrites ? " or more" : "", waiting_.size()));
    options_.on_note(fmt::format("this takes about {}, and {} more for each fault that leaves a difference",
                                 api::human_duration(time_for_points()), api::human_duration(kRepairTime)));
    std::set<std::string> varying_fields;
    for (const auto& difference : varying_) varying_fields.insert(difference.field + " of " + difference.object);
    for (const std::string& field : varying_fields) note_not_compared(field);
    for (const std::string& objects : varying_counts_) note_not_compared("the number of creations of " + objects);
  }

  awaitable<void> run_points() {
    while (!waiting_.empty()) {
      const auto [point, fault] = waiting_.front();
      waiting_.pop_front();
      std::optional<PointResult>& result = untold_.emplace_back();
      Trial trial = co_await run_trial(fault, false, Duration(), true);
      if (needs_control_run(trial)) co_await run_control(trial.active_length + kControlMargin);
      const std::string fewer_creations = judge(trial);
      const FaultStatus& status = trial.run.fault;
      const bool has_begun = status.began && !status.writes.empty();
      std::string missed_change = has_begun ? "" : fault.change;
      std::ranges::replace(missed_change, kAnyWord, '*');
      result = {.point = point,
                .request = has_begun ? status.writes.back().request : "",
                .missed_change = std::move(missed_change),
                .fewer_creations = fewer_creations,
                .has_hit = status.has_hit,
                .report = std::move(trial.run.report)};
      for (; !untold_.empty() && untold_.front(); untold_.pop_front()) options_.on_result(std::move(*untold_.front()));
    }
  }

 private:
  struct Trial {
    RealRunResult run;
    RunObjects objects;
    std::vector<FinalObjects> later_states;  // of a control run: each after the point at which others end
    // Both begin with the first write of a program, because the time until then depends on the machine's load.
    Duration active_length{};  // until the last write
    Duration length{};         // until the objects were read
  };

  // A fault that never begins, and so lists all writes.
  [[nodiscard]] Fault write_counter() const {
    return fault_at_write(options_.program, FaultKind::kLostReply, {.number = kMaxFaultWrite});
  }

  void note_not_compared(const std::string& what) const {
    options_.on_note("not compared, as it varies without faults: " + what);
  }

  // Takes what to expect from two runs without faults, and returns the writes at which to try faults.
  std::vector<AimedWrite> learn_from(const Trial& first, const Trial& second) {
    name_patterns_ = learn_name_patterns(first.objects, second.objects);
    const RandomNames names(first.objects, name_patterns_);
    expected_ = final_objects(first.objects, names);
    varying_ = final_differences(*expected_, final_objects(second.objects, {second.objects, name_patterns_}));
    expected_creations_ = count_creations(first.objects, names);
    for (const auto& difference : other_creations(second)) varying_counts_.insert(difference.objects);
    usual_length_ = first.length;
    return aim_at_writes(first.run.fault.writes, second.run.fault.writes, names);
  }

  [[nodiscard]] Duration time_for_points() const {
    Duration all{};
    for (const auto& [point, fault] : waiting_) all += usual_run_time_ + fault.amount;
    const auto points = static_cast<int>(waiting_.size());
    const int rounds = (points + options_.workers - 1) / options_.workers;
    return all / points * rounds;
  }

  [[nodiscard]] std::vector<CreationDifference> other_creations(const Trial& trial) const {
    const RandomNames names(trial.objects, name_patterns_);
    auto found = creation_differences(expected_creations_, count_creations(trial.objects, names));
    std::erase_if(found, [this](const CreationDifference& difference) {
      const auto is_of = std::bind_front(&CreationDifference::is_of, &difference);
      const auto allows = [&](const ProgramSpec& program) { return std::ranges::any_of(program.recreated, is_of); };
      return varying_counts_.contains(difference.objects) || std::ranges::any_of(scenario_.programs, allows);
    });
    return found;
  }

  // A fault makes a run longer, so it may show what a timer or a slow pod would have caused anyway. A control run has
  // no fault but is as long, and so tells the two apart.
  [[nodiscard]] bool needs_control_run(const Trial& trial) const {
    if (trial.run.report.verdict != Verdict::kPassed || trial.active_length < longest_control_run_) return false;
    const auto found = differences(trial.objects);
    if (!found.empty() && trial.active_length > usual_length_) return true;
    return std::ranges::count(found, "", &FinalDifference::field) == 0 &&
           std::ranges::any_of(other_creations(trial), &CreationDifference::is_surplus);
  }

  // It waits for `length` after its steps, in case they take less time than those with the fault.
  awaitable<void> run_control(Duration length) {
    Trial control = co_await run_trial(write_counter(), false, length);
    if (control.run.report.verdict != Verdict::kPassed || control.length < longest_control_run_) co_return;
    longest_control_run_ = control.length;
    std::set<std::string> changing;
    for (const auto& difference : differences(control.objects)) changing.insert(difference.object);
    for (const std::string& object : changing)
      options_.on_note("changes after the end without faults too, so later states are accepted: " + object);
    later_states_ = std::move(control.later_states);
    for (const auto& difference : other_creations(control)) {
      varying_counts_.insert(difference.objects);
      note_not_compared("the number of creations of " + difference.objects);
    }
  }

  // Fails a run that ends with other objects than those without faults, or has created more. Describes the objects of
  // which it has created fewer. That is no failure: a program that is late may skip a state that nobody wants any more.
  std::string judge(Trial& trial) const {
    RunReport& report = trial.run.report;
    if (report.verdict != Verdict::kPassed) return "";
    const auto found = differences(trial.objects);
    std::vector<CreationDifference> more;
    std::vector<CreationDifference> fewer;
    for (const auto& difference : other_creations(trial))
      (difference.is_surplus() ? more : fewer).push_back(difference);
    // The most telling difference is reported: in the number of objects, then of creations, then in fields.
    if (!more.empty() && std::ranges::count(found, "", &FinalDifference::field) == 0)
      fail_passed_run(report, Verdict::kAssertion, "creations and deletions", run_differences_text(more));
    if (!found.empty()) fail_passed_run(report, Verdict::kAssertion, "final objects", run_differences_text(found));
    return run_differences_text(fewer);
  }

  void plan_points(const std::vector<AimedWrite>& writes) {
    for (std::size_t number = 1; number <= writes.size(); ++number) {
      const AimedWrite& aim = writes[number - 1];
      for (const WriteFault& row : kWriteFaults) {
        const auto selects = [&](const FaultPoint& point) {
          return (point.fault.empty() || point.fault == row.name) && (point.write == 0 || point.write == number);
        };
        if (!options_.selected.empty() && std::ranges::none_of(options_.selected, selects)) continue;
        if (row.kind == FaultKind::kConflict && !aim.write.may_conflict) continue;
        waiting_.emplace_back(FaultPoint{std::string(row.name), number},
                              fault_at_write(options_.program, row.kind, aim));
      }
    }
  }

  [[nodiscard]] bool is_ignored(const FinalDifference& difference) const {
    const auto is_same = [&](const auto& other) {
      return other.object == difference.object && is_field_within(difference.field, other.field);
    };
    const auto is_within = [&](const std::string& outer) { return is_field_within(difference.field, outer); };
    const auto ignores = [&](const ProgramSpec& program) {
      return std::ranges::any_of(program.ignored_fields, is_within);
    };
    return std::ranges::any_of(varying_, is_same) || std::ranges::any_of(scenario_.programs, ignores);
  }

  [[nodiscard]] std::vector<FinalDifference> differences(const RunObjects& objects) const {
    if (!expected_) return {};
    const FinalObjects left = final_objects(objects, {objects, name_patterns_});
    auto found = final_differences(*expected_, left);
    std::erase_if(found, [this](const FinalDifference& difference) { return is_ignored(difference); });
    for (const FinalObjects& later : later_states_) {
      if (found.empty()) break;
      const auto from_later = final_differences(later, left);
      std::erase_if(found, [&](const FinalDifference& difference) {
        return std::ranges::none_of(from_later, [&](const FinalDifference& other) {
          const bool is_same_field = is_field_within(difference.field, other.field) ||
                                     (!difference.field.empty() && is_field_within(other.field, difference.field));
          return other.object == difference.object && (other.field.empty() || is_same_field);
        });
      });
    }
    return found;
  }

  // Waits until nothing happens any more. While the objects differ, the program has time to repair them.
  awaitable<void> settle(Trial* trial, Duration quiet, Duration extra_wait, const RealRunView& run) {
    const Instant began = env_.clock.now();
    Instant last_busy = began;
    Instant deadline = began + kRepairTime;
    for (;;) {
      const Instant before = env_.clock.now();
      co_await sleep_for(env_, kSettlePoll);
      const Instant now = env_.clock.now();
      const bool is_busy = std::ranges::any_of(run.cluster.programs(), &UserProgram::is_busy);
      if (is_busy && now < began + kLongestBusyEnd) last_busy = now;
      // On a loaded machine, a program that was killed can need all of its time just to start.
      if (is_busy && expected_) deadline = std::min(deadline + (now - before), began + kLongestRepair);
      const bool is_late = now >= deadline;
      if (!is_late && now < std::max(last_busy + kQuietAtEnd, run.flow.last_activity() + quiet)) continue;
      co_await read_objects(trial, run);
      const bool is_control = extra_wait > Duration();
      if (is_late || is_control || differences(trial->objects).empty()) break;
      last_busy = now;
    }
    co_await record_later_states(trial, env_.clock.now() + extra_wait, run);
  }

  awaitable<void> record_later_states(Trial* trial, Instant end, const RealRunView& run) {
    auto& states = trial->later_states;
    while (env_.clock.now() < end) {
      co_await sleep_for(env_, kControlPoll);
      co_await read_objects(trial, run);
      FinalObjects state = final_objects(trial->objects, {trial->objects, name_patterns_});
      if (!states.empty() && final_differences(states.back(), state).empty()) continue;
      if (states.size() == kMaxLaterStates) states.pop_back();
      states.push_back(std::move(state));
    }
  }

  awaitable<void> read_objects(Trial* trial, const RealRunView& run) {
    client::ApiClient client(run.cluster.admin(), {.actor = "kubeloop"});
    const auto secrets = co_await client.raw("GET", "/api/v1/secrets", "", "", client::Cause());
    trial->objects = run_objects(run.flow.events(), run.objects, secrets.value_or(""));
    trial->length = env_.clock.wall() - first_program_write(run.flow).value_or(env_.clock.wall());
    trial->active_length = trial->length - (env_.clock.now() - run.flow.last_activity());
  }

  awaitable<Trial> run_trial(Fault fault, bool is_shifted = false, Duration extra_wait = Duration(),
                             bool has_all_checks = false) {
    Trial trial;
    RealRunOptions options = options_.run;
    Scenario scenario = has_all_checks ? scenario_ : compared_;
    if (is_shifted) {
      ++options.seed;
      if (scenario.setup_steps > 0) ++scenario.setup_steps;
      scenario.steps.insert(scenario.steps.begin(), {.text = "use up revisions",
                                                     .action = CodeStep{std::make_shared<StepCode>(use_up_revisions)}});
    }
    options.cluster_suffix = fmt::format("-{}", ++trials_);
    options.wait_policy = {.is_lenient = expected_.has_value(), .assert_within = kRepairTime};
    options.after_steps = std::bind_front(&EachWrite::settle, this, &trial, kQuietAtEnd + fault.amount, extra_wait);
    options.fault = std::move(fault);
    // A run turns off the cancellation of its coroutine to clean up, so it gets one of its own.
    auto run = run_in_real_time(env_, context_, std::move(scenario), std::move(options));
    trial.run = co_await run_cancellable(env_.executor, std::move(run), std::make_shared<CancelGate>());
    if (trial.run.report.is_truncated)
      fail_passed_run(trial.run.report, Verdict::kError, "the run is recorded", "it has too many writes to compare");
    co_return trial;
  }

  const Env& env_;
  boost::asio::io_context& context_;
  const Scenario& scenario_;
  Scenario compared_;
  const EachWriteOptions& options_;
  NamePatterns name_patterns_;
  std::optional<FinalObjects> expected_;
  std::vector<FinalObjects> later_states_;  // of the longest control run
  std::vector<FinalDifference> varying_;
  Creations expected_creations_;
  std::set<std::string> varying_counts_;  // keys of Creations
  Duration longest_control_run_{};
  Duration usual_length_{};
  Duration usual_run_time_{};  // with the end of its cluster
  std::deque<std::pair<FaultPoint, Fault>> waiting_;
  std::deque<std::optional<PointResult>> untold_;  // of the points that have begun, in their order
  int trials_ = 0;
};

}  // namespace

Result<std::vector<FaultPoint>> parse_fault_points(const std::string& text) {
  std::vector<FaultPoint> points;
  for (const std::string_view word : split(text, ',')) {
    const auto parts = split(word, ':');
    FaultPoint& point = points.emplace_back();
    for (const std::string_view part : parts) {
      if (std::ranges::count(kWriteFaults, part, &WriteFault::name) > 0) point.fault = part;
      point.write += parse_number<std::uint64_t>(part).value_or(0);
    }
    if (!parts.empty() && parts.size() == (point.fault.empty() ? 0U : 1U) + (point.write == 0 ? 0U : 1U)) continue;
    return failure(400, "BadRequest",
                   fmt::format("\"{}\" is not FAULT:WRITE, FAULT or WRITE; writes count from 1, and the faults are {}",
                               word, fmt::join(kWriteFaults | std::views::transform(&WriteFault::name), ", ")));
  }
  return points;
}

awaitable<void> fault_each_write(const Env& env, boost::asio::io_context& context, const Scenario& scenario,
                                 const EachWriteOptions& options) {
  EachWrite sweep(env, context, scenario, options);
  TaskGroup workers(env, TaskGroup::OnException::kEnd);
  co_await sweep.run_without_faults();
  for (int i = 0; i < options.workers; ++i) workers.spawn("fault points", sweep.run_points());
  std::exception_ptr error;
  try {
    co_await workers.join();
    if (workers.failures() > 0) co_await workers.until_stopped();
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await workers.stop_and_join();
  if (error) std::rethrow_exception(error);
}

}  // namespace kubeloop::simulator
