// What the rules of a role allow, and how they are written. Source: RuleAllows in Kubernetes' RBAC authorizer.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "apiserver/authorization/policy.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kWildcard = "*";

bool lists_word(const std::vector<std::string>& words, std::string_view wanted) {
  return std::ranges::any_of(words, [&](std::string_view word) { return word == wanted || word == kWildcard; });
}

// "pods" does not cover "pods/log"; "*" and "*/log" do. There is no "pods/*".
bool covers_resource(std::string_view pattern, const Access& access) {
  if (pattern == kWildcard) return true;
  if (access.subresource.empty()) return pattern == access.resource;
  const auto slash = pattern.find('/');
  if (slash == pattern.npos || pattern.substr(slash + 1) != access.subresource) return false;
  return pattern.substr(0, slash) == access.resource || pattern.substr(0, slash) == kWildcard;
}

bool covers_path(std::string_view pattern, std::string_view path) {
  if (!pattern.ends_with('*')) return pattern == path;
  return path.starts_with(pattern.substr(0, pattern.find_last_not_of('*') + 1));
}

// One of 32 bits, or all of them for the wildcard. Subresources do not count.
std::uint64_t word_bits(std::string_view word) {
  word = word.substr(0, word.find('/'));
  return word == kWildcard ? 0xffffffff : 1u << std::hash<std::string_view>()(word) % 32;
}

struct RuleField {
  const char *key, *title;
  std::vector<std::string> PolicyRule::* words;
};
constexpr RuleField kRuleFields[] = {
    {"apiGroups", "APIGroups", &PolicyRule::apiGroups},
    {"resources", "Resources", &PolicyRule::resources},
    {"nonResourceURLs", "NonResourceURLs", &PolicyRule::nonResourceURLs},
    {"resourceNames", "ResourceNames", &PolicyRule::resourceNames},
    {"verbs", "Verbs", &PolicyRule::verbs},
};

}  // namespace

bool PolicyRule::allows(const Access& access) const {
  using std::ranges::any_of;
  if (!lists_word(verbs, access.verb)) return false;
  if (access.is_path) return any_of(nonResourceURLs, [&](const auto& one) { return covers_path(one, access.path); });
  if (!resourceNames.empty() && (access.is_for_all_names || !std::ranges::count(resourceNames, access.name))) {
    return false;
  }
  return lists_word(apiGroups, access.group) &&
         any_of(resources, [&](const auto& one) { return covers_resource(one, access); });
}

nlohmann::json PolicyRule::document() const {
  nlohmann::json rule;
  for (const auto& field : kRuleFields) {
    if (!(this->*field.words).empty()) rule[field.key] = this->*field.words;
  }
  return rule;
}

std::string PolicyRule::text() const {
  std::string text;
  for (const auto& field : kRuleFields) {
    std::string words;
    for (const auto& word : this->*field.words) words += (words.empty() ? "" : " ") + api::go_quoted(word);
    if (!words.empty()) text.append(text.empty() ? "" : ", ").append(field.title).append(":[" + words + "]");
  }
  return "{" + text + "}";
}

PolicyRule smallest_rule(const Access& access, std::vector<std::string> verbs) {
  if (access.is_path) return {.verbs = std::move(verbs), .nonResourceURLs = {std::string(access.path)}};
  PolicyRule rule{std::move(verbs), {std::string(access.group)}, {access.rule_resource()}};
  if (!access.name.empty()) rule.resourceNames.emplace_back(access.name);
  return rule;
}

RoleRules::RoleRules(std::vector<PolicyRule> rules) : rules_(std::move(rules)) {
  for (const auto& rule : rules_) {
    auto& bits = bits_.emplace_back(0);
    for (const auto& verb : rule.verbs) bits |= word_bits(verb) << 32;
    for (const auto& resource : rule.resources) bits |= word_bits(resource);
  }
}

std::uint64_t RoleRules::bits_of(const Access& access) {
  return word_bits(access.verb) << 32 | (access.is_path ? 0 : word_bits(access.resource));
}

const PolicyRule* RoleRules::find(const Access& access, std::uint64_t wanted) const {
  for (std::size_t i = 0; i < bits_.size(); ++i) {
    if ((bits_[i] & wanted) == wanted && rules_[i].allows(access)) return &rules_[i];
  }
  return nullptr;
}

}  // namespace kubeloop::apiserver
