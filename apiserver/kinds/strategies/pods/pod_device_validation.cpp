// Validates what a pod's status says about its devices: the claims from its templates, the claim for its extended
// resources, and the health of each device. Source: ValidatePodStatusUpdate of Kubernetes.
#include <algorithm>
#include <array>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

constexpr std::size_t kMaxHealthMessageBytes = 1024;

void validate_claim_statuses(const Json& pod, api::Findings& findings) {
  const Json& claims = member(member(pod, "status"), "resourceClaimStatuses");
  if (claims.empty()) return;
  auto& errors = findings.errors;
  const char* claim_field = findings.gates.is_on("PodValidationMessages") ? ".resourceClaimName" : ".name";
  std::set<std::string> seen;
  for (std::size_t i = 0; i < claims.size() && errors.size() < field::kEnoughErrors; ++i) {
    const auto path = indexed("status.resourceClaimStatuses", i);
    const auto& name = text_at(claims[i], "name");
    if (find_named(member(member(pod, "spec"), "resourceClaims"), name).is_null()) {
      errors.push_back(
          field::invalid(path + ".name", name, "must match the name of an entry in `spec.resourceClaims`"));
    }
    if (!seen.insert(name).second) errors.push_back(field::duplicate(path + ".name", name));
    if (!claims[i].contains("resourceClaimName")) continue;
    const auto& claim = text_at(claims[i], "resourceClaimName");
    add_errors(errors, path + claim_field, claim, api::check_dns1123_subdomain(claim));
  }
}

// Null if the list of the spec has no container with this name.
const Json* find_spec_container(const Json& spec, const char* list, const std::string& name, api::Findings& findings) {
  const Json& containers = member(spec, list);
  const auto position = containers.empty() ? std::nullopt : position_of(containers, name, findings);
  return position ? &containers[*position] : nullptr;
}

bool requests_resource(const Json& container, const std::string& name) {
  return member(member(container, "resources"), "requests").contains(name);
}

void validate_request_mapping(const Json& spec, const Json& mapping, const std::string& path, api::Findings& findings) {
  const auto &name = text_at(mapping, "containerName"), &resource = text_at(mapping, "resourceName");
  const Json* container = find_spec_container(spec, "containers", name, findings);
  if (container == nullptr) container = find_spec_container(spec, "initContainers", name, findings);
  if (container == nullptr) {
    findings.errors.push_back(
        field::invalid(path + ".containerName", name,
                       "must match the name of an entry in spec.initContainers.name or spec.containers.name"));
  } else if (!requests_resource(*container, resource)) {
    findings.errors.push_back(field::invalid(path + ".resourceName", resource,
                                             "must match the extended resource name of an entry in "
                                             "spec.initContainers.resources.requests or "
                                             "spec.containers.resources.requests"));
  }
}

void validate_extended_resource_claim(const Json& pod, api::Findings& findings) {
  const Json& status = member(member(pod, "status"), "extendedResourceClaimStatus");
  if (status.is_null()) return;
  auto& errors = findings.errors;
  const std::string path = "status.extendedResourceClaimStatus";
  const Json& mappings = member(status, "requestMappings");
  if (mappings.empty()) {
    errors.push_back(field::required(path + ".requestMappings", "at least one request mapping is required"));
  }
  std::set<std::array<std::string_view, 3>> seen;
  for (std::size_t i = 0; i < mappings.size() && errors.size() < field::kEnoughErrors; ++i) {
    const Json& mapping = mappings[i];
    const auto at = indexed(path + ".requestMappings", i);
    const auto& request = text_at(mapping, "requestName");
    validate_request_mapping(member(pod, "spec"), mapping, at, findings);
    add_errors(errors, path + ".requestName", request, api::check_dns1123_label(request));  // Kubernetes' path
    if (seen.insert({text_at(mapping, "containerName"), text_at(mapping, "resourceName"), request}).second) continue;
    for (const char* name : {"containerName", "resourceName", "requestName"}) {
      errors.push_back(field::duplicate(at + "." + name, text_at(mapping, name)));
    }
  }
  const auto& claim = text_at(status, "resourceClaimName");
  if (claim.empty()) {
    errors.push_back(field::required(path + ".resourceClaimName"));
  } else {
    add_errors(errors, path + ".resourceClaimName", claim, api::check_dns1123_subdomain(claim));
  }
}

