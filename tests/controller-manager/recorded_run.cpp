// Starts a control plane with the flags of a recording, does its steps, and watches what becomes of the objects.
#include "tests/controller-manager/recorded_run.hpp"

#include "apiserver/hub/feature_gates.hpp"
#include "controller-manager/framework/discovery.hpp"
#include "libs/base/text.hpp"
#include "scheduler/scheduler.hpp"
#include "tests/controller-manager/scripted_kubelets.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

constexpr std::string_view kRecordedKinds =
    "pods services endpoints configmaps secrets serviceaccounts persistentvolumeclaims persistentvolumes nodes "
    "namespaces resourcequotas replicationcontrollers events deployments replicasets statefulsets daemonsets "
    "controllerrevisions jobs cronjobs horizontalpodautoscalers poddisruptionbudgets endpointslices clusterroles "
    "certificatesigningrequests storageclasses";

void set_recorded_flags(const json& recording, Options& options) {
  options.root_ca_pem = "-----BEGIN CERTIFICATE-----";
  options.autoscaler_period = options.claim_binder_period = 3s;
  options.autoscaler_downscale_stabilization = 8s;
  options.autoscaler_cpu_initialization = options.autoscaler_readiness_delay = 1s;
  if (recording.value("flags", "") != "node") return;
  options.node_monitor_period = 1s;
  options.node_monitor_grace_period = options.node_startup_grace_period = 8s;
  options.node_eviction_rate = 1;
  options.terminated_pod_gc_threshold = 4;
}

