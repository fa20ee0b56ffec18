// Functions that the schema's rules for containers call (see rule_functions.hpp): their names, host ports, sources of
// environment variables, and what an ephemeral container may have. Source: k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

void check_host_ports(const FieldValue& container, std::size_t shown_index, std::set<std::string>& seen,
                      FieldErrors& errors) {
  const Json& ports = member(*container.value, "ports");
  for (std::size_t i = 0; i < ports.size() && errors.size() < field::kEnoughErrors; ++i) {
    const auto number = number_at(ports[i], "hostPort");
    if (number == 0) continue;
    const auto id = fmt::format("{}/{}/{}", text_at(ports[i], "protocol"), text_at(ports[i], "hostIP"), number);
    if (seen.insert(id).second) continue;
    errors.push_back(
        field::duplicate(fmt::format("{}[{}].ports[{}].hostPort", container.up->path(), shown_index, i), id));
  }
}

// Whether a container that Kubernetes checks before this one has the same name.
bool is_name_taken(const FieldValue& container, Findings& findings) {
  const auto& name = text_at(*container.value, "name");
  for (const std::string_view list : {"containers", "initContainers", "ephemeralContainers"}) {
    const Json& others = member(*container.up->up->value, list);
    const bool is_own = list == container.up->name;
    if (is_own && (container.index == 0 || (name.empty() && list == "initContainers"))) return false;
    const auto first = others.empty() ? std::nullopt : position_of(others, name, findings);
    if (is_own) return first && std::cmp_less(*first, container.index);
    if (first) return true;
  }
  return false;
}

}  // namespace

// Called for a field of the container, at the step at which Kubernetes compares the names.
void check_container_name(const FieldValue& at, Findings& findings) {
  const FieldValue& container = *at.up;
  if (is_name_taken(container, findings)) {
    findings.errors.push_back(field::duplicate(container.path("name"), text_at(*container.value, "name")));
  }
  if (container.up->name != "initContainers") return;
  // Init containers run one after the other, so each may use all host ports.
  std::set<std::string> seen;
  check_host_ports(container, 0, seen, findings.errors);
}

void check_shared_host_ports(const FieldValue& containers, Findings& findings) {
  std::set<std::string> seen;
  for (std::size_t i = 0; i < containers.value->size(); ++i) {
    check_host_ports(FieldValue(containers, i), i, seen, findings.errors);
  }
}

// Called for a field of the spec. In a template, a hostPort may be left out.
void check_host_network_ports(const FieldValue& at, Findings& findings) {
  if (member(*at.up->value, "hostNetwork") != true) return;
  const FieldValue containers(*at.up, "containers");
  for (std::size_t i = 0; i < containers.value->size(); ++i) {
    const Json& ports = member((*containers.value)[i], "ports");
    for (std::size_t j = 0; j < ports.size(); ++j) {
      const auto number = number_at(ports[j], "hostPort");
      if (number == 0 || number == number_at(ports[j], "containerPort")) continue;
      findings.errors.push_back(field::invalid(fmt::format("{}[{}].ports[{}].hostPort", containers.path(), i, j),
                                               number, "must match `containerPort` when `hostNetwork` is true"));
    }
  }
}

void check_ephemeral_container(const FieldValue& container, Findings& findings) {
  constexpr const char* kNotHere = "cannot be set for an Ephemeral Container";
  auto& errors = findings.errors;
  check_image_space(*container.value, container.path(), errors);
  const FieldValue target(container, "targetContainerName");
  check_container_name(target, findings);
  auto has_target = [&](const char* list) {
    const Json& others = member(*container.up->up->value, list);
    return !others.empty() && position_of(others, text_at(*container.value, target.name), findings);
  };
  if (!target.value->is_null() && !has_target("containers") && !has_target("initContainers")) {
    errors.push_back(field::not_found(target.path(), *target.value));
  }
  for (const std::string_view name : {"ports", "resources", "resizePolicy", "restartPolicy", "restartPolicyRules",
                                      "livenessProbe", "readinessProbe", "startupProbe", "lifecycle"}) {
    const Json& value = member(*container.value, name);
    const bool is_set = name == "resources" ? !value.empty() : !value.is_null();
    if (is_set) errors.push_back(field::forbidden(container.path(name), kNotHere));
  }
  const FieldValue mounts(container, "volumeMounts");
  for (std::size_t i = 0; i < mounts.value->size(); ++i) {
    const FieldValue mount(mounts, i);
    for (const char* name : {"subPath", "subPathExpr"}) {
      if (mount.value->contains(name)) errors.push_back(field::forbidden(mount.path(name), kNotHere));
    }
  }
}

void check_sidecar_rules(const FieldValue& rules, Findings& findings) {
  if (rules.value->empty() || rules.up->up->name != "initContainers") return;
  if (text_at(*rules.up->value, "restartPolicy") != "Always") return;
  findings.errors.push_back(field::forbidden(
      rules.path(), "restartPolicyRules are not allowed for init containers with restart policy Always"));
}

void check_env_source(const FieldValue& source, Findings& findings) {
  auto refuse = [&](const char* why) { findings.errors.push_back(field::invalid(source.path(), "", why)); };
  if (source.value->empty()) {
    refuse("must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`");
  } else if (!text_at(*source.up->value, "value").empty()) {
    refuse("may not be specified when `value` is not empty");
  } else if (source.value->size() > 1) {
    refuse("may not have more than one field specified at a time");
  }
}

void check_env_from_source(const FieldValue& source, Findings& findings) {
  auto has = [&](const char* name) { return !member(*source.value, name).is_null(); };
  auto refuse = [&](const char* why) { findings.errors.push_back(field::invalid(source.up->path(), "", why)); };
  if (has("configMapRef") && has("secretRef")) refuse("may not have more than one field specified at a time");
  if (!has("configMapRef") && !has("secretRef")) refuse("must specify one of: `configMapRef` or `secretRef`");
}

// The sleep action of a lifecycle hook must fit into the grace period of the pod.
void check_sleep_seconds(const FieldValue& sleep, Findings& findings) {
  if (sleep.value->is_null()) return;
  const auto& grace = sleep.find_in_parents("terminationGracePeriodSeconds");
  const auto limit = grace.is_number_integer() ? grace.get<std::int64_t>() : 0;
  const auto seconds = number_at(*sleep.value, "seconds");
  if (seconds >= 0 && seconds <= limit) return;
  findings.errors.push_back(
      field::invalid(sleep.path(), seconds,
                     fmt::format("must be non-negative and less than terminationGracePeriodSeconds ({})", limit)));
}

// Kubernetes reports the list of headers, without the number of the item.
void check_header_names(const FieldValue& headers, Findings& findings) {
  for (const Json& header : *headers.value) {
    const auto& name = text_at(header, "name");
    const auto messages = api::check_http_header(name);
    if (!messages.empty()) add_errors(findings.errors, headers.path(), name, messages);
  }
}

}  // namespace kubeloop::apiserver