// `name` is a resource that the container requests, or "claim:CLAIM", or "claim:CLAIM/REQUEST".
void validate_reported_resource(const Json& container, const std::string& name, const std::string& path,
                                FieldErrors& errors) {
  if (!name.starts_with("claim:")) {
    if (requests_resource(container, name)) return;
    return errors.push_back(field::invalid(path, name, "must match one of the container's resource requests"));
  }
  const auto is_named = [&](const Json& claim) {
    const auto& request = text_at(claim, "request");
    return name == "claim:" + text_at(claim, "name") + (request.empty() ? "" : "/" + request);
  };
  if (std::ranges::any_of(member(member(container, "resources"), "claims"), is_named)) return;
  errors.push_back(field::invalid(path, name,
                                  "must match one of the container's resource claims in a format "
                                  "'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty"));
}

void validate_device_healths(const Json& devices, const std::string& path, FieldErrors& errors) {
  const std::vector<std::string> healths = {"Healthy", "Unhealthy", "Unknown"};
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < devices.size() && errors.size() < field::kEnoughErrors; ++i) {
    const auto at = indexed(path, i);
    const auto &health = text_at(devices[i], "health"), &message = text_at(devices[i], "message");
    if (std::ranges::count(healths, health) == 0) {
      errors.push_back(field::not_supported(at + ".health", health, healths));
    }
    if (message.empty() && devices[i].contains("message")) {
      errors.push_back(field::required(at + ".message", "must be non-empty if specified"));
    } else if (message.size() > kMaxHealthMessageBytes) {
      errors.push_back(field::too_long(at + ".message", kMaxHealthMessageBytes));
    }
    const auto& id = text_at(devices[i], "resourceID");
    if (!seen.insert(id).second) errors.push_back(field::duplicate(at + ".resourceID", id));
  }
}

void validate_resource_healths(const Json& pod, const char* list, const char* containers, api::Findings& findings) {
  auto& errors = findings.errors;
  const Json& statuses = member(member(pod, "status"), list);
  for (std::size_t i = 0; i < statuses.size(); ++i) {
    const Json& resources = member(statuses[i], "allocatedResourcesStatus");
    for (std::size_t j = 0; j < resources.size() && errors.size() < field::kEnoughErrors; ++j) {
      const auto path = indexed(indexed(std::string("status.") + list, i) + ".allocatedResourcesStatus", j);
      const auto& name = text_at(statuses[i], "name");
      if (const Json* container = find_spec_container(member(pod, "spec"), containers, name, findings)) {
        validate_reported_resource(*container, text_at(resources[j], "name"), path + ".name", errors);
      }
      validate_device_healths(member(resources[j], "resources"), path + ".resources", errors);
    }
  }
}

}  // namespace

void validate_device_statuses(const Json& pod, api::Findings& findings) {
  validate_claim_statuses(pod, findings);
  validate_extended_resource_claim(pod, findings);
  validate_resource_healths(pod, "containerStatuses", "containers", findings);
  validate_resource_healths(pod, "initContainerStatuses", "initContainers", findings);
  const Json& ephemeral = member(member(pod, "status"), "ephemeralContainerStatuses");
  for (std::size_t i = 0; i < ephemeral.size(); ++i) {
    if (member(ephemeral[i], "allocatedResourcesStatus").empty()) continue;
    findings.errors.push_back(
        field::forbidden(indexed("status.ephemeralContainerStatuses", i) + ".allocatedResourcesStatus",
                         "must not be specified in container status"));
  }
}

}  // namespace kubeloop::apiserver
