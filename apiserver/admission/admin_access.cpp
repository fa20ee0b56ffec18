// Implements check_admin_access() for ResourceClaims, their status and their templates.
#include "apiserver/admission/admin_access.hpp"

#include <fmt/format.h>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

// These return the path of the first `adminAccess` that is true; "" if there is none.
std::string requested_admin_access(const Json& spec) {
  const Json& requests = member(member(spec, "devices"), "requests");
  for (std::size_t i = 0; i < requests.size(); ++i) {
    if (member(member(requests[i], "exactly"), "adminAccess") != true) continue;
    return fmt::format("spec.devices.requests[{}].adminAccess", i);
  }
  return "";
}

std::string allocated_admin_access(const Json& claim) {
  const Json& results = member(member(member(member(claim, "status"), "allocation"), "devices"), "results");
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (member(results[i], "adminAccess") != true) continue;
    return fmt::format("status.allocation.devices.results[{}].adminAccess", i);
  }
  return "";
}

std::string new_admin_access(const AdmissionAttributes& a) {
  if (a.object == nullptr || a.kind->custom || a.kind->group != "resource.k8s.io") return "";
  if (a.operation == Operation::kCreate) {
    const Json& spec = member(*a.object, "spec");
    return requested_admin_access(a.kind->kind == "ResourceClaimTemplate" ? member(spec, "spec") : spec);
  }
  const bool had_it = a.old_object != nullptr && !allocated_admin_access(*a.old_object).empty();
  return had_it ? "" : allocated_admin_access(*a.object);
}

}  // namespace

Result<void> check_admin_access(const AdmissionAttributes& attributes, const ObjectMap& objects) {
  constexpr const char* kLabel = "resource.kubernetes.io/admin-access";
  const auto path = new_admin_access(attributes);
  if (path.empty()) return {};
  const auto stored = objects.get("/registry/namespaces/" + attributes.namespace_);
  if (stored && text_at(member(member(stored->object->document(), "metadata"), "labels"), kLabel) == "true") return {};
  const auto why =
      fmt::format("admin access to devices requires the `{}: true` label on the containing namespace", kLabel);
  return failure(
      api::invalid(attributes.kind->group_kind(), attributes.shown_name(), {api::field::forbidden(path, why)}));
}

}  // namespace kubeloop::apiserver
