// The strategy of the subresource `ephemeralcontainers` of pods, which only adds containers for debugging, and what it
// has in common with `resize`. Source: ValidatePodEphemeralContainersUpdate in
// k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {

namespace field = api::field;

bool is_static_pod(const Json& pod) {
  return member(member(member(pod, "metadata"), "annotations"), "kubernetes.io/config.mirror").is_string();
}

void refuse_pod_change(const char* why, FieldErrors& errors) {
  errors.clear();
  errors.push_back(field::forbidden("[]", why));
}

Strategy pod_part_strategy(void (*prepare)(Json&, const Json&),
                           void (*validate)(const Json&, const Json&, FieldErrors&)) {
  Strategy strategy = pod_strategy();
  strategy.prepare_for_update = prepare;
  strategy.validate_update = validate;
  return strategy;
}

namespace {

void prepare_for_debugging(Json& pod, const Json& old) {
  keep_metadata(pod, old);
  Json spec = member(old, "spec");
  take_member(spec, member(pod, "spec"), "ephemeralContainers");
  pod["spec"] = std::move(spec);
}

void validate_debugging(const Json& pod, const Json& old, FieldErrors& errors) {
  validate_pod_spec(pod, errors);
  if (is_static_pod(old)) return refuse_pod_change("static pods do not support ephemeral containers", errors);
  const char* path = "spec.ephemeralContainers";
  const Json& now = member(member(pod, "spec"), "ephemeralContainers");
  for (const Json& before : member(member(old, "spec"), "ephemeralContainers")) {
    const auto& name = text_at(before, "name");
    auto after = std::ranges::find_if(now, [&](const Json& one) { return text_at(one, "name") == name; });
    const auto subject = fmt::format("existing ephemeral containers {} may not be ", api::go_quoted(name));
    if (after == now.end()) {
      errors.push_back(field::forbidden(path, subject + "removed\n"));
    } else if (*after != before) {
      errors.push_back(
          field::forbidden(path, subject + "changed\n" + struct_diff("core/v1.EphemeralContainer", before, *after)));
    }
  }
}

}  // namespace

const Strategy& ephemeral_containers_strategy() {
  static const Strategy kStrategy = pod_part_strategy(prepare_for_debugging, validate_debugging);
  return kStrategy;
}

}  // namespace kubeloop::apiserver
