// Applies the release, and upgrades, drains, deletes or stops nodes. After each stage the cluster settles and is
// judged. For the single failures, the run pauses after the last stage, and the process is forked.
#include "features/scheduling/whatif/play.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "clusters/cluster/virtual_cluster.hpp"
#include "features/scheduling/whatif/node_requests.hpp"
#include "features/scheduling/whatif/provider.hpp"
#include "features/scheduling/whatif/upgrade_rules.hpp"
#include "features/scheduling/whatif/webhooks.hpp"
#include "scenario-runner/run/pausable_run.hpp"
#include "scenario-runner/steps/step_actions.hpp"
#include "scenario-runner/sweep/worker_pool.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scheduler/autoscaling/autoscaler.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

using Nodes = std::set<std::string>;

constexpr Duration kCalm = 20s;  // without a change of a pod, a healthy cluster has settled; an HPA looks every 15s
constexpr Duration kStuck = 6min + 30s;  // the scheduler retries after 5m, and a volume is detached by force after 6m
constexpr Duration kNoticed = 70s;       // by then, a failed node has the taint that keeps new pods away
constexpr Duration kLongestPlay = std::chrono::days(7);

std::string removal_text(Removal removal, const Nodes& nodes) {
  constexpr std::array kWords = {"drain and deletion", "deletion, without a drain,", "outage"};
  const std::string which =
      nodes.size() <= 3 ? fmt::format("{}", fmt::join(nodes, ", ")) : fmt::format("{} nodes", nodes.size());
  return fmt::format("{} of {}", kWords.at(std::to_underlying(removal)), which);
}

std::string upgrade_text(std::size_t nodes, std::size_t surge) {
  return fmt::format("upgrade of {} node{}, {}", nodes, nodes == 1 ? "" : "s",
                     surge == 0 ? "one by one without a surge" : fmt::format("with a surge of {}", surge));
}

class Play {
 public:
  Play(const PlayedCluster& cluster, WhatIfAnswer answer, const PlayOptions& options)
      : cluster_(cluster),
        options_(options),
        answer_(std::move(answer)),
        census_(cluster.start.objects.size()),
        provider_(cluster.managed, cluster.pools, census_, answer_),
        rng_(options.number) {
    census_.excuses_new_services = !answer_.unknowns.empty();
    census_.describes_daemons =
        std::ranges::count(cluster.question.limits, std::string_view("ready"), &WhatIfLimit::metric) > 0;
  }

  Result<WhatIfAnswer> run() {
    add_stages();
    VirtualRunOptions options{.seed = static_cast<std::uint64_t>(options_.number), .start = &cluster_.start};
    if (options_.number > 1) options.shuffle_seed = options.seed;
    options.spectator.has_quit = cluster_.spectator.has_quit;
    options.steering.review = std::bind_front(&Play::review, this);
    options.steering.keeps_notes = options_.report != nullptr;
    options.commit_observer = &census_;
    options.webhook_dialer = dialer_by_endpoints(std::bind_front(&Play::fails_webhook, this),
                                                 std::bind_front(&PodAdmission::admit, &cluster_.managed.admission));
    options.skips_all_heartbeats = true;
    options.may_skip_normal_events = true;
    options.has_checkers = false;
    options.horizon = kLongestPlay;
    options.detail = options_.report != nullptr ? Detail::kObjects : Detail::kSteps;
    PausableRun run(scenario_, options);
    if (run.run_until(is_paused_) && !error_ && answer_.is_fine()) branch(run);
    is_paused_ = false;
    RunReport report = run.finish();
    if (!is_concluded_ && !error_) error_ = Status(400, "BadRequest", report.message);
    if (options_.report != nullptr) *options_.report = std::move(report);
    return result();
  }

 private:
  using Act = std::function<awaitable<Result<void>>()>;

  Result<WhatIfAnswer> result() { return error_ ? failure(*error_) : Result<WhatIfAnswer>(std::move(answer_)); }

  bool fails_webhook(const std::string& service, bool has_conditions) {
    if (!census_.has_lost_endpoints(service)) return false;
    const std::string doubt = service + ": its webhook is down, and rejects requests that meet its matchConditions";
    if (has_conditions) add_unknown(doubt);
    return !has_conditions;
  }

