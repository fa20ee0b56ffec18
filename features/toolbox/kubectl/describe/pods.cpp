// Describes pods, and the pod templates of workloads.
#include "features/toolbox/kubectl/describe/describers.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

void add_tolerations(Page& page, std::string_view title, const Json& spec) {
  Words lines;
  for (const Json& one : sorted_by(page, "{key}", json_at(spec, "tolerations"))) {
    std::string line = text_at(one, "key") + page.filled("?={value}", one) + page.filled("?:{effect}", one);
    if (text_at(one, "operator") == "Exists" && text_at(one, "value").empty())
      line += line.empty() ? "op=Exists" : " op=Exists";
    lines.push_back(line + page.filled("? for {tolerationSeconds}s", one));
  }
  page.add_column(title, lines);
}

void add_spread_constraints(Page& page, std::string_view title, const Json& spec) {
  Words lines;
  for (const Json& one : sorted_by(page, "{topologyKey}", json_at(spec, "topologySpreadConstraints"))) {
    lines.push_back(page.filled("{topologyKey}:{whenUnsatisfiable} when max skew {maxSkew} is exceeded", one));
    if (one.contains("labelSelector"))
      lines.back() += page.filled(" for selector {labelSelector:selector|<none>}", one);
  }
  if (!lines.empty()) page.add_column(title, lines);
}

void add_pod_status(Page& page, const Json& pod) {
  const std::string phase = text_at(pod, "status.phase");
  if (text_at(pod, "metadata.deletionTimestamp").empty() || phase == "Failed" || phase == "Succeeded") {
    page.add("Status:\t{status.phase}\n", pod);
  } else {
    page.add(
        "Status:\tTerminating (lasts {metadata.deletionTimestamp:age})\n"
        "Termination Grace Period:\t{metadata.deletionGracePeriodSeconds|0}s\n",
        pod);
  }
  page.add(
      "?Reason:\t{status.reason}\n"
      "?Message:\t{status.message}\n"
      "?SeccompProfile:\t{spec.securityContext.seccompProfile.type}\n"
      "?LocalhostProfile:\t{spec.securityContext.seccompProfile.localhostProfile}\n"
      "IP:\t{status.podIP}\n",
      pod);
  if (json_at(pod, "status.podIPs").empty()) page.add_text("IPs:\t<none>\n");
  page.add_table("IPs:\n", "  IP:\t{ip}\n", json_at(pod, "status.podIPs"));
}

void add_pod_conditions(Page& page, const Json& pod) {
  const Json& conditions = json_at(pod, "status.conditions");
  if (!json_at(pod, "spec.readinessGates").empty()) page.add_text("Readiness Gates:\n  Type\tStatus\n");
  for (const Json& gate : json_at(pod, "spec.readinessGates")) {
    page.add("  {conditionType} \t", gate);
    page.add("{status|<none>} \n", element_with(conditions, "type", text_at(gate, "conditionType")));
  }
  page.add_table("Conditions:\n  Type\tStatus\n", "  {type} \t{status} \n", conditions);
}

}  // namespace

void add_pod(Page& page, const Json& pod) {
  const Json &spec = json_at(pod, "spec"), &status = json_at(pod, "status");
  page.add(kNameLines, pod);
  page.add(
      "?Priority:\t{priority}\n"
      "?Priority Class Name:\t{priorityClassName}\n"
      "?Runtime Class Name:\t{runtimeClassName}\n"
      "?Service Account:\t{serviceAccountName}\n",
      spec);
  page.add(spec.contains("nodeName") ? "Node:\t{spec.nodeName}/{status.hostIP}\n" : "Node:\t<none>\n", pod);
  page.add("?Start Time:\t{startTime:date}\n", status);
  page.add(kLabelLines, pod);
  add_pod_status(page, pod);
  page.add_controller(pod);
  page.add("?NominatedNodeName:\t{nominatedNodeName}\n", status);
  if (spec.contains("resources")) page.add_text("Resources:\n");
  page.add_map("  Limits:\n", "    ", json_at(spec, "resources.limits"));
  page.add_map("  Requests:\n", "    ", json_at(spec, "resources.requests"));
  add_containers(page, "Init Containers", json_at(spec, "initContainers"), json_at(status, "initContainerStatuses"),
                 pod);
  add_containers(page, "Containers", json_at(spec, "containers"), json_at(status, "containerStatuses"), pod);
  add_containers(page, "Ephemeral Containers", json_at(spec, "ephemeralContainers"),
                 json_at(status, "ephemeralContainerStatuses"), pod);
  add_pod_conditions(page, pod);
  add_pod_volumes(page, json_at(spec, "volumes"), false);
  page.add("QoS Class:\t{status.qosClass}\nNode-Selectors:\t{spec.nodeSelector:labels|<none>}\n", pod);
  add_tolerations(page, "Tolerations", spec);
  add_spread_constraints(page, "Topology Spread Constraints", spec);
}

void add_pod_template(Page& page, const Json& pod) {
  const Json& spec = json_at(pod, "spec");
  page.add(
      "Pod Template:\n"
      "  Labels:\t{metadata.labels:labels|<none>}\n"
      "?  Annotations:\t{metadata.annotations:annotations|<none>}\n"
      "?  Service Account:\t{spec.serviceAccountName}\n",
      pod);
  add_containers(page, "  Init Containers", json_at(spec, "initContainers"), Json(), Json());
  add_containers(page, "  Containers", json_at(spec, "containers"), Json(), Json());
  add_pod_volumes(page, json_at(spec, "volumes"), true);
  add_spread_constraints(page, "  Topology Spread Constraints", spec);
  page.add("?  Priority Class Name:\t{priorityClassName}\n  Node-Selectors:\t{nodeSelector:labels|<none>}\n", spec);
  add_tolerations(page, "  Tolerations", spec);
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
