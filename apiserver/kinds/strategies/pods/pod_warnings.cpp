// Finds probable mistakes in a pod or template: deprecated annotations, fractional byte values, and duplicate pull
// secrets, host aliases and environment variables. The other pod_*_warnings.cpp files add theirs.
#include "apiserver/kinds/strategies/pods/pods.hpp"

#include <fmt/format.h>

#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "libs/api/rules/ip_forms.hpp"

namespace kubeloop::apiserver {
namespace {

void warn_of_repeated(const api::FieldValue& list, const char* key, Warnings& out) {
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < list.value->size(); ++i) {
    const auto& text = text_at((*list.value)[i], key);
    if (seen.insert(text).second) continue;
    out.push_back(fmt::format("{}[{}].{}: duplicate {} {}", list.path(), i, key, key, api::go_quoted(text)));
  }
}

void warn_of_pull_secrets(const api::FieldValue& secrets, Warnings& out) {
  warn_of_repeated(secrets, "name", out);
  for (std::size_t i = 0; i < secrets.value->size(); ++i) {
    if (!text_at((*secrets.value)[i], "name").empty()) continue;
    out.push_back(fmt::format("{}[{}].name: invalid empty name \"\"", secrets.path(), i));
  }
}

void warn_of_fractions(const Json& container, const std::string& path, Warnings& out) {
  for (const char* resource : {"memory", "ephemeral-storage"}) {
    for (const char* list : {"limits", "requests"}) {
      const Json& amounts = member(member(container, "resources"), list);
      if (amounts.contains(resource)) warn_of_fraction(amounts, resource, path + ".resources." + list, out);
    }
  }
}

// No warning if the value refers to the earlier one, as in PATH="$(PATH):/x".
void warn_of_variables(const Json& container, const std::string& path, Warnings& out) {
  const auto& variables = member(container, "env");
  std::set<std::string> seen;
  for (std::size_t i = 0; i < variables.size(); ++i) {
    auto name = text_at(variables[i], "name");
    if (seen.insert(name).second) continue;
    auto value = text_at(variables[i], "value"), reference = "$(" + name + ")";
    if (value != reference && value.contains(reference) && !variables[i].contains("valueFrom")) continue;
    out.push_back(fmt::format("{}: hides previous definition of {}, which may be dropped when using apply",
                              indexed(path + ".env", i), api::go_quoted(name)));
  }
}

void warn_of_dead_annotations(const Json& pod, const std::string& path, Warnings& out) {
  warn_of_annotation(pod, path, "scheduler.alpha.kubernetes.io/critical-pod",
                     R"(non-functional in v1.16+; use the "priorityClassName" field instead)", out);
  for (const char* key : {"security.alpha.kubernetes.io/sysctls", "security.alpha.kubernetes.io/unsafe-sysctls"}) {
    warn_of_annotation(pod, path, key, R"(non-functional in v1.11+; use the "sysctls" field instead)", out);
  }
}

// `owner` is the spec or the container that the annotation is about.
void warn_of_seccomp(const Json& pod, const std::string& path, const Json& owner, std::string_view key, Warnings& out) {
  if (member(owner, "securityContext").contains("seccompProfile")) return;
  warn_of_annotation(pod, path, key, R"(non-functional in v1.27+; use the "seccompProfile" field instead)", out);
}

// A new pod has the profile of the annotation as a field by now, so that a pod gets the warning with that field too.
void warn_of_app_armor(const Json& pod, const std::string& path, const Json& container, Warnings& out) {
  const auto key = std::string(kAppArmorPrefix) + text_at(container, "name");
  if (!path.empty() && member(container, "securityContext").contains("appArmorProfile")) return;
  const Json& of_pod = member(member(member(pod, "spec"), "securityContext"), "appArmorProfile");
  if (!of_pod.is_null() && of_pod == app_armor_profile_of(text_at(annotations_of(pod), key))) return;
  warn_of_annotation(pod, path, key, R"(deprecated since v1.30; use the "appArmorProfile" field instead)", out);
}

void warn_of_addresses(const Json& spec, const std::string& path, Warnings& out) {
  const Json& servers = member(member(spec, "dnsConfig"), "nameservers");
  if (!servers.empty()) warn_of_each(servers, path + ".dnsConfig.nameservers", api::warn_of_ip, out);
  const Json& aliases = member(spec, "hostAliases");
  for (std::size_t i = 0; i < aliases.size(); ++i) {
    add_field_warnings(indexed(path + ".hostAliases", i) + ".ip", api::warn_of_ip(text_at(aliases[i], "ip")), out);
  }
}

}  // namespace

Warnings warn_of_template(const Json& pod, const std::string& path) {
  api::FieldValue root(pod);
  root.name = path;
  const api::FieldValue at(root, "spec");
  const Json& spec = *at.value;
  const auto spec_path = at.path();
  Warnings out;
  warn_of_node_labels(spec, spec_path, out);
  warn_of_dead_annotations(pod, path, out);
  warn_of_volumes(spec, spec_path, out);
  warn_of_repeated(api::FieldValue(at, "hostAliases"), "ip", out);
  warn_of_pull_secrets(api::FieldValue(at, "imagePullSecrets"), out);
  for (const char* resource : {"memory", "ephemeral-storage"}) {
    warn_of_fraction(member(spec, "overhead"), resource, spec_path + ".overhead", out);
  }
  warn_of_seccomp(pod, path, spec, kSeccompOfPod, out);
  visit_containers(at, [&](const api::FieldValue& item) {
    const Json& container = *item.value;
    if (!annotations_of(pod).empty()) {
      warn_of_seccomp(pod, path, container, std::string(kSeccompPrefix) + text_at(container, "name"), out);
      if (!path.empty()) warn_of_app_armor(pod, path, container, out);
    }
    warn_of_fractions(container, item.path(), out);
    warn_of_variables(container, item.path(), out);
  });
  warn_of_ports(at, out);
  if (number_at(spec, "terminationGracePeriodSeconds") < 0) {
    const char* const why = "must be >= 0; negative values are invalid and will be treated as 1";
    out.push_back(fmt::format("{}.terminationGracePeriodSeconds: {}", spec_path, why));
  }
  warn_of_pod_affinities(spec, spec_path, out);
  warn_of_addresses(spec, spec_path, out);
  return out;
}

Warnings warn_of_pod(const Json& pod) {
  Warnings out;
  if (!annotations_of(pod).empty() && text_at(member(member(pod, "spec"), "os"), "name") != "windows") {
    visit_containers(api::FieldValue(member(pod, "spec")),
                     [&](const api::FieldValue& container) { warn_of_app_armor(pod, "", *container.value, out); });
  }
  append(out, warn_of_names(pod, "the Pod's hostname"));
  append(out, warn_of_template(pod, ""));
  return out;
}

Warnings warn_of_pod_template(const Json& workload) {
  return warn_of_template(member(member(workload, "spec"), "template"), "spec.template");
}

Warnings warn_of_workload(const Json& workload) {
  auto out = warn_of_names(workload, "Pod names and hostnames");
  append(out, warn_of_pod_template(workload));
  return out;
}

}  // namespace kubeloop::apiserver
