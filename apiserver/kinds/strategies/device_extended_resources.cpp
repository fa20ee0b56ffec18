// Functions that the schema's rules call (see rule_functions.hpp) for extended resources that devices provide: their
// name in a DeviceClass, and the claim in a pod's status. Source: pkg/apis/{resource,core}/validation.
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

void check_mapped_container(const api::FieldValue& mapping, api::Findings& findings) {
  const std::string& name = text_at(*mapping.value, "containerName");
  const std::string& resource = text_at(*mapping.value, "resourceName");
  for (const char* list : {"containers", "initContainers"}) {
    const Json& containers = member(member(mapping.object(), "spec"), list);
    const auto position = position_of(containers, name, findings);
    if (!position) continue;
    if (member(member(containers[*position], "resources"), "requests").contains(resource)) return;
    return findings.errors.push_back(
        api::field::invalid(mapping.path("resourceName"), resource,
                            "must match the extended resource name of an entry in "
                            "spec.initContainers.resources.requests or spec.containers.resources.requests"));
  }
  findings.errors.push_back(
      api::field::invalid(mapping.path("containerName"), name,
                          "must match the name of an entry in spec.initContainers.name or spec.containers.name"));
}

}  // namespace

void check_extended_resource_name(const api::FieldValue& name, api::Findings& findings) {
  if (name.value->is_null() || api::is_extended_resource(name.value->get_ref<const std::string&>())) return;
  findings.errors.push_back(api::field::invalid(name.path(), *name.value, "must be a valid extended resource name"));
}

void check_extended_claim_status(const api::FieldValue& status, api::Findings& findings) {
  if (status.value->is_null()) return;
  auto& errors = findings.errors;
  const api::FieldValue mappings(status, "requestMappings");
  if (mappings.value->empty()) {
    errors.push_back(api::field::required(mappings.path(), "at least one request mapping is required"));
  }
  std::set<Json> seen;
  for (std::size_t i = 0; i < mappings.value->size() && errors.size() < api::field::kEnoughErrors; ++i) {
    const api::FieldValue mapping(mappings, i);
    check_mapped_container(mapping, findings);
    // Kubernetes leaves the list out of this path.
    const std::string& request = text_at(*mapping.value, "requestName");
    add_errors(errors, status.path("requestName"), request, api::check_dns1123_label(request));
    if (seen.insert(*mapping.value).second) continue;
    for (const char* name : {"containerName", "resourceName", "requestName"}) {
      errors.push_back(api::field::duplicate(mapping.path(name), text_at(*mapping.value, name)));
    }
  }
  const std::string& claim = text_at(*status.value, "resourceClaimName");
  if (claim.empty()) return errors.push_back(api::field::required(status.path("resourceClaimName")));
  add_errors(errors, status.path("resourceClaimName"), claim, api::check_dns1123_subdomain(claim));
}

}  // namespace kubeloop::apiserver
