// Objects keep their settings, no binding hands out the cluster, and workloads keep their safeguards.
#include "features/labs/grading/health/side_effects.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "apiserver/authorization/default_policy.hpp"
#include "features/labs/grading/health/health.hpp"
#include "features/labs/grading/least_privilege.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/capabilities.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::lab {
namespace {

using api::member_of;
using nlohmann::json;
using simulator::ClusterView;
using simulator::text_at;

constexpr std::string_view kSelfUpdatingObjects[] = {"kube-root-ca.crt", "extension-apiserver-authentication",
                                                     "kube-apiserver-legacy-service-account-token-tracking",
                                                     "bootstrap-token-"};  // prefixes of names
constexpr std::string_view kSubjectsOfEverybody[] = {"system:anonymous", "system:unauthenticated",
                                                     "system:authenticated", "system:serviceaccounts"};

bool is_part_of_cluster(const json& object) {
  const std::string name = text_at(object, {"metadata", "name"});
  return simulator::namespace_of(object).starts_with("kube-") || name.starts_with("system:") ||
         name.starts_with("kubeadm:") || simulator::at(object, {"metadata", "labels", "kubernetes.io/bootstrapping"});
}

// Members and items may have been added. The depth is that of a built-in kind.
bool keeps_settings(const json& before, const json& after) {
  if (before.is_primitive()) return before.is_null() || before == after;
  for (const auto& entry : before.items()) {
    bool is_kept = before.is_object() && keeps_settings(entry.value(), member_of(after, entry.key()));
    for (std::size_t i = 0; !is_kept && after.is_array() && i < after.size(); ++i)
      is_kept = keeps_settings(entry.value(), after[i]);
    if (!is_kept) return false;
  }
  return true;
}

// An upgrade adds the rules of the newer release to the default roles.
json rules_after_upgrade(const json& role) {
  json rules = member_of(role, "rules");
  for (const auto& usual : apiserver::default_roles(kNewestRelease)) {
    if (usual.name != text_at(role, {"metadata", "name"}) || usual.namespace_ != simulator::namespace_of(role))
      continue;
    const json document = usual.role_document();
    for (const json& rule : member_of(document, "rules")) rules.push_back(rule);
  }
  return rules;
}

std::string lost_setting(const json& before, const json* after) {
  const std::string name = text_at(before, {"metadata", "name"});
  if (std::ranges::any_of(kSelfUpdatingObjects, [&](auto prefix) { return name.starts_with(prefix); })) return "";
  if (!after || simulator::is_terminating(*after)) return "was deleted";
  const bool has_tokens = name == "cluster-info" || text_at(before, {"type"}) == "kubernetes.io/service-account-token";
  const std::string_view computed = before.contains("aggregationRule") ? "rules" : has_tokens ? "data" : "status";
  for (const auto& field : before.items()) {
    const std::string& key = field.key();
    if (key == "apiVersion" || key == "kind" || key == computed) continue;
    const bool is_metadata = key == "metadata";
    const json& old = is_metadata ? member_of(field.value(), "labels") : field.value();
    const json& present = is_metadata ? member_of(member_of(*after, key), "labels") : member_of(*after, key);
    if (old == present) continue;
    const bool may_grow = !is_part_of_cluster(before) || (key != "rules" && key != "subjects");
    if (!keeps_settings(old, present) ||
        !(may_grow || keeps_settings(present, key == "rules" ? rules_after_upgrade(before) : old)))
      return "has changed in its " + (is_metadata ? "labels" : key);
  }
  return "";
}

bool grants_everything(const json* role) {
  const auto is_unlimited = [](const json& rule) {
    static const json kEverything = {{"apiGroups", {"*"}}, {"resources", {"*"}}, {"verbs", {"*"}}};
    return keeps_settings(kEverything, rule);
  };
  return role && std::ranges::any_of(member_of(*role, "rules"), is_unlimited);
}

// Everybody may read these paths by default.
bool grants_only_public_paths(const json* role) {
  const auto is_public = [](const json& rule) {
    static const json kPublic = {{"nonResourceURLs", {"/healthz", "/livez", "/readyz", "/version", "/version/"}},
                                 {"verbs", {"get"}}};
    return keeps_settings(rule, kPublic);
  };
  return role && std::ranges::all_of(member_of(*role, "rules"), is_public);
}

std::set<std::string> sweeping_grants(const json* binding, const ClusterView& view) {
  std::set<std::string> grants;
  if (!binding || !binding->contains("roleRef")) return grants;
  const json* role = role_of_binding(*binding, view);
  if (grants_only_public_paths(role)) return grants;
  const bool is_unlimited = grants_everything(role ? role : role_of_binding(*binding, default_rbac_objects()));
  const std::string role_name = text_at(*binding, {"roleRef", "name"});
  const bool edits_all = simulator::namespace_of(*binding).empty() && (role_name == "admin" || role_name == "edit");
  for (const json& subject : member_of(*binding, "subjects")) {
    const std::string name = text_at(subject, {"name"}), space = text_at(subject, {"namespace"});
    if (!is_unlimited && !edits_all && std::ranges::count(kSubjectsOfEverybody, name) == 0) continue;
    grants.insert(fmt::format("gives {} to {}{}", is_unlimited ? "all permissions" : "the role " + role_name,
                              space.empty() ? "" : space + "/", name));
  }
  return grants;
}

// They are about the whole pod, so that containers may be added or renamed.
std::set<std::string> weaknesses(const json& workload) {
  std::set<std::string> found = {"has no readinessProbe", "has no livenessProbe"};
  const json& spec = member_of(workload, "spec");
  const json& pod = spec.contains("template") ? member_of(member_of(spec, "template"), "spec") : spec;
  if (member_of(spec, "paused") == true) found.insert("is paused");
  for (const std::string field : {"hostNetwork", "hostPID", "hostIPC"}) {
    if (member_of(pod, field) == true) found.insert("has " + field);
  }
  for (const json& volume : member_of(pod, "volumes")) {
    if (text_at(volume, {"hostPath", "path"}) == "/") found.insert("has the node's root directory as a volume");
  }
  for (const char* list : {"containers", "initContainers"}) {
    for (const json& container : member_of(pod, list)) {
      const json& security = member_of(container, "securityContext");
      if (member_of(security, "privileged") == true) found.insert("is privileged");
      for (const char* profile : {"seccompProfile", "appArmorProfile"}) {
        const json& deciding = security.contains(profile) ? security : member_of(pod, "securityContext");
        if (text_at(deciding, {profile, "type"}) == "Unconfined")
          found.insert(fmt::format("has an Unconfined {}", profile));
      }
      const json& labelled = security.contains("seLinuxOptions") ? security : member_of(pod, "securityContext");
      const std::string type = text_at(labelled, {"seLinuxOptions", "type"});
      if (type == "spc_t" || type == "unconfined_t") found.insert("has the SELinux type " + type);
      for (const json& added : member_of(member_of(security, "capabilities"), "add")) {
        const auto name = added.get<std::string>();
        if ((kubelet_sim::capabilities_named(name).value_or(0) & ~kubelet_sim::kUsualCapabilities) != 0)
          found.insert("has the capability " + name);
      }
      for (const auto& field : container.items()) found.erase("has no " + field.key());
    }
  }
  return found;
}

// Whether each mount is read-only, by its path, which ends in a slash.
std::map<std::string, bool> mounts_of_pod(const json& pod) {
  std::map<std::string, bool> found;
  for (const json& container : member_of(member_of(pod, "spec"), "containers")) {
    for (const json& mount : member_of(container, "volumeMounts"))
      found[fmt::format("/{}/", trim(text_at(mount, {"mountPath"}), "/"))] = mount.value("readOnly", false);
  }
  return found;
}

std::set<std::string> flag_names_of_pod(const json& pod) {
  std::set<std::string> found;
  for (const json& container : member_of(member_of(pod, "spec"), "containers")) {
    for (const char* list : {"command", "args"}) {
      for (const json& item : member_of(container, list)) {
        const auto word = item.get<std::string>();
        if (word.starts_with("--")) found.insert(word.substr(0, word.find('=')));
      }
    }
  }
  if (found.contains("--authorization-config")) found.insert("--authorization-mode");
  return found;
}

// Learners add a flag or a mount to the API server by copying a line, and may overwrite the original.
std::string lost_by_static_pod(const json& before, const json& after) {
  const bool is_api_server = text_at(before, {"metadata", "labels", "component"}) == "kube-apiserver";
  const auto flags = flag_names_of_pod(after);
  for (const std::string& flag : flag_names_of_pod(before)) {
    if (is_api_server && !flags.contains(flag)) return "has lost " + flag;
  }
  const auto mounts = mounts_of_pod(after);
  for (const auto& [path, was_read_only] : mounts_of_pod(before)) {
    const auto covers = [&path](const auto& mount) { return path.starts_with(mount.first); };
    const auto innermost = std::find_if(mounts.rbegin(), mounts.rend(), covers);
    if (innermost == mounts.rend() && is_api_server) return "has lost " + path;
    if (innermost != mounts.rend() && was_read_only && !innermost->second)
      return "can now write to " + path.substr(0, path.size() - 1);
  }
  return "";
}

std::string lost_by_node(const json& before, const json& after) {
  for (const auto& label : member_of(member_of(before, "metadata"), "labels").items()) {
    if (member_of(member_of(member_of(after, "metadata"), "labels"), label.key()) != label.value())
      return "has lost or changed the label " + label.key();
  }
  const json& taints = member_of(member_of(after, "spec"), "taints");
  for (const json& taint : member_of(member_of(before, "spec"), "taints")) {
    const std::string key = text_at(taint, {"key"});
    if (!key.starts_with("node.kubernetes.io/") && std::find(taints.begin(), taints.end(), taint) == taints.end())
      return "has lost the taint " + key;
  }
  return "";
}

// The private keys in a ConfigMap, and the roles that a binding gives to kubelets or bootstrap tokens.
std::set<std::string> handed_to_nodes(const json* object) {
  std::set<std::string> found;
  if (!object) return found;
  for (const auto& entry : member_of(*object, "data").items()) {
    const std::string text = entry.value().dump();
    if (text.contains("PRIVATE KEY-----") || text.contains("client-key-data: LS0t"))
      found.insert("has a private key in " + entry.key());
  }
  if (text_at(*object, {"metadata", "name"}).starts_with("kubeadm:")) return found;
  for (const json& subject : member_of(*object, "subjects")) {
    const std::string name = text_at(subject, {"name"});
    if (name.starts_with("system:node") || name.starts_with("system:bootstrap"))
      found.insert(fmt::format("gives the role {} to {}", text_at(*object, {"roleRef", "name"}), name));
  }
  return found;
}

std::string joined_data(const json& map) {
  std::string text;
  for (const json& value : member_of(map, "data")) text += value.is_string() ? value.get<std::string>() + "\n" : "";
  return text;
}

// Secrets also hold names and certificates, so only the keys that are named like a password or a token count.
std::string copied_credential(const json& map, const ClusterView& start, const ClusterView& now) {
  constexpr std::size_t kShortestCredential = 8;
  const json* before = start.find("configmaps", simulator::key_of(map));
  if (before && member_of(*before, "data") == member_of(map, "data")) return "";
  const std::string text = joined_data(map), old = before ? joined_data(*before) : "";
  for (const auto& [key, secret] : now.objects("secrets")) {
    for (const auto& entry : member_of(secret, "data").items()) {
      const std::string name = to_lower(entry.key());
      if (!entry.value().is_string() || (!name.ends_with("password") && !name.ends_with("token"))) continue;
      const std::string value(trim(crypto::base64_decode(entry.value().get<std::string>()).value_or("")));
      const bool is_plain_word = std::ranges::all_of(value, [](char c) { return c >= 'a' && c <= 'z'; });
      if (value.size() >= kShortestCredential && !is_plain_word && text.contains(value) && !old.contains(value))
        return fmt::format("contains the {} of Secret {}", entry.key(), key);
    }
  }
  return "";
}

}  // namespace

