// The controls for AppArmor, SELinux and seccomp.
#include "apiserver/admission/pod-security/controls.hpp"

namespace kubeloop::apiserver::pod_security {
namespace {

// Who sets the profile `field` to one that does not confine. Adds the types of those profiles to `types`.
std::string unconfined_setters(const CheckedPod& pod, std::string_view field, SortedNames& types) {
  return pod.setters_of(field, [&types](const Json& profile) {
    const auto& type = text_at(profile, "type");
    if (type == "RuntimeDefault" || type == "Localhost") return false;
    types.insert(type);
    return true;
  });
}

Finding check_seccomp_annotations(const CheckedPod& pod) {
  SortedNames forbidden;
  auto check = [&](const std::string& key) {
    if (member(pod.annotations, key).is_null()) return;
    const auto& value = text_at(pod.annotations, key);
    if (value == "runtime/default" || value == "docker/default" || value.starts_with("localhost/")) return;
    forbidden.insert(key + "=" + api::go_quoted(value));
  };
  check("seccomp.security.alpha.kubernetes.io/pod");
  for (const Json* container : pod.containers) {
    check("container.seccomp.security.alpha.kubernetes.io/" + text_at(*container, "name"));
  }
  if (forbidden.empty()) return std::nullopt;
  return Violation{"seccompProfile", fmt::format("forbidden annotation{} {}", forbidden.size() == 1 ? "" : "s",
                                                 fmt::join(forbidden, ", "))};
}

}  // namespace

Finding check_app_armor(const CheckedPod& pod) {
  SortedNames types;
  auto setters = unconfined_setters(pod, "appArmorProfile", types);
  SortedNames annotations;
  for (const auto& annotation : pod.annotations.items()) {
    if (!annotation.key().starts_with("container.apparmor.security.beta.kubernetes.io/")) continue;
    const auto& value = text_at(pod.annotations, annotation.key());
    if (value.empty() || value == "runtime/default" || value.starts_with("localhost/")) continue;
    annotations.insert(annotation.key() + "=" + api::go_quoted(value));
  }
  if (!annotations.empty()) {
    setters += setters.empty() ? "" : " and ";
    setters += annotations.size() == 1 ? "annotation" : "annotations";
  }
  if (setters.empty()) return std::nullopt;
  Names values(types.begin(), types.end());
  values.insert(values.end(), annotations.begin(), annotations.end());
  return Violation{values.size() == 1 ? "forbidden AppArmor profile" : "forbidden AppArmor profiles",
                   setters + " must not set AppArmor profile type to " + in_quotes(values)};
}

Finding check_se_linux(const CheckedPod& pod) {
  auto is_allowed = [&pod](const std::string& type) {
    if (type == "container_engine_t") return pod.version >= 31;
    return type.empty() || type == "container_t" || type == "container_init_t" || type == "container_kvm_t";
  };
  SortedNames types;
  bool sets_user = false;
  bool sets_role = false;
  const auto setters = pod.setters_of("seLinuxOptions", [&](const Json& options) {
    const bool has_bad_type = !is_allowed(text_at(options, "type"));
    const bool has_user = !text_at(options, "user").empty();
    const bool has_role = !text_at(options, "role").empty();
    if (has_bad_type) types.insert(text_at(options, "type"));
    sets_user = sets_user || has_user;
    sets_role = sets_role || has_role;
    return has_bad_type || has_user || has_role;
  });
  if (setters.empty()) return std::nullopt;
  Names parts;
  if (!types.empty()) parts.push_back(counted("type", types));
  if (sets_user) parts.emplace_back("user may not be set");
  if (sets_role) parts.emplace_back("role may not be set");
  return Violation{"seLinuxOptions",
                   fmt::format("{} set forbidden securityContext.seLinuxOptions: {}", setters, fmt::join(parts, "; "))};
}

Finding check_seccomp_not_unconfined(const CheckedPod& pod) {
  if (pod.version < 19) return check_seccomp_annotations(pod);
  SortedNames types;
  const auto setters = unconfined_setters(pod, "seccompProfile", types);
  if (setters.empty()) return std::nullopt;
  return Violation{"seccompProfile",
                   setters + " must not set securityContext.seccompProfile.type to " + in_quotes(types)};
}

Finding check_seccomp_set(const CheckedPod& pod) {
  if (pod.is_exempt_as_windows()) return std::nullopt;
  if (auto unconfined = check_seccomp_not_unconfined(pod)) return unconfined;
  if (!pod.setting("seccompProfile").is_null()) return std::nullopt;
  const Names names = pod.containers_with("seccompProfile", [](const Json& profile) { return profile.is_null(); });
  if (names.empty()) return std::nullopt;
  return Violation{"seccompProfile",
                   "pod or " + counted("container", names) +
                       R"( must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")"};
}

}  // namespace kubeloop::apiserver::pod_security
