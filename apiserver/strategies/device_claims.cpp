// The strategies of the kinds of resource.k8s.io; device_rules.cpp has the functions that their rules call. Source:
// pkg/registry/resource and defaults.go of Kubernetes.
#include "apiserver/strategies/field_checks.hpp"
#include "apiserver/strategies/kinds.hpp"

namespace kubeloop::apiserver {
namespace {

// A request for an exact number of devices is for one device if it does not say how many.
void set_count(Json& request) {
  if (text_at(request, "allocationMode") == "ExactCount" && number_at(request, "count") == 0) request["count"] = 1;
}

void set_counts(Json& spec) {
  if (member(member(spec, "devices"), "requests").empty()) return;
  for (auto& request : spec["devices"]["requests"]) {
    if (member(request, "exactly").is_object()) set_count(request["exactly"]);
    if (!member(request, "firstAvailable").is_array()) continue;
    for (auto& one : request["firstAvailable"]) set_count(one);
  }
}

void complete_claim(Json& claim) {
  if (claim.contains("spec")) set_counts(claim["spec"]);
}

void complete_template(Json& object) {
  if (!member(member(object, "spec"), "spec").is_null()) set_counts(object["spec"]["spec"]);
}

}  // namespace

const Strategy& device_class_strategy() {
  static const Strategy kStrategy{
      .resource = "deviceclasses.resource.k8s.io", .has_generation = true, .returns_deleted_object = true};
  return kStrategy;
}

const Strategy& resource_claim_strategy() {
  static const Strategy kStrategy{.resource = "resourceclaims.resource.k8s.io",
                                  .set_defaults = complete_claim,
                                  .prepare_for_status_update = keep_metadata,
                                  .returns_deleted_object = true};
  return kStrategy;
}

const Strategy& resource_claim_template_strategy() {
  static const Strategy kStrategy{.resource = "resourceclaimtemplates.resource.k8s.io",
                                  .set_defaults = complete_template,
                                  .returns_deleted_object = true};
  return kStrategy;
}

const Strategy& resource_slice_strategy() {
  static const Strategy kStrategy{
      .resource = "resourceslices.resource.k8s.io", .has_generation = true, .returns_deleted_object = true};
  return kStrategy;
}

}  // namespace kubeloop::apiserver
