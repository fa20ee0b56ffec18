// Follows a workload to the pod that shows what is wrong, or to the refusal of its pods. Declared in causes.hpp.
#include "clusters/flow/reason_words.hpp"
#include "kubelet-sim/runtime/unsimulated.hpp"
#include "libs/api/time.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scenario-runner/diagnosis/guesses.hpp"
#include "scenario-runner/diagnosis/volumes.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator::diagnosis {
namespace {

std::string workload_plural(const Part& object) {
  return to_lower(object.kind()) + "s";
}

// What makes the current pods: the newest ReplicaSet of a Deployment, the last Job of a CronJob, or the workload.
Part maker_of(Evidence& evidence, const Part& workload) {
  if (workload.kind() != "Deployment" && workload.kind() != "CronJob") return workload;
  const auto rank = [&](const Part& one) {
    const auto revision =
        leading_number<std::int64_t>(one["metadata"]["annotations"]["deployment.kubernetes.io/revision"].text());
    const std::string& created = one["metadata"]["creationTimestamp"].text();
    // A Job that has only just begun tells nothing.
    const bool is_telling = one["status"]["conditions"] || created < api::format_time(evidence.now() - 30s);
    return std::tuple(revision, is_telling, created);
  };
  const auto made = evidence.owned_by(workload, workload.kind() == "CronJob" ? "jobs" : "replicasets");
  return made.empty() ? Part() : std::ranges::max(made, {}, rank);
}

bool was_ended_by_kubelet(const Part& pod) {
  return pod["status"]["phase"].text() == "Failed" && pod["status"]["reason"];
}

struct RestartingState {
  std::string state, with_restarts;  // "keeps crashing", "keeps crashing (2 restarts, CrashLoopBackOff)"
};

RestartingState restarting_state(const Part& pod) {
  std::int64_t restarts = 0;
  bool is_crashing = false, is_backing_off = false;
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Part& status : pod["status"][list].items()) {
      const std::int64_t count = status["restartCount"].number();
      restarts += count;
      if (count > 0 && status["state"]["terminated"]["exitCode"].number() != 0) is_crashing = true;
      if (status["state"]["waiting"]["reason"].text() == "CrashLoopBackOff") is_backing_off = true;
    }
  }
  const std::string& phase = pod["status"]["phase"].text();
  const bool is_over = pod["metadata"]["deletionTimestamp"] || phase == "Failed" || phase == "Succeeded";
  const std::string state =
      (is_crashing || is_backing_off) && !is_over ? "keeps crashing" : workload_state("pods", *pod).text;
  if (restarts == 0) return {state, state};
  return {state, fmt::format("{} ({} restart{}{})", state, restarts, restarts == 1 ? "" : "s",
                             is_backing_off ? ", CrashLoopBackOff" : "")};
}

void add_annotation_warnings(const Part& workload, ObjectDiagnosis& out) {
  const Part pod = template_of(workload);
  std::vector<std::string> containers;
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Part& container : pod["spec"][list].items()) containers.push_back(container["name"].text());
  }
  for (const Part& annotation : pod["metadata"]["annotations"].items()) {
    if (const auto mistake = kubelet_sim::annotation_mistake(annotation.key(), annotation.text(), containers))
      out.causes.push_back(as_warning({Rule::kInvalidAnnotation, mistake->problem, mistake->remedy, {annotation}}));
  }
  if (workload.kind() == "Pod") return;
  for (const Part& annotation : workload["metadata"]["annotations"].items()) {
    if (!kubelet_sim::is_behaviour_annotation(annotation.key())) continue;
    out.causes.push_back(as_warning({Rule::kInvalidAnnotation,
                                     "the annotation " + annotation.key() + " is ignored: it applies only to pods",
                                     "move it to the pod template",
                                     {annotation}}));
  }
}

