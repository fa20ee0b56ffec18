// Describes a node, with the resources that its pods request.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/api/quota/amounts.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

using api::Amounts;

Amounts amounts_in(const Json& resources) {
  return resources.is_object() ? api::read_amounts(resources.get<api::StringMap>()) : Amounts();
}

std::set<std::string> roles_of(const Json& node) {
  constexpr std::string_view kPrefix = "node-role.kubernetes.io/";
  std::set<std::string> roles;
  for (const auto& [key, value] : json_at(node, "metadata.labels").items()) {
    if (key.starts_with(kPrefix)) roles.insert(key.substr(kPrefix.size()));
    if (key == "kubernetes.io/role") roles.insert(value.get<std::string>());
  }
  roles.erase("");
  return roles;
}

void add_taints(Page& page, const Json& node) {
  Words lines;
  for (const Json& taint : sorted_by(page, "{effect},{key}", json_at(node, "spec.taints")))
    lines.push_back(text_at(taint, "key") + page.filled("?={value}", taint) + page.filled(":{effect}", taint));
  page.add_column("Taints", lines);
}

void add_lease(Page& page, const Json& node) {
  const std::string path = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";
  Json spec;
  const auto refusal =
      refusal_of([&] { spec = json_at(page.get(path + http::url_encode(text_at(node, "metadata.name"))), "spec"); });
  if (refusal) return page.add_text(fmt::format("Lease:\tFailed to get lease: {}\n", refusal->message));
  page.add("Lease:\n  HolderIdentity:\t{holderIdentity|<unset>}\n", spec);
  page.add(spec.contains("acquireTime") ? "  AcquireTime:\t{acquireTime:date}\n" : "  AcquireTime:\t<unset>\n", spec);
  page.add(spec.contains("renewTime") ? "  RenewTime:\t{renewTime:date}\n" : "  RenewTime:\t<unset>\n", spec);
}

struct RequestsAndLimits {
  Amounts requests, limits;

  // "100m (5%)\t0 (0%)"
  std::string cells(const std::string& resource, Amounts& allocatable) {
    const auto with_share = [&](const api::Quantity& amount) {
      const auto all = static_cast<double>(allocatable[resource].nano());
      const double share = all == 0 ? 0 : static_cast<double>(amount.nano()) / all * 100;
      return fmt::format("{} ({:.0f}%)", amount.text(), std::trunc(share));
    };
    return with_share(requests[resource]) + "\t" + with_share(limits[resource]);
  }
};

// As kubectl counts them: without the pod's own spec.resources, and during a resize with the larger requests.
RequestsAndLimits resources_of(const Json& pod) {
  const auto spec = api::view_of<api::PodSpec>(json_at(pod, "spec"));
  const bool is_infeasible =
      text_at(element_with(json_at(pod, "status.conditions"), "type", "PodResizePending"), "reason") == "Infeasible";
  const auto requests_of = [&](const api::Container& container) {
    const Json& status = element_with(json_at(pod, "status.containerStatuses"), "name", std::string(container.name));
    Amounts requests = amounts_in(json_at(status, "resources.requests"));
    if (status.contains("resources")) api::raise_amounts(requests, amounts_in(json_at(status, "allocatedResources")));
    if (!is_infeasible || !status.contains("resources")) {
      Amounts wanted = api::read_amounts(container.resources.requests);
      api::raise_amounts(wanted, requests);
      return wanted;
    }
    return requests;
  };
  const auto limits_of = [](const api::Container& one) { return api::read_amounts(one.resources.limits); };
  RequestsAndLimits sum{api::sum_over_containers(spec, requests_of), api::sum_over_containers(spec, limits_of)};
  for (const auto& [name, amount] : api::read_amounts(spec.overhead)) {
    sum.requests[name] += amount;
    if (!sum.limits[name].is_zero()) sum.limits[name] += amount;
  }
  return sum;
}

