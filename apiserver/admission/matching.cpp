// Implements RequestMatcher, and knows which requests are exempt from webhooks and policies.
#include "apiserver/admission/matching.hpp"

#include <algorithm>

#include "apiserver/admission/review.hpp"
#include "apiserver/kinds/conversions.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

std::vector<std::string> texts_of_rule(const Json& rule, const char* name) {
  std::vector<std::string> texts;
  for (const Json& text : member(rule, name)) {
    if (text.is_string()) texts.push_back(text.get<std::string>());
  }
  return texts;
}

std::vector<ResourceRule> read_resource_rules(const Json& list) {
  std::vector<ResourceRule> rules;
  for (const Json& given : list) {
    ResourceRule& rule = rules.emplace_back();
    rule.operations = texts_of_rule(given, "operations");
    rule.groups = texts_of_rule(given, "apiGroups");
    rule.versions = texts_of_rule(given, "apiVersions");
    rule.resources = texts_of_rule(given, "resources");
    rule.names = texts_of_rule(given, "resourceNames");
    rule.scope = text_at(given, "scope");
  }
  return rules;
}

bool names_or_has_wildcard(const std::vector<std::string>& names, std::string_view wanted) {
  return std::ranges::any_of(names, [&](std::string_view name) { return name == "*" || name == wanted; });
}

// "pods/*" also matches the pods themselves; "*" does not match subresources.
bool names_resource(std::string_view pattern, std::string_view resource, std::string_view subresource) {
  const auto slash = pattern.find('/');
  const auto first = pattern.substr(0, slash);
  const auto second = slash == pattern.npos ? std::string_view() : pattern.substr(slash + 1);
  return (first == "*" || first == resource) && (second == "*" || second == subresource);
}

// Everything but the group and the version, in which alone equivalent resources differ.
bool fits_in_some_version(const ResourceRule& rule, const AdmissionAttributes& a) {
  const auto& subresource = a.request->info.subresource;
  auto is_named = [&](const std::string& pattern) { return names_resource(pattern, a.requested->plural, subresource); };
  if (std::ranges::none_of(rule.resources, is_named)) return false;
  if (!names_or_has_wildcard(rule.operations, operation_name(a.operation))) return false;
  if (rule.scope == (a.requested->is_namespaced ? "Cluster" : "Namespaced")) return false;
  return rule.names.empty() || std::ranges::count(rule.names, request_name(a)) > 0;
}

bool names_version(const ResourceRule& rule, const api::KindInfo& version) {
  return names_or_has_wildcard(rule.groups, version.group) && names_or_has_wildcard(rule.versions, version.version);
}

std::string_view storage_group_of(const api::KindInfo& kind) {
  const Conversion* conversion = kind.custom ? nullptr : find_conversion(kind);
  return conversion ? conversion->stored_group : std::string_view(kind.group);
}

// Whether the same request could have been sent for `other`, and would have reached the same objects.
bool is_equivalent_resource(const api::KindInfo& other, const AdmissionAttributes& a) {
  if (other.plural != a.requested->plural || !other.is_served) return false;
  if (storage_group_of(other) != storage_group_of(*a.requested)) return false;
  const auto& subresource = a.request->info.subresource;
  return subresource.empty() || std::ranges::count(other.subresources, subresource, &api::SubresourceInfo::name) > 0;
}

template <class Kinds>
const api::KindInfo* first_equivalent(const Kinds& kinds, const ResourceRule& rule, const AdmissionAttributes& a) {
  for (const auto& kind : kinds) {
    if (is_equivalent_resource(*kind, a) && names_version(rule, *kind)) return kind.get();
  }
  return nullptr;
}

bool selects_labels_of(const api::LabelSelector& selector, const Json& object) {
  const Json& labels = member(member(object, "metadata"), "labels");
  return std::ranges::all_of(selector.requirements(), [&](const api::LabelRequirement& requirement) {
    const Json& value = member(labels, requirement.key);
    if (!value.is_string()) return requirement.matches(std::nullopt);
    return requirement.matches(value.get_ref<const std::string&>());
  });
}

Result<bool> selects_object(const Result<api::LabelSelector>& selector, const AdmissionAttributes& a) {
  if (!selector) return failure(api::internal_error(selector.error().message()));
  if (selector->is_everything()) return true;
  if (a.operation == Operation::kConnect) return false;  // options have no metadata
  if (a.scale) return selects_labels_of(*selector, Json());
  if (a.object && selects_labels_of(*selector, *a.object)) return true;
  return a.old_object != nullptr && selects_labels_of(*selector, *a.old_object);
}

