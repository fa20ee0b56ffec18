// Validates a Service as a whole: the rules of its type, its external traffic policy, and which addresses an update may
// change. The cluster IPs and the ports are validated in the other service_*_validation.cpp files.
#include "apiserver/kinds/strategies/services/services.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace form = service_form;
namespace field = api::field;

void validate_external_name(const Json& spec, FieldErrors& errors) {
  for (const std::string name : {"clusterIPs", "ipFamilies", "ipFamilyPolicy"}) {
    if (member(spec, name).empty()) continue;
    errors.push_back(field::forbidden("spec." + name, "may not be set for ExternalName services"));
  }
  auto name = text_at(spec, "externalName");
  if (name.ends_with('.')) name.pop_back();
  if (name.empty()) {
    errors.push_back(field::required("spec.externalName"));
  } else {
    add_errors(errors, "spec.externalName", name, api::check_dns1123_subdomain(name));
  }
}

void validate_service_by_type(const Json& spec, FieldErrors& errors) {
  auto type = form::type(spec);
  if (type == "ExternalName") return validate_external_name(spec, errors);
  if ((type == "LoadBalancer" || type == "NodePort") && form::is_headless(spec)) {
    errors.push_back(
        field::invalid("spec.clusterIPs[0]", "None", "may not be set to 'None' for " + type + " services"));
  }
}

void validate_external_traffic(const Json& spec, FieldErrors& errors) {
  auto policy = text_at(spec, "externalTrafficPolicy");
  if (!form::is_reached_from_outside(spec)) {
    if (!policy.empty()) {
      errors.push_back(
          field::invalid("spec.externalTrafficPolicy", policy, "may only be set for externally-accessible services"));
    }
  } else if (policy.empty()) {
    errors.push_back(field::required("spec.externalTrafficPolicy"));
  } else {
    check_one_of(policy, {"Cluster", "Local"}, "spec.externalTrafficPolicy", errors);
  }
  constexpr std::int64_t kHighestPort = 65535;
  auto check = number_at(spec, "healthCheckNodePort");
  if (form::needs_health_check_port(spec)) {
    if (check == 0) {
      errors.push_back(field::required("spec.healthCheckNodePort"));
    } else {
      if (check < 1 || check > kHighestPort) {
        errors.push_back(field::invalid("spec.healthCheckNodePort", check, "must be between 1 and 65535, inclusive"));
      }
    }
  } else if (check != 0) {
    errors.push_back(
        field::invalid("spec.healthCheckNodePort", check,
                       "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"));
  }
}

// Validates a change of clusterIPs or ipFamilies. The first element can never change; the second can be removed only
// together with ipFamilyPolicy SingleStack.
void validate_list_change(const char* name, const char* singular, const Json& spec, const Json& old,
                          FieldErrors& errors) {
  auto path = std::string("spec.") + name;
  const auto& list = member(spec, name);
  const Json printed = list.is_array() ? list : Json();
  auto now = form::texts(list), before = form::texts(member(old, name));
  auto changed = [&](std::size_t i) {
    errors.push_back(field::invalid(indexed(path, i), printed, "may not change once set"));
  };
  if (before.size() == now.size()) {
    for (std::size_t i = 0; i < now.size(); ++i) {
      if (now[i] != before[i]) changed(std::string_view(name) == "clusterIPs" ? i : 0);
    }
    return;
  }
  if (now.empty()) {
    errors.push_back(field::invalid(path + "[0]", printed, std::string("primary ") + singular + " can not be unset"));
    return;
  }
  if (!before.empty() && now[0] != before[0]) changed(0);
  bool is_released = before.size() > now.size() && now.size() == 1;
  if (!is_released || text_at(spec, "ipFamilyPolicy") == "SingleStack") return;
  errors.push_back(
      field::invalid("spec.ipFamilyPolicy", member(spec, "ipFamilyPolicy"),
                     std::string("must be set to 'SingleStack' when releasing the secondary ") + singular));
}

}  // namespace

void check_service_type(const api::FieldValue& at, api::Findings& findings) {
  const auto& spec = *at.value;
  const Json& annotations = annotations_of(at.object());
  const Json &mode = member(annotations, kTopologyMode), &hints = member(annotations, kTopologyHints);
  if (!mode.is_null() && !hints.is_null() && mode != hints) {
    findings.errors.push_back(
        field::invalid(std::string("metadata.annotations[") + kTopologyMode + "]", mode,
                       std::string("must match annotations[") + kTopologyHints + "] when both are specified"));
  }
  if (form::ports(spec).empty() && !form::is_headless(spec) && form::type(spec) != "ExternalName") {
    findings.errors.push_back(field::required(at.path("ports")));
  }
  validate_service_by_type(spec, findings.errors);
}

void check_cluster_ips(const api::FieldValue& at, api::Findings& findings) {
  validate_service_cluster_ips(*at.up->value, findings.errors);
}

void check_external_traffic(const api::FieldValue& at, api::Findings& findings) {
  validate_external_traffic(*at.up->value, findings.errors);
}

void check_service_change(const api::FieldValue& at, api::Findings& findings) {
  const Json &object = *at.value, &old_object = *at.old;
  auto& errors = findings.errors;
  const auto& spec = member(object, "spec");
  const auto& old = member(old_object, "spec");
  bool is_headless = form::is_headless(spec), was_headless = form::is_headless(old);
  if (form::type(spec) != "ExternalName" && form::type(old) != "ExternalName") {
    if (!is_headless || !was_headless) validate_list_change("clusterIPs", "clusterIP", spec, old, errors);
    if (!is_headless && !was_headless) validate_list_change("ipFamilies", "ipFamily", spec, old, errors);
  }
  const api::FieldValue at_spec(at, "spec"), class_name(at_spec, "loadBalancerClass");
  if (form::type(spec) == "LoadBalancer" && form::type(old) == "LoadBalancer" && *class_name.value != *class_name.old) {
    errors.push_back(field::invalid(class_name.path(), *class_name.value, "may not change once set"));
  }
  check_load_balancer_class(class_name, findings);  // Kubernetes reports these errors twice
  bool keeps_check = form::needs_health_check_port(spec) && form::needs_health_check_port(old);
  if (keeps_check && !form::is_same(spec, old, "healthCheckNodePort")) {
    errors.push_back(field::forbidden("spec.healthCheckNodePort", "field is immutable"));
  }
}

}  // namespace kubeloop::apiserver
