// Selects the pods of a service and determines their addresses, ports and readiness. Also finds the services that a
// pod's change affects, and the time of the change that triggered an update of their endpoints.
#include "controller-manager/framework/service_endpoints.hpp"

#include <algorithm>

#include "controller-manager/framework/owned_pods.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::controller_manager {
namespace {

std::vector<std::string> addresses(const api::Pod& pod) {
  std::vector<std::string> result;
  for (const auto& address : pod.status.podIPs) result.push_back(address.ip);
  if (result.empty() && !pod.status.podIP.empty()) result.push_back(pod.status.podIP);
  return result;
}

// Compares everything that endpoints contain of a pod and that can change.
bool has_same_endpoint_state(const api::Pod& a, const api::Pod& b) {
  return a.metadata.deletionTimestamp.empty() == b.metadata.deletionTimestamp.empty() && is_ready(a) == is_ready(b) &&
         a.is_terminal() == b.is_terminal() && addresses(a) == addresses(b);
}

bool has_same_membership(const api::Pod& a, const api::Pod& b) {
  return a.metadata.labels == b.metadata.labels && a.spec.hostname == b.spec.hostname &&
         a.spec.subdomain == b.spec.subdomain;
}

bool is_named(const api::ContainerPort& port, const api::ServicePort& wanted) {
  auto protocol = [](const std::string& p) { return p.empty() ? std::string("TCP") : p; };
  return port.name == wanted.targetPort && protocol(port.protocol) == protocol(wanted.protocol);
}

std::optional<std::int64_t> find_named(const std::vector<api::Container>& containers, bool is_init,
                                       const api::ServicePort& wanted) {
  for (const auto& container : containers) {
    if (is_init && container.restartPolicy != "Always") continue;
    for (const auto& port : container.ports) {
      if (is_named(port, wanted)) return port.containerPort;
    }
  }
  return std::nullopt;
}

void take_earlier(std::optional<WallTime>& earliest, WallTime time) {
  if (!earliest || time < *earliest) earliest = time;
}

const std::string* pod_time(const api::Pod& pod) {
  const auto* ready = api::find_condition(pod.status.conditions, "Ready");
  return ready && !ready->lastTransitionTime.empty() ? &ready->lastTransitionTime.str() : nullptr;
}

}  // namespace

bool has_endpoints(const api::Service& service) {
  return service.spec.type != "ExternalName" && !service.spec.selector.empty();
}

bool selects(const api::Service& service, const api::Pod& pod) {
  const auto& labels = pod.metadata.labels;
  return !service.spec.selector.empty() && std::ranges::all_of(service.spec.selector, [&](const auto& wanted) {
    auto it = labels.find(wanted.first);
    return it != labels.end() && it->second == wanted.second;
  });
}

bool is_headless(const api::Service& service) {
  return service.spec.clusterIP.empty() || service.spec.clusterIP == "None";
}

std::set<std::string> SelectedPods::apply(const std::map<std::string, ServicePtr>& services, const PodPtr& before,
                                          const PodPtr& after) {
  index_.apply(before, after);
  std::set<std::string> affected;
  const bool is_same_membership = before && after && has_same_membership(*before, *after);
  if (is_same_membership && has_same_endpoint_state(*before, *after)) return affected;
  for (const api::Pod* pod : {after.get(), is_same_membership ? nullptr : before.get()}) {
    for (const auto& name : pod ? index_.selectors_for(*pod) : std::set<std::string>()) {
      const auto service = services.find(pod->metadata.namespace_ + "/" + name);
      if (service != services.end() && selects(*service->second, *pod)) affected.insert(service->first);
    }
  }
  for (const auto& service : affected) {
    const auto known = keys_.find(service);
    if (known == keys_.end()) continue;
    if (after && selects(*services.at(service), *after)) {
      known->second.insert(client::key_of(*after));
    } else if (before) {
      known->second.erase(client::key_of(*before));
    }
  }
  return affected;
}

