// Sends the pod of a CronJob or a Helm hook through admission and the scheduler, without creating it. Declared in
// play.hpp.
#include "features/scheduling/whatif/other_schedulers.hpp"
#include "features/scheduling/whatif/play.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scheduler/autoscaling/autoscaler.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {

awaitable<ErrandFate> try_errand(const Errand& errand, client::ApiClient& client, scheduler::Scheduler& scheduler) {
  nlohmann::json wanted = pod_like(errand.manifest);
  const auto metadata = api::view_of<api::AnyObject>(errand.manifest).metadata;
  wanted["metadata"]["generateName"] = metadata.name + "-";
  const std::string path = api::kPods.path(metadata.namespace_, "") + "?dryRun=All";
  const auto admitted = co_await client.raw("POST", path, "application/json", wanted.dump(), client::Cause());
  if (!admitted) co_return ErrandFate("is rejected: " + admitted.error().message());
  auto pod = std::make_shared<api::Pod>(api::decode_view<api::Pod>(*admitted).value());
  if (pod->spec.schedulerName.str() == kFargateScheduler) co_return ErrandFate();
  // Their claims would be created with the pod.
  std::erase_if(pod->spec.volumes, [](const api::Volume& volume) { return volume.ephemeral.has_value(); });
  pod->spec.resourceClaims.clear();
  const auto explainer = scheduler.explainer();
  const auto* profile = scheduler::find_profile(explainer.profiles, pod->spec.schedulerName);
  if (profile == nullptr)
    co_return ErrandFate("is not tried: its schedulerName has no profile here (see --scheduler-config)");
  const auto info = scheduler::make_pod_info(std::move(pod));
  Rng rng(1);
  const auto verdict = scheduler::schedule_pod(*profile, explainer.cache.snapshot(), *info, rng, 0);
  if (!verdict.node.empty() || verdict.preemption.chosen() != nullptr) co_return ErrandFate();
  const auto* autoscaler = scheduler.autoscaler();
  ErrandFate fate;
  if (autoscaler != nullptr) std::tie(fate.pool, fate.guess) = autoscaler->pool_for(info);
  if (fate.pool == nullptr) fate.obstacle = "finds no node: " + verdict.message;
  co_return fate;
}

}  // namespace kubeloop::simulator