void add_allocation(Page& page, const Json& node, const Json& pods) {
  Amounts allocatable = amounts_in(json_at(node, "status.allocatable"));
  if (allocatable.empty()) allocatable = amounts_in(json_at(node, "status.capacity"));
  page.add_text(
      fmt::format("Non-terminated Pods:\t({} in total)\n"
                  "  Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge\n"
                  "  ---------\t----\t\t------------\t----------\t---------------\t-------------\t---\n",
                  pods.size()));
  RequestsAndLimits total;
  for (const Json& pod : pods) {
    auto own = resources_of(pod);
    api::add_amounts(total.requests, own.requests);
    api::add_amounts(total.limits, own.limits);
    page.add("  {metadata.namespace}\t{metadata.name}\t\t", pod);
    page.add_text(own.cells("cpu", allocatable) + "\t" + own.cells("memory", allocatable));
    page.add("\t{metadata.creationTimestamp:age}\n", pod);
  }
  page.add_text(
      "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)\n"
      "  Resource\tRequests\tLimits\n  --------\t--------\t------\n");
  Words standard = {"cpu", "memory", "ephemeral-storage"}, extended;
  for (const auto& [name, amount] : allocatable) {
    if (name == "pods" || std::ranges::count(standard, name) > 0) continue;
    Words& names = name.starts_with("hugepages-") ? standard : extended;
    names.push_back(name);
  }
  for (const auto& name : standard) page.add_text(fmt::format("  {}\t{}\n", name, total.cells(name, allocatable)));
  for (const auto& name : extended)
    page.add_text(fmt::format("  {}\t{}\t{}\n", name, total.requests[name].text(), total.limits[name].text()));
}

void add_pods_of_node(Page& page, const Json& node) {
  const std::string query =
      page.filled("fieldSelector=spec.nodeName={metadata.name},status.phase!=Succeeded,status.phase!=Failed", node);
  Json pods;
  const auto refusal = refusal_of([&] { pods = page.list("/api/v1/pods", query); });
  if (!refusal) return add_allocation(page, node, pods);
  if (refusal->code != 403) throw Refusal(*refusal);
  page.add_text("Pods:\tnot authorized\n");
}

}  // namespace

void add_node(Page& page, const Json& node) {
  const Json& status = json_at(node, "status");
  page.add(kNameLines, node);
  page.add("Roles:\t{:commas|<none>}\n", roles_of(node));
  page.add(kLabelLines, node);
  page.add(kCreationLine, node);
  add_taints(page, node);
  page.add("Unschedulable:\t{spec.unschedulable|false}\n", node);
  add_lease(page, node);
  page.add_table(
      "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n"
      "  ----\t------\t-----------------\t------------------\t------\t-------\n",
      "  {type} \t{status} \t{lastHeartbeatTime:date} \t{lastTransitionTime:date} \t{reason} \t{message}\n",
      json_at(status, "conditions"));
  page.add_text("Addresses:\n");
  page.add_table("", "  {type}:\t{address}\n", json_at(status, "addresses"));
  page.add_map("Capacity:\n", "  ", json_at(status, "capacity"));
  page.add_map("Allocatable:\n", "  ", json_at(status, "allocatable"));
  page.add(
      "System Info:\n"
      "  Machine ID:\t{machineID}\n"
      "  System UUID:\t{systemUUID}\n"
      "  Boot ID:\t{bootID}\n"
      "  Kernel Version:\t{kernelVersion}\n"
      "  OS Image:\t{osImage}\n"
      "  Operating System:\t{operatingSystem}\n"
      "  Architecture:\t{architecture}\n"
      "  Container Runtime Version:\t{containerRuntimeVersion}\n"
      "  Kubelet Version:\t{kubeletVersion}\n"
      "  Kube-Proxy Version:\t{kubeProxyVersion}\n",
      json_at(status, "nodeInfo"));
  page.add("?PodCIDR:\t{podCIDR}\n?PodCIDRs:\t{podCIDRs:commas}\n?ProviderID:\t{providerID}\n", json_at(node, "spec"));
  add_pods_of_node(page, node);
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
