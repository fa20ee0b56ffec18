// Runs the step `drain`: evicts the pods of a node by the rule of drain_plan.hpp. Declared in step_actions.hpp.
#include "scenario-runner/steps/step_actions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "clusters/spec/cluster_view.hpp"
#include "clusters/spec/start_state.hpp"
#include "libs/api/drain_plan.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// As kubectl does: how often to retry a refused eviction, and how often to check whether an evicted pod is gone.
constexpr Duration kRetryPeriod = std::chrono::seconds(5);
constexpr Duration kCheckPeriod = std::chrono::seconds(1);

struct DrainedPod {
  std::string namespace_, name, uid;
  Instant next_try{};
  bool is_evicted = false;  // the hub has accepted the eviction
  bool is_gone = false;
  std::string refusal;
};

// The pods as they are in the real cluster: an import drops the owners that it lacks, and marks their pods instead.
json with_imported_owners(const json& pods) {
  json restored = json::array();
  for (json pod : pods) {
    if (!text_at(pod, {"metadata", "annotations", kPinnedAnnotation}).empty()) continue;  // it stays on its node
    const std::string owner = text_at(pod, {"metadata", "annotations", kStandInAnnotation});
    const json reference = {{"kind", owner.substr(0, owner.find('/'))}, {"controller", true}};
    if (!owner.empty()) pod["metadata"]["ownerReferences"] = json::array({reference});
    restored.push_back(std::move(pod));
  }
  return restored;
}

awaitable<Result<std::vector<DrainedPod>>> find_pods_to_evict(client::ApiClient& client, DrainStep step) {
  client::ListOptions options;
  options.field_selector = "spec.nodeName=" + step.node;
  auto text = co_await client.list(api::kPods, options);
  if (!text) co_return std::unexpected(text.error());
  auto list = json::parse(*text, nullptr, false);
  if (!list.is_object()) co_return failure(500, "InternalError", "the server's list of pods cannot be read");
  const api::DrainFlags flags{.ignores_daemon_sets = true, .deletes_empty_dir_data = true, .forces = step.forces};
  const api::DrainPlan plan = api::plan_drain(with_imported_owners(list.value("items", json::array())), flags);
  if (!plan.refusals.empty()) {
    co_return failure(400, "BadRequest",
                      fmt::format("unable to drain {}: {}. In this step, --force is `force: true`", step.node,
                                  fmt::join(plan.refusals, "; ")));
  }
  std::vector<DrainedPod> pods;
  for (const auto& pod : plan.evicted) {
    DrainedPod drained;
    drained.namespace_ = pod["metadata"].value("namespace", "");
    drained.name = pod["metadata"].value("name", "");
    drained.uid = pod["metadata"].value("uid", "");
    pods.push_back(std::move(drained));
  }
  co_return pods;
}

awaitable<Result<void>> evict(const Env& env, client::ApiClient& client, DrainedPod& drained) {
  std::string body = eviction_of(drained.namespace_, drained.name);
  client::Cause cause;
  auto answer = co_await client.create(api::kPods, drained.namespace_, body, cause, drained.name, "eviction");
  drained.is_evicted = answer.has_value();
  if (answer) co_return Result<void>();
  int code = answer.error().code();
  if (code == 404) drained.is_gone = true;
  if (code != 404 && code != 429) co_return std::unexpected(answer.error());
  drained.refusal = answer.error().message();
  drained.next_try = env.clock.now() + kRetryPeriod;
  co_return Result<void>();
}

awaitable<Result<void>> check_if_gone(client::ApiClient& client, DrainedPod& drained) {
  client::Cause cause;
  auto text = co_await client.get(api::kPods, drained.namespace_, drained.name, cause);
  if (!text && text.error().code() != 404) co_return std::unexpected(text.error());
  auto pod = text ? json::parse(*text, nullptr, false) : json();
  if (text && !pod.is_object()) co_return failure(500, "InternalError", "the API server's response cannot be parsed");
  drained.is_gone = !text || pod["metadata"].value("uid", "") != drained.uid;
  co_return Result<void>();
}

// Evicts or checks each pod that is not gone yet, once. As with kubectl, one pod's error does not spare the others.
awaitable<Result<void>> process_pods(const Env& env, client::ApiClient& client, std::vector<DrainedPod>& pods) {
  auto first_error = Result<void>();
  for (auto& drained : pods) {
    if (drained.is_gone) continue;
    if (!drained.is_evicted && env.clock.now() < drained.next_try) continue;
    auto done = Result<void>();
    if (drained.is_evicted) {
      done = co_await check_if_gone(client, drained);
    } else {
      done = co_await evict(env, client, drained);
    }
    if (first_error) first_error = done;
  }
  co_return first_error;
}

std::string describe_remaining_pods(const std::vector<DrainedPod>& pods) {
  std::string text;
  for (const auto& drained : pods) {
    if (drained.is_gone) continue;
    text += fmt::format(" pod {}/{}{}", drained.namespace_, drained.name,
                        drained.is_evicted ? " is ending;" : ": " + drained.refusal + ";");
  }
  return text;
}

}  // namespace

std::string eviction_of(const std::string& namespace_, const std::string& name) {
  json eviction = {
      {"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", {{"name", name}, {"namespace", namespace_}}}};
  return eviction.dump();
}

awaitable<Result<void>> drain_node(const Env& env, client::ApiClient& client, const DrainStep& step,
                                   const std::function<awaitable<bool>()>* goes_on) {
  Instant deadline = env.clock.now() + step.within;
  client::Cause cause;
  std::string cordon = json{{"spec", {{"unschedulable", true}}}}.dump();
  auto type = client::PatchType::kStrategicMerge;
  auto cordoned = co_await client.patch(api::kNodes, "", step.node, type, cordon, cause);
  if (!cordoned) co_return std::unexpected(cordoned.error());
  auto pods = co_await find_pods_to_evict(client, step);
  if (!pods) co_return std::unexpected(pods.error());
  while (true) {
    auto done = co_await process_pods(env, client, *pods);
    if (!done) co_return done;
    if (std::ranges::all_of(*pods, &DrainedPod::is_gone)) co_return Result<void>();
    if (env.clock.now() >= deadline)
      co_return failure(504, "Timeout",
                        fmt::format("{} is not empty within {}:{}", step.node, format_duration(step.within),
                                    describe_remaining_pods(*pods)));
    if (goes_on) {
      const bool is_patient = co_await (*goes_on)();
      if (!is_patient) co_return failure(504, "Timeout", std::string(trim(describe_remaining_pods(*pods), " ;")));
    }
    co_await sleep_until(env, std::min(deadline, env.clock.now() + kCheckPeriod));
  }
}

}  // namespace kubeloop::simulator