  void branch(PausableRun& run) {
    const Shard& shard = cluster_.question.shard;
    const auto failures = single_failures(census_, cluster_.question, answer_);
    answer_.all_failures = failures.size();
    std::vector<WhatIfAnswer> answers(shard.size_of(failures.size()));
    WorkerJobs jobs{.count = answers.size(), .workers = cluster_.question.workers, .forks_each = true};
    jobs.has_quit = cluster_.spectator.has_quit;
    jobs.work = [&](std::size_t job) {
      failure_ = &failures[shard.nth(job)];
      is_paused_ = false;
      if (!run.run_until(is_paused_)) error_ = Status(400, "BadRequest", run.finish().message);
      return answer_line(result());
    };
    std::map<std::size_t, Status> errors;
    jobs.on_result = [&](std::size_t job, const Result<std::string>& line) {
      auto answer = answer_in_line(line);
      answer ? void(answers[job] = std::move(*answer)) : void(errors.emplace(job, answer.error()));
      options_.on_failure_played(answers.size());
    };
    jobs.skips = [&errors](std::size_t) { return !errors.empty(); };
    if (const auto done = run_in_workers(jobs); !done) error_ = done.error();
    if (!errors.empty()) error_ = errors.begin()->second;
    answer_.failures = std::move(answers);
  }

  void add_stages() {
    scenario_.name = "whatif";
    scenario_.nodes = 0;
    scenario_.release = cluster_.start.header.release;
    auto& scheduler =
        scenario_.components["scheduler"] = {.flags = {{"leader-elect", "false"}}, .config = cluster_.question.config};
    if (!cluster_.pools.empty())
      scheduler.flags.emplace_back(scheduler::kNodePoolsFlag, scheduler::node_pools_text(cluster_.pools));
    // Kubernetes taints a node every 10 seconds. That would only stretch the outage of a large zone over hours.
    const std::string rate = fmt::format("{}", std::max(0.1, static_cast<double>(cluster_.most_failed_nodes) / 100));
    scenario_.components["controller-manager"].flags = {
        {"controllers", "*,-default-storage-class,-endpoint,-endpointslice,-ttl"},
        {"leader-elect", "false"},
        {"node-eviction-rate", rate},
        {"secondary-node-eviction-rate", rate}};
    add_stage("the imported cluster settles", nullptr);
    if (!cluster_.question.manifests.empty())
      add_stage("kubectl apply, and its rollouts", std::bind_front(&Play::apply, this));
    if (!cluster_.managed.upgraded.empty()) add_stage("upgrade of the nodes", std::bind_front(&Play::upgrade, this));
    std::map<Removal, Nodes> removed;
    for (const auto& [name, removal] : answer_.removed) removed[removal].insert(name);
    const auto add_removal = [this](Removal removal, const Nodes& nodes, const Nodes& zones) {
      add_stage(removal_text(removal, nodes), std::bind_front(&Play::remove, this, removal, nodes, zones));
    };
    const Removal of_zones = cluster_.question.removal.value_or(Removal::kOutage);
    for (const auto& [removal, nodes] : removed)
      add_removal(removal, nodes, removal == of_zones ? cluster_.question.removed_zones : Nodes());
    if (!answer_.spare.empty()) add_removal(Removal::kDrain, Nodes(answer_.spare.begin(), answer_.spare.end()), {});
  }

  void add_stage(const std::string& text, const Act& act) {
    const StepCode code{std::bind_front(&Play::run_stage, this, scenario_.steps.size() + 1, text, act)};
    scenario_.steps.push_back({.text = text, .action = CodeStep{std::make_shared<StepCode>(code)}});
  }

  awaitable<Result<void>> run_stage(std::size_t number, std::string text, Act act, const StepContext& context) {
    client::ApiClient client(context.cluster.admin(), {.actor = std::string(kScenarioActor)});
    context_ = &context;
    client_ = &client;
    provider_.begin(context.env, scheduler().autoscaler());
    co_await play_stage(std::move(text), std::move(act));
    if (!error_ && answer_.is_fine() && number < scenario_.steps.size()) co_return Result<void>();
    conclude();
    if (!error_ && answer_.is_fine() && options_.on_failure_played) co_await play_single_failure();
    if (error_) co_return failure(*error_);
    if (!answer_.is_fine()) co_return failure(409, "Conflict", answer_.problems.front());
    co_return Result<void>();
  }