Result<bool> selects_namespace(const Result<api::LabelSelector>& selector, const AdmissionAttributes& a,
                               const ObjectMap& objects) {
  const bool is_namespace = a.kind->group_resource() == "namespaces";
  if (a.namespace_.empty() && !is_namespace) return true;
  if (!selector) return failure(api::internal_error(selector.error().message()));
  if (selector->is_everything()) return true;
  if (is_namespace && a.subresource.empty() && a.object) return selects_labels_of(*selector, *a.object);
  const std::string& name = is_namespace ? a.name : a.namespace_;
  const auto stored = objects.get("/registry/namespaces/" + name);
  if (!stored) return failure(api::not_found("namespaces", name));
  return selector->matches(stored->header->labels);
}

}  // namespace

bool is_exempt_from_webhooks(const AdmissionAttributes& attributes) {
  const auto& group = attributes.kind->group;
  if (attributes.is_internal || group == "admissionregistration.k8s.io") return true;
  return (group == "authentication.k8s.io" || group == "authorization.k8s.io") &&
         attributes.request->schema->gates().is_on("ExcludeAdmissionWebhookVirtualResources");
}

bool is_exempt_from_policies(const AdmissionAttributes& attributes) {
  const auto& group = attributes.kind->group;
  if (attributes.is_internal) return true;
  if (group == "admissionregistration.k8s.io") return !attributes.kind->plural.ends_with("webhookconfigurations");
  return group == "authentication.k8s.io" || group == "authorization.k8s.io";
}

RequestMatcher::RequestMatcher(const Json& source)
    : takes_equivalents_(text_at(source, "matchPolicy") == "Equivalent"),
      namespaces_(api::to_label_selector(read_selector_spec(member(source, "namespaceSelector")))),
      objects_(api::to_label_selector(read_selector_spec(member(source, "objectSelector")))) {}

RequestMatcher RequestMatcher::of_webhook(const Json& webhook) {
  RequestMatcher matcher(webhook);
  matcher.rules_ = read_resource_rules(member(webhook, "rules"));
  return matcher;
}

RequestMatcher RequestMatcher::of_match_resources(const Json& resources) {
  RequestMatcher matcher(resources);
  matcher.rules_ = read_resource_rules(member(resources, "resourceRules"));
  matcher.excluded_ = read_resource_rules(member(resources, "excludeResourceRules"));
  matcher.matches_without_rules_ = matcher.rules_.empty();
  return matcher;
}

// Any rule for the requested version comes before the first rule for an equivalent one.
const api::KindInfo* RequestMatcher::match_rules(const std::vector<ResourceRule>& rules,
                                                 const AdmissionAttributes& attributes) const {
  bool fits_other_version = false;
  for (const ResourceRule& rule : rules) {
    if (!fits_in_some_version(rule, attributes)) continue;
    if (names_version(rule, *attributes.requested)) return attributes.requested;
    fits_other_version = true;
  }
  if (!fits_other_version || !takes_equivalents_) return nullptr;
  const api::Schema& schema = *attributes.request->schema;
  for (const ResourceRule& rule : rules) {
    if (!fits_in_some_version(rule, attributes)) continue;
    const auto* version = attributes.requested->custom ? first_equivalent(schema.custom_kinds(), rule, attributes)
                                                       : first_equivalent(schema.kinds(), rule, attributes);
    if (version) return version;
  }
  return nullptr;
}

Result<const api::KindInfo*> RequestMatcher::match(const AdmissionAttributes& attributes,
                                                   const ObjectMap& objects) const {
  const api::KindInfo* version = matches_without_rules_ ? attributes.requested : match_rules(rules_, attributes);
  if (!version || match_rules(excluded_, attributes)) return nullptr;
  if (!matches_without_rules_ && attributes.request) attributes.request->is_reviewed = true;
  // An error of one selector counts only if the other one does not rule the request out.
  const auto by_object = selects_object(objects_, attributes);
  if (by_object && !*by_object) return nullptr;
  const auto by_namespace = selects_namespace(namespaces_, attributes, objects);
  if (!by_namespace) return std::unexpected(by_namespace.error());
  if (!*by_namespace) return nullptr;
  if (!by_object) return std::unexpected(by_object.error());
  return version;
}

}  // namespace kubeloop::apiserver
