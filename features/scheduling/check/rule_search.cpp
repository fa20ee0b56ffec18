// The loop over the cases, and the care that a failure needs: it must come again with a new scheduler.
#include "features/scheduling/check/rule_search.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "clusters/spec/program_launch.hpp"
#include "libs/base/real_clock.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/sweep/worker_messages.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr int kProgramReplays = 3;
constexpr std::size_t kMaxUnrepeated = 3;
constexpr std::int64_t kCasesForOneRace = 100;
constexpr std::int64_t kCasesOfJob = 20;  // each job of a worker starts a scheduler
constexpr Duration kShrinkingPatience = 150ms;
constexpr Duration kLongestShrinking = 60s;  // with a program, for each of the two attempts

constexpr const char* kRaceOfKubeScheduler = "a pod waited or was evicted wrongly once, but not in three replays";

std::string group_of_gangs(std::span<const Step> preparation) {
  Definitions definitions;
  for (const Step& step : preparation) {
    for (const json& object : std::get<ApplyStep>(step.action).objects) definitions.add(object);
  }
  for (const std::string group : {"scheduling.volcano.sh", "scheduling.x-k8s.io"}) {
    if (definitions.find("podgroups." + group)) return group;
  }
  return "";
}

// Returns labels with which a node matches the first term, as far as that asks for labels and values.
std::map<std::string, std::string> labels_to_match(const api::NodeSelector& selector) {
  std::map<std::string, std::string> labels;
  if (selector.nodeSelectorTerms.empty()) return labels;
  for (const auto& wanted : selector.nodeSelectorTerms.front().matchExpressions) {
    if (wanted.operator_ == "Exists") labels[wanted.key] = "true";
    if (wanted.operator_ == "In" && !wanted.values.empty()) labels[wanted.key] = wanted.values.front();
  }
  return labels;
}

void add_numbers(const RuleReach& reach, RuleReach& totals) {
  totals.bindings += reach.bindings;
  totals.late_bindings += reach.late_bindings;
  totals.evictions += reach.evictions;
  totals.gang_pods += reach.gang_pods;
  totals.gang_bindings += reach.gang_bindings;
  totals.account.add(reach.account);
}

void add_later_cases(SearchResult later, SearchResult& all) {
  all.cases += later.cases;
  all.failure = std::move(later.failure);
  std::ranges::move(later.unrepeated, std::back_inserter(all.unrepeated));
  add_numbers(later.totals, all.totals);
  all.totals.account.served = std::move(later.totals.account.served);
  for (const auto counts : {&SearchResult::plugins, &SearchResult::fields, &SearchResult::known_bugs}) {
    for (const auto& [name, count] : later.*counts) (all.*counts)[name] += count;
  }
  all.unused_fields = std::move(later.unused_fields);
}

class RuleSearcher {
 public:
  explicit RuleSearcher(const RuleSearch& search) : search_(search), player_(search.setup, search.preparation) {}

  Result<SearchResult> run() {
    const Duration began = monotonic_time();
    if (const auto chosen = choose_fields(); !chosen) return failure(chosen.error());
    while (!result_.failure && result_.unrepeated.size() < kMaxUnrepeated && result_.cases != search_.cases) {
      if (result_.cases > 0 && search_.time && monotonic_time() - began >= *search_.time) break;
      show(fmt::format("case {} of {}, {} bindings", result_.cases + 1, search_.cases, result_.totals.bindings));
      const auto done = play_case(search_.first_case + result_.cases);
      result_.is_interrupted = has_quit();
      if (result_.is_interrupted) break;
      if (!done) return failure(done.error());
    }
    return std::move(result_);
  }

 private:
  [[nodiscard]] bool has_quit() const { return search_.setup.has_quit && search_.setup.has_quit(); }
  void show(const std::string& text) const {
    if (search_.show_progress) search_.show_progress(text);
  }