// What keeps no pod from being Ready here, but looks like a mistake.
void add_doubts(Evidence& evidence, const Part& spec, ObjectDiagnosis& out) {
  if (auto missing = missing_object(evidence, "services", spec.object()["spec"]["serviceName"]))
    out.causes.push_back(as_warning(reached_by("its pods get no DNS names", *missing)));
  for (const Part& secret : spec["imagePullSecrets"].items()) {
    if (auto missing = missing_object(evidence, "secrets", secret["name"])) out.causes.push_back(as_warning(*missing));
  }
}

// A pod whose trouble has a field comes before one that is only starting or stopping.
Finding worst_pod_cause(Evidence& evidence, const Part& spec, const std::vector<Part>& pods, bool is_complete) {
  Finding worst;
  for (const Part& pod : pods) {
    // An eviction for which the pod itself is to blame will happen again.
    const bool recurs =
        was_ended_by_kubelet(pod) && !has_condition(*pod, "DisruptionTarget") && !spec.kind().ends_with("Job");
    const bool is_replaced =
        pod["metadata"]["deletionTimestamp"] || (pod["status"]["phase"].text() == "Failed" && !recurs);
    auto cause = is_complete && is_replaced ? std::nullopt : pod_cause({evidence, spec, pod});
    if (!cause || (worst && cause->fields.empty())) continue;
    if (spec.kind() == "StatefulSet" && !cause->fields.empty() && cause->fields.front().kind == "Pod")
      cause->remedy =
          "its template differs now, but a StatefulSet does not replace a pod that is not Ready: kubectl "
          "delete pod " +
          pod.name();
    worst = spec.kind() == "Pod"
                ? *cause
                : reached_by(fmt::format("the pod {} {}", pod.name(), restarting_state(pod).with_restarts), *cause);
    if (!worst->fields.empty()) break;
  }
  return worst;
}

// For a workload that is not complete although none of its pods is to blame.
RootCause shortfall_cause(Evidence& evidence, const Part& workload, const Part& maker) {
  const Part spec = template_of(workload)["spec"], conditions = maker["status"]["conditions"];
  const Part job = (workload.kind() == "CronJob" ? workload["spec"]["jobTemplate"] : workload)["spec"];
  if (maker && is_queued_job(workload_plural(maker), *maker)) return kueue_cause(evidence, maker);
  if (auto cause = workload.kind() == "Deployment" ? decided_cause(evidence, workload, workload["spec"]) : std::nullopt)
    return *cause;
  if (auto missing = missing_object(evidence, "nodes", spec["nodeName"])) return *missing;
  if (const Part failed = conditions.find("type", "Failed")) {
    if (failed["reason"].text() == "DeadlineExceeded")
      return {Rule::kJobFailed, failed["message"].text(), "give it more time", {job["activeDeadlineSeconds"]}};
    const Part container = spec["containers"]["0"];
    return {Rule::kJobFailed,
            failed["message"].text(),
            "correct the command; restartPolicy Never keeps the failed pods and their logs",
            {container[container["args"] ? "args" : "command"]}};
  }
  if (auto cause = maker.kind() == "Job" ? decided_cause(evidence, maker, job) : std::nullopt) return *cause;
  if (maker["status"]["active"].number() > 0)
    return as_warning({Rule::kUnfinished,
                       "its pods still run",
                       "if they should have finished, check their commands and sidecars",
                       {spec["containers"]}});
  std::string refusal = conditions.find("type", "ReplicaFailure")["message"].text();
  if (refusal.empty() && maker.kind() != "ReplicaSet")
    refusal = evidence.event(maker ? maker : workload, maker ? "FailedCreate" : "ReplicaSetCreateError");
  if (!refusal.empty())
    return reached_by("the API server rejects the objects that its controller creates",
                      pod_refusal_cause({evidence, spec}, refusal));
  if (auto cause = maker ? decided_cause(evidence, maker, workload["spec"]) : std::nullopt) return *cause;
  return {Rule::kUnfinished, "its controller has not finished yet", "wait, and check that the controller manager runs"};
}

}  // namespace

