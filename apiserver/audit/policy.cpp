// Reads an audit policy and finds the rule for a request. Source: k8s.io/apiserver, audit/policy.
#include "apiserver/audit/policy.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/request/config_file.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kExamplePolicy = R"({
  "apiVersion": "audit.k8s.io/v1", "kind": "Policy", "metadata": null, "omitStages": [""], "omitManagedFields": true,
  "rules": [{"level": "", "users": [""], "userGroups": [""], "verbs": [""], "namespaces": [""], "nonResourceURLs": [""],
             "resources": [{"group": "", "resources": [""], "resourceNames": [""]}],
             "omitStages": [""], "omitManagedFields": true}]})";

std::vector<std::string> policy_list(const nlohmann::json& object, const char* key) {
  return object.value(key, std::vector<std::string>());
}

// The policy has these two fields, and so has each rule.
Result<void> read_omissions(const ConfigFile& file, const nlohmann::json& value, const std::string& at,
                            AuditRule& rule) {
  rule.omits_managed_fields = value.value("omitManagedFields", rule.omits_managed_fields);
  for (const auto& name : policy_list(value, "omitStages")) {
    const auto* stage = std::ranges::find(kAuditStages, name);
    if (stage == std::end(kAuditStages)) {
      return file.error(at + "/omitStages", fmt::format("the stages are {}", fmt::join(kAuditStages, ", ")));
    }
    rule.omitted_stages.set(static_cast<std::size_t>(stage - kAuditStages));
  }
  return {};
}

Result<void> read_audit_rule(const ConfigFile& file, const nlohmann::json& value, const std::string& at,
                             AuditRule& rule) {
  const auto* level = std::ranges::find(kAuditLevels, value.value("level", ""));
  if (level == std::end(kAuditLevels)) {
    return file.error(at + "/level", fmt::format("level must be one of {}", fmt::join(kAuditLevels, ", ")));
  }
  rule.level = static_cast<AuditLevel>(level - kAuditLevels);
  rule.users = policy_list(value, "users");
  rule.user_groups = policy_list(value, "userGroups");
  rule.verbs = policy_list(value, "verbs");
  rule.namespaces = policy_list(value, "namespaces");
  rule.paths = policy_list(value, "nonResourceURLs");
  for (const auto& entry : api::member_of(value, "resources")) {
    const auto entry_at = fmt::format("{}/resources/{}", at, rule.resources.size());
    rule.resources.push_back(
        {entry.value("group", ""), policy_list(entry, "resources"), policy_list(entry, "resourceNames")});
    const auto& [group, resources, names] = rule.resources.back();
    if (group != "*" && group.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") != group.npos) {
      return file.error(entry_at, "group must be an API group without a version, such as apps");
    }
    if (resources.empty() && !names.empty()) return file.error(entry_at, "resourceNames need at least one resource");
  }
  for (const auto& path : rule.paths) {
    if (!rule.resources.empty() || !rule.namespaces.empty()) {
      return file.error(at, "a rule cannot apply to both resources and non-resource URLs");
    }
    if (path != "*" && (!path.starts_with('/') || path.find('*') < path.size() - 1)) {
      return file.error(at + "/nonResourceURLs", "a URL must begin with /, and can have * only at its end");
    }
  }
  return read_omissions(file, value, at, rule);
}

bool is_empty_or_any(const auto& list, const auto& matches) {
  return list.empty() || std::ranges::any_of(list, matches);
}

bool is_empty_or_has(const std::vector<std::string>& list, const std::string& text) {
  return list.empty() || std::ranges::find(list, text) != list.end();
}

// "pods/*" includes the pods themselves; "pods" does not include their subresources.
bool audits_resource(std::string_view pattern, const RequestInfo& info) {
  const auto slash = pattern.find('/');
  if (slash == pattern.npos) return pattern == "*" || (pattern == info.resource && info.subresource.empty());
  const auto resource = pattern.substr(0, slash), subresource = pattern.substr(slash + 1);
  if (subresource == "*") return resource == info.resource;
  return !subresource.empty() && subresource == info.subresource && (resource == "*" || resource == info.resource);
}

bool audits_target(const AuditRule& rule, const RequestInfo& info) {
  if (!info.is_resource) {
    return rule.resources.empty() && rule.namespaces.empty() && is_empty_or_any(rule.paths, [&](std::string_view path) {
             return path.ends_with('*') ? info.path.starts_with(path.substr(0, path.size() - 1)) : info.path == path;
           });
  }
  if (!rule.paths.empty() || !is_empty_or_has(rule.namespaces, info.namespace_)) return false;
  return is_empty_or_any(rule.resources, [&](const AuditRule::Resources& entry) {
    return (entry.group == info.group || entry.group == "*") && is_empty_or_has(entry.names, info.name) &&
           is_empty_or_any(entry.resources, [&](std::string_view pattern) { return audits_resource(pattern, info); });
  });
}

}  // namespace

const AuditRule* AuditPolicy::rule_for(const User& user, const RequestInfo& info) const {
  for (const auto& rule : rules) {
    if (!is_empty_or_has(rule.users, user.name) || !is_empty_or_has(rule.verbs, info.verb)) continue;
    if (!is_empty_or_any(rule.user_groups, [&](const std::string& group) { return user.is_in(group); })) continue;
    if (audits_target(rule, info)) return rule.level == AuditLevel::kNone ? nullptr : &rule;
  }
  return nullptr;
}

Result<AuditPolicy> parse_audit_policy(std::string_view text, const std::string& name) {
  const auto file = ConfigFile::parse(text, name, kExamplePolicy);
  if (!file) return failure(file.error());
  AuditRule defaults;
  if (auto read = read_omissions(*file, file->value(), "", defaults); !read) return failure(read.error());
  AuditPolicy policy;
  for (const auto& value : api::member_of(file->value(), "rules")) {
    const auto at = fmt::format("/rules/{}", policy.rules.size());
    auto read = read_audit_rule(*file, value, at, policy.rules.emplace_back(defaults));
    if (!read) return failure(read.error());
  }
  if (policy.rules.empty()) return file->error("/rules", "the policy has no rules");
  return policy;
}

}  // namespace kubeloop::apiserver
