// Makes the root cause of a pod without a node from its scheduler's verdict. Declared in causes.hpp.
#include <array>

#include "clusters/flow/reason_words.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator::diagnosis {
namespace {

struct SchedulerRefusal {
  std::string_view message;  // a part of the verdict
  std::string_view rules;    // of the reasons that our scheduler records for it
  Rule finding;
  const char *text, *remedy;
  const char* field;  // in the pod's spec, where there is no such reason
};
constexpr const char* kTerms = "requiredDuringSchedulingIgnoredDuringExecution";
// A scheduler names the first filter that refuses each node, so the latest filter is about the best nodes.
constexpr auto kSchedulerRefusals = std::to_array<SchedulerRefusal>({
    {"device binding ", "", Rule::kUnschedulable,
     "the driver has not reported the binding conditions of its devices as met",
     "check the driver and status.devices of the pod's ResourceClaims; kubeloop has no driver that sets them", ""},
    {"pod affinity rules", "pod-affinity", Rule::kUnschedulable, "no node is near a pod that its pod affinity selects",
     "correct the labelSelector or the topologyKey", "/affinity/podAffinity"},
    {"anti-affinity rules", "pod-anti-affinity", Rule::kPodConflict,
     "a pod anti-affinity keeps it off every suitable node",
     "make the rule preferred instead of required, run fewer pods, or add nodes", "/affinity/podAntiAffinity"},
    {"missing required label", "spread", Rule::kUnschedulable, "no suitable node has the label of its topologyKey",
     "correct the constraint, or use ScheduleAnyway", "/topologySpreadConstraints"},
    {"topology spread constraints", "spread", Rule::kPodConflict, "every suitable node would exceed its maxSkew",
     "correct the constraint, use ScheduleAnyway, or add nodes", "/topologySpreadConstraints"},
    {"ReadWriteOncePod", "exclusive-claim", Rule::kPodConflict, "another pod uses its volume",
     "give each pod its own PVC, or change the access mode", "/volumes"},
    {"olume", "volume-affinity volume-zone allowed-topologies no-volume-for-claim", Rule::kUnschedulable,
     "no suitable node can use its volumes", "check the node affinity and the access modes of their PVs", "/volumes"},
    {"claim", "", Rule::kInsufficientResources, "no node can give it its devices",
     "request fewer, or check its ResourceClaims, the ResourceSlices and the DeviceClasses", "/resourceClaims"},
    {"Insufficient ", "lacks-resource", Rule::kInsufficientResources, "no suitable node has room for it",
     "request less, or add nodes", ""},
    {"Too many pods", "pod-limit", Rule::kInsufficientResources, "every suitable node has its maximum of pods",
     "run fewer pods, or add nodes", ""},
    {"free ports", "host-port host-network-port", Rule::kPodConflict, "every suitable node has a pod with its port",
     "use a Service instead, or run fewer pods", ""},
    {"required features", "", Rule::kUnschedulable,
     "no suitable node declares a feature that it needs (status.declaredFeatures)",
     "upgrade the kubelets, or do without that feature", ""},
    {"scheduling gates", "", Rule::kUnschedulable, "it has a scheduling gate", "remove the gate", "/schedulingGates"},
    {"node affinity/selector", "node-selector node-affinity", Rule::kUnschedulable, "no usable node matches",
     "correct it, or label a node", "/nodeSelector"},
    {"taint", "untolerated-taint", Rule::kUnschedulable, "every suitable node has a taint",
     "add a toleration, or remove the taint", "/tolerations"},
    {"", "", Rule::kUnschedulable, "no node can run it", "add nodes", ""},
});

// The first reason of the scheduler's last attempt that has one of these rules; null if there is none.
nlohmann::json ground_of_attempt(const PodCase& at, std::string_view rules) {
  for (const auto& attempt : at.evidence.reasons(at.pod, "waits")) {
    for (Part link = Part(attempt)["why"]; link; link = link["and"]) {
      if (rules.empty() || std::ranges::count(split(rules, ' '), link["rule"].text()) == 0) continue;
      nlohmann::json ground = *link;
      ground.erase("and");
      return ground;
    }
  }
  return nullptr;
}

// The taints and the cordon of a node that is out of order are no mistake of the pod.
Finding unavailable_node_cause(const PodCase& at, const std::string& verdict) {
  if (!verdict.contains("taint") && !verdict.contains("unschedulable")) return std::nullopt;
  if (verdict.contains("node affinity/selector") && at.spec["affinity"]["nodeAffinity"][kTerms]) return std::nullopt;
  for (const Part& node : at.evidence.list("nodes", "")) {
    if (auto cause = has_labels(node, at.spec["nodeSelector"]) ? node_cause(node) : std::nullopt)
      return RootCause{cause->rule, cause->text, cause->remedy, cause->fields};
  }
  return std::nullopt;
}

// A requirement, a constraint or a toleration refuses as a whole.
FaultyField whole_term(FaultyField field) {
  const auto steps = split(field.pointer, '/');
  for (std::size_t i = steps.size() - 1; i-- > 0;) {
    if (!parse_number<std::size_t>(steps[i])) continue;
    field.pointer.resize(static_cast<std::size_t>(steps[i].data() - field.pointer.data()) + steps[i].size());
    break;
  }
  return field;
}

RootCause verdict_cause(const PodCase& at, const std::string& verdict) {
  const auto is_said = [&verdict](const SchedulerRefusal& one) { return verdict.contains(one.message); };
  const auto* const row = &*std::ranges::find_if(kSchedulerRefusals, is_said);
  const bool is_about_nodes = row->message.empty() || row->message == "taint" || row->message.starts_with("node ");
  if (auto cause = is_about_nodes ? unavailable_node_cause(at, verdict) : std::nullopt) return *cause;
  RootCause cause{row->finding, row->text, row->remedy};
  const nlohmann::json ground = ground_of_attempt(at, row->rules);
  if (Part(ground)["resource"] && !Part(ground)["used"]) cause.remedy = "request less, or use larger nodes";
  if (cause.remedy.ends_with("nodes") || cause.remedy.ends_with("a node")) cause.remedy += kOwnNodes;
  if (!ground.is_null()) cause.text += ": " + reason_in_words(ground);
  cause.fields = deciding_fields(at.evidence, ground, at.pod, at.spec);
  if (row->message == "Insufficient ") {  // the amount may be written elsewhere than the pod has it
    const std::string resource = ground.is_null() ? std::string(trim(text_after(verdict, "Insufficient ", ", "), "."))
                                                  : Part(ground)["resource"].text();
    cause.fields = {amount_field(at, "requests", resource)};
  }
  if (const Part coarse = at.spec.below(row->field); *row->field != 0 && (coarse || !cause.fields.empty()))
    cause.fields = {cause.fields.empty() ? FaultyField(coarse) : whole_term(cause.fields.front())};
  const bool is_crowded = Part(ground)["used"] || row->message == "Too many pods";
  if (const Part replicas = at.spec.object()["spec"]["replicas"]; is_crowded && replicas.number() > 1)
    cause.fields.push_back(replicas);
  if (cause.fields.empty()) cause.fields = {at.spec};
  cause.remedy = label_remedy(at, cause.fields.front(), cause.remedy);
  return cause;
}

// `verdict` is empty if no scheduler has rejected the pod.
RootCause scheduler_cause(const PodCase& at, const std::string& verdict) {
  if (!verdict.empty()) return reached_by("the scheduler says: " + verdict, verdict_cause(at, verdict));
  if (const std::string waiting = at.evidence.event(at.pod, "BindingConditionsPending"); !waiting.empty())
    return reached_by("the scheduler says: " + waiting, verdict_cause(at, "device binding "));
  const Part scheduler = at.spec["schedulerName"];
  if (scheduler.text() == "default-scheduler")
    return {Rule::kUnschedulable, "the scheduler has not tried it yet", "check that the scheduler runs"};
  return {Rule::kUnschedulable,
          "no scheduler named " + scheduler.text() + " has tried it",
          "remove the field, or run that scheduler",
          {scheduler}};
}

}  // namespace

