// Renews the leases of nodes, and writes the status of pods at the times that their annotations give.
#include "tests/controller-manager/scripted_kubelets.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr double kSecondsToStart = 0.3;
constexpr auto kStrategicPatch = client::PatchType::kStrategicMerge;

std::string script_of(const api::ObjectMeta& object, const std::string& key, const std::string& otherwise = "") {
  auto it = object.annotations.find(key);
  return it == object.annotations.end() ? otherwise : it->second;
}

std::string healthy_node_status(const std::string& now) {
  nlohmann::json patch;
  for (auto [type, reason, message] :
       {std::tuple("MemoryPressure", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
        std::tuple("DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
        std::tuple("PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
        std::tuple("Ready", "KubeletReady", "kubelet is posting ready status")}) {
    patch["status"]["conditions"].push_back({{"type", type},
                                             {"status", std::string(type) == "Ready" ? "True" : "False"},
                                             {"reason", reason},
                                             {"message", message},
                                             {"lastHeartbeatTime", now},
                                             {"lastTransitionTime", now}});
  }
  return patch.dump();
}

awaitable<void> act_later(const Env& env, double seconds, std::function<void()> action) {
  co_await sleep_for(env, std::chrono::duration_cast<Duration>(seconds * 1s));
  action();
}

awaitable<void> ignore_answer(awaitable<Result<std::string>> request) {
  std::ignore = co_await std::move(request);
}

}  // namespace

void ScriptedKubelets::after(double seconds, std::function<void()> action) {
  world_.tasks.spawn("kubelet", act_later(world_.env, seconds, std::move(action)));
}

void ScriptedKubelets::send(awaitable<Result<std::string>> request) {
  world_.tasks.spawn("kubelet", ignore_answer(std::move(request)));
}

void ScriptedKubelets::on_node(const api::ObjectMeta& node, bool is_gone) {
  if (is_gone) {
    nodes_.erase(node.name);
  } else if (script_of(node, "pretend") != "never-up" && nodes_.insert(node.name).second) {
    world_.tasks.spawn("heartbeat", keep_alive(node));
  }
}

awaitable<void> ScriptedKubelets::keep_alive(api::ObjectMeta node) {
  auto& hub = world_.admin;
  json lease = {{"apiVersion", "coordination.k8s.io/v1"}, {"kind", "Lease"}, {"metadata", {{"name", node.name}}}};
  co_await sleep_for(world_.env, 100ms);
  std::ignore = co_await hub.create(api::kLeases, "kube-node-lease", lease.dump(), 0);
  for (bool was_silent = true; nodes_.contains(node.name);) {
    bool is_silent = silent_.contains(node.name);
    if (was_silent && !is_silent) {
      std::ignore = co_await hub.patch(api::kNodes, "", node.name, kStrategicPatch, healthy_node_status(now()),
                                       0, "status");
    }
    lease["spec"]["renewTime"] = api::format_micro_time(world_.loop.wall());
    if (!is_silent)
      std::ignore = co_await hub.patch(api::kLeases, "kube-node-lease", node.name, kStrategicPatch, lease.dump(), 0);
    was_silent = is_silent;
    co_await sleep_for(world_.env, 2s);
  }
}

void ScriptedKubelets::on_pod(const Pod& pod, bool is_gone) {
  const auto& metadata = pod->metadata;
  pods_[metadata.uid] = pod;
  if (is_gone) ending_.insert(metadata.uid);
  if (!nodes_.contains(pod->spec.nodeName) || !is_running(*pod)) return;
  if (!metadata.deletionTimestamp.empty()) {
    std::string seconds = script_of(metadata, "stop", "0.3");
    if (seconds == "never") return;
    ending_.insert(metadata.uid);
    after(std::stod(seconds), [=, this] { stop(pod); });
  } else if (pod->status.phase == "Pending" && started_.insert(metadata.uid).second) {
    auto number = starts_[metadata.ownerReferences.empty() ? metadata.uid : metadata.ownerReferences[0].uid.str()]++;
    after(kSecondsToStart, [=, this] { start(pod, number, 0); });
  }
}

void ScriptedKubelets::speak(const std::string& node) {
  silent_.erase(node);
  for (const auto& entry : pods_) {
    Pod pod = entry.second;
    if (pod->spec.nodeName != node) continue;
    on_pod(pod, false);
    if (pod->status.phase == "Running") after(0.5, [=, this] { set_ready(pod, true); });
  }
}

bool ScriptedKubelets::is_running(const api::Pod& pod) const {
  return !ending_.contains(pod.metadata.uid) && !silent_.contains(pod.spec.nodeName);
}

void ScriptedKubelets::start(const Pod& pod, std::size_t number, std::size_t restarts) {
  if (!is_running(*pod)) return;
  ++addresses_;
  std::string ip = fmt::format("10.200.{}.{}", addresses_ / 250, addresses_ % 250 + 1);
  json status = {{"phase", "Running"}, {"startTime", now()}, {"podIP", ip}};
  status["podIPs"][0]["ip"] = ip;
  std::string ready = script_of(pod->metadata, "ready", "yes");
  report(*pod, ready == "yes", status, json(), restarts);
  if (ready != "yes" && ready != "never") after(std::stod(ready), [=, this] { set_ready(pod, true); });

  json run = json::parse(script_of(pod->metadata, "run", "null"));
  if (run.is_null()) return;
  json codes = run.value("exit", json(0));
  int code = codes.is_array() ? codes[std::min(number + restarts, codes.size() - 1)] : codes;
  std::string index = script_of(pod->metadata, "batch.kubernetes.io/job-completion-index");
  if (run["index"].contains(index)) code = run["index"][index];
  after(run.value("after", 0.5), [=, this] { end_container(pod, code, number, restarts); });
}

void ScriptedKubelets::set_ready(const Pod& pod, bool is_ready) {
  if (!ending_.contains(pod->metadata.uid)) report(*pod, is_ready, json::object());
}

void ScriptedKubelets::end_container(const Pod& pod, int exit_code, std::size_t number, std::size_t restarts) {
  if (!is_running(*pod)) return;
  const auto& policy = pod->spec.restartPolicy;
  if (policy == "Never" || (policy == "OnFailure" && exit_code == 0)) return report_exit(*pod, exit_code, restarts);
  report(*pod, false, json::object(), {{"waiting", {{"reason", "CrashLoopBackOff"}}}}, restarts);
  after(0.5, [=, this] { start(pod, number, restarts + 1); });
}

void ScriptedKubelets::stop(const Pod& pod) {
  if (!pods_[pod->metadata.uid]->is_terminal()) report_exit(*pod, 0, 0);
  client::DeleteOptions options(pod->metadata.uid);
  options.grace_seconds = 0;
  after(0.01, [=, this] {
    send(world_.admin.remove(api::kPods, pod->metadata.namespace_, pod->metadata.name, options.json(), 0));
  });
}

void ScriptedKubelets::report_exit(const api::Pod& pod, int exit_code, std::size_t restarts) {
  json ended = {{"exitCode", exit_code}, {"startedAt", now()}, {"finishedAt", now()}};
  ended["reason"] = exit_code ? "Error" : "Completed";
  report(pod, false, {{"phase", exit_code ? "Failed" : "Succeeded"}}, {{"terminated", ended}}, restarts);
}

void ScriptedKubelets::report(const api::Pod& pod, bool is_ready, json status, json state, std::size_t restarts) {
  std::string phase = status.value("phase", "");
  json reason = phase == "Failed" ? "PodFailed" : phase == "Succeeded" ? "PodCompleted" : "ContainersNotReady";
  for (std::string type : {"Initialized", "Ready", "ContainersReady"}) {
    bool is_true = is_ready || type == "Initialized";
    status["conditions"].push_back({{"type", type},
                                    {"status", is_true ? "True" : "False"},
                                    {"lastTransitionTime", now()},
                                    {"reason", is_true ? json() : reason}});
  }
  if (state.is_null()) state["running"]["startedAt"] = now();
  for (const auto& container : pod.spec.containers) {
    status["containerStatuses"].push_back({{"name", container.name},
                                           {"image", container.image},
                                           {"ready", is_ready},
                                           {"restartCount", restarts},
                                           {"state", state}});
  }
  json patch = {{"metadata", {{"uid", pod.metadata.uid}}}, {"status", status}};
  send(world_.admin.patch(api::kPods, pod.metadata.namespace_, pod.metadata.name, kStrategicPatch, patch.dump(), 0,
                          "status"));
}

}  // namespace kubeloop::controller_manager
