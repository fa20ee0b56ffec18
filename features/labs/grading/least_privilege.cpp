// Splits each rule that is bound to a subject into single permissions, and looks for an allowed rule that covers each.
#include "features/labs/grading/least_privilege.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/authorization/default_policy.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "scenario-runner/language/parse_check.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using simulator::ClusterView;

constexpr std::size_t kMaxAllowedRules = 100;
constexpr std::string_view kRbacApiGroup = "rbac.authorization.k8s.io";
constexpr api::Resource kRoleBindingKind{kRbacApiGroup, "v1", "rolebindings", "RoleBinding", true};
constexpr api::Resource kClusterBindingKind{kRbacApiGroup, "v1", "clusterrolebindings", "ClusterRoleBinding", false};

struct SinglePermission {
  std::string verb, group, resource;
  std::string name, namespace_;  // "": all
};

struct BoundRule {
  PermissionRule rule;
  std::string binding;  // for messages: "RoleBinding shop/readers"
  bool is_default = false;
};

// Sets the group and the resource for "deploy/scale", "widgets.example.com", "*" or a path. False if it is unknown.
bool set_allowed_resource(PermissionRule& rule, const std::string& text) {
  std::string plural = text.substr(0, text.find('/'));
  const std::string rest = text.substr(plural.size());
  std::string group;
  if (const auto dot = plural.find('.'); dot != std::string::npos) {
    group = plural.substr(dot + 1);
    plural.resize(dot);
  } else if (plural == "*") {
    group = "*";
  } else if (!text.starts_with('/') && plural != "users" && plural != "groups") {
    const auto* kind = simulator::find_served_kind(plural);
    if (!kind) return false;
    plural = kind->plural;
    group = kind->group;
  }
  rule.groups = {group};
  rule.resources = {plural + rest};
  return true;
}

void add_allowed_rule(simulator::Source& source, const json& value, const std::string& pointer, PrivilegeCheck& check) {
  simulator::Fields fields(source, value, pointer, "an allowed rule");
  PermissionRule rule;
  rule.verbs = simulator::parse_texts(fields, "verb");
  rule.names = simulator::parse_texts(fields, "name");
  rule.namespace_ = fields.text("namespace");
  const auto resources = simulator::parse_texts(fields, "resource");
  if (rule.verbs.empty() || resources.empty()) source.fail("KL102", pointer, R"("verb" or "resource" is missing)");
  for (const auto& text : resources) {
    if (!set_allowed_resource(rule, text)) {
      source.fail(fields.pointer("resource"),
                  fmt::format("\"{}\" is not a known resource; write custom resources as PLURAL.GROUP", text));
    }
    check.allowed.push_back(rule);
  }
  fields.finish();
}

bool has_entry(const std::vector<std::string>& list, const std::string& text) {
  return std::ranges::find(list, text) != list.end();
}

std::vector<std::string> rule_entries(const json& rule, std::string_view key) {
  std::vector<std::string> entries;
  for (const auto& entry : api::member_of(rule, key)) {
    if (entry.is_string()) entries.push_back(entry.get<std::string>());
  }
  return entries;
}

bool binds_subject(const json& binding, const PrivilegeCheck& check) {
  for (const auto& subject : api::member_of(binding, "subjects")) {
    const std::string& kind = api::text_at(subject, "kind");
    const std::string& name = api::text_at(subject, "name");
    if (kind == "User" && name == check.user) return true;
    if (kind == "Group" && has_entry(check.groups, name)) return true;
    std::string home = api::text_at(subject, "namespace");
    if (home.empty()) home = simulator::namespace_of(binding);
    if (kind == "ServiceAccount" && check.user == fmt::format("system:serviceaccount:{}:{}", home, name)) return true;
  }
  return false;
}

PermissionRule granted_rule(const json& rule, const std::string& namespace_) {
  PermissionRule granted{rule_entries(rule, "verbs"), rule_entries(rule, "apiGroups"), rule_entries(rule, "resources"),
                         rule_entries(rule, "resourceNames"), namespace_};
  if (!granted.resources.empty() || !namespace_.empty()) return granted;  // a RoleBinding grants no paths
  granted.groups.assign(1, "");
  granted.resources = rule_entries(rule, "nonResourceURLs");
  std::ranges::replace(granted.resources, std::string("*"), std::string("/*"));
  return granted;
}

std::vector<BoundRule> rules_bound_to(const PrivilegeCheck& check, const ClusterView& view) {
  std::vector<BoundRule> rules;
  for (const api::Resource& kind : {kClusterBindingKind, kRoleBindingKind}) {
    for (const auto& [key, binding] : view.objects(kind.plural)) {
      const json* role = role_of_binding(binding, view);
      if (!role || !binds_subject(binding, check)) continue;
      const bool is_default = simulator::at(binding, {"metadata", "labels", "kubernetes.io/bootstrapping"}) != nullptr;
      for (const auto& rule : api::member_of(*role, "rules")) {
        rules.push_back(
            {granted_rule(rule, simulator::namespace_of(binding)), fmt::format("{} {}", kind.kind, key), is_default});
      }
    }
  }
  return rules;
}

bool covers_resource(const std::string& pattern, const std::string& resource) {
  if (pattern == "*") return !resource.starts_with('/');
  if (pattern.ends_with('*')) return resource.starts_with(std::string_view(pattern).substr(0, pattern.size() - 1));
  return pattern == resource;
}

// Whether a permission for an allowed resource is harmless, although it names another group: "*", or a built-in group
// that lacks the resource. `apiGroups: ["", apps]` with `resources: [pods, deployments]` has two of the latter.
bool is_group_harmless(const SinglePermission& permission) {
  if (permission.resource.starts_with('*') || permission.group.contains('.')) return false;
  const auto* kind = simulator::find_served_kind(permission.resource.substr(0, permission.resource.find('/')));
  return !kind || kind->group != permission.group;
}