  // Each forked process continues here with its own failure, and the first process with none.
  awaitable<void> play_single_failure() {
    census_.begin_change(now());
    for (const auto& [name, fate] : std::exchange(errands_, {})) {
      (fate.pool == nullptr ? excused_errands_ : errands_with_nodes_).insert(name);
    }
    co_await pause();
    if (failure_ == nullptr) co_return;
    const Removal removal = cluster_.question.removal.value_or(Removal::kOutage);
    answer_ = answer_before(*failure_, removal, answer_);
    const Nodes zones = failure_->kind == "zone" ? Nodes{failure_->name} : Nodes();
    const Act act = std::bind_front(&Play::remove, this, removal, failure_->nodes, zones);
    co_await play_stage(removal_text(removal, failure_->nodes), act);
    conclude();
    co_await pause();
  }

  awaitable<void> pause() {
    is_paused_ = true;
    co_await sleep_for(context_->env, 1ms);
  }

  awaitable<void> play_stage(std::string text, Act act) {
    if (act) {
      answer_.played.push_back(std::move(text));
      const auto done = co_await act();
      if (!done) error_ = done.error();
      if (!done) co_return;
    }
    co_await settle();
    if (!act) {
      hidden_usage_ = co_await lower_quotas(context_->env, cluster_.start, census_, *client_, answer_);
      begin_change();
    }
    answer_.accepted.clear();
    auto problems = census_.problems();
    co_await try_errands(act != nullptr);
    for (const auto& [name, fate] : errands_) {
      const bool stops_release = cluster_.manifests.errands_after.at(name).is_hook;
      if (fate.pool == nullptr) problems.push_back({"a pod of " + name + " " + fate.obstacle, !stops_release, name});
    }
    for (auto& [problem, is_loss, subject] : problems) {
      answer_.problem_subjects[problem] = subject;
      (is_loss && answer_.has_limits ? answer_.accepted : answer_.problems).push_back(std::move(problem));
    }
    if (act) census_.note_rollouts_finished();
  }

  void begin_change() {
    WhatIfAnswer before;
    if (!cluster_.pools.empty()) census_.describe(before, now());
    if (const std::size_t added = before.scaled.size(); added > 0) {
      answer_.nodes_before += added;
      answer_.notes.push_back(
          fmt::format("why pods of the dump had no node: the autoscaler first adds {} here", added));
    }
    census_.begin_change(now());
  }

  // A pod that could not start before the change is not blamed on the change. A hook runs only once.
  awaitable<void> try_errands(bool is_after_change) {
    const auto& all = is_after_change ? cluster_.manifests.errands_after : cluster_.manifests.errands_before;
    for (const auto& [name, errand] : all) {
      if (excused_errands_.contains(name)) continue;
      const ErrandFate fate = co_await try_errand(errand, *client_, scheduler());
      const bool fails = !fate.obstacle.empty();
      if (errand.is_hook || (!is_after_change && fails)) excused_errands_.insert(name);
      if (!is_after_change && fate.pool != nullptr) errands_with_nodes_.insert(name);
      if (is_after_change && (fails || (fate.pool != nullptr && !errands_with_nodes_.contains(name))))
        errands_[name] = fate;
    }
  }

