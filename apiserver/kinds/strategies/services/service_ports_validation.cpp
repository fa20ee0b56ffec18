// Functions that the schema's rules call (see rule_functions.hpp) for the ports and the load balancer of a Service:
// duplicate ports, node ports, source ranges, and the class and status of the load balancer.
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/services/services.hpp"
#include "apiserver/kinds/strategies/strict_addresses.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/rules/ip_forms.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace form = service_form;
namespace field = api::field;

void validate_node_ports(const Json& spec, FieldErrors& errors) {
  const auto& ports = form::ports(spec);
  if (form::type(spec) == "ClusterIP") {
    for (std::size_t i = 0; i < ports.size(); ++i) {
      if (number_at(ports[i], "nodePort") == 0) continue;
      errors.push_back(
          field::forbidden(indexed("spec.ports", i) + ".nodePort", "may not be used when `type` is 'ClusterIP'"));
    }
  }
  std::set<std::pair<std::string, std::int64_t>> seen;
  for (std::size_t i = 0; i < ports.size(); ++i) {
    auto number = number_at(ports[i], "nodePort");
    if (number == 0 || seen.emplace(text_at(ports[i], "protocol"), number).second) continue;
    errors.push_back(field::duplicate(indexed("spec.ports", i) + ".nodePort", number));
  }
}

}  // namespace

void check_service_ports(const api::FieldValue& at, api::Findings& findings) {
  const auto& spec = *at.up->value;
  const auto& ports = form::ports(spec);
  validate_node_ports(spec, findings.errors);
  std::set<std::pair<std::string, std::int64_t>> seen;
  for (std::size_t i = 0; i < ports.size(); ++i) {
    if (seen.emplace(text_at(ports[i], "protocol"), number_at(ports[i], "port")).second) continue;
    // Kubernetes compares only protocol and port, and shows a ServicePort in which only these two are set.
    const Json compared{{"protocol", member(ports[i], "protocol")}, {"port", member(ports[i], "port")}};
    findings.errors.push_back(duplicate_struct(indexed(at.up->path("ports"), i), "core/v1.ServicePort", compared));
  }
}

// The ranges are in the field or, if that is empty, in an annotation.
void check_source_ranges(const api::FieldValue& at, api::Findings& findings) {
  constexpr const char* kAnnotation = "service.beta.kubernetes.io/load-balancer-source-ranges";
  const Json& annotations = annotations_of(at.object());
  const bool is_field = !at.value->empty();
  if (!is_field && !annotations.contains(kAnnotation)) return;
  // Kubernetes writes the field's name with a capital letter here.
  const auto path =
      is_field ? at.up->path("LoadBalancerSourceRanges") : std::string("metadata.annotations[") + kAnnotation + "]";
  if (form::type(*at.up->value) != "LoadBalancer") {
    findings.errors.push_back(field::forbidden(path, "may only be used when `type` is 'LoadBalancer'"));
  }
  auto ranges = form::texts(*at.value);
  if (const auto listed = trim(text_at(annotations, kAnnotation)); !is_field && !listed.empty()) {
    for (const auto range : split(listed, ',')) ranges.emplace_back(range);
  }
  const Json* old = at.up->up->old;
  const bool is_kept = old != nullptr && member(annotations_of(*old), kAnnotation) == member(annotations, kAnnotation);
  const bool is_strict_annotation = !is_kept && findings.gates.is_on("StrictIPCIDRValidation");
  for (std::size_t i = 0; i < ranges.size() && findings.errors.size() < field::kEnoughErrors; ++i) {
    const std::string range(trim(ranges[i]));
    add_errors(findings.errors, is_field ? indexed(path, i) : path, range,
               api::check_cidr(api::without_leading_zeros(range)));
    if (is_field) {
      check_added_address(api::FieldValue(at, i), indexed(path, i), api::check_unambiguous_cidr, findings);
    } else if (is_strict_annotation) {
      add_errors(findings.errors, path, range, api::check_unambiguous_cidr(range));
    }
  }
}

void check_load_balancer_class(const api::FieldValue& at, api::Findings& findings) {
  if (!at.value->is_string()) return;
  if (form::type(*at.up->value) != "LoadBalancer") {
    return findings.errors.push_back(field::forbidden(at.path(), "may only be used when `type` is 'LoadBalancer'"));
  }
  add_errors(findings.errors, at.path(), *at.value, api::check_qualified_name(at.value->get_ref<const std::string&>()));
}

// Only services of type LoadBalancer may have addresses in their status.
void check_load_balancer(const api::FieldValue& ingress, api::Findings& findings) {
  if (ingress.value->empty() || form::type(member(ingress.object(), "spec")) == "LoadBalancer") return;
  findings.errors.push_back(field::forbidden(ingress.path(), "may only be used when `spec.type` is 'LoadBalancer'"));
}

void check_no_ip(const api::FieldValue& hostname, api::Findings& findings) {
  if (!hostname.value->is_string() || !api::parse_ip(api::without_leading_zeros(hostname.value->get<std::string>())))
    return;
  findings.errors.push_back(field::invalid(hostname.path(), *hostname.value, "must be a DNS name, not an IP address"));
}

}  // namespace kubeloop::apiserver
