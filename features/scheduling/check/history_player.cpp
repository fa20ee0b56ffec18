// Sends the requests of the steps, and brings the cluster to rest.
#include "features/scheduling/check/history_player.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/spec/object_reference.hpp"
#include "controller-manager/controller_manager.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr int kMaxRoundsToRest = 300;
constexpr std::int64_t kMaxEvictionsToRest = 15;
constexpr const char* kEndlessPreemption =
    "a nomination holds no room on the other nodes of a domain, so a pod evicts replacements without end";

awaitable<void> keep_answer(awaitable<Result<std::string>> call, std::optional<Result<std::string>>* answer) {
  *answer = co_await std::move(call);
}

std::vector<std::string> controllers_for(std::span<const Step> steps) {
  std::set<std::string> names;
  for (const Step& step : steps) {
    if (const auto* patch = std::get_if<PatchStep>(&step.action)) {
      if (patch->with.dump().contains("NoExecute")) names.insert("taint-eviction-controller");
    }
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    if (apply == nullptr) continue;
    for (const json& object : apply->objects) {
      const std::string& kind = api::text_at(object, "kind");
      if (kind == "Node" && object.dump().contains("NoExecute")) names.insert("taint-eviction-controller");
      if (kind == "Deployment") names.insert("deployment-controller");
      if (kind == "Deployment" || kind == "ReplicaSet") names.insert("replicaset-controller");
      if (kind == "StatefulSet") names.insert("statefulset-controller");
      if (kind == "Job") names.insert("job-controller");
      if (kind == "PodDisruptionBudget") names.insert("disruption-controller");
      if (kind.starts_with("PersistentVolume")) names.insert("persistentvolume-binder-controller");
      if (kind.starts_with("ResourceClaim")) names.insert("resourceclaim-controller");
    }
  }
  return {names.begin(), names.end()};
}

// With what its kubelet would report.
json as_registered(json node) {
  if (!api::member_of(node, "status").is_object()) node["status"] = json::object();
  if (!api::member_of(node["metadata"], "labels").is_object()) node["metadata"]["labels"] = json::object();
  json& status = node["status"];
  node["metadata"]["labels"].emplace("kubernetes.io/hostname", node["metadata"]["name"]);
  status.emplace("capacity", api::member_of(status, "allocatable"));
  status.emplace("conditions", json::array({{{"type", "Ready"}, {"status", "True"}}}));
  return node;
}

// The requests of steps and kubelets.
class BareClient {
 public:
  explicit BareClient(BareCluster& cluster) : cluster_(cluster), tasks_(cluster.env()) {}
  BareClient(const BareClient&) = delete;
  BareClient& operator=(const BareClient&) = delete;

  ~BareClient() {
    if (controllers_) tasks_.spawn("stop", controllers_->stop());
    cluster_.run_until([this] { return tasks_.live() == 0; });
  }

  void start_controllers(std::vector<std::string> names) {
    if (names.empty()) return;
    controller_manager::Options options;
    options.controllers = std::move(names);
    options.skips_normal_events = true;
    options.pace.is_unlimited = true;
    controllers_ = std::make_unique<controller_manager::ControllerManager>(cluster_.env().child("controllers"),
                                                                           cluster_.admin(), std::move(options));
    tasks_.spawn("controllers", controllers_->run());
    cluster_.run_until([this] { return controllers_->is_ready(); });
  }

  void know_kinds_of(std::span<const Step> steps) {
    for (const Step& step : steps) {
      if (const auto* apply = std::get_if<ApplyStep>(&step.action)) {
        for (const json& object : apply->objects) definitions_.add(object);
      }
    }
  }

  Result<void> play(const Step& step) {
    if (const auto* apply = std::get_if<ApplyStep>(&step.action)) {
      for (const json& object : apply->objects) {
        if (auto done = create(object); !done) return done;
      }
      return {};
    }
    if (const auto* one = std::get_if<PatchStep>(&step.action)) return patch(one->object, one->with, one->subresource);
    if (const auto* scale = std::get_if<ScaleStep>(&step.action)) {
      return patch(scale->object, {{"spec", {{"replicas", scale->replicas}}}}, "scale");
    }
    const auto& remove = std::get<DeleteStep>(step.action);
    const auto resource = find_resource(remove.object);
    if (!resource) return failure(resource.error());
    const std::string space = namespace_or_default(*resource, remove.object.namespace_);
    client::DeleteOptions options;
    options.grace_seconds = remove.grace_period_seconds;
    return unless_gone(finish(client_.remove(*resource, space, remove.object.name, options.json(), {})),
                       resource->path(space, remove.object.name));
  }

