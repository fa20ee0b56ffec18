// Validates an update of a pod's status: its addresses, its node, and that containers which have ended for good stay
// so. Source: ValidatePodStatusUpdate of Kubernetes.
#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/strict_addresses.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/rules/ip_forms.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

bool may_restart_all_containers(const Json& spec) {
  for (const char* list : {"initContainers", "containers"}) {
    for (const Json& container : member(spec, list)) {
      for (const Json& rule : member(container, "restartPolicyRules")) {
        if (text_at(rule, "action") == "RestartAllContainers") return true;
      }
    }
  }
  return false;
}

bool is_restarted(const Json& container, const Json& spec, std::int64_t exit_code) {
  if (container.is_null()) return false;
  for (const Json& rule : member(container, "restartPolicyRules")) {
    const Json &codes = member(rule, "exitCodes"), &values = member(codes, "values");
    const bool is_listed = std::ranges::find(values, Json(exit_code)) != values.end();
    if (is_listed == (text_at(codes, "operator") == "In")) return true;
  }
  const auto& policy = text_at(container.contains("restartPolicy") ? container : spec, "restartPolicy");
  return policy == "Always" || (policy == "OnFailure" && exit_code != 0);
}

// `containers` are those of the spec that can be restarted at all.
void validate_states(const Json& pod, const Json& old, const char* list, const Json& containers, FieldErrors& errors) {
  const Json& before = member(member(old, "status"), list);
  for (std::size_t i = 0; i < before.size(); ++i) {
    const Json& ended = member(member(before[i], "state"), "terminated");
    if (ended.is_null()) continue;
    const auto& name = text_at(before[i], "name");
    const Json& now = find_named(member(member(pod, "status"), list), name);
    if (now.is_null() || member(now, "state").contains("terminated")) continue;
    if (is_restarted(find_named(containers, name), member(pod, "spec"), number_at(ended, "exitCode"))) continue;
    errors.push_back(field::forbidden(indexed(std::string("status.") + list, i) + ".state",
                                      "may not be transitioned to non-terminated state"));
  }
}

void validate_nomination(const Json& pod, const Json& old, FieldErrors& errors) {
  const auto& node = text_at(member(pod, "status"), "nominatedNodeName");
  if (node.empty() || node == text_at(member(old, "status"), "nominatedNodeName")) return;
  add_errors(errors, "status.nominatedNodeName", node, api::check_dns1123_subdomain(node));
  if (text_at(member(old, "spec"), "nodeName").empty()) return;
  errors.push_back(
      field::forbidden("status.nominatedNodeName", "may not be set on pods that are already bound to a node"));
}

}  // namespace

const Json& find_named(const Json& list, const std::string& name) {
  static const Json kNone;
  const auto found = std::ranges::find_if(list, [&](const Json& item) { return text_at(item, "name") == name; });
  return found == list.end() ? kNone : *found;
}

// For podIPs and hostIPs.
void check_status_ips(const FieldValue& list, Findings& findings) {
  const Json& ips = *list.value;
  if (ips.empty()) return;
  auto& errors = findings.errors;
  if (list.name == "hostIPs" && text_at(ips[0], "ip") != text_at(*list.up->value, "hostIP")) {
    errors.push_back(field::invalid(list.path() + "[0].ip", text_at(ips[0], "ip"), "must be equal to `hostIP`"));
  }
  if (list.old != nullptr && ips == *list.old) return;
  std::set<bool> families;
  for (std::size_t i = 0; i < ips.size(); ++i) {
    const auto& text = text_at(ips[i], "ip");
    const auto ip = api::parse_ip(api::without_leading_zeros(text));
    if (ip) families.insert(ip->is_v4);
    if (!ip) add_errors(errors, indexed(list.path(), i), text, api::check_ip(text));
    const FieldValue item(list, i);
    check_added_address(FieldValue(item, "ip"), item.path(), api::check_unambiguous_ip, findings);
    add_field_warnings(item.path("ip"), ip_warner(findings.gates)(text), findings.warnings);
  }
  if (ips.size() == 1 || families.size() == ips.size()) return;
  errors.push_back(field::invalid_text(list.path(), shown_field("core/v1.PodStatus", list.name, ips),
                                       "may specify no more than one IP for each IP family"));
}

void check_pod_status(const FieldValue& status, Findings& findings) {
  if (status.up->old == nullptr) return;
  const Json &pod = *status.up->value, &old = *status.up->old;
  auto& errors = findings.errors;
  validate_pod_annotation_changes(pod, old, errors);
  validate_nomination(pod, old, errors);
  if (member(old, "status").contains("qosClass")) {
    check_immutable(member(pod, "status"), member(old, "status"), "qosClass", "status", errors);
  }
  const Json& spec = member(pod, "spec");
  if (!may_restart_all_containers(spec)) {
    validate_states(pod, old, "containerStatuses", member(spec, "containers"), errors);
    validate_states(pod, old, "initContainerStatuses", member(spec, "initContainers"), errors);
  }
  validate_states(pod, old, "ephemeralContainerStatuses", Json(), errors);
  validate_device_statuses(pod, findings);
}

}  // namespace kubeloop::apiserver
