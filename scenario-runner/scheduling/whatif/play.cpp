// Applies the release, and drains, deletes or stops nodes. After each stage the cluster settles and is judged.
#include "scenario-runner/scheduling/whatif/play.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/spec/object_reference.hpp"
#include "controller-manager/framework/effects.hpp"
#include "libs/api/volume_rules.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/scheduling/whatif/hidden_usage.hpp"
#include "scenario-runner/steps/apply.hpp"
#include "scenario-runner/steps/step_actions.hpp"
#include "scenario-runner/views/report/formats.hpp"
#include "scenario-runner/views/story/plain_words.hpp"
#include "scheduler/framework/pod_index.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using Nodes = std::set<std::string>;

constexpr Duration kCalm = 20s;  // without a change of a pod, a healthy cluster has settled; an HPA looks every 15s
constexpr Duration kStuck = 6min + 30s;  // the scheduler retries after 5m, and a volume is detached by force after 6m
constexpr Duration kLongestPlay = std::chrono::days(7);

class Play {
 public:
  Play(const PlayedCluster& cluster, WhatIfAnswer answer, const PlayOptions& options)
      : cluster_(cluster),
        options_(options),
        answer_(std::move(answer)),
        census_(cluster.start.objects.size()),
        rng_(options.number) {
    for (const auto& [name, removal] : answer_.removed) removed_[removal].insert(name);
  }

  Result<WhatIfAnswer> run() {
    add_stages();
    VirtualRunOptions options{.seed = static_cast<std::uint64_t>(options_.number), .start = &cluster_.start};
    if (options_.number > 1) options.shuffle_seed = options.seed;
    options.spectator.has_quit = cluster_.spectator.has_quit;
    options.steering.review = std::bind_front(&Play::review, this);
    options.steering.keeps_notes = options_.makes_page;
    options.commit_observer = &census_;
    options.has_checkers = false;
    options.horizon = kLongestPlay;
    options.detail = options_.makes_page ? Detail::kObjects : Detail::kSteps;
    options.after_steps = [this](VirtualCluster& cluster) {
      check_added_nodes(cluster.scheduler()->cache());
      census_.describe(answer_);
      if (options_.spare != nullptr && answer_.is_fine())
        *options_.spare = guess_spare_nodes(*cluster.scheduler()->cache().copy(), cluster_.question.config,
                                            cluster_.start.header.release, drainable_nodes(), answer_.added);
    };
    const RunReport report = run_in_virtual_time(scenario_, options);
    if (report.verdict != Verdict::kPassed && answer_.is_fine())
      return failure(400, "BadRequest", report.steps.empty() ? report.message : report.steps.back().message);
    if (options_.makes_page) answer_.page = to_html({report});
    return std::move(answer_);
  }

 private:
  using Act = std::function<awaitable<Result<void>>()>;
  struct Budget {
    BudgetObjection objection;
    std::vector<const Census::Pod*> pods;
  };

  void add_stages() {
    scenario_.name = "whatif";
    scenario_.nodes = 0;
    scenario_.release = cluster_.start.header.release;
    scenario_.components["scheduler"] = {.flags = {{"leader-elect", "false"}}, .config = cluster_.question.config};
    // Kubernetes taints a node every 10 seconds. That would only stretch the outage of a large zone over hours.
    const std::string rate = fmt::format("{}", std::max(0.1, static_cast<double>(answer_.removed.size()) / 100));
    auto& flags = scenario_.components["controller-manager"].flags = {
        {"controllers", "*,-default-storage-class,-endpoint,-endpointslice,-ttl"},
        {"leader-elect", "false"},
        {"node-eviction-rate", rate},
        {"secondary-node-eviction-rate", rate}};
    if (!removed_.contains(Removal::kOutage)) {  // then heartbeats tell nothing
      flags.emplace_back("node-monitor-grace-period", "1h");
      scenario_.components["kubelet-sim"].flags = {{"node-lease-renew-interval", "10m"}};
    }
    add_stage("the imported cluster settles", nullptr);
    if (!cluster_.releases.empty()) add_stage("kubectl apply, and its rollouts", std::bind_front(&Play::apply, this));
    const auto add_removal = [this](Removal removal, const Nodes& nodes) {
      constexpr std::array kWords = {"drain and deletion", "deletion, without a drain,", "outage"};
      const std::string which =
          nodes.size() <= 3 ? fmt::format("{}", fmt::join(nodes, ", ")) : fmt::format("{} nodes", nodes.size());
      add_stage(fmt::format("{} of {}", kWords.at(std::to_underlying(removal)), which),
                std::bind_front(&Play::remove, this, removal, nodes));
    };
    for (const auto& [removal, nodes] : removed_) add_removal(removal, nodes);
    if (!answer_.spare.empty()) add_removal(Removal::kDrain, Nodes(answer_.spare.begin(), answer_.spare.end()));
  }

