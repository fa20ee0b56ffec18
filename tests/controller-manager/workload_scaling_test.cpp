// Tests an autoscaler whose pods lack the container that its metric names, or a request. Source: Kubernetes'
// ReplicaCalculator and getContainerMetrics.
#include <doctest/doctest.h>

#include "controller-manager/controllers/autoscaler/plan.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::controller_manager::autoscaler {
namespace {

struct MeasuredPod {
  std::string container = "app", request = "100Mi", phase = "Running";
};

// The proposed size, or the error, for a metric of the container "app". Each pod uses 200Mi.
std::string proposal_for(const std::string& target, const std::vector<MeasuredPod>& pods) {
  const auto spec =
      "metrics: [{type: ContainerResource, containerResource: {name: memory, container: app, target: " + target + "}}]";
  api::Autoscaler object;
  object.spec = api::view_of<api::AutoscalerSpec>(api::parse_yaml(spec, "spec").value().at(0).value);
  const Options options;
  Observation seen{object, options};
  std::vector<api::MetricSample> samples;
  for (const auto& one : pods) {
    auto pod = std::make_shared<api::Pod>();
    pod->metadata.name = std::to_string(seen.pods.size());
    pod->spec.containers.push_back({.name = one.container});
    if (!one.request.empty()) pod->spec.containers[0].resources.requests["memory"] = one.request;
    pod->status.phase = one.phase;
    seen.pods.push_back(pod);
    samples.push_back({pod->metadata, {}, "", "", "", {{one.container, {{"memory", "200Mi"}}}}});
  }
  seen.scale->spec.replicas = std::ssize(pods);
  const auto proposal = propose(seen, object.spec.metrics[0], samples);
  return proposal ? std::to_string(proposal->replicas) : proposal.error();
}

TEST_CASE("a pod without the metric's container counts as one without a sample") {
  CHECK(proposal_for("{averageValue: 50Mi}", {{"app"}, {"other"}}) == "4");
  CHECK(proposal_for("{averageUtilization: 50}", {{"other"}}).ends_with("(pods might be unready)"));
}

TEST_CASE("a utilization needs the request of every pod, but a lack of samples is told first") {
  const std::string half = "{averageUtilization: 50}";
  CHECK(proposal_for(half, {{"app"}, {"other"}}).ends_with("container app not found in Pod 1"));
  CHECK(proposal_for(half, {{"app"}, {"app", "", "Failed"}}).ends_with("for memory in container app of Pod 1"));
  CHECK(proposal_for(half, {{"app", "", "Pending"}}).ends_with("(pods might be unready)"));
}

}  // namespace
}  // namespace kubeloop::controller_manager::autoscaler