  void conclude() {
    is_concluded_ = true;
    if (error_) return;
    check_added_nodes(scheduler().cache());
    census_.describe(answer_, now());
    auto guesses = take_guesses();
    for (const auto& [name, fate] : errands_) {
      if (!fate.guess.empty()) guesses[name] = fate.guess;
      if (fate.pool == nullptr) {
        answer_.workloads[name] = {.wanted = 1, .pending = 1, .missing = 1};
        answer_.workloads[name].story = {.of_rest = LossCause::kCannotStart, .detail = "its pod " + fate.obstacle};
        continue;
      }
      answer_.scaled.push_back({"for " + name, fate.pool->name, "", answer_.length});
      answer_.longest_wait =
          std::max(answer_.longest_wait, std::chrono::duration<double>(fate.pool->boot_time).count());
    }
    for (auto& node : answer_.scaled)
      node.price = std::ranges::find(cluster_.pools, node.pool, &scheduler::ScalingPool::name)->price.value_or(-1);
    const auto& limits = cluster_.question.limits;
    add_doubts_of_play(census_, cluster_.managed, guesses, limits, answer_);
    if (!limits.empty() && failure_ == nullptr) {
      auto subjects = census_.subjects();
      for (const auto& [name, errand] : cluster_.manifests.errands_after) subjects.push_back(name);
      if (const auto known = check_patterns(limits, subjects); !known) error_ = known.error();
      for (const auto& limit : limits) {
        if (limit.metric() == "below-pdb" && !finds_subjects(limit, census_.subjects_with_budgets()))
          answer_.notes.push_back(limit.text + " for pods without a PDB: does the dump have your PDBs?");
      }
    }
    if (!options_.guesses_spare_nodes || !answer_.is_fine()) return;
    answer_.guess = guess_spare_nodes(*scheduler().cache().copy(), scheduler().profiles(),
                                      drainable_nodes(census_, answer_.needed), answer_.added);
  }

  scheduler::Scheduler& scheduler() { return *dynamic_cast<VirtualCluster&>(context_->cluster).scheduler(); }

  api::StringMap take_guesses() {
    auto* autoscaler = scheduler().autoscaler();
    return autoscaler == nullptr ? api::StringMap() : autoscaler->take_guesses();
  }

  // They have got the DaemonSet pods of their model without the scheduler.
  void check_added_nodes(const scheduler::Cache& cache) {
    for (const auto& name : answer_.added) {
      if (!cache.nodes().contains(name) || census_.is_dead(name)) continue;
      const auto& node = *cache.nodes().at(name);
      if (node.requested.milli_cpu > node.allocatable.milli_cpu || node.requested.memory > node.allocatable.memory)
        answer_.problems.push_back("the DaemonSet pods do not fit on " + name);
    }
  }

  void review(const scheduler::Attempt& attempt, scheduler::Verdict& verdict) {
    if (const auto* chosen = verdict.preemption.chosen()) {
      for (const auto& victim : chosen->victims) census_.note_preemption(attempt.pod.uid(), victim->uid());
    }
    if (options_.number == 1 || verdict.node.empty()) return;
    if (const auto tied = verdict.tied(); !tied.empty()) verdict.node = tied[rng_.below(tied.size())];
    if (!is_removing_ || ++delays_[attempt.pod.uid()] > 2 || rng_.below(2) == 0) return;
    verdict.outcome = scheduler::Verdict::Outcome::kError;
    verdict.node.clear();
    verdict.message = "this run lets the pod arrive a moment later";
  }

  [[nodiscard]] Instant now() const { return context_->env.clock.now(); }
  Duration quiet_since(Instant began) {
    const auto* autoscaler = scheduler().autoscaler();
    if (provider_.awaits_nodes() || (autoscaler != nullptr && autoscaler->awaits_nodes())) awaited_nodes_at_ = now();
    return now() - std::max({began, census_.last_change(), awaited_nodes_at_});
  }
  bool is_stuck(Instant began) {
    if (census_.has_runaway()) return true;
    return quiet_since(began) > kStuck && quiet_since(began) > kStuck + census_.longest_timer() &&
           !provider_.awaits_repairs() && !has_starting_pods(census_);
  }

  awaitable<void> serve() {
    co_await serve_storage(census_, *client_, rng_);
    co_await provider_.serve(*client_);
  }

  awaitable<void> settle() {
    const Instant began = now();
    for (Instant look = began + kCalm; !census_.has_runaway();) {
      co_await sleep_for(context_->env, 1s);
      co_await serve();
      if (now() < look) continue;
      look += kCalm;
      co_await release_stand_ins(census_, *client_);
      if (now() < failure_noticed_at_ && !cluster_.manifests.errands_after.empty()) continue;
      if (is_stuck(began)) break;
      if (quiet_since(began) >= kCalm && census_.problems().empty() && !has_starting_pods(census_)) break;
    }
  }

  awaitable<Result<void>> apply() {
    return apply_releases(context_->env, cluster_.manifests.releases, hidden_usage_, census_, *client_, answer_);
  }