  void add_stage(const std::string& text, const Act& act) {
    const StepCode code{std::bind_front(&Play::run_stage, this, text, act)};
    scenario_.steps.push_back({.text = text, .action = CodeStep{std::make_shared<StepCode>(code)}});
  }

  awaitable<Result<void>> run_stage(std::string text, Act act, const StepContext& context) {
    client::ApiClient client(context.cluster.admin(), {.actor = std::string(kScenarioActor)});
    context_ = &context;
    client_ = &client;
    if (act) {
      answer_.played.push_back(text);
      const auto done = co_await act();
      if (!done) co_return done;
    }
    co_await settle();
    if (!act) {
      co_await lower_quotas();
      census_.begin_change();
    }
    std::ranges::move(census_.problems(), std::back_inserter(answer_.problems));
    if (!answer_.is_fine()) co_return failure(409, "Conflict", answer_.problems.front());
    co_return Result<void>();
  }

  awaitable<void> lower_quotas() {
    for (const auto& imported : cluster_.start.objects) {
      if (imported.header->resource != "resourcequotas") continue;
      const std::string key = imported.header->namespace_ + "/" + imported.header->name;
      const api::ObjectPtr quota = census_.objects("resourcequotas").at(key);
      const auto hidden = hidden_usage(imported.object->document(), quota->document());
      if (hidden.empty()) continue;
      hidden_usage_[key] = hidden;
      for (const auto& [name, amount] : hidden)
        answer_.notes.push_back(
            fmt::format("whether objects go that the ResourceQuota {} counts, and that are not "
                        "imported: its limit of {} is lowered by {}",
                        key, name, amount.text()));
      nlohmann::json patch;
      patch["spec"]["hard"] = lowered_limits(quota->document(), hidden);
      const std::string path = api::kResourceQuotas.path(imported.header->namespace_, imported.header->name);
      std::ignore = co_await client_->raw("PATCH", path, "application/merge-patch+json", patch.dump(), client::Cause());
    }
    if (!hidden_usage_.empty()) co_await sleep_for(context_->env, 1s);  // until their statuses have the limits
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
  [[nodiscard]] Duration quiet_since(Instant began) const { return now() - std::max(began, census_.last_change()); }
  [[nodiscard]] bool is_stuck(Instant began) const {
    return census_.has_runaway() ||
           (quiet_since(began) > kStuck && quiet_since(began) > kStuck + census_.longest_timer());
  }

  awaitable<void> settle() {
    const Instant began = now();
    for (Instant look = began + kCalm; !census_.has_runaway();) {
      co_await sleep_for(context_->env, 1s);
      co_await serve_storage(census_, *client_, rng_);
      if (now() < look) continue;
      look += kCalm;
      co_await release_stand_ins();
      if (is_stuck(began) || (quiet_since(began) >= kCalm && census_.problems().empty())) break;
    }
  }

  // A volume that stays attached to the node for as long as the pod is Terminating, and that no other node can share.
  bool holds_disk(const api::Pod& pod) {
    const auto find = [this](const char* plural, const std::string& key) {
      const auto found = census_.objects(plural).find(key);
      return found == census_.objects(plural).end() ? Part() : Part(found->second->document());
    };
    return std::ranges::any_of(pod.spec.volumes, [&](const auto& volume) {
      if (!volume.persistentVolumeClaim) return false;
      const Part claim =
          find("persistentvolumeclaims", pod.metadata.namespace_ + "/" + volume.persistentVolumeClaim->claimName);
      const Part disk = find("persistentvolumes", "/" + claim["spec"]["volumeName"].text());
      const std::string modes = (*disk["spec"]["accessModes"]).dump();
      return !annotation_of(*disk, api::kNeedsAttachment).empty() && !modes.contains("Many");
    });
  }

  // A Job or a ReplicaSet replaces a pod that is Terminating, but its stand-in needs the name.
  awaitable<void> release_stand_ins() {
    std::vector<std::string> paths;
    for (const auto& pod : census_.pods()) {
      const auto& metadata = pod.view->metadata;
      if (pod.counts || pod.is_deleted || metadata.deletionTimestamp.empty() ||
          !census_.is_dead(pod.view->spec.nodeName))
        continue;
      const std::string owner = controller_manager::entry_of(metadata.annotations, kStandInAnnotation);
      if ((owner.starts_with("Job/") || owner.starts_with("Replica")) && !holds_disk(*pod.view))
        paths.push_back(api::kPods.path(metadata.namespace_, metadata.name) + "?gracePeriodSeconds=0");
    }
    for (const auto& path : paths) std::ignore = co_await client_->raw("DELETE", path, "", "", client::Cause());
  }

  awaitable<Result<void>> apply() {
    Applier applier(context_->env, *client_, true);
    for (const Release& release : cluster_.releases) {
      const Part one(release.written);
      const auto target = target_of(release.written);
      if (!target) co_return failure(target.error());
      const std::string path = target->resource.path(one.space(), "") + "?dryRun=All";
      const auto checked =
          co_await client_->raw("POST", path, "application/json", release.written.dump(), client::Cause());
      // The real cluster has other address and port ranges.
      const std::string error = checked ? "" : checked.error().message();
      const bool is_ours = one.kind() == "Service" &&
                           (error.contains("allocate") || error.contains("range") || error.contains("ipFamil"));
      if (!is_ours && !checked && checked.error().code() == 422)
        co_return failure(400, "BadRequest", "--apply: " + checked.error().message());
      census_.note_release(release);
      nlohmann::json manifest = release.reduced;
      if (one.kind() == "ResourceQuota")
        manifest["spec"]["hard"] = lowered_limits(manifest, hidden_usage_[names_in_dump(manifest)]);
      const auto applied = co_await applier.apply(manifest);
      if (!applied && applied.error().message().contains("exceeded quota")) {
        answer_.problems.push_back("the API server rejects the manifests: " + applied.error().message());
        continue;
      }
      if (!applied) co_return failure(400, "BadRequest", "--apply: " + applied.error().message());
      if (one.kind() == "ResourceQuota") co_await sleep_for(context_->env, 1s);  // until it has a status
    }
    co_return Result<void>();
  }

  awaitable<Result<void>> remove(Removal removal, Nodes nodes) {
    is_removing_ = true;
    if (removal == Removal::kDrain) co_await drain(nodes);
    if (!answer_.is_fine()) co_return Result<void>();
    for (const auto& name : nodes) {
      if (census_.is_dead(name)) continue;
      const auto stopped = co_await context_->cluster.stop_node(name);
      if (!stopped) co_return stopped;
    }
    census_.note_removal(nodes, true, removal == Removal::kOutage);
    if (removal == Removal::kOutage) co_return Result<void>();
    for (const auto& name : nodes) {
      const auto gone = co_await client_->raw("DELETE", api::kNodes.path("", name), "", "", client::Cause());
      if (!gone) co_return failure(gone.error());
    }
    co_return Result<void>();
  }

  // As `kubectl drain --force --ignore-daemonsets` does: cordons all, and then empties one after the other.
  awaitable<void> drain(const Nodes& nodes) {
    census_.note_removal(nodes, false);
    std::vector<Budget> budgets = budgets_on(nodes);
    for (const auto& name : nodes) {
      std::ignore = co_await client_->raw("PATCH", api::kNodes.path("", name), "application/merge-patch+json",
                                          R"({"spec":{"unschedulable":true}})", client::Cause());
    }
    std::string blocked;
    for (auto name = nodes.begin(); name != nodes.end() && blocked.empty(); ++name) {
      const DrainStep step{*name, kLongestPlay};
      const std::function<awaitable<bool>()> goes_on = std::bind_front(&Play::keeps_draining, this, now());
      const auto drained = co_await drain_node(context_->env, *client_, step, &goes_on);
      if (drained) continue;
      blocked = *name;
      answer_.problems.push_back(
          fmt::format("the drain of {} does not finish: {}", blocked, drained.error().message()));
    }
    for (auto& [objection, pods] : budgets) {
      objection.blocks = std::ranges::any_of(
          pods, [&](const auto* pod) { return pod->counts && pod->view->spec.nodeName == blocked; });
      if (objection.blocks || objection.leaving > objection.allowed) answer_.budgets.push_back(objection);
    }
  }

  awaitable<bool> keeps_draining(Instant began) {
    co_await serve_storage(census_, *client_, rng_);
    co_return !is_stuck(began);
  }

  // The PDBs with their pods on these nodes.
  std::vector<Budget> budgets_on(const Nodes& nodes) {
    std::map<std::string, std::vector<const Census::Pod*>> by_namespace;
    for (const auto& pod : census_.pods()) {
      if (pod.counts && !pod.is_pinned() && nodes.contains(pod.view->spec.nodeName))
        by_namespace[pod.view->metadata.namespace_].push_back(&pod);
    }
    std::vector<Budget> budgets;
    for (const auto& [key, object] : census_.objects("poddisruptionbudgets")) {
      const Part budget(object->document());
      if (!budget["spec"]["selector"]) continue;
      const auto selector = api::view_of<api::SelectorSpec>(*budget["spec"]["selector"]);
      auto pods = by_namespace[budget.space()];
      std::erase_if(pods, [&](const auto* pod) { return !scheduler::selects(selector, pod->view->metadata.labels); });
      budgets.push_back({{key, std::ssize(pods), budget["status"]["disruptionsAllowed"].number()}, pods});
    }
    return budgets;
  }

  Nodes drainable_nodes() {
    Nodes nodes;
    for (const auto& [key, object] : census_.objects("nodes")) {
      if (!census_.is_dead(key.substr(1))) nodes.insert(key.substr(1));
    }
    const auto keep = [&](const Census::Pod& pod, const std::string& why) {
      if (nodes.erase(pod.view->spec.nodeName) > 0) answer_.needed.push_back(pod.view->spec.nodeName + ": " + why);
    };
    for (const auto& [objection, pods] : budgets_on(nodes)) {
      for (const auto* pod : pods) {
        if (objection.allowed == 0) keep(*pod, "the PDB " + objection.budget + " allows no eviction");
      }
    }
    for (const auto& pod : census_.pods()) {
      if (pod.counts && !pod.is_pinned() && !pod.has_controller())
        keep(pod, pod.key() + " has no controller that would replace it");
    }
    return nodes;
  }

  const PlayedCluster& cluster_;
  PlayOptions options_;
  WhatIfAnswer answer_;
  std::map<Removal, Nodes> removed_;
  Scenario scenario_;
  Census census_;
  Rng rng_;
  bool is_removing_ = false;
  std::map<std::string, int> delays_;                 // by the uid of a pod
  std::map<std::string, api::Amounts> hidden_usage_;  // by the "namespace/name" of a quota
  // During a stage:
  const StepContext* context_ = nullptr;
  client::ApiClient* client_ = nullptr;
};

}  // namespace

Result<WhatIfAnswer> play_change(const PlayedCluster& cluster, WhatIfAnswer answer, const PlayOptions& options) {
  return Play(cluster, std::move(answer), options).run();
}

}  // namespace kubeloop::simulator
