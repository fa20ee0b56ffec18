// The strategies of Ingresses and IngressClasses, with the rules that the schema cannot express. Source:
// ValidateIngress and ValidateIngressClass in k8s.io/kubernetes/pkg/apis/networking/validation.
#include <fmt/core.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/warnings.hpp"
#include "libs/api/ingress_rules.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

const Json& class_annotation(const Json& ingress) {
  return member(member(member(ingress, "metadata"), "annotations"), api::kIngressClassAnnotation);
}

// Only on creation: older ingresses may have both.
void validate_ingress(const Json& ingress, FieldErrors& errors) {
  const Json& annotation = class_annotation(ingress);
  const Json& name = member(member(ingress, "spec"), "ingressClassName");
  if (annotation.is_null() || name.is_null() || annotation == name) return;
  errors.push_back(field::invalid(std::string("annotations.") + api::kIngressClassAnnotation, annotation,
                                  "must match `ingressClassName` when both are specified"));
}

Warnings warn_of_nginx_annotations(const Json& ingress) {
  Warnings warnings;
  for (const auto& one : annotations_of(ingress).items()) {
    const std::string_view key = one.key();
    if (!key.starts_with(api::kNginxAnnotationPrefix)) continue;
    if (std::ranges::count(api::kSimulatedNginxAnnotations, key.substr(api::kNginxAnnotationPrefix.size())) > 0)
      continue;
    warn_of_annotation(ingress, "", key, "has no effect on the Ingress controller that kubeloop simulates", warnings);
  }
  return warnings;
}

Warnings warn_of_new_ingress(const Json& ingress) {
  auto warnings = warn_of_nginx_annotations(ingress);
  if (class_annotation(ingress).is_null() || member(ingress, "spec").contains("ingressClassName")) return warnings;
  warnings.push_back(fmt::format("annotation \"{}\" is deprecated, please use 'spec.ingressClassName' instead",
                                 api::kIngressClassAnnotation));
  return warnings;
}

}  // namespace

void check_ingress_rules(const api::FieldValue& spec, api::Findings& findings) {
  if (!member(*spec.value, "defaultBackend").is_null() || !member(*spec.value, "rules").empty()) return;
  findings.errors.push_back(
      field::invalid(spec.path(), nullptr, "either `defaultBackend` or `rules` must be specified"));
}

void check_http_path(const api::FieldValue& path, api::Findings& findings) {
  const auto type = text_at(*path.up->value, "pathType");
  const bool is_exact = type == "Exact" || type == "Prefix";
  const auto text = text_at(*path.up->value, "path");
  if (!is_exact && (type != "ImplementationSpecific" || text.empty())) return;
  auto refuse = [&](const std::string& why) { findings.errors.push_back(field::invalid(path.path(), text, why)); };
  if (!text.starts_with('/')) refuse("must be an absolute path");
  if (!is_exact) return;
  for (const char* part : {"//", "/./", "/../", "%2f", "%2F"}) {
    if (text.contains(part)) refuse(fmt::format("must not contain '{}'", part));
  }
  for (const char* end : {"/..", "/."}) {
    if (text.ends_with(end)) refuse(fmt::format("cannot end with '{}'", end));
  }
}

void check_ingress_backend(const api::FieldValue& backend, api::Findings& findings) {
  const bool has_service = !member(*backend.value, "service").is_null();
  const bool has_resource = !member(*backend.value, "resource").is_null();
  if (has_service != has_resource) return;
  findings.errors.push_back(field::invalid(
      backend.path(), "",
      has_service ? "cannot set both resource and service backends" : "resource or service backend is required"));
}

// Its errors are about the backend, in which the service is.
void check_backend_port(const api::FieldValue& port, api::Findings& findings) {
  const bool has_name = !text_at(*port.value, "name").empty(), has_number = number_at(*port.value, "number") != 0;
  if (has_name != has_number) return;
  const auto backend = port.up->up->path();
  findings.errors.push_back(has_name ? field::invalid(backend, "", "cannot set both port name & port number")
                                     : field::required(backend, "port name or number is required"));
}

void check_domain_path(const api::FieldValue& path, api::Findings& findings) {
  if (!path.value->is_string()) return;
  const auto& text = path.value->get_ref<const std::string&>();
  const auto slash = text.find('/');
  if (slash == 0 || slash >= text.size() - 1) {
    findings.errors.push_back(
        field::invalid(path.path(), text, "must be a domain-prefixed path (such as \"acme.io/foo\")"));
    return;
  }
  const auto domain = text.substr(0, slash), rest = text.substr(slash + 1);
  add_errors(findings.errors, path.path(), domain, api::check_dns1123_subdomain(domain));
  constexpr std::string_view kMarks = "/-._~%!$&'()*+,;=:";
  auto is_allowed = [&](unsigned char c) { return std::isalnum(c) || kMarks.contains(static_cast<char>(c)); };
  if (std::ranges::all_of(rest, is_allowed)) return;
  findings.errors.push_back(field::invalid(
      path.path(), rest, "Invalid path (regex used for validation is '[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')"));
}

const Strategy& ingress_strategy() {
  static const Strategy kStrategy{
      .resource = "ingresses.networking.k8s.io",
      .rechecks_metadata = true,
      .validate = validate_ingress,
      .validate_update = [](const Json&, const Json&, FieldErrors&) {},
      .warnings_on_create = warn_of_new_ingress,
      .warnings_on_update = warn_of_nginx_annotations,
      .has_generation = true,
  };
  return kStrategy;
}

const Strategy& ingress_class_strategy() {
  static const Strategy kStrategy{
      .resource = "ingressclasses.networking.k8s.io",
      .rechecks_metadata = true,
      .has_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
