// Test fixture: the scheduler and a real API server in virtual time, and nothing else. The test plays all other parts.
// The scheduler never retries a rejected pod just because time has passed, so a lost wake-up shows.
#pragma once
#include "apiserver/hub/hub.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "clusters/sim_loop.hpp"
#include "scheduler/scheduler.hpp"
#include "tests/scheduler/cluster_builder.hpp"

namespace kubeloop::scheduler {

class LiveCluster {
 public:
  simulator::SimLoop loop;
  NoFaults no_faults;
  Env env;
  apiserver::MemoryStore store{env.child("store")};
  apiserver::Hub hub{env.child("hub"), store, apiserver::HubOptions{.is_insecure = true}};
  http::DirectTransport direct{env.child("admin"),
                               [this](http::Request request) { return hub.handle(std::move(request)); }, admin_peer(),
                               100us};
  client::ApiClient admin{direct, client::ClientIdentity{"test"}};
  TaskGroup tasks{env};
  SchedulerOptions options{.queue = {.max_unschedulable = 1000h}};
  // While set, the scheduler's writes arrive late; a fifth of them are lost, and of another fifth the answers.
  bool has_faults = false;

  // The seed also shuffles the order of the tasks.
  explicit LiveCluster(std::uint64_t seed = 1) : loop(seed), env(loop.executor(), loop, Rng(seed), Log(), no_faults) {
    finish(hub.start());
    create("serviceaccounts/default", json::object());
    create("priorityclasses/middle", {{"value", 10}});
    create("priorityclasses/high", {{"value", 20}});
  }
  ~LiveCluster() {
    kill_scheduler();
    tasks.stop();
    TaskGroup last(env);
    last.spawn("hub", hub.stop());
    run_for(1s);
  }

  void run_for(Duration duration) { loop.run_until(loop.now() + duration); }
  void restart_scheduler() {
    kill_scheduler();
    auto handler = [this](http::Request request) { return handle_with_faults(std::move(request)); };
    link_ = std::make_unique<http::DirectTransport>(env.child("link"), handler, admin_peer(), 1ms);
    scheduler_ = std::make_unique<Scheduler>(env.child("scheduler"), *link_, options);
    tasks.spawn("scheduler", scheduler_->run());
  }

  // Objects are named "PLURAL/NAME" or "PLURAL/NAME/SUBRESOURCE" and are in the namespace default. Pods and nodes begin
  // as in cluster_builder.hpp; a node has the label "host".
  void create(const std::string& object, const json& changes) {
    const std::string plural = object.substr(0, object.find('/')), name = object.substr(plural.size() + 1);
    json body = plural == "pods" ? pod_json(name, changes) : plural == "nodes" ? node_json(name, changes) : changes;
    body["metadata"]["name"] = name;
    body["metadata"].erase("uid");
    if (plural == "nodes") body["metadata"]["labels"]["host"] = name;
    finish(admin.raw("POST", path_of(plural), "application/json", body.dump(), {}));
    // The hub taints a new node as not ready, and ignores the status of a new volume.
    if (plural == "nodes") patch(object, {{"spec", {{"taints", body["spec"]["taints"]}}}});
    if (plural == "persistentvolumes") patch(object + "/status", {{"status", {{"phase", "Available"}}}});
  }
  void patch(const std::string& object, const json& changes) {
    finish(admin.raw("PATCH", path_of(object), "application/merge-patch+json", changes.dump(), {}));
  }
  // With a grace period, a bound pod is terminating until it is removed without one.
  void remove(const std::string& object, int grace_seconds = 0) {
    const json body = {{"gracePeriodSeconds", grace_seconds}};
    finish(admin.raw("DELETE", path_of(object), "application/json", body.dump(), {}));
  }
  std::string get(const std::string& object) { return finish(admin.raw("GET", path_of(object), "", "", {})); }

 private:
  static http::Peer admin_peer() { return {.common_name = "admin", .organizations = {"system:masters"}}; }

  static std::string path_of(const std::string& object) {
    std::vector resources = {api::kPods, api::kNodes, api::kServiceAccounts, api::kPriorityClasses, api::kEvents};
    ClusterObjects().for_each_kind([&](auto&, api::Resource resource, EventSource) { resources.push_back(resource); });
    const auto resource = std::ranges::find(resources, object.substr(0, object.find('/')), &api::Resource::plural);
    REQUIRE(resource != resources.end());
    return resource->root() + (resource->is_namespaced ? "/namespaces/default/" : "/") + object;
  }

  template <class T>
  T finish(awaitable<Result<T>> call) {
    std::optional<Result<T>> result;
    auto keep = [](awaitable<Result<T>> pending, std::optional<Result<T>>* out) -> awaitable<void> {
      *out = co_await std::move(pending);
    };
    tasks.spawn("call", keep(std::move(call), &result));
    loop.run_until(loop.now() + 5s, [&] { return result.has_value(); });
    if (!result.value()) FAIL(result->error().message());
    return result->value();
  }

  awaitable<http::Response> handle_with_faults(http::Request request) {
    if (!has_faults || request.method == "GET") co_return co_await hub.handle(std::move(request));
    co_await sleep_for(env, std::chrono::milliseconds(env.rng.below(100)));
    const auto fate = env.rng.below(5);
    if (fate > 1) co_return co_await hub.handle(std::move(request));
    if (fate == 1) co_await hub.handle(std::move(request));
    co_return http::Response(503, "text/plain", "the connection broke");
  }

  void kill_scheduler() {
    if (!scheduler_) return;
    link_->cut();
    tasks.spawn("stop", scheduler_->stop());
    run_for(1s);
    scheduler_.reset();
  }

  std::unique_ptr<http::DirectTransport> link_;
  std::unique_ptr<Scheduler> scheduler_;
};

}  // namespace kubeloop::scheduler
