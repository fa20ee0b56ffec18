// Functions that the schema's rules call (see rule_functions.hpp) for the security contexts of a pod and its
// containers, and for the namespaces that it shares with its node. Source: k8s.io/kubernetes/pkg/apis/core/validation.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

bool is_of_ipc(const std::string& sysctl) {
  constexpr std::array kNames{"kernel.sem", "kernel.shmall", "kernel.shmmax", "kernel.shmmni", "kernel.shm_rmid_forced",
                              "kernel.shm", "kernel.msgmax", "kernel.msgmnb", "kernel.msgmni", "kernel.msg"};
  return std::ranges::find(kNames, sysctl) != kNames.end() || sysctl.starts_with("fs.mqueue.");
}

}  // namespace

void check_shared_processes(const FieldValue& sysctls, Findings& findings) {
  const Json& spec = *sysctls.up->up->value;
  if (member(spec, "shareProcessNamespace") != true || member(spec, "hostPID") != true) return;
  findings.errors.push_back(field::invalid(sysctls.up->path("shareProcessNamespace"), true,
                                           "ShareProcessNamespace and HostPID cannot both be enabled"));
}

// A pod cannot set the sysctls of a namespace that it shares with the node.
void check_host_sysctl(const FieldValue& name, Findings& findings) {
  auto dotted = text_at(*name.up->value, "name");
  std::ranges::replace(dotted, '/', '.');
  if (dotted.starts_with("net.") && name.find_in_parents("hostNetwork") == true) {
    findings.errors.push_back(
        field::invalid(name.path(), *name.value, "may not be specified when 'hostNetwork' is true"));
  } else if (is_of_ipc(dotted) && name.find_in_parents("hostIPC") == true) {
    findings.errors.push_back(field::invalid(name.path(), *name.value, "may not be specified when 'hostIPC' is true"));
  }
}

void check_unmasked_proc(const FieldValue& mount, Findings& findings) {
  if (*mount.value != "Unmasked" || mount.find_in_parents("hostUsers") == false) return;
  findings.errors.push_back(field::invalid(mount.path(), *mount.value, "`hostUsers` must be false to use `Unmasked`"));
}

void check_no_escalation(const FieldValue& allowed, Findings& findings) {
  if (*allowed.value != false) return;
  const FieldValue& context = *allowed.up;
  auto refuse = [&](const std::string& other) {
    findings.errors.push_back(invalid_struct(context.path(), "core/v1.SecurityContext", *context.value,
                                             "cannot set `allowPrivilegeEscalation` to false and " + other));
  };
  if (member(*context.value, "privileged") == true) refuse("`privileged` to true");
  const Json& added = member(member(*context.value, "capabilities"), "add");
  if (std::ranges::find(added, Json("CAP_SYS_ADMIN")) != added.end()) refuse("`capabilities.Add` CAP_SYS_ADMIN");
}

void check_seccomp_file(const FieldValue& file, Findings& findings) {
  const Json& profile = *file.up->value;
  if (text_at(profile, "type") != "Localhost") {
    if (file.value->is_null()) return;
    findings.errors.push_back(invalid_struct(file.path(), "core/v1.SeccompProfile", profile,
                                             "can only be set when seccomp type is Localhost"));
  } else if (file.value->is_null()) {
    findings.errors.push_back(field::required(file.path(), "must be set when seccomp type is Localhost"));
  } else {
    add_errors(findings.errors, file.path(), *file.value, api::check_descending_path(text_at(profile, file.name)));
  }
}

void check_not_padded(const FieldValue& text, Findings& findings) {
  if (!is_padded(text_at(*text.up->value, text.name))) return;
  findings.errors.push_back(field::invalid(text.path(), *text.value, "must not be padded with whitespace"));
}

// A pod with a user namespace of its own shares no other namespace with the node, and uses no devices.
void check_own_users(const FieldValue& host_users, Findings& findings) {
  if (*host_users.value != false) return;
  const FieldValue& spec = *host_users.up;
  auto refuse = [&](std::string path) {
    findings.errors.push_back(field::forbidden(std::move(path), "when `hostUsers` is false"));
  };
  if (member(*spec.value, "hostNetwork") == true) refuse(spec.path("hostNetwork"));
  if (member(*spec.value, "hostPID") == true) refuse(spec.path("HostPID"));
  if (member(*spec.value, "hostIPC") == true) refuse(spec.path("HostIPC"));
  visit_containers(spec, [&](const FieldValue& container) {
    if (!member(*container.value, "volumeDevices").empty()) refuse(container.path("volumeDevices"));
  });
}

}  // namespace kubeloop::apiserver
