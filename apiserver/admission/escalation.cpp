// Nobody may hand out rights that they do not have: whoever writes a role or a binding must hold all of its rules, or
// the verb `escalate` or `bind`. This is no plugin, because it cannot be disabled. Source: pkg/registry/rbac.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

// A right is one verb on one resource or path. The default role admin has about 450.
constexpr double kMaxComparedRights = 5000;
constexpr std::size_t kMaxListedBytes = 64 * 1024;

double count_rights(const std::vector<PolicyRule>& rules) {
  double count = 0;  // the product can overflow an integer
  for (const auto& rule : rules) {
    const double names = std::max<std::size_t>(rule.resourceNames.size(), 1);
    count += rule.verbs.size() * (names * rule.apiGroups.size() * rule.resources.size() + rule.nonResourceURLs.size());
  }
  return count;
}

// The rules that the writer lacks, one for each resource, and one for each verb on a path. A wildcard is compared like
// any other word, so only a wildcard covers it.
std::set<std::string> rules_not_held(const std::vector<PolicyRule>& rules, const AdmissionAttributes& a,
                                     const Policy& policy) {
  std::set<std::string> missing;
  std::map<std::string, PolicyRule> by_resource;
  std::size_t bytes = 0;
  auto compare = [&](const PolicyRule& rule, Access access) {
    access.user = a.user;
    access.namespace_ = a.namespace_;
    for (const auto& verb : rule.verbs) {
      access.verb = verb;
      if (bytes > kMaxListedBytes || policy.decide(access).is_allowed) continue;
      const auto target = smallest_rule(access, {});
      const auto key = target.text();
      bytes += key.size() + verb.size();
      if (access.is_path) {
        missing.insert(smallest_rule(access, {verb}).text());
      } else {
        by_resource.try_emplace(key, target).first->second.verbs.push_back(verb);
      }
    }
  };
  for (const auto& rule : rules) {
    for (const auto& path : rule.nonResourceURLs) compare(rule, {.is_path = true, .path = path});
    for (const auto& group : rule.apiGroups) {
      for (std::string_view resource : rule.resources) {
        Access access{.group = group, .resource = resource, .is_for_all_names = rule.resourceNames.empty()};
        if (const auto slash = resource.find('/'); slash != resource.npos) {
          access.resource = resource.substr(0, slash);
          access.subresource = resource.substr(slash + 1);
        }
        if (access.is_for_all_names) compare(rule, access);
        for (const auto& name : rule.resourceNames) {
          access.name = name;
          compare(rule, access);
        }
      }
    }
  }
  for (const auto& [key, rule] : by_resource) missing.insert(rule.text());
  return missing;
}

std::optional<Status> refuse_rules(const std::vector<PolicyRule>& rules, const AdmissionAttributes& a,
                                   const Policy& policy) {
  if (count_rights(rules) > kMaxComparedRights) {
    return a.forbidden(fmt::format("granting more than {} rights needs the verb escalate or bind", kMaxComparedRights));
  }
  const auto missing = rules_not_held(rules, a, policy);
  if (missing.empty()) return std::nullopt;
  std::vector<std::string> groups;
  for (const auto& group : a.user->groups) groups.push_back(api::go_quoted(group));
  auto unresolved = missing_roles(policy.grants(*a.user, a.namespace_)).substr(0, kMaxListedBytes);
  if (!unresolved.empty()) unresolved = "; resolution errors: [" + unresolved + "]";
  return a.forbidden(
      fmt::format("user {} (groups=[{}]) is attempting to grant RBAC permissions not currently held:\n{}{}",
                  api::go_quoted(a.user->name), fmt::join(groups, " "), fmt::join(missing, "\n"), unresolved));
}

std::optional<Status> refuse_role(const AdmissionAttributes& a, const Policy& policy) {
  auto refusal = refuse_rules(api::view_of<std::vector<PolicyRule>>(member(*a.object, "rules")), a, policy);
  auto aggregates = [](const Json* role) { return role && role->contains("aggregationRule"); };
  if (refusal || (!aggregates(a.object) && !aggregates(a.old_object))) return refusal;
  // It can collect any rule. Whoever holds them all has `escalate` too.
  return a.forbidden("must have cluster-admin privileges to use the aggregationRule");
}

// The garbage collector changes these fields of any object.
bool changes_only_ownership(const AdmissionAttributes& a) {
  if (!a.old_object || !is_same_but(*a.object, *a.old_object, "metadata")) return false;
  const Json &before = member(*a.old_object, "metadata"), &after = member(*a.object, "metadata");
  return member(before, "labels") == member(after, "labels") &&
         member(before, "annotations") == member(after, "annotations");
}

}  // namespace

void check_escalation(const AdmissionAttributes& a, const Policy& policy, std::vector<NeededRight>& needed) {
  if (a.kind->group != kRolesGroup || !a.object || a.user->is_in("system:masters") || changes_only_ownership(a)) return;
  Access access{a.user, "escalate", kRolesGroup, "v1", a.kind->plural, "", a.namespace_};
  if (a.kind->plural.ends_with("roles")) {
    if (auto refusal = refuse_role(a, policy)) needed.push_back({access, {a.old_object ? a.name : ""}, *refusal});
    return;
  }
  const Json& reference = member(*a.object, "roleRef");
  const auto& name = text_at(reference, "name");
  const bool is_local = text_at(reference, "kind") == "Role";
  access.verb = "bind";
  access.resource = is_local ? "roles" : "clusterroles";
  const RoleRules* role = policy.role(is_local ? a.namespace_ : "", name);
  const auto refusal = role ? refuse_rules(role->all(), a, policy) : api::not_found(a.kind->group_resource(), name);
  if (refusal) needed.push_back({access, {name}, *refusal});
}

}  // namespace kubeloop::apiserver