  // As providers do it: the next nodes follow as soon as these are empty, and only PDBs wait for the evicted pods.
  awaitable<Result<void>> upgrade() {
    const std::span<const std::string> all = cluster_.managed.upgraded;
    const UpgradeRules usual = rules_of(all.front());
    const auto surge = static_cast<std::size_t>(cluster_.question.surge.value_or(usual.surge));
    if (!cluster_.question.surge && all.size() > usual.surge_is_sure_up_to)
      add_unknown(fmt::format("the surge: by default, {} adds 1 node or 10 % at a time; name yours with --surge",
                              usual.provider));
    answer_.played.back() = upgrade_text(all.size(), surge);
    const std::size_t batch = std::max<std::size_t>(surge, 1);
    provider_.set_upgrading(true);
    for (std::size_t done = 0; done < all.size() && answer_.is_fine(); done += batch) {
      Nodes nodes;
      std::vector<Provider::Successor> successors;
      for (const auto& name : all.subspan(done, std::min(batch, all.size() - done))) {
        nodes.insert(name);
        successors.push_back(provider_.successor_of(name, "upgraded"));
        const auto [blocker, doubts] = upgrade_obstacles_of(census_, name, rules_of(name), cluster_.manifests.releases);
        if (!blocker.empty()) answer_.problems.push_back(blocker);
        for (const std::string& doubt : doubts) add_unknown(doubt);
      }
      if (!answer_.is_fine()) break;
      if (surge > 0) co_await boot(successors);
      for (const auto& name : all.first(done == 0 && usual.cordons_all ? all.size() : 0))
        co_await cordon_node(*client_, name);
      const auto removed = co_await take_away(Removal::kDrain, nodes, true);
      if (!removed) co_return removed;
      if (!answer_.is_fine()) break;
      for (const auto& name : nodes) answer_.removed[name] = Removal::kDrain;
      if (surge == 0) co_await boot(successors);
    }
    provider_.set_upgrading(false);
    co_return Result<void>();
  }

  UpgradeRules rules_of(const std::string& node) {
    return upgrade_rules_of(census_, node, cluster_.managed.grace_periods);
  }
  void add_unknown(const std::string& doubt) {
    if (!std::ranges::contains(answer_.unknowns, doubt)) answer_.unknowns.push_back(doubt);
  }

  awaitable<void> boot(const std::vector<Provider::Successor>& successors) {
    for (const auto& successor : successors) provider_.boot(successor);
    while (provider_.awaits_nodes()) {
      co_await sleep_for(context_->env, 1s);
      co_await serve();
    }
  }

  // With the zones go the nodes that they have gained meanwhile.
  awaitable<Result<void>> remove(Removal removal, Nodes nodes, const Nodes& zones) {
    std::erase_if(nodes, [this](const std::string& name) { return !census_.objects("nodes").contains("/" + name); });
    for (const auto& [node, zone] : zones.empty() ? api::StringMap() : zones_of_present_nodes(census_)) {
      if (zones.contains(zone) && answer_.removed.emplace(node, removal).second) nodes.insert(node);
    }
    answer_.played.back() = removal_text(removal, nodes);
    for (const auto& zone : zones) provider_.close_zone(zone);
    return take_away(removal, std::move(nodes));
  }

  awaitable<Result<void>> take_away(Removal removal, Nodes nodes, bool is_upgrade = false) {
    is_removing_ = true;
    if (removal == Removal::kDrain) co_await drain(nodes, is_upgrade);
    if (!answer_.is_fine()) co_return Result<void>();
    for (const auto& name : nodes) {
      if (census_.is_dead(name)) continue;
      const auto stopped = co_await context_->cluster.stop_node(name);
      if (!stopped) co_return stopped;
      if (removal == Removal::kOutage) provider_.note_failure(name);
    }
    census_.note_removal(nodes, now(), true, removal == Removal::kOutage);
    if (removal == Removal::kOutage) failure_noticed_at_ = now() + kNoticed;
    if (removal == Removal::kOutage) co_return Result<void>();
    for (const auto& name : nodes) {
      const auto gone = co_await client_->raw("DELETE", api::kNodes.path("", name), "", "", client::Cause());
      if (!gone) co_return failure(gone.error());
    }
    co_return Result<void>();
  }

