// The controls that the level `restricted` adds, apart from that for seccomp.
#include <algorithm>

#include "apiserver/admission/pod-security/controls.hpp"

namespace kubeloop::apiserver::pod_security {
namespace {

constexpr std::array<std::string_view, 9> kAllowedVolumeTypes{
    "configMap", "csi",   "downwardAPI", "emptyDir", "ephemeral", "image", "persistentVolumeClaim",
    "projected", "secret"};

// A valid volume has one member beside its name.
std::string volume_type(const Json& volume) {
  for (const auto& part : volume.items()) {
    if (part.value().is_object()) return part.key();
  }
  return "unknown";
}

}  // namespace

Finding check_privilege_escalation(const CheckedPod& pod) {
  if (pod.is_exempt_as_windows()) return std::nullopt;
  const Names names = pod.containers_with("allowPrivilegeEscalation", [](const Json& value) { return value != false; });
  if (names.empty()) return std::nullopt;
  return Violation{"allowPrivilegeEscalation != false",
                   counted("container", names) + " must set securityContext.allowPrivilegeEscalation=false"};
}

Finding check_dropped_capabilities(const CheckedPod& pod) {
  if (pod.is_exempt_as_windows()) return std::nullopt;
  const Names keeping = pod.containers_with("capabilities", [](const Json& capabilities) {
    return std::ranges::none_of(member(capabilities, "drop"), [](const Json& name) { return name == "ALL"; });
  });
  Names parts;
  if (!keeping.empty()) {
    parts.push_back(counted("container", keeping) + R"( must set securityContext.capabilities.drop=["ALL"])");
  }
  if (auto added = added_capabilities(pod, {"NET_BIND_SERVICE"}); !added.empty()) parts.push_back(std::move(added));
  if (parts.empty()) return std::nullopt;
  return Violation{"unrestricted capabilities", fmt::format("{}", fmt::join(parts, "; "))};
}

Finding check_proc_mount(const CheckedPod& pod) {
  SortedNames types;
  const Names names = pod.containers_with("procMount", [&types](const Json& type) {
    if (!type.is_string() || type == "Default") return false;
    types.insert(type.get<std::string>());
    return true;
  });
  if (names.empty()) return std::nullopt;
  return Violation{"procMount",
                   counted("container", names) + " must not set securityContext.procMount to " + in_quotes(types)};
}

Finding check_volume_types(const CheckedPod& pod) {
  Names volumes;
  SortedNames types;
  for (const auto& volume : member(pod.spec, "volumes")) {
    auto type = volume_type(volume);
    if (std::ranges::count(kAllowedVolumeTypes, type) > 0) continue;
    volumes.push_back(text_at(volume, "name"));
    types.insert(std::move(type));
  }
  if (volumes.empty()) return std::nullopt;
  return Violation{"restricted volume types", fmt::format("{} {} {}", counted("volume", volumes), uses(volumes),
                                                          counted("restricted volume type", types))};
}

Finding check_run_as_non_root(const CheckedPod& pod) {
  if (pod.is_exempt_by_user_namespace()) return std::nullopt;
  const char* const reason = "runAsNonRoot != true";
  const auto setters = pod.setters_of("runAsNonRoot", [](const Json& value) { return value == false; });
  if (!setters.empty()) return Violation{reason, setters + " must not set securityContext.runAsNonRoot=false"};
  if (pod.setting("runAsNonRoot") == true) return std::nullopt;
  const Names names = pod.containers_with("runAsNonRoot", [](const Json& value) { return value.is_null(); });
  if (names.empty()) return std::nullopt;
  return Violation{reason, "pod or " + counted("container", names) + " must set securityContext.runAsNonRoot=true"};
}

Finding check_run_as_user(const CheckedPod& pod) {
  if (pod.is_exempt_by_user_namespace()) return std::nullopt;
  const auto setters = pod.setters_of("runAsUser", [](const Json& user) { return user == 0; });
  if (setters.empty()) return std::nullopt;
  return Violation{"runAsUser=0", setters + " must not set runAsUser=0"};
}

}  // namespace kubeloop::apiserver::pod_security