  Result<void> choose_fields() {
    if (auto opened = player_.open(); !opened) return opened;
    const auto names = served_names(search_.setup.scheduler).value();
    options_ = {search_.setup.seed, {}, {names.begin(), names.end()}, "", search_.rest};
    options_.gang_group = group_of_gangs(search_.preparation);
    const SchedulerTraits traits = player_.traits();
    for (const auto& [name, selector] : traits.added_affinity) options_.pools.push_back(labels_to_match(selector));
    result_.totals.account.served = names;
    excuses_races_ = traits.is_kube_scheduler && !search_.rest[kRulesStep].contains("knownBugs");
    const int minor = player_.scheduler_minor();
    for (const HistoryField& field : history_fields()) {
      const std::string name = field.name;
      if (search_.without.contains(name)) {
        result_.unused_fields[name] = "--without";
      } else if (minor > 0 && minor < field.since) {
        result_.unused_fields[name] = fmt::format("needs kube-scheduler 1.{}", field.since);
      } else if (name == "gangs" && options_.gang_group.empty()) {
        result_.unused_fields[name] = "needs the PodGroup CRD in --apply";
      } else {
        options_.fields.push_back(name);
      }
    }
    return options_.fields.empty() ? failure(400, "BadRequest", "--without leaves no field") : Result<void>();
  }

  Result<PlayedHistory> play(const json& steps, const HistoryPacing& options = {}) {
    if (has_quit()) return failure(500, "Interrupted", "interrupted");
    const api::YamlDocument document{.value = {{"spec", {{"steps", steps}}}}};
    Source source("", document);
    Scenario scenario;
    parse_steps(source, steps, "/spec/steps", scenario);
    if (auto error = source.first_error()) return PlayedHistory{.steps = 1, .refusal = std::move(error)};
    return player_.play(scenario.steps, options);
  }

  void count(const GeneratedHistory& history, const RuleReach& reach) {
    ++result_.cases;
    add_numbers(reach, result_.totals);
    for (const auto& name : history.fields) ++result_.fields[name];
    for (const auto& name : reach.plugins) ++result_.plugins[name];
    for (const auto& name : reach.known_bugs) ++result_.known_bugs[name];
  }

  Result<void> play_case(std::int64_t number) {
    GeneratedHistory history = generate_history(options_, number);
    const auto played = play(history.steps);
    if (!played) return failure(played.error());
    if (played->refusal) {
      return failure(400, "BadRequest",
                     fmt::format("case {}: the API server refuses the step {}: {}", number,
                                 history.steps[played->steps - 1].dump(), played->refusal->message()));
    }
    count(history, played->reach);
    if (!played->violation) return {};
    Counterexample found{number, *played->violation, std::move(history.steps)};
    found.first_size = size_of_history(found.steps);
    found.steps.erase(found.steps.begin() + static_cast<std::ptrdiff_t>(played->steps), found.steps.end());
    found.size = size_of_history(found.steps);
    auto done = replay(found, true);
    // kube-scheduler's cache and queue miss a change now and then, and the trace of that outlasts its history. What
    // happens more often is a plugin's, such as state that it keeps from earlier histories.
    const auto races = result_.known_bugs.find(kRaceOfKubeScheduler);
    const bool is_rare = races == result_.known_bugs.end() || races->second <= result_.cases / kCasesForOneRace;
    const bool is_about_room = found.violation.rule == kNothingWaits || found.violation.rule == kJustifiedPreemption;
    if (done && found.failed_replays == 0 && excuses_races_ && is_about_room && is_rare) {
      ++result_.known_bugs[kRaceOfKubeScheduler];
      return {};
    }
    if (done) done = shrink(found);
    if (!done && !has_quit()) return done;
    if (found.failed_replays > 0 || has_quit()) {
      result_.failure = std::move(found);
    } else {
      result_.unrepeated.push_back(std::move(found));
    }
    return {};
  }