PodCase case_of(Evidence& evidence, const Part& pod) {
  Part top = pod;
  for (int level = 0; level < 2; ++level) {
    const Part owner = top["metadata"]["ownerReferences"].find("controller", "true");
    const std::string plural = to_lower(owner["kind"].text()) + "s";
    const Part found = is_workload_resource(plural) ? evidence.find(plural, pod.space(), owner["name"].text()) : Part();
    if (found && maker_of(evidence, found).uid() == (level == 0 ? found : top).uid()) top = found;
  }
  return {evidence, template_of(top)["spec"], pod};
}

void diagnose_workload(Evidence& evidence, const Part& workload, ObjectDiagnosis& out) {
  const bool is_pod = workload.kind() == "Pod";
  const Part maker = maker_of(evidence, workload), spec = template_of(workload)["spec"];
  WorkloadState state = workload_state(workload_plural(workload), *workload);
  if (workload.kind() == "CronJob" && maker) {
    const WorkloadState job = workload_state("jobs", *maker);
    state = {state.text + "; its last Job " + job.text, job.is_complete};
  }
  const RestartingState shown = is_pod ? restarting_state(workload) : RestartingState{state.text, state.text};
  out.state = shown.with_restarts;
  out.progress = shown.state;
  std::vector<Part> pods;
  if (maker) pods = is_pod ? std::vector{workload} : evidence.owned_by(maker, "pods");
  out.has_run = !pods.empty() || maker["status"]["succeeded"].number() > 0;
  Finding cause =
      is_pod ? pod_cause(case_of(evidence, workload)) : worst_pod_cause(evidence, spec, pods, state.is_complete);
  if (!evidence.is_complete() && pods.empty()) return;
  if (!pods.empty())
    add_guesses(evidence, std::ranges::max(pods, {}, [](const Part& one) { return one["spec"]["nodeName"].text(); }),
                out);
  constexpr std::int64_t kRunawayPods = 10;
  out.is_runaway =
      std::ranges::count_if(pods, was_ended_by_kubelet) > kRunawayPods + workload["spec"]["replicas"].number();
  const bool is_late = maker["status"]["conditions"].find("type", "Failed")["reason"].text() == "DeadlineExceeded";
  if ((!cause || is_late) && !state.is_complete && !is_pod) cause = shortfall_cause(evidence, workload, maker);
  if (cause && !is_pod) {
    cause = surge_cause(evidence, workload, maker, *cause);
    for (const auto& reason : evidence.reasons(workload.kind() == "CronJob" && maker ? maker : workload, "waits"))
      cause = reached_by(with_reason("it waits", reason), *cause);
  }
  if (!cause && workload.kind() == "DaemonSet" && pods.empty()) {
    cause = decided_cause(evidence, workload, workload["spec"])
                .value_or(RootCause{Rule::kUnschedulable, "it has no pod on any node", "add nodes", {spec}});
    if (!cause->fields.empty())
      cause->remedy = label_remedy({evidence, spec}, cause->fields.front(), cause->remedy + kOwnNodes);
    cause->is_warning = spec["nodeSelector"]["kubernetes.io/os"].text() == "windows";
  }
  if (cause) out.causes.push_back(*cause);
  if (auto never = workload.kind() == "CronJob" ? decided_cause(evidence, workload, workload["spec"]) : std::nullopt)
    out.causes.push_back(as_warning(*never));
  add_doubts(evidence, spec, out);
  add_annotation_warnings(workload, out);
  if (evidence.is_thorough()) add_volume_warnings(evidence, workload, pods, out);
  const auto placed = std::ranges::find_if(
      pods, [](const Part& pod) { return pod["status"]["podIP"] && !pod["metadata"]["deletionTimestamp"]; });
  if (!evidence.is_thorough() || placed == pods.end()) return;
  const PodCase sample{evidence, spec, *placed};
  if (out.is_ready()) add_probe_warnings(sample, out);
  add_job_sidecar_warnings(sample, out);
  add_connection_warnings(sample, out);
}

}  // namespace kubeloop::simulator::diagnosis
