// The strategy of the subresource `resize` of pods: it takes only the resources from a request.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {
namespace {

bool has_same_names(const Json& now, const Json& before) {
  return std::ranges::equal(
      now, before, {}, [](const Json& one) { return text_at(one, "name"); },
      [](const Json& one) { return text_at(one, "name"); });
}

// Validation refuses a pod whose containers are others than before, so that is left as it is.
template <bool kResizesPod>
void prepare_for_resize(Json& pod, const Json& old) {
  const Json& before = member(old, "spec");
  Json wanted = member(pod, "spec");
  for (const char* list : {"initContainers", "containers"}) {
    if (member(wanted, list).size() != member(before, list).size()) return;
  }
  keep_metadata(pod, old);
  Json spec = before;
  if (kResizesPod) take_member(spec, wanted, "resources");
  for (const char* list : {"initContainers", "containers"}) {
    if (!has_same_names(member(wanted, list), member(before, list))) {
      take_member(spec, wanted, list);
      continue;
    }
    for (std::size_t i = 0; i < member(before, list).size(); ++i) {
      for (const char* name : {"resources", "resizePolicy"}) take_member(spec[list][i], wanted[list][i], name);
    }
  }
  pod["spec"] = std::move(spec);
}

}  // namespace

const Strategy& pod_resize_strategy(const api::FeatureGates& gates) {
  const auto with = [](auto prepare) {
    Strategy strategy = pod_part_strategy(prepare, nullptr);
    strategy.validate_change = validate_pod_resize;
    return strategy;
  };
  static const Strategy kOfPod = with(prepare_for_resize<true>), kOfContainers = with(prepare_for_resize<false>);
  return gates.is_on("InPlacePodLevelResourcesVerticalScaling") ? kOfPod : kOfContainers;
}

}  // namespace kubeloop::apiserver