  // As `kubeloop run` will.
  Result<void> replay(Counterexample& found, bool stops_at_failure) {
    found.replays = found.failed_replays = 0;
    while (found.replays < (player_.has_program() ? kProgramReplays : 1)) {
      show(fmt::format("case {} fails; playing it with a new scheduler", found.number));
      player_.close();
      const auto played = play(found.steps, {.waits_at_end = true});
      if (!played) return failure(played.error());
      ++found.replays;
      if (!played->violation || !played->violation->is_like(found.violation)) continue;
      found.violation = *played->violation;
      ++found.failed_replays;
      if (stops_at_failure || found.failed_replays == 2) break;
    }
    return {};
  }

  // It first waits only briefly for a program, which may lead to a history that a patient replay passes.
  Result<void> shrink(Counterexample& found) {
    const bool is_program = player_.has_program();
    for (const bool is_hasty : {true, false}) {
      if (is_hasty ? !is_program : found.failed_replays == 0) continue;
      const Duration end = monotonic_time() + kLongestShrinking;
      const HistoryPacing options{.patience = is_hasty ? std::optional(kShrinkingPatience) : std::nullopt};
      auto steps = shrink_history(found.steps, [&](const json& trial) -> Result<bool> {
        if (is_program && monotonic_time() > end) return false;
        show(fmt::format("case {} fails; shrinking it, {} steps are left", found.number, trial.size()));
        return fails_alike(trial, found.violation, options);
      });
      if (!steps) return failure(steps.error());
      if (*steps == found.steps) continue;
      Counterexample smaller = found;
      smaller.size = size_of_history(*steps);
      smaller.steps = std::move(*steps);
      if (auto done = replay(smaller, false); !done) return done;
      if (smaller.failed_replays == 0) continue;
      found = std::move(smaller);
      break;
    }
    return {};
  }

  // With a program twice, so that luck with a tie is seldom kept.
  Result<bool> fails_alike(const json& steps, const RuleViolation& violation, const HistoryPacing& options) {
    for (int i = 0; i < (player_.has_program() ? 2 : 1); ++i) {
      const auto played = play(steps, options);
      if (!played) return failure(played.error());
      if (!played->violation || !played->violation->is_like(violation)) return false;
    }
    return true;
  }

  const RuleSearch& search_;
  HistoryPlayer player_;
  HistoryOptions options_;
  SearchResult result_;
  bool excuses_races_ = false;
};

}  // namespace

// One program plays all cases, because a plugin may keep state from one to the next, and two may need the same port.
Result<SearchResult> search_rules(const RuleSearch& search) {
  if (!search.setup.scheduler.program.line.empty()) return RuleSearcher(search).run();
  const Duration began = monotonic_time();
  const auto play_job = [&search](std::size_t job) {
    RuleSearch part = search;
    const std::int64_t before = static_cast<std::int64_t>(job) * kCasesOfJob;
    part.first_case += before;
    part.cases = std::min(kCasesOfJob, search.cases - before);
    part.time.reset();
    part.show_progress = nullptr;
    return RuleSearcher(part).run();
  };
  Result<SearchResult> all;
  const auto take = [&](Result<SearchResult> part) {
    if (!part) all = failure(part.error());
    if (!part) return false;
    add_later_cases(std::move(*part), *all);
    if (search.show_progress)
      search.show_progress(fmt::format("case {} of {}, {} bindings", all->cases, search.cases, all->totals.bindings));
    const bool has_time = !search.time || monotonic_time() - began < *search.time;
    return has_time && !all->failure && all->unrepeated.size() < kMaxUnrepeated;
  };
  const auto jobs = static_cast<std::size_t>((search.cases + kCasesOfJob - 1) / kCasesOfJob);
  const auto done =
      take_results_in_order<SearchResult>({search.workers, search.setup.has_quit}, "", jobs, play_job, take);
  if (!done) return failure(done.error());
  if (!search.setup.has_quit || !search.setup.has_quit()) return all;
  SearchResult so_far = all.value_or(SearchResult());
  so_far.is_interrupted = true;
  return so_far;
}

}  // namespace kubeloop::simulator
