// Holds back the first step of a scenario until its cluster takes pods on all nodes. Otherwise the first pods would be
// refused, or would all go to the first node that is Ready. Declared in run_scenario.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "clusters/spec/component_options.hpp"
#include "clusters/spec/kubeadm_support.hpp"
#include "controller-manager/framework/controller.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kReadyPoll = 100ms;
constexpr Duration kReadyLimit = 2min;  // without progress
constexpr Duration kWatchDelay = 10ms;  // for the scheduler to learn what we have just learnt

struct ListedNodes {
  std::vector<api::Node> items;
};
BOOST_DESCRIBE_STRUCT(ListedNodes, (), (items))

ComponentSetup setup_in(const Scenario& scenario, const std::string& component) {
  const auto setup = scenario.components.find(component);
  return setup == scenario.components.end() ? ComponentSetup() : setup->second;
}

bool runs_controller(const Scenario& scenario, const std::string& name) {
  const auto manager = setup_in(scenario, "controller-manager");
  controller_manager::Options options;
  apply_flags(manager.flags, options);
  return !manager.is_off && controller_manager::is_enabled(name + "-controller", options.controllers);
}

// What the cluster still lacks; "" = nothing.
awaitable<std::string> find_lack(client::ApiClient client, const Scenario& scenario) {
  api::Resource kind = api::kNamespaces;
  if (runs_controller(scenario, "serviceaccount")) kind = api::kServiceAccounts;
  const std::string namespace_ = kind.is_namespaced ? "default" : "";
  const auto found = co_await client.get(kind, namespace_, "default", client::Cause());
  if (!found) co_return found.error().message();
  if (setup_in(scenario, "kubelet-sim").is_off) co_return "";

  std::set<std::string> missing;
  for (const auto& machine : machines_of(scenario).nodes) missing.insert(machine.name);
  const auto text = co_await client.list(api::kNodes, client::ListOptions());
  const auto nodes = api::decode_view<ListedNodes>(text.value_or("{}")).value_or(ListedNodes());
  const bool are_taints_lifted = runs_controller(scenario, "node-lifecycle");
  for (const auto& node : nodes.items) {
    const auto* ready = api::find_condition(node.status.conditions, "Ready");
    const bool is_tainted = std::ranges::count(node.spec.taints, "node.kubernetes.io/not-ready", &api::Taint::key) > 0;
    if (ready && ready->status == "True" && !(is_tainted && are_taints_lifted)) missing.erase(node.metadata.name);
  }
  if (missing.empty() && scenario.is_kubeadm) {
    const KubernetesRelease release = scenario.release.value_or(KubernetesRelease());
    co_return co_await kubeadm_support().complete_cluster(client, release);
  }
  co_return missing.empty() ? "" : fmt::format("{} nodes are not Ready, such as {}", missing.size(), *missing.begin());
}

}  // namespace

awaitable<Result<void>> wait_until_ready(const Env& env, http::Transport& hub, const Scenario& scenario) {
  const client::ApiClient client(hub, {.actor = "kubeloop"});
  std::string last;
  for (Instant deadline;;) {
    const std::string lack = co_await find_lack(client, scenario);
    if (lack.empty()) break;
    if (std::exchange(last, lack) != lack) deadline = env.clock.now() + kReadyLimit;
    if (env.clock.now() >= deadline) co_return failure(504, "Timeout", "the cluster does not become ready: " + lack);
    co_await sleep_for(env, kReadyPoll);
  }
  co_await sleep_for(env, kWatchDelay);
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
