// Reads the rules of a FlowSchema, and matches requests against them.
#include "apiserver/fairness/flow_schema.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kEveryWord = "*";

std::vector<std::string> rule_words(const Json& rule, std::string_view name) {
  std::vector<std::string> words;
  for (const Json& word : member(rule, name)) {
    if (word.is_string()) words.push_back(word.get<std::string>());
  }
  return words;
}

bool covers_word(const std::vector<std::string>& words, std::string_view wanted) {
  return std::ranges::any_of(words, [wanted](std::string_view word) { return word == kEveryWord || word == wanted; });
}

// `named` is "pods", "pods/status" or "*".
bool names_resource_of(std::string_view named, const RequestInfo& info) {
  if (named == kEveryWord) return true;
  if (!named.starts_with(info.resource)) return false;
  named.remove_prefix(info.resource.size());
  if (info.subresource.empty()) return named.empty();
  return named.starts_with('/') && named.substr(1) == info.subresource;
}

// Both "/healthz" and "/healthz/*" cover what lies below /healthz/.
bool covers_url_path(std::string_view named, std::string_view path) {
  if (named == kEveryWord || named == path) return true;
  if (named.ends_with('*')) named.remove_suffix(1);
  if (named.ends_with('/')) named.remove_suffix(1);
  return path.starts_with(named) && path.substr(named.size()).starts_with('/');
}

}  // namespace

FlowSchemaSpec::FlowSchemaSpec(const Json& spec)
    : precedence(number_at(spec, "matchingPrecedence")),
      level(text_at(member(spec, "priorityLevelConfiguration"), "name")) {
  const auto& method = text_at(member(spec, "distinguisherMethod"), "type");
  is_by_user_ = method == "ByUser";
  is_by_namespace_ = method == "ByNamespace";
  for (const Json& given : member(spec, "rules")) {
    Rule& rule = rules_.emplace_back();
    for (const Json& subject : member(given, "subjects")) rule.add_subject(subject);
    for (const Json& part : member(given, "resourceRules")) {
      rule.resources.push_back({rule_words(part, "verbs"), rule_words(part, "apiGroups"), rule_words(part, "resources"),
                                rule_words(part, "namespaces"), member(part, "clusterScope") == true});
    }
    for (const Json& part : member(given, "nonResourceRules")) {
      rule.paths.push_back({rule_words(part, "verbs"), rule_words(part, "nonResourceURLs")});
    }
  }
}

void FlowSchemaSpec::Rule::add_subject(const Json& subject) {
  const auto& kind = text_at(subject, "kind");
  if (kind == "User") users.push_back(text_at(member(subject, "user"), "name"));
  if (kind == "Group") groups.push_back(text_at(member(subject, "group"), "name"));
  if (kind != "ServiceAccount") return;
  const Json& account = member(subject, "serviceAccount");
  const std::string prefix = "system:serviceaccount:" + text_at(account, "namespace") + ":";
  if (text_at(account, "name") == kEveryWord) {
    user_prefixes.push_back(prefix);
  } else {
    users.push_back(prefix + text_at(account, "name"));
  }
}

bool FlowSchemaSpec::Rule::names(const User& user) const {
  const auto has_user = [&user](std::string_view group) { return group == kEveryWord || user.is_in(group); };
  const auto begins_name = [&user](std::string_view prefix) { return user.name.starts_with(prefix); };
  return covers_word(users, user.name) || std::ranges::any_of(groups, has_user) ||
         std::ranges::any_of(user_prefixes, begins_name);
}

bool FlowSchemaSpec::ResourceRule::matches(const RequestInfo& info) const {
  if (!covers_word(verbs, info.verb) || !covers_word(groups, info.group)) return false;
  if (std::ranges::none_of(resources, [&info](const auto& named) { return names_resource_of(named, info); })) {
    return false;
  }
  return info.namespace_.empty() ? has_cluster_scope : covers_word(namespaces, info.namespace_);
}

bool FlowSchemaSpec::PathRule::matches(const RequestInfo& info) const {
  return covers_word(verbs, info.verb) &&
         std::ranges::any_of(paths, [&info](const auto& named) { return covers_url_path(named, info.path); });
}

bool FlowSchemaSpec::matches(const User& user, const RequestInfo& info) const {
  const auto fits = [&info](const auto& part) { return part.matches(info); };
  return std::ranges::any_of(rules_, [&](const Rule& rule) {
    if (info.is_resource)
      return !rule.resources.empty() && rule.names(user) && std::ranges::any_of(rule.resources, fits);
    return rule.names(user) && std::ranges::any_of(rule.paths, fits);
  });
}

std::string_view FlowSchemaSpec::distinguisher(const User& user, const RequestInfo& info) const {
  if (is_by_user_) return user.name;
  return is_by_namespace_ ? std::string_view(info.namespace_) : std::string_view();
}

std::uint64_t flow_hash(std::string_view schema, std::string_view distinguisher) {
  return fnv1a(distinguisher, fnv1a("/", fnv1a(schema)));
}

}  // namespace kubeloop::apiserver