  // Starts the pods that have got a node, and ends those that terminate. Returns whether there were any. The scheduler
  // may be faster, so that a request fails; the next round sees what is left.
  bool act_as_kubelets(const HeldObjects& held) {
    bool has_acted = false;
    for (const auto& [key, pod] : HeldObjects::Pods(held.pods())) {
      const api::ObjectMeta& metadata = pod->pod->metadata;
      if (!held.nodes.contains(pod->node)) continue;
      if (pod->is_terminating()) {
        const std::int64_t grace = metadata.deletionGracePeriodSeconds.value_or(0);
        if (grace == 0 || grace > kUsualGraceSeconds) continue;
        client::DeleteOptions options(metadata.uid);
        options.grace_seconds = 0;
        if (finish(client_.remove(api::kPods, metadata.namespace_, metadata.name, options.json(), {})))
          has_acted = true;
      } else if (pod->pod->status.phase == "Pending") {
        const std::string running = fmt::format(
            R"({{"status":{{"phase":"Running","startTime":"{0}","conditions":[)"
            R"({{"type":"Ready","status":"True","lastTransitionTime":"{0}"}}]}}}})",
            api::format_time(cluster_.env().clock.wall()));
        const auto type = client::PatchType::kStrategicMerge;
        if (finish(client_.patch(api::kPods, metadata.namespace_, metadata.name, type, running, {}, "status")))
          has_acted = true;
      }
    }
    return has_acted;
  }

 private:
  Result<void> finish(awaitable<Result<std::string>> call) {
    std::optional<Result<std::string>> answer;
    const std::size_t failures = tasks_.failures();
    tasks_.spawn("request", keep_answer(std::move(call), &answer));
    cluster_.run_until([&] { return answer || tasks_.failures() > failures; });
    if (!answer) return failure(500, "InternalError", "the API server has not answered");
    return *answer ? Result<void>() : failure(answer->error());
  }

  // Which pods are evicted is the scheduler's choice, so a later step may miss its object.
  Result<void> unless_gone(Result<void> done, const std::string& path) const {
    return !done && done.error().code() == 404 && created_.contains(path) ? Result<void>() : done;
  }

  Result<void> patch(const ObjectPath& object, const json& with, const std::string& subresource) {
    const auto resource = find_resource(object);
    if (!resource) return failure(resource.error());
    const std::string space = namespace_or_default(*resource, object.namespace_);
    const auto type =
        object.custom || subresource == "scale" ? client::PatchType::kMerge : client::PatchType::kStrategicMerge;
    return unless_gone(finish(client_.patch(*resource, space, object.name, type, with.dump(), {}, subresource)),
                       resource->path(space, object.name));
  }

  Result<void> create(const json& object) {
    constexpr int kMaxWaitsForKind = 100;
    const std::string& kind = api::text_at(object, "kind");
    const std::string& name = api::text_at(object["metadata"], "name");
    const auto custom = definitions_.find(api::text_at(object, "apiVersion"), kind, Definitions::kLastStep);
    const auto target = target_of(object, custom);
    if (!target) return failure(target.error());
    const api::Resource& resource = target->resource;
    const std::string body = kind == "Node" ? as_registered(object).dump() : object.dump();
    const auto merge = [&](const std::string& text, const char* part) {
      return finish(client_.patch(resource, target->namespace_, name, client::PatchType::kMerge, text, {}, part));
    };
    auto done = finish(client_.create(resource, target->namespace_, body, {}));
    // A new CRD is not served at once.
    for (int i = 0; custom && !done && done.error().code() == 404 && i < kMaxWaitsForKind; ++i) {
      const Instant until = cluster_.env().clock.now() + 20ms;
      cluster_.env().clock.arm(until, [] {});
      cluster_.run_until([&] { return cluster_.env().clock.now() >= until; });
      done = finish(client_.create(resource, target->namespace_, body, {}));
    }
    if (!done && done.error().code() == 409) done = merge(body, "");
    // Volcano's controller manager would open it.
    if (done && resource.group == "scheduling.volcano.sh" && kind == "Queue") {
      done = merge(R"({"status":{"state":"Open"}})", "status");
    }
    if (done) created_.insert(resource.path(target->namespace_, name));
    return done;
  }

  BareCluster& cluster_;
  client::ApiClient client_{cluster_.admin(), {.actor = "kubeloop"}};
  Definitions definitions_;
  std::set<std::string> created_;  // their paths
  std::unique_ptr<controller_manager::ControllerManager> controllers_;
  TaskGroup tasks_;
};

