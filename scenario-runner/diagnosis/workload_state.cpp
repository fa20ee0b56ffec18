// Reads the counts in the status of each kind of workload.
#include "scenario-runner/diagnosis/workload_state.hpp"

#include "scenario-runner/diagnosis/evidence.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

bool speaks_of_pods(const nlohmann::json& value) {
  for (const char* key : {"containers", "image", "imageName", "replicas", "instances", "chart", "chartRef",
                          "workloadRef", "sourceRef", "repoURL"}) {
    if (value.contains(key)) return true;
  }
  return value.is_structured() && std::any_of(value.begin(), value.end(), speaks_of_pods);
}

}  // namespace

bool is_workload_resource(std::string_view plural) {
  static const auto kPlurals =
      split("pods deployments replicasets replicationcontrollers statefulsets daemonsets jobs cronjobs", ' ');
  return std::ranges::count(kPlurals, plural) > 0;
}

bool may_make_pods(const nlohmann::json& object) {
  const std::string& version = api::text_at(object, "apiVersion");
  // These only describe pods, or deploy applications that are listed by themselves.
  const auto is_its_group = [&version](std::string_view group) { return version.contains(group); };
  const bool is_of_argo_cd = is_its_group("argoproj.io/") && api::text_at(object, "kind").starts_with("Application");
  return api::is_custom_group(api::group_of(version)) && !is_of_argo_cd &&
         std::ranges::none_of(split(".toolkit.fluxcd.io/ kyverno.io/ gatekeeper.sh/", ' '), is_its_group) &&
         speaks_of_pods(api::member_of(object, "spec"));
}

bool is_queued_job(std::string_view plural, const nlohmann::json& object) {
  const diagnosis::Part root(object);
  return plural == "jobs" && *root["spec"]["suspend"] == true && root["metadata"]["labels"][kQueueNameLabel] &&
         !has_condition(object, "Complete") && !has_condition(object, "Failed");
}

WorkloadState workload_state(std::string_view plural, const nlohmann::json& object) {
  const diagnosis::Part root(object), spec = root["spec"], status = root["status"];
  if (plural == "pods") {
    const std::string& phase = status["phase"].text();
    if (root["metadata"]["deletionTimestamp"]) return {"is Terminating"};
    if (has_condition(object, "Ready")) return {"is Running and Ready", true};
    return {phase == "Running" ? "is Running, but not Ready" : "is " + phase, phase == "Succeeded"};
  }
  if (is_queued_job(plural, object))
    return {"waits in the queue " + root["metadata"]["labels"][kQueueNameLabel].text()};
  if (*spec["suspend"] == true) return {"is suspended", true};
  if (plural == "cronjobs") return {"has the schedule " + spec["schedule"].text(), true};
  if (plural == "jobs") {
    if (has_condition(object, "Complete")) return {"is complete", true};
    if (has_condition(object, "Failed")) return {"has failed"};
    return {fmt::format("has {} of {} completions", status["succeeded"].number(), spec["completions"].number(1))};
  }
  const bool is_daemon = plural == "daemonsets";
  const auto wanted = is_daemon ? status["desiredNumberScheduled"].number() : spec["replicas"].number(1);
  const auto ready = status[is_daemon ? "numberReady" : "readyReplicas"].number();
  const auto available = status[is_daemon ? "numberAvailable" : "availableReplicas"].number();
  const auto all = status[is_daemon ? "currentNumberScheduled" : "replicas"].number();
  const auto updated =
      plural.starts_with("replica") ? all : status[is_daemon ? "updatedNumberScheduled" : "updatedReplicas"].number();
  const auto strategy = spec["updateStrategy"];
  const auto may_stay_old =
      strategy["type"].text() == "OnDelete" ? all : strategy["rollingUpdate"]["partition"].number();
  std::string text = fmt::format("has {} of {} pod{} ready", ready, wanted, wanted == 1 ? "" : "s");
  if (const auto old = all - updated; old > 0) {
    text = fmt::format("has {} of {} pod{} updated and {} old pod{} ({} of these {} ready)", updated, wanted,
                       wanted == 1 ? "" : "s", old, old == 1 ? "" : "s", ready, all);
  }
  const bool is_seen = status["observedGeneration"].number() >= root["metadata"]["generation"].number();
  return {text, is_seen && available >= wanted && all <= wanted && all - updated <= may_stay_old};
}

}  // namespace kubeloop::simulator
