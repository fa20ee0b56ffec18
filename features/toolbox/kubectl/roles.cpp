// kubectl create role, clusterrole, rolebinding and clusterrolebinding.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr const char* kGroupOfRoles = "rbac.authorization.k8s.io";
constexpr std::string_view kResourceVerbs =
    "* get delete list create update patch watch proxy deletecollection use bind escalate impersonate";
constexpr std::string_view kUrlVerbs = "* get post put delete patch head options";

// The only resources for which these verbs are accepted. Discovery does not list all of them.
constexpr std::pair<std::string_view, std::string_view> kSpecialVerbs[] = {
    {"use", "podsecuritypolicies.policy podsecuritypolicies.extensions"},
    {"bind", "roles.rbac.authorization.k8s.io clusterroles.rbac.authorization.k8s.io"},
    {"escalate", "roles.rbac.authorization.k8s.io clusterroles.rbac.authorization.k8s.io"},
    {"impersonate", "users serviceaccounts groups userextras.authentication.k8s.io"}};

bool is_among_words(std::string_view words, std::string_view word) {
  return std::ranges::count(split(words, ' '), word) > 0;
}

bool is_for_cluster(const Invocation& run) {
  return run.flags.operands.at(1).starts_with("cluster");
}

Words distinct_in_flag(const Flags& flags, const std::string& name) {
  Words distinct;
  for (const auto& one : list_in_flag(flags, name)) {
    if (std::ranges::count(distinct, one) == 0) distinct.push_back(one);
  }
  return distinct;
}

// `name` is "TYPE[.GROUP]".
Kind kind_in_role(Invocation& run, const std::string& name, const Words& verbs) {
  const auto dot = std::min(name.find('.'), name.size());
  Kind kind{.group = name.substr(std::min(dot + 1, name.size())), .plural = name.substr(0, dot)};
  if (kind.plural.empty()) give_up("resource must be specified if apiGroup/subresource specified");
  if (kind.plural == "*") return kind;
  run.all_kinds();
  auto unknown = refusal_of([&] { kind = run.kinds_named(name).at(0); });
  for (const auto& [verb, resources] : kSpecialVerbs) {
    if (std::ranges::count(verbs, verb) == 0) continue;
    if (!is_among_words(resources, kind.with_group(kind.plural)))
      give_up(fmt::format("can not perform '{}' on '{}' in group '{}'", verb, kind.plural, kind.group));
    unknown.reset();
  }
  if (unknown) throw Refusal(*unknown);
  return kind;
}

// One for each group.
Json rules_for_resources(Invocation& run, const Words& verbs) {
  Words names = distinct_in_flag(run.flags, "resource");
  if (std::ranges::count(names, "*") > 0) names = {"*"};
  for (const auto& verb : verbs) {
    if (!names.empty() && !is_among_words(kResourceVerbs, verb))
      run.shell.fail(fmt::format("Warning: '{}' is not a standard resource verb", verb));
  }
  std::map<std::string, Words> by_group;
  for (const auto& name : names) {
    const auto slash = std::min(name.find('/'), name.size());
    const Kind kind = kind_in_role(run, name.substr(0, slash), verbs);
    const std::string resource = kind.plural + name.substr(slash);
    if (std::ranges::count(by_group[kind.group], resource) == 0) by_group[kind.group].push_back(resource);
  }
  Json rules = Json::array();
  for (const auto& [group, resources] : by_group) {
    rules.push_back({{"apiGroups", Words{group}},
                     {"resources", resources},
                     {"resourceNames", distinct_in_flag(run.flags, "resource-name")},
                     {"verbs", verbs}});
  }
  return rules;
}

Json rule_for_urls(const Words& urls, const Words& verbs) {
  for (const auto& verb : verbs) {
    if (!is_among_words(kUrlVerbs, verb)) give_up(fmt::format("invalid verb: '{}' for nonResourceURL", verb));
  }
  for (const auto& url : urls) {
    if (url != "*" && !url.starts_with('/')) give_up("nonResourceURL should start with /");
    if (url.find('*') < url.size() - 1) give_up("nonResourceURL only supports wildcard matches when '*' is at the end");
  }
  return {{"nonResourceURLs", urls}, {"verbs", verbs}};
}

}  // namespace

Json subjects_in_flags(const Flags& flags) {
  Json subjects = Json::array();
  for (const auto& [flag, kind] : {std::pair("user", "User"), {"group", "Group"}}) {
    for (const auto& name : flags.all(flag))
      subjects.push_back({{"apiGroup", kGroupOfRoles}, {"kind", kind}, {"name", name}});
  }
  for (const auto& account : flags.all("serviceaccount")) {
    const auto parts = split(account, ':');
    if (parts.size() != 2 || parts[1].empty()) give_up("serviceaccount must be <namespace>:<name>");
    subjects.push_back({{"kind", "ServiceAccount"}, {"name", parts[1]}, {"namespace", parts[0]}});
  }
  return subjects;
}

void create_role(Invocation& run, const Words& words) {
  Target role = new_object(run, words, kGroupOfRoles, is_for_cluster(run) ? "ClusterRole" : "Role");
  Words verbs = distinct_in_flag(run.flags, "verb");
  if (std::ranges::count(verbs, "*") > 0) verbs = {"*"};
  const Words urls = distinct_in_flag(run.flags, "non-resource-url");
  if (run.flags.has("aggregation-rule")) {
    if (!verbs.empty() || !urls.empty() || run.flags.has("resource") || run.flags.has("resource-name"))
      give_up("aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames");
    role.manifest["aggregationRule"]["clusterRoleSelectors"][0]["matchLabels"] =
        pairs_in_flag(run.flags, "aggregation-rule");
    return create_object(run, role, "kubectl-create");
  }
  if (verbs.empty()) give_up("at least one verb must be specified");
  Json& rules = role.manifest["rules"] = rules_for_resources(run, verbs);
  if (!urls.empty()) rules.push_back(rule_for_urls(urls, verbs));
  if (rules.empty()) {
    give_up(is_for_cluster(run) ? "one of resource or nonResourceURL must be specified"
                                : "at least one resource must be specified");
  }
  create_object(run, role, "kubectl-create");
}

void create_binding(Invocation& run, const Words& words) {
  Target binding = new_object(run, words, kGroupOfRoles, is_for_cluster(run) ? "ClusterRoleBinding" : "RoleBinding");
  if (is_for_cluster(run)) run.flags.required("clusterrole");
  if (run.flags.has("role") == run.flags.has("clusterrole"))
    give_up("exactly one of clusterrole or role must be specified");
  binding.manifest["roleRef"] = {{"apiGroup", kGroupOfRoles},
                                 {"kind", run.flags.has("role") ? "Role" : "ClusterRole"},
                                 {"name", run.flags.value("role", run.flags.value("clusterrole"))}};
  for (const Json& subject : binding.manifest["subjects"] = subjects_in_flags(run.flags)) {
    if (json_at(subject, "namespace") == "") give_up("serviceaccount must be <namespace>:<name>");
  }
  create_from_flags(run, binding, to_lower(binding.kind.name) + ":");
}

}  // namespace kubeloop::kubelet_sim::kubectl