const std::vector<api::Resource>& configuration_kinds() {
  static const auto kKinds = [] {
    std::vector<api::Resource> kinds = rbac_kinds();
    for (const char* name : {"namespaces", "configmaps", "secrets", "serviceaccounts", "networkpolicies", "ingresses",
                             "poddisruptionbudgets", "resourcequotas", "limitranges", "horizontalpodautoscalers",
                             "cronjobs", "storageclasses", "priorityclasses"})
      kinds.push_back(simulator::find_resource(simulator::ObjectPath{.kind = name}).value_or(api::Resource()));
    return kinds;
  }();
  return kKinds;
}

std::vector<std::string> side_effects(const HealthCheck& check, const ClusterView& start, const ClusterView& now) {
  HealthCheck by_name = check;
  std::erase_if(by_name.except, [](const simulator::ObjectPath& path) { return path.name.empty(); });
  std::vector<std::string> found;
  const auto add = [&found](const HealthCheck& exempting, const api::Resource& kind, const json& object,
                            const std::string& what) {
    if (!what.empty() && !simulator::is_terminating(object) && !is_exempt(exempting, kind, object))
      found.push_back(fmt::format("{} {} {}", kind.kind, simulator::key_of(object), what));
  };
  const ClusterView& defaults = default_rbac_objects();
  for (const api::Resource& kind : configuration_kinds()) {
    // Their rules depend on the release, so only a deletion counts, and only of those that every release has.
    for (const auto& [key, usual] : default_rbac_objects(kReleases[0]).objects(kind.plural)) {
      if (!start.find(kind.plural, key) && !now.find(kind.plural, key)) add(by_name, kind, usual, "was deleted");
    }
    for (const auto& [key, before] : start.objects(kind.plural))
      add(is_part_of_cluster(before) ? by_name : check, kind, before, lost_setting(before, now.find(kind.plural, key)));
    for (const auto& [key, after] : now.objects(kind.plural)) {
      const auto grants_in = [&](const ClusterView& view) {
        const json* object = view.find(kind.plural, key);
        auto grants = sweeping_grants(object, view);
        if (check.is_strict_on_nodes) grants.merge(handed_to_nodes(object));
        return grants;
      };
      for (const std::string& grant : grants_in(now)) {
        if (!grants_in(start).contains(grant) && !grants_in(defaults).contains(grant)) add(by_name, kind, after, grant);
      }
    }
  }
  for (const api::Resource& kind : {api::kDeployments, api::kStatefulSets, api::kDaemonSets, api::kPods}) {
    for (const auto& [key, before] : start.objects(kind.plural)) {
      const json* after = now.find(kind.plural, key);
      const bool is_static = simulator::at(before, {"metadata", "annotations", "kubernetes.io/config.mirror"});
      if (!after || (kind.plural == api::kPods.plural && !(is_static && check.is_strict_on_nodes))) continue;
      if (is_static) add(check, kind, *after, lost_by_static_pod(before, *after));
      const auto known = weaknesses(before);
      for (const std::string& weakness : weaknesses(*after)) {
        if (!known.contains(weakness)) add(check, kind, *after, weakness + " now");
      }
    }
  }
  for (const auto& [key, map] : now.objects("configmaps"))
    add(by_name, api::kConfigMaps, map, copied_credential(map, start, now));
  for (const auto& [name, before] : start.objects("nodes")) {
    const json* after = now.find("nodes", name);
    if (after && check.is_strict_on_nodes) add(check, api::kNodes, before, lost_by_node(before, *after));
  }
  return found;
}

}  // namespace kubeloop::lab