  // As `kubectl drain --force --ignore-daemonsets --delete-emptydir-data` does: cordons all, and then empties one after
  // the other. The question is what happens once the nodes are empty, so a pod without a controller goes too.
  awaitable<void> drain(const Nodes& nodes, bool is_upgrade) {
    census_.note_removal(nodes, now(), false);
    std::vector<DrainedBudget> budgets = budgets_on(census_, nodes);
    for (const auto& name : nodes) co_await cordon_node(*client_, name);
    std::string blocked;
    // A provider drains its nodes side by side, so the time for which a PDB holds them up counts for each.
    const auto slows = [](const DrainedBudget& one) { return one.objection.leaving > one.objection.allowed; };
    const Instant first = now();
    for (auto name = nodes.begin(); name != nodes.end() && answer_.is_fine(); ++name) {
      if (census_.is_dead(*name) && !cluster_.managed.upgraded.empty()) continue;  // a provider does not wait for it
      const DrainStep step{.node = *name, .within = kLongestPlay, .forces = true};
      const UpgradeRules rules = is_upgrade ? rules_of(*name) : UpgradeRules();
      const Duration limit = rules.drain_limit.value_or(kLongestPlay);
      const Instant end = (std::ranges::any_of(budgets, slows) ? first : now()) + limit;
      const std::function<awaitable<bool>()> goes_on = std::bind_front(&Play::keeps_draining, this, now(), end);
      const auto drained = co_await drain_node(context_->env, *client_, step, &goes_on);
      if (drained) continue;
      if (rules.drain_limit && rules.at_limit.empty()) {
        answer_.notes.push_back(fmt::format("how long the drain of {} waits: after {}, {} deletes the remaining pods",
                                            *name, format_duration(limit), rules.provider));
        co_await delete_pods_on(census_, *client_, *name);
        continue;
      }
      if (rules.drain_limit && now() >= end) {
        answer_.problems.push_back(fmt::format("the drain of {} takes more than {}, after which {} {}", *name,
                                               format_duration(limit), rules.provider, rules.at_limit));
        break;
      }
      blocked = *name;
      answer_.blocked_drain = fmt::format("the drain of {} does not finish: {}", blocked, drained.error().message());
      answer_.problems.push_back(answer_.blocked_drain);
    }
    for (auto& [objection, pods, owner] : budgets) {
      objection.blocks = std::ranges::any_of(
          pods, [&](const auto* pod) { return pod->counts && pod->view->spec.nodeName == blocked; });
      if (objection.blocks || objection.leaving > objection.allowed) {
        std::erase_if(answer_.budgets, [&name = objection.budget](const auto& one) { return one.budget == name; });
        answer_.budgets.push_back(objection);
      }
      if (objection.blocks && !owner.empty())
        answer_.notes.push_back(
            fmt::format("whether the operator of {} reacts to the cordon: it owns the PDB {}, and does not run here",
                        owner, objection.budget));
    }
  }

  awaitable<bool> keeps_draining(Instant began, Instant end) {
    co_await serve();
    co_return now() < end && !is_stuck(began);
  }

  const PlayedCluster& cluster_;
  PlayOptions options_;
  WhatIfAnswer answer_;
  std::optional<Status> error_;
  const SingleFailure* failure_ = nullptr;  // in a forked process
  Scenario scenario_;
  Census census_;
  Provider provider_;
  Rng rng_;
  bool is_removing_ = false, is_paused_ = false, is_concluded_ = false;
  Instant awaited_nodes_at_, failure_noticed_at_;
  std::set<std::string> excused_errands_, errands_with_nodes_;  // the latter needed a new node before the change
  std::map<std::string, ErrandFate> errands_;                   // those that the change leaves without room
  std::map<std::string, int> delays_;                           // by the uid of a pod
  HiddenUsage hidden_usage_;
  // During a stage:
  const StepContext* context_ = nullptr;
  client::ApiClient* client_ = nullptr;
};

}  // namespace

Result<WhatIfAnswer> play_change(const PlayedCluster& cluster, WhatIfAnswer answer, const PlayOptions& options) {
  return Play(cluster, std::move(answer), options).run();
}

}  // namespace kubeloop::simulator