void SelectedPods::apply(const ServicePtr& before, const ServicePtr& after) {
  if (before && after && after->spec.selector == before->spec.selector) return;
  if (before) keys_.erase(client::key_of(*before));
  if (before) index_.erase_selector(before->metadata);
  if (after && !after->spec.selector.empty()) index_.set_selector(after->metadata, after->spec.selector);
}

std::vector<PodPtr> SelectedPods::of(const api::Service& service, const std::map<std::string, PodPtr>& pods) {
  const auto [known, is_new] = keys_.try_emplace(client::key_of(service));
  if (is_new) {
    for (const PodPtr& pod : index_.pods_for(service.metadata, pods)) {
      if (selects(service, *pod)) known->second.insert(client::key_of(*pod));
    }
  }
  std::vector<PodPtr> result;
  for (const auto& key : known->second) result.push_back(pods.at(key));
  return result;
}

std::size_t SelectedPods::count(const std::string& service_key) const {
  const auto known = keys_.find(service_key);
  return known == keys_.end() ? 0 : known->second.size();
}

bool is_published(const api::Pod& pod, bool with_terminating) {
  if (pod.is_terminal()) return false;
  if (pod.status.podIP.empty() && pod.status.podIPs.empty()) return false;
  return with_terminating || pod.metadata.deletionTimestamp.empty();
}

bool is_ipv6_address(const std::string& address) {
  return address.find(':') != std::string::npos;
}

std::string address_of(const api::Pod& pod, bool is_ipv6) {
  for (const auto& address : addresses(pod)) {
    if (is_ipv6_address(address) == is_ipv6) return address;
  }
  return "";
}

std::string published_hostname(const api::Pod& pod, const api::Service& service) {
  return pod.spec.subdomain == service.metadata.name ? pod.spec.hostname : "";
}

Duration batch_period(Duration configured, std::size_t pods) {
  constexpr Duration kPerPod = std::chrono::microseconds(100);
  return std::max<Duration>(configured, kPerPod * pods);
}

std::optional<std::int64_t> fixed_port(const api::ServicePort& port) {
  const std::string& target = port.targetPort;
  if (target.empty()) return port.port;
  return parse_number<std::int64_t>(target);
}

std::optional<std::int64_t> find_port(const api::Pod& pod, const api::ServicePort& port) {
  auto fixed = fixed_port(port);
  if (fixed) return fixed;
  auto found = find_named(pod.spec.containers, false, port);
  return found ? found : find_named(pod.spec.initContainers, true, port);
}

std::optional<WallTime> TriggerTimes::observe(const api::Service& service, const std::vector<PodPtr>& pods) {
  auto [it, is_new] = seen_.try_emplace(client::key_of(service));
  Seen& seen = it->second;
  std::optional<WallTime> earliest;
  std::vector<std::pair<std::string, std::string>> times;
  times.reserve(pods.size());
  auto last = seen.pods.begin();
  for (const auto& pod : pods) {
    const auto* text = pod_time(*pod);
    if (!text) continue;
    const auto& name = pod->metadata.name;
    while (last != seen.pods.end() && last->first < name) ++last;
    bool was_there = last != seen.pods.end() && last->first == name;
    times.emplace_back(name, *text);
    if (was_there && last->second == *text) continue;
    auto time = api::parse_time(*text);
    auto before = was_there ? api::parse_time(last->second) : std::nullopt;
    if (time && (!before || *time > *before)) take_earlier(earliest, *time);
  }
  seen.pods = std::move(times);
  auto created = api::parse_time(service.metadata.creationTimestamp);
  if (created && *created > seen.service) take_earlier(earliest, *created);
  if (created) seen.service = *created;
  return is_new ? created : earliest;
}

void TriggerTimes::forget(const std::string& service_key) {
  seen_.erase(service_key);
}

std::string trigger_text(WallTime time) {
  // Exact: condition times have whole seconds.
  return api::format_time(time);
}

}  // namespace kubeloop::controller_manager