std::string label_remedy(const PodCase& at, const FaultyField& field, const std::string& otherwise) {
  if (!field.pointer.contains("/nodeSelector/")) return otherwise;
  const Part label = at.spec.object().below(field.pointer);
  std::vector<std::string> values;
  for (const Part& node : at.evidence.list("nodes", ""))
    values.push_back(node["metadata"]["labels"][label.key()].text());
  std::erase(values, label.text());
  return choice_remedy(label.text(), values, std::string("label a node") + kOwnNodes);
}

RootCause placement_cause(const PodCase& at) {
  if (at.pod["spec"]["schedulingGates"].find("name", "kueue.x-k8s.io/admission"))
    return kueue_cause(at.evidence, at.pod);
  if (at.pod["spec"]["schedulingGates"]) return verdict_cause(at, "scheduling gates");
  if (auto cause = volume_cause(at)) return *cause;
  const std::string& message = at.pod["status"]["conditions"].find("type", "PodScheduled")["message"].text();
  const std::string verdict = message.substr(0, std::min(message.find(" preemption:"), message.find(" no new claims")));
  const auto group = pod_group_report(at.evidence, at.pod);
  if (!group) return scheduler_cause(at, verdict);
  const bool is_by_filters = verdict.contains("node(s)") || verdict.contains("Insufficient ");
  if (group->reason.empty() && (verdict.empty() || is_by_filters))
    return reached_by(group->state, scheduler_cause(at, verdict));
  RootCause cause{Rule::kUnschedulable, "its group cannot start: " + (group->reason.empty() ? verdict : group->reason),
                  "wait for other jobs to finish, or check the group's minMember, its requests and its queue"};
  if (!verdict.empty() && !cause.text.contains(verdict)) cause = reached_by("the scheduler says: " + verdict, cause);
  return reached_by(group->state, cause);
}

}  // namespace kubeloop::simulator::diagnosis