json recorded_node(json given) {
  if (given.is_string()) given = {{"name", given}};
  json node = json::parse(R"({"apiVersion": "v1", "kind": "Node",
    "metadata": {"labels": {"kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}},
    "status": {"capacity": {"memory": "256Gi", "pods": "500", "ephemeral-storage": "500Gi"},
               "nodeInfo": {"kubeletVersion": "v1.35.6", "operatingSystem": "linux", "architecture": "amd64"}}})");
  node["metadata"]["name"] = node["metadata"]["labels"]["kubernetes.io/hostname"] = given["name"];
  node["metadata"]["labels"].update(given.value("labels", json::object()));
  if (given.contains("never-up")) node["metadata"]["annotations"]["pretend"] = "never-up";
  node["spec"]["taints"] = given["taints"];
  node["status"]["capacity"]["cpu"] = given.value("cpu", "64");
  node["status"]["allocatable"] = node["status"]["capacity"];
  return node;
}

// The value at a path such as status.conditions[Ready].status.
json value_at_path(const json& object, std::string path) {
  std::erase(path, ']');
  std::ranges::replace(path, '[', '.');
  const json* at = &object;
  for (auto key : split(path, '.')) {
    auto is_called = [&](const json& one) { return one.value("type", "") == key || one.value("name", "") == key; };
    auto next = at->is_array() ? std::find_if(at->begin(), at->end(), is_called) : at->find(key);
    if (next == at->end()) return json();
    at = &*next;
  }
  return *at;
}

class RecordedRun {
 public:
  explicit RecordedRun(const json& recording) : has_own_nodes_(recording.contains("nodes")) {
    // The CronJobs were recorded on an ordinary day, from the ninth second of a minute on.
    world_.loop.begin_at(*api::parse_time("2026-03-04T10:00:06Z"));
    set_recorded_flags(recording, world_.options);
    // The real cluster had no metrics-server: `usage` steps stood in for it.
    const std::string gate = recording.value("featureGate", "");
    if (!gate.empty() || recording["steps"].dump().contains("HorizontalPodAutoscaler")) {
      world_.hub.set_schema(apiserver::schema_with_gates(gate.empty() ? "" : gate + "=true", false).value());
    }
    world_.start_manager();
    world_.life->transport.intercepts = [this](const http::Request& request) { return serve_metrics(request); };
    world_.tasks.spawn("scheduler", scheduler_.run());
    world_.tasks.spawn("watches", watch_all());
    world_.run_for(500ms);
    std::ignore = create({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", kRunNamespace}}}});
    json in_zones;
    for (std::string n : {"1", "2", "3"})
      in_zones.push_back({{"name", "node-" + n}, {"labels", {{"topology.kubernetes.io/zone", "z" + n}}}});
    for (const auto& node : recording.value("nodes", in_zones)) std::ignore = create(recorded_node(node));
    world_.run_for(2500ms);
  }

  ~RecordedRun() {
    world_.tasks.spawn("stop", scheduler_.stop());
    world_.stop_manager();
    world_.run_for(1ms);
    world_.tasks.stop();
    world_.run_for(1ms);
  }

  void play(const json& step) {
    if (step.contains("wait"))
      return world_.run_for(std::chrono::duration_cast<Duration>(step.value("wait", 0.0) * 1s));
    if (step.contains("silence")) return kubelets_.silence(step["silence"]);
    if (step.contains("speak")) return kubelets_.speak(step["speak"]);
    if (step.contains("usage")) return void(usage_ = step["usage"]);
    last_change_ = world_.now();
    auto answer = act(step);
    int recorded_code = step.value("code", 200);
    if (answer ? recorded_code >= 300 : answer.error().code() != recorded_code) {
      outcome_.failed_steps.push_back(step.dump().substr(0, 150) + ": " +
                                      (answer ? "accepted" : answer.error().message()));
    }
    if (!step.contains("at-once")) world_.run_until(40s, [&] { return world_.now() - last_change_ >= 2s; });
  }

  RunOutcome finish() {
    world_.run_for(1s);
    for (const auto& [key, object] : objects_) {
      if (!key.starts_with("Event/")) {
        outcome_.objects[names_.stable(key)] = names_.stable_object(object->copy_document());
        continue;
      }
      json event = object->copy_document();
      const json& about = event["involvedObject"];
      event["about"] = names_.stable(about.value("kind", "") + "/" + about.value("name", ""));
      event["message"] = names_.stable(event.value("message", ""));
      outcome_.events += event;
    }
    return outcome_;
  }

 private:
  using Answer = Result<std::string>;

  // What a step calls "pods/web-R1/status".
  struct Target {
    std::string path;
    api::ObjectPtr object;  // null if there is none
  };

  const ServedKind& kind_called(std::string_view name) const {
    return *std::ranges::find_if(kinds_.all, [&](const auto& one) { return one.plural == name || one.kind == name; });
  }

  Target target(const std::string& text) const {
    auto parts = split(text, '/');
    const auto& kind = kind_called(parts[0]);
    std::string name = names_.real(std::string(parts[1]));
    auto known = objects_.find(kind.kind + "/" + name);
    return {kind.resource().path(kind.is_namespaced ? kRunNamespace : "", name, parts.size() > 2 ? parts[2] : ""),
            known == objects_.end() ? nullptr : known->second};
  }

  // There is no metrics API before the first `usage` step. Then each running container uses what the last one said.
  std::optional<http::Response> serve_metrics(const http::Request& request) const {
    if (!request.target.contains("metrics.k8s.io/")) return std::nullopt;
    if (!request.target.starts_with("/apis/metrics")) return http::Response(404, "text/plain", "404 page not found");
    if (usage_.is_null()) return std::nullopt;
    json list = json::object();
    for (const auto& [key, object] : objects_) {
      if (!key.starts_with("Pod/")) continue;
      const auto pod = *object->view<api::Pod>();
      if (pod->status.phase != "Running") continue;
      json& sample = list["items"].emplace_back();
      sample["metadata"] = {{"name", pod->metadata.name}, {"namespace", pod->metadata.namespace_}};
      for (const auto& container : pod->spec.containers)
        sample["containers"].push_back({{"name", container.name}, {"usage", usage_}});
    }
    return http::Response(200, "application/json", list.dump());
  }

  awaitable<void> watch_all() {
    auto kinds = co_await discover(world_.admin, 0);
    kinds_ = kinds.value();
    for (auto plural : split(kRecordedKinds, ' ')) world_.tasks.spawn("watch", watch(kind_called(plural)));
  }

  awaitable<void> watch(ServedKind kind) {
    auto stream = co_await world_.admin.watch(kind.resource(), client::ListOptions());
    while (stream) {
      auto event = co_await stream->next();
      if (!event || !*event) break;
      if ((*event)->type != api::WatchEvent::Type::kBookmark) on_event(kind.kind, **event);
    }
  }

  void on_event(const std::string& kind, const api::WatchEvent& event) {
    bool is_gone = event.type == api::WatchEvent::Type::kDeleted;
    auto view = *event.object->view<api::AnyObject>();
    const auto& metadata = view->metadata;
    if (kind == "Pod") kubelets_.on_pod(*event.object->view<api::Pod>(), is_gone);
    if (kind == "Node") kubelets_.on_node(metadata, is_gone);
    bool is_inside = metadata.namespace_ == kRunNamespace;
    bool is_of_node =
        kind == "Node" || (kind == "Event" && event.object->document()["involvedObject"]["kind"] == "Node");
    if (!is_inside && !metadata.name.starts_with(kRunNamespace) && !(is_of_node && has_own_nodes_)) return;
    std::string key = kind + "/" + metadata.name;
    bool is_new = objects_.insert_or_assign(key, event.object).second;
    if (kind == "Event") return;
    if (is_inside) last_change_ = world_.now();
    if (is_new) names_.learn(kind, metadata);
    if (is_gone) objects_.erase(key);
    if (is_new || is_gone) outcome_.order.push_back((is_gone ? "gone " : "new ") + names_.stable(key));
  }

  Answer send(const std::string& method, const std::string& path, const json& body, const std::string& type = "json") {
    std::string text = names_.real(body.dump());
    for (auto at = text.find("{uid:"); at != text.npos; at = text.find("{uid:")) {
      auto length = text.find('}', at) - at;
      auto owner = target(text.substr(at + 5, length - 5)).object;
      text.replace(at, length + 1, owner ? owner->document()["metadata"].value("uid", "") : "?");
    }
    return world_.try_run(user_.raw(method, path, "application/" + type, text, 0));
  }

  Answer create(const json& object) { return send("POST", target(object.value("kind", "") + "/").path, object); }

  Answer act(const json& step) {
    if (step.contains("create")) return create_copies(step["create"].dump(), step.value("copies", 1));
    if (step.contains("node")) return create(recorded_node(step["node"]));
    if (step.contains("until")) return wait_until(step);
    if (step.contains("create-from")) return create_from(target(step["create-from"]).object->document());
    if (step.contains("approve")) return decide(step["approve"], "Approved");
    if (step.contains("deny")) return decide(step["deny"], "Denied");
    if (step.contains("patch")) {
      std::string type = step.value("as", "merge");
      return send("PATCH", target(step["patch"]).path, step["with"],
                  type + (type == "strategic" ? "-merge" : "") + "-patch+json");
    }
    if (step.contains("scale")) {
      return send("PATCH", target(step["scale"]).path + "/scale", {{"spec", {{"replicas", step["to"]}}}},
                  "merge-patch+json");
    }
    if (step.contains("delete")) {
      client::DeleteOptions options;
      options.propagation_policy = step.value("propagation", "");
      return send("DELETE", target(step["delete"]).path, json::parse(options.json()));
    }
    auto [path, object] = target(step.value("evict", step.value("end", step.value("ready", ""))));
    if (!object) return failure(404, "NotFound", "there is no such pod");
    auto pod = *object->view<api::Pod>();
    if (step.contains("end")) kubelets_.end_container(pod, step.value("exit", 0));
    if (step.contains("ready")) kubelets_.set_ready(pod, step["to"]);
    if (!step.contains("evict")) return "";
    return send("POST", path + "/eviction",
                {{"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", {{"name", pod->metadata.name}}}});
  }

  Answer create_copies(const std::string& object, int copies) {
    Answer answer;
    for (int i = 0; i < copies; ++i) {
      std::string copy = object;
      replace_everywhere(copy, "{i}", std::to_string(i));
      answer = create(json::parse(copy));
    }
    return answer;
  }

  Answer create_from(const json& cron_job) {
    json job = json::parse(R"({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "by-hand",
      "annotations": {"cronjob.kubernetes.io/instantiate": "manual"},
      "ownerReferences": [{"apiVersion": "batch/v1", "kind": "CronJob", "controller": true}]}})");
    for (const char* key : {"name", "uid"}) job["metadata"]["ownerReferences"][0][key] = cron_job["metadata"][key];
    job["spec"] = cron_job["spec"]["jobTemplate"]["spec"];
    return create(job);
  }

  Answer decide(const std::string& name, const char* decision) {
    auto [path, object] = target("certificatesigningrequests/" + name + "/approval");
    json request = json::parse(object->text());
    request["status"]["conditions"].push_back(
        {{"type", decision}, {"status", "True"}, {"reason", "ByHand"}, {"message", "by hand"}});
    return send("PUT", path, request);
  }

  Answer wait_until(const json& step) {
    auto is_reached = [&] {
      auto object = target(step["until"]).object;
      if (!step.contains("has")) return !object;
      for (const auto& [path, wanted] : step["has"].items()) {
        if (!object || value_at_path(object->document(), path) != wanted) return false;
      }
      return true;
    };
    world_.run_until(step.value("for", 60) * 1s, is_reached);
    return is_reached() ? Answer() : failure(504, "Timeout", "it never happened");
  }

  const bool has_own_nodes_;
  HubWorld world_;
  scheduler::Scheduler scheduler_{world_.env.child("scheduler"), world_.direct};
  ScriptedKubelets kubelets_{world_};
  // Certificate requests show who did the steps.
  http::DirectTransport as_recorded_user_{world_.env.child("user"),
                                          [this](http::Request request) {
                                            request.headers.add("Impersonate-Uid", "admin-uid");
                                            return world_.hub.handle(std::move(request));
                                          },
                                          HubWorld::admin_peer(), 100us};
  client::ApiClient user_{as_recorded_user_, {"test", "admin", {"system:masters"}}};
  ServedKinds kinds_;
  StableNames names_;
  std::map<std::string, api::ObjectPtr> objects_;  // by "Kind/real name"
  json usage_;
  Duration last_change_{};
  RunOutcome outcome_;
};

}  // namespace

RunOutcome repeat_recording(const json& recording) {
  RecordedRun run(recording);
  for (const auto& step : recording["steps"]) run.play(step);
  return run.finish();
}

}  // namespace kubeloop::controller_manager