Result<std::optional<RuleViolation>> judge_at_rest(BareCluster& cluster, BareClient& client, RuleJudge& judge,
                                                   const RuleChoice& choice, const HistoryPacing& options) {
  const std::int64_t evictions = judge.reach().evictions;
  const auto evicts_without_end = [&] { return judge.reach().evictions - evictions > kMaxEvictionsToRest; };
  for (int round = 0; round < kMaxRoundsToRest && !evicts_without_end(); ++round) {
    if (const auto calm = cluster.calm_down(); !calm) return failure(calm.error());
    if (auto found = judge.violation(choice)) return found;
    if (client.act_as_kubelets(judge.held())) continue;
    RuleJudge::Outlook outlook = judge.outlook(choice);
    outlook.is_owed = outlook.is_owed || options.waits_at_end;
    const auto goes_on = cluster.await_progress(outlook, options.patience ? options.patience : choice.patience);
    if (!goes_on) return failure(goes_on.error());
    if (!*goes_on) return judge.judge_rest(choice);
  }
  RuleChoice of_writes = choice;
  of_writes.skipped.insert({kNothingWaits, kWholeGangs});
  if (auto found = judge.judge_rest(of_writes)) return found;
  RuleViolation restless{kKeepsRunning, "the scheduler never comes to rest", "", {"It keeps binding or evicting pods"}};
  const auto minds_domains = [](const auto& entry) {
    const api::Pod& pod = *entry.second->pod;
    return !required_anti_affinity(pod).empty() || !pod.spec.topologySpreadConstraints.empty();
  };
  if (evicts_without_end() && std::ranges::any_of(judge.held().pods(), minds_domains)) {
    restless.cause = kEndlessPreemption;
    restless.lines.push_back("This is a known bug of kube-scheduler: " + restless.cause);
  }
  return restless;
}

bool is_bare_step(const Step& step) {
  const auto* remove = std::get_if<DeleteStep>(&step.action);
  const bool is_known = std::holds_alternative<ApplyStep>(step.action) ||
                        std::holds_alternative<PatchStep>(step.action) ||
                        std::holds_alternative<ScaleStep>(step.action) || rule_choice_of(step) != nullptr ||
                        (remove != nullptr && !remove->is_bulk && !remove->is_eviction);
  return is_known && !step.at && !step.refusal;
}

}  // namespace

bool is_bare_scenario(const Scenario& scenario) {
  const auto kubelets = scenario.components.find("kubelet-sim");
  const auto setup = std::span(scenario.steps).first(scenario.setup_steps);
  return scenario.nodes == 0 && scenario.node_pools.empty() && scenario.state.path.empty() &&
         kubelets != scenario.components.end() && kubelets->second.is_off && scenario.checks.empty() &&
         scenario.faults.empty() && std::ranges::all_of(scenario.steps, is_bare_step) &&
         std::ranges::none_of(setup, [](const Step& step) { return rule_choice_of(step) != nullptr; });
}

HistoryPlayer::HistoryPlayer(BareSetup setup, std::span<const Step> preparation)
    : setup_(std::move(setup)), preparation_(preparation) {}

Result<void> HistoryPlayer::open() {
  if (cluster_) return {};
  auto cluster = has_program() ? open_program_cluster(setup_) : open_built_in_cluster(setup_);
  if (!cluster) return failure(cluster.error());
  {
    BareClient client(**cluster);
    client.know_kinds_of(preparation_);
    for (const Step& step : preparation_) {
      if (auto done = client.play(step); !done) return done;
    }
  }
  if (auto started = (*cluster)->start_scheduler(); !started) return started;
  cluster_ = std::move(*cluster);
  return {};
}

Result<PlayedHistory> HistoryPlayer::play(std::span<const Step> steps, const HistoryPacing& options) {
  if (const auto opened = open(); !opened) return failure(opened.error());
  PlayedHistory played;
  RuleJudge judge(cluster_->traits());
  cluster_->begin_history(judge);
  std::optional<Status> ending;
  {
    BareClient client(*cluster_);
    client.know_kinds_of(preparation_);
    client.know_kinds_of(steps);
    client.start_controllers(controllers_for(steps));
    while (played.steps < steps.size() && !played.violation && !played.refusal && !ending) {
      const Step& step = steps[played.steps++];
      if (const RuleChoice* choice = rule_choice_of(step)) {
        const HistoryPacing now{options.patience, options.waits_at_end && played.steps == steps.size()};
        auto found = judge_at_rest(*cluster_, client, judge, *choice, now);
        if (found) played.violation = std::move(*found);
        if (!found) ending = found.error();
      } else if (const auto done = client.play(step); !done) {
        played.refusal = done.error();
      }
    }
  }
  played.reach = judge.reach();
  // Our own scheduler shares it.
  if (played.violation && played.violation->cause == kEndlessPreemption && !cluster_->traits().is_foreign &&
      !rule_choice_of(steps[played.steps - 1])->fails_on_known_bugs) {
    played.reach.known_bugs.insert(kEndlessPreemption);
    played.violation.reset();
  }
  if (!cluster_->end_history()) close();
  if (ending && ending->reason() == "Interrupted") return failure(*ending);
  if (ending) played.violation = RuleViolation{kKeepsRunning, "the scheduler has ended", "", {ending->message()}};
  return played;
}

}  // namespace kubeloop::simulator