bool rule_covers(const PermissionRule& rule, const SinglePermission& permission) {
  if (!rule.namespace_.empty() && rule.namespace_ != permission.namespace_) return false;
  if (!rule.names.empty() && !has_entry(rule.names, permission.name)) return false;
  if (!has_entry(rule.verbs, "*") && !has_entry(rule.verbs, permission.verb)) return false;
  const auto has_resource = [&](const std::string& pattern) { return covers_resource(pattern, permission.resource); };
  if (std::ranges::none_of(rule.resources, has_resource)) return false;
  if (has_entry(rule.groups, "*") || has_entry(rule.groups, permission.group)) return true;
  return !has_entry(rule.resources, "*") && is_group_harmless(permission);
}

// "get deployments.apps/scale named web in the namespace shop"
std::string permission_text(const SinglePermission& permission) {
  std::string text = permission.resource;
  if (!permission.group.empty()) text.insert(std::min(text.find('/'), text.size()), "." + permission.group);
  if (!permission.name.empty()) text += " named " + permission.name;
  const std::string scope =
      permission.namespace_.empty() ? "cluster-wide" : "in the namespace " + permission.namespace_;
  return fmt::format("{} {} {}", permission.verb, text, scope);
}

// The first permission of `granted` that no allowed rule covers; "" if there is none.
std::string first_excess(const PermissionRule& granted, const std::vector<PermissionRule>& allowed) {
  std::vector<std::string> names = granted.names;
  if (names.empty()) names.emplace_back();
  for (const auto& group : granted.groups) {
    for (const auto& resource : granted.resources) {
      for (const auto& verb : granted.verbs) {
        for (const auto& name : names) {
          const SinglePermission permission{verb, group, resource, name, granted.namespace_};
          if (std::ranges::none_of(allowed, [&](const auto& rule) { return rule_covers(rule, permission); }))
            return permission_text(permission);
        }
      }
    }
  }
  return "";
}

}  // namespace

const ClusterView& default_rbac_objects(KubernetesRelease release) {
  static const auto kObjects = [] {
    std::vector<ClusterView> views;
    for (const KubernetesRelease one : kReleases) {
      ClusterView& view = views.emplace_back();
      for (const auto& role : apiserver::default_roles(one)) {
        if (!role.binding) continue;
        view.put(role.namespace_.empty() ? api::kClusterRoles.plural : api::kRoles.plural, role.role_document());
        view.put(role.namespace_.empty() ? kClusterBindingKind.plural : kRoleBindingKind.plural,
                 role.binding_document());
      }
    }
    return views;
  }();
  return kObjects[release_index(release)];
}

const json* role_of_binding(const json& binding, const ClusterView& view) {
  const std::string name = simulator::text_at(binding, {"roleRef", "name"});
  if (simulator::text_at(binding, {"roleRef", "kind"}) == "ClusterRole")
    return view.find(api::kClusterRoles.plural, name);
  return view.find(api::kRoles.plural, simulator::namespace_of(binding) + "/" + name);
}

PrivilegeCheck parse_privilege_check(simulator::Source& source, simulator::Fields& fields, const std::string& pointer) {
  PrivilegeCheck check;
  check.user = fields.text("user");
  check.groups = simulator::parse_texts(fields, "groups");
  check.groups.emplace_back(check.user == "system:anonymous" ? "system:unauthenticated" : "system:authenticated");
  const std::string account = fields.text("serviceAccount");
  if (check.user.empty() && account.contains('/')) {
    const std::string home = account.substr(0, account.find('/'));
    check.user = fmt::format("system:serviceaccount:{}:{}", home, account.substr(home.size() + 1));
    check.groups.insert(check.groups.end(), {"system:serviceaccounts", "system:serviceaccounts:" + home});
  } else if (check.user.empty() || !account.empty()) {
    source.fail("KL107", pointer, R"(write either "user", or "serviceAccount" as NAMESPACE/NAME)");
  }
  fields.require("rules");
  const json* rules = fields.get("rules");
  if (!rules) return check;
  if (!rules->is_array() || rules->size() > kMaxAllowedRules) {
    source.fail("KL103", fields.pointer("rules"),
                fmt::format("\"rules\" must be a list of at most {} rules", kMaxAllowedRules));
    return check;
  }
  for (std::size_t i = 0; i < rules->size(); ++i)
    add_allowed_rule(source, (*rules)[i], fmt::format("{}/{}", fields.pointer("rules"), i), check);
  return check;
}

const std::vector<api::Resource>& rbac_kinds() {
  static const std::vector<api::Resource> kKinds = {api::kRoles, api::kClusterRoles, kRoleBindingKind,
                                                    kClusterBindingKind};
  return kKinds;
}

std::string privilege_problem(const PrivilegeCheck& check, const ClusterView& start, const ClusterView& now) {
  std::vector<PermissionRule> allowed = check.allowed;
  for (const BoundRule& bound : rules_bound_to(check, default_rbac_objects())) allowed.push_back(bound.rule);
  for (const BoundRule& bound : rules_bound_to(check, start)) {
    if (bound.is_default) allowed.push_back(bound.rule);
  }
  for (const BoundRule& bound : rules_bound_to(check, now)) {
    const std::string excess = first_excess(bound.rule, allowed);
    if (!excess.empty()) return fmt::format("the {} lets {} {}", bound.binding, check.user, excess);
  }
  return "";
}

}  // namespace kubeloop::lab
