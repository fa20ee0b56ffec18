// Checker "service-endpoints": at rest, the EndpointSlices of a Service list exactly its pods.
#include <fmt/core.h>

#include <algorithm>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kServiceLabel = "kubernetes.io/service-name";
constexpr const char* kManagerLabel = "endpointslice.kubernetes.io/managed-by";
constexpr const char* kOurManager = "endpointslice-controller.k8s.io";

std::string label(const api::ObjectMeta& metadata, const char* name) {
  auto it = metadata.labels.find(name);
  return it == metadata.labels.end() ? "" : it->second;
}

bool is_selected_by_service(const api::Service& service, const api::Pod& pod) {
  return std::ranges::all_of(service.spec.selector, [&](const auto& expected) {
    return label(pod.metadata, expected.first.c_str()) == expected.second &&
           pod.metadata.labels.contains(expected.first);
  });
}

// The pods behind a service: name -> whether it is ready.
using Targets = std::map<std::string, bool>;

Targets expected_targets(const RestState& state, const api::Service& service) {
  Targets out;
  auto it = state.pods_in.find(service.metadata.namespace_);
  if (it == state.pods_in.end()) return out;
  for (const auto* pod : it->second) {
    bool has_address = !pod->status.podIP.empty() || !pod->status.podIPs.empty();
    if (pod->is_terminal() || !has_address || !is_selected_by_service(service, *pod)) continue;
    bool is_terminating = !pod->metadata.deletionTimestamp.empty();
    out[pod->metadata.name] = service.spec.publishNotReadyAddresses || (is_ready(*pod) && !is_terminating);
  }
  return out;
}

Targets published_targets(const RestState& state, const api::Service& service) {
  Targets out;
  for (const auto& slice : state.slices) {
    const auto& metadata = slice.metadata;
    bool belongs_to_service = metadata.namespace_ == service.metadata.namespace_ &&
                              label(metadata, kServiceLabel) == service.metadata.name &&
                              label(metadata, kManagerLabel) == kOurManager;
    if (!belongs_to_service) continue;
    for (const auto& endpoint : slice.endpoints) {
      if (endpoint.targetRef) out[endpoint.targetRef->name] = endpoint.conditions.ready.value_or(true);
    }
  }
  return out;
}

class RestServices final : public Checker {
 public:
  std::string_view name() const override { return "service-endpoints"; }
  std::string_view rule() const override {
    return "at rest, a Service's EndpointSlices list exactly the pods of its selector that have an address and have "
           "not ended, and list them as ready if they are";
  }
  void check_rest(const RestState& state) override;

 private:
  void check_service(const RestState& state, const api::Service& service);
};

void RestServices::check_rest(const RestState& state) {
  for (const auto& service : state.services) check_service(state, service);
}

void RestServices::check_service(const RestState& state, const api::Service& service) {
  bool has_slices = service.spec.type != "ExternalName" && !service.spec.selector.empty();
  if (!has_slices || !service.metadata.deletionTimestamp.empty()) return;
  auto object = fmt::format("services/{}/{}", service.metadata.namespace_, service.metadata.name);
  auto expected = expected_targets(state, service);
  auto published = published_targets(state, service);
  for (const auto& [pod, is_ready] : expected) {
    auto it = published.find(pod);
    if (it == published.end()) {
      report_violation(fmt::format("the EndpointSlices of {} do not list pod {}", object, pod), 0, state.at);
    } else if (it->second != is_ready) {
      report_violation(
          fmt::format("the EndpointSlices of {} say that pod {} is {}ready", object, pod, it->second ? "" : "not "), 0,
          state.at);
    }
  }
  for (const auto& [pod, is_ready] : published) {
    if (expected.contains(pod)) continue;
    report_violation(fmt::format("the EndpointSlices of {} list pod {}, which does not belong to it", object, pod), 0,
                     state.at);
  }
}

}  // namespace

std::unique_ptr<Checker> make_rest_services() {
  return std::make_unique<RestServices>();
}

}  // namespace kubeloop::simulator
