// Creates the shared informers and all enabled controllers, and starts them immediately or after it has won the leader
// election. Also runs their workers, stops them, and reports readiness and metrics.
#include "controller-manager/controller_manager.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "controller-manager/framework/controller.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/health_service.hpp"
#include "libs/client/leader_election.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr std::string_view kActor = "controller-manager";

client::ClientIdentity identity(std::string actor) {
  client::ClientIdentity result;
  result.actor = std::move(actor);
  return result;
}

// Source: cmd/kube-controller-manager/app/core.go. The garbage collector reads each object before it deletes it.
void set_paces(client::PacedTransport& paced, client::Pace usual) {
  constexpr int kMostBurst = INT32_MAX / 100;
  paced.set_pace(std::string(kActor), {.is_unlimited = true});  // it only installs the controllers' accounts
  paced.set_pace(fmt::format("{}/garbage-collector", kActor), {usual.qps * 2, usual.burst});
  paced.set_pace(fmt::format("{}/namespace", kActor), {usual.qps * 20, std::min(usual.burst, kMostBurst) * 100});
}

}  // namespace

struct ControllerManager::State {
  State(Env e, http::Transport& transport, Options o)
      : env(std::move(e)),
        options(std::move(o)),
        fence(transport, [this] { return !elector || elector->is_leading(); }),
        paced(env, fence, options.pace),
        client(paced, identity(std::string(kActor))),
        tasks(env, TaskGroup::OnException::kEnd),
        informers(env, client) {
    set_paces(paced, options.pace);
    const api::FeatureGates gates(env.release);
    for (const auto& registration : registrations()) {
      if (!registration.gate.empty() && !gates.is_on(registration.gate)) continue;
      if (!is_enabled(registration.name, options.controllers)) continue;
      envs.push_back(std::make_unique<Env>(env.child(registration.actor)));
      auto who = identity(fmt::format("{}/{}", kActor, registration.actor));
      if (options.uses_service_accounts && !registration.account.empty()) {
        who.impersonate_user = fmt::format("system:serviceaccount:kube-system:{}", registration.account);
        if (options.creates_service_accounts) accounts.emplace(registration.account);
      }
      ControllerContext context{*envs.back(), tasks, client::ApiClient(paced, std::move(who)), informers, options,
                                paced};
      controllers.emplace_back(registration.name, registration.make(context));
    }
    if (!options.election) return;
    client::ApiClient unfenced(transport, identity(std::string(kActor)));
    elector.emplace(env.child("leader-election"), unfenced, *options.election);
  }

  void start() {
    informers.start(tasks);
    for (auto& [name, controller] : controllers) tasks.spawn(std::string(name), controller->run());
    tasks.spawn("accounts", create_accounts());
  }
  // The controllers need not wait for this: they impersonate their accounts.
  awaitable<void> create_accounts() {
    co_await informers.service_accounts.wait_until_synced();
    auto installer = client.because(api::Reason("built-in"));
    for (const auto& name : accounts) {
      const auto body = fmt::format(R"({{"metadata":{{"name":"{}"}}}})", name);
      while (!informers.service_accounts.find("kube-system/" + name)) {
        const auto created = co_await installer.create(api::kServiceAccounts, "kube-system", body, client::Cause());
        if (created || created.error().code() < 429) break;
        co_await sleep_for(env, 1s);
      }
    }
    accounts.clear();
  }
  awaitable<void> lead() {
    co_await elector->acquire();
    start();
    co_await elector->hold(tasks);
  }

  Env env;
  Options options;
  client::LeaderFence fence;
  client::PacedTransport paced;
  client::ApiClient client;
  TaskGroup tasks;
  Informers informers;
  std::set<std::string> accounts;          // of the controllers, until they have been created
  std::vector<std::unique_ptr<Env>> envs;  // one per controller
  std::vector<std::pair<std::string_view, std::unique_ptr<Controller>>> controllers;
  std::optional<client::LeaderElector> elector;
};

ControllerManager::ControllerManager(Env env, http::Transport& transport, Options options)
    : state_(std::make_shared<State>(std::move(env), transport, std::move(options))) {}

ControllerManager::~ControllerManager() = default;

awaitable<void> ControllerManager::run() {
  auto state = state_;
  if (state->elector) {
    state->tasks.spawn("leader election", state->lead());
  } else {
    state->start();
  }
  co_await state->tasks.until_stopped();
}

awaitable<void> ControllerManager::stop() {
  auto state = state_;
  co_await state->tasks.stop_and_join();
  if (state->elector) co_await state->elector->stop();
}

bool ControllerManager::is_ready() const {
  return !is_leading() || (state_->informers.are_synced() && state_->accounts.empty());
}

bool ControllerManager::is_leading() const {
  return !state_->elector || state_->elector->is_leading();
}

std::string ControllerManager::metrics() const {
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues;
  for (const auto& [name, controller] : state_->controllers) {
    for (auto& queue : controller->queues()) queues.push_back(std::move(queue));
  }
  std::string election = state_->elector ? state_->elector->metrics() : "";
  return client::queue_metrics(queues) + client::task_failures_text(state_->tasks) + election;
}

}  // namespace kubeloop::controller_manager
