// Computes a pod's total resource requests, host ports, image names, affinity terms and volumes. Also says whether two
// host ports conflict.
#include "scheduler/framework/pod_info.hpp"

#include <algorithm>
#include <set>

#include "libs/api/volume_rules.hpp"

namespace kubeloop::scheduler {
namespace {

const api::ContainerStatus* find_status(const std::vector<api::ContainerStatus>& statuses, const std::string& name) {
  for (const auto& status : statuses) {
    if (status.name == name) return &status;
  }
  return nullptr;
}

bool is_resize_infeasible(const api::Pod& pod) {
  const auto* condition = api::find_condition(pod.status.conditions, "PodResizePending");
  return condition != nullptr && condition->reason == "Infeasible";
}

// The requests in `total` replace those of the containers. `defaults` stand in for what a container does not mention.
api::Amounts total_requests(const api::Pod& pod, api::Amounts total, const api::Amounts& defaults) {
  total.merge(api::sum_over_containers(pod.spec, [&](const api::Container& container) {
    auto amounts = container_requests(pod, container);
    amounts.insert(defaults.begin(), defaults.end());
    return amounts;
  }));
  api::add_amounts(total, api::read_amounts(pod.spec.overhead));
  return total;
}

constexpr std::string_view kEveryAddress = "0.0.0.0";

void collect_ports(const api::Container& container, std::vector<HostPort>& ports) {
  for (const auto& port : container.ports) {
    if (port.hostPort <= 0) continue;
    HostPort found;
    found.protocol = port.protocol.empty() ? "TCP" : port.protocol;
    found.ip = port.hostIP.empty() ? std::string(kEveryAddress) : port.hostIP;
    found.port = port.hostPort;
    ports.push_back(std::move(found));
  }
}

// "nginx" means "nginx:latest"; a colon before the last slash belongs to a port of the registry.
std::string with_tag(const std::string& image) {
  auto colon = image.rfind(':');
  auto slash = image.rfind('/');
  bool has_tag = colon != std::string::npos && (slash == std::string::npos || colon > slash);
  return has_tag ? image : image + ":latest";
}

void collect_terms(const api::PodAffinity& affinity, AffinityTerm::Kind kind, std::vector<AffinityTerm>& terms) {
  const int sign = kind == AffinityTerm::Kind::kAffinity ? 1 : -1;
  for (const auto& term : affinity.requiredDuringSchedulingIgnoredDuringExecution) terms.push_back({kind, 0, &term});
  for (const auto& [weight, term] : affinity.preferredDuringSchedulingIgnoredDuringExecution) {
    terms.push_back({AffinityTerm::Kind::kPreference, sign * weight, &term});
  }
}

}  // namespace

api::Amounts container_requests(const api::Pod& pod, const api::Container& container) {
  auto amounts = api::read_amounts(container.resources.requests);
  const auto* status = find_status(pod.status.containerStatuses, container.name);
  if (status == nullptr && container.restartPolicy == "Always") {
    status = find_status(pod.status.initContainerStatuses, container.name);
  }
  if (pod.spec.nodeName.empty() || status == nullptr || !status->resources) return amounts;
  if (is_resize_infeasible(pod)) amounts.clear();
  api::raise_amounts(amounts, api::read_amounts(status->allocatedResources));
  api::raise_amounts(amounts, api::read_amounts(status->resources->requests));
  return amounts;
}

api::Amounts held_pod_level_requests(const api::Pod& pod) {
  auto amounts = api::pod_level_requests(pod.spec);
  if (amounts.empty() || pod.spec.nodeName.empty() || !pod.status.resources) return amounts;
  auto held = is_resize_infeasible(pod) ? api::Amounts() : amounts;
  api::raise_amounts(held, api::read_amounts(pod.status.allocatedResources));
  api::raise_amounts(held, api::read_amounts(pod.status.resources->requests));
  // The status also has the resources that only the containers request.
  for (auto& [name, amount] : amounts) amount = held[name];
  return amounts;
}

PodRequests compute_pod_requests(const api::Pod& pod) {
  const auto pod_level = held_pod_level_requests(pod);
  const auto real = total_requests(pod, pod_level, {});
  api::Amounts defaults = {{"cpu", api::Quantity::from_nano(kDefaultMilliCpu * 1'000'000)},
                           {"memory", api::Quantity::from_value(kDefaultMemory)}};
  PodRequests result;
  result.real = round_amounts(real);
  result.non_zero = result.fit_score = round_amounts(total_requests(pod, {}, defaults));
  if (pod_level.empty()) return result;
  // With pod-level requests, a default applies only to a resource that nothing in the pod mentions.
  std::erase_if(defaults, [&](const auto& one) { return real.contains(one.first); });
  result.non_zero = round_amounts(total_requests(pod, pod_level, defaults));
  return result;
}

PodInfo::PodInfo(std::shared_ptr<const api::Pod> p)
    : pod(std::move(p)),
      key(pod->metadata.namespace_ + "/" + pod->metadata.name),
      requests(compute_pod_requests(*pod)),
      priority(pod->spec.priority.value_or(0)) {
  for (const auto& container : pod->spec.containers) collect_ports(container, host_ports);
  for (const auto& container : pod->spec.initContainers) {
    if (container.restartPolicy == "Always") collect_ports(container, host_ports);
    images.push_back(with_tag(container.image));
  }
  for (const auto& container : pod->spec.containers) images.push_back(with_tag(container.image));
  if (const auto& affinity = pod->spec.affinity) {
    collect_terms(affinity->podAffinity, AffinityTerm::Kind::kAffinity, affinity_terms);
    collect_terms(affinity->podAntiAffinity, AffinityTerm::Kind::kAntiAffinity, affinity_terms);
  }
  std::set<std::string> claim_names;
  for (const auto& volume : pod->spec.volumes) {
    if (auto disk = disk_of(volume)) disks.push_back(std::move(*disk));
    if (volume.image) volume_images.push_back(with_tag(volume.image->reference));
    const std::string name = api::claim_name_of(*pod, volume);
    if (name.empty()) continue;
    PodClaim claim{name, namespace_() + "/" + name, volume.ephemeral.has_value()};
    if (claim_names.insert(name).second) claims.push_back(std::move(claim));
  }
}

bool PodInfo::uses_claim(const std::string& claim_key) const {
  return std::ranges::count(claims, claim_key, &PodClaim::key) > 0;
}

bool are_conflicting(const HostPort& a, const HostPort& b) {
  if (a.port != b.port || a.protocol != b.protocol) return false;
  return a.ip == b.ip || a.ip == kEveryAddress || b.ip == kEveryAddress;
}

}  // namespace kubeloop::scheduler
