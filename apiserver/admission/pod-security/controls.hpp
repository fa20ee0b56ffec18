// The controls of the Pod Security Standards, and what they share to find and name the offending parts of a pod. Pure.
// standards.cpp says to which levels and versions each belongs. Source: k8s.io/pod-security-admission/policy.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "apiserver/admission/pod-security/standards.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver::pod_security {

using Names = std::vector<std::string>;
using SortedNames = std::set<std::string>;
using Finding = std::optional<Violation>;

// "a", "b"
inline std::string in_quotes(const auto& names) {
  return fmt::format("\"{}\"", fmt::join(names, "\", \""));
}

// `container "a"`, `containers "a", "b"`
inline std::string counted(std::string_view noun, const auto& names) {
  return fmt::format("{}{} {}", noun, names.size() == 1 ? "" : "s", in_quotes(names));
}

inline std::string_view uses(const auto& names) {
  return names.size() == 1 ? "uses" : "use";
}

struct CheckedPod {
  CheckedPod(const Json& pod, Version of_standard)
      : annotations(member(member(pod, "metadata"), "annotations")), spec(member(pod, "spec")), version(of_standard) {
    for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
      for (const auto& container : member(spec, list)) containers.push_back(&container);
    }
  }

  const Json& annotations;
  const Json& spec;
  Version version;
  std::vector<const Json*> containers;

  // A field of the pod's own securityContext.
  const Json& setting(std::string_view field) const { return member(member(spec, "securityContext"), field); }
  // Controls that only Linux can meet leave such a pod alone.
  bool is_exempt_as_windows() const { return version >= 25 && text_at(member(spec, "os"), "name") == "windows"; }
  // Root in a user namespace is not root on the node.
  bool is_exempt_by_user_namespace() const { return version >= 35 && member(spec, "hostUsers") == false; }

  // The containers for which `is_bad` holds, given this field of their securityContext; null if it is not set.
  Names containers_with(std::string_view field, auto is_bad) const {
    Names names;
    for (const Json* container : containers) {
      if (is_bad(member(member(*container, "securityContext"), field))) names.push_back(text_at(*container, "name"));
    }
    return names;
  }

  // Who has set the field to a value for which `is_bad` holds: `pod and container "a"`; "" if nobody has.
  std::string setters_of(std::string_view field, auto is_bad) const {
    auto is_set_badly = [&is_bad](const Json& value) { return !value.is_null() && is_bad(value); };
    const bool is_pod = is_set_badly(setting(field));
    const Names names = containers_with(field, is_set_badly);
    if (names.empty()) return is_pod ? "pod" : "";
    return (is_pod ? "pod and " : "") + counted("container", names);
  }
};

// baseline.cpp
Finding check_added_capabilities(const CheckedPod& pod);
Finding check_host_namespaces(const CheckedPod& pod);
Finding check_host_paths(const CheckedPod& pod);
Finding check_no_host_ports(const CheckedPod& pod);
Finding check_probe_hosts(const CheckedPod& pod);
Finding check_privileged(const CheckedPod& pod);
Finding check_proc_mount_of_host_users(const CheckedPod& pod);
Finding check_sysctls(const CheckedPod& pod);
Finding check_host_process(const CheckedPod& pod);

// profiles.cpp
Finding check_app_armor(const CheckedPod& pod);
Finding check_se_linux(const CheckedPod& pod);
Finding check_seccomp_not_unconfined(const CheckedPod& pod);
Finding check_seccomp_set(const CheckedPod& pod);

// restricted.cpp
Finding check_privilege_escalation(const CheckedPod& pod);
Finding check_dropped_capabilities(const CheckedPod& pod);
Finding check_proc_mount(const CheckedPod& pod);
Finding check_volume_types(const CheckedPod& pod);
Finding check_run_as_non_root(const CheckedPod& pod);
Finding check_run_as_user(const CheckedPod& pod);

// `container "a" must not include "X" in securityContext.capabilities.add`; "" if only `allowed` ones are added.
std::string added_capabilities(const CheckedPod& pod, std::initializer_list<std::string_view> allowed);

}  // namespace kubeloop::apiserver::pod_security
