// Implements the search for params, and the check of their readers.
#include "apiserver/admission/policies/params.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/authorization/authorizer.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

// As Go prints the struct.
std::string printed_user(const User& user) {
  std::vector<std::string> extra;
  extra.reserve(user.extra.size());
  for (const auto& [key, values] : user.extra) extra.push_back(fmt::format("{}:[{}]", key, fmt::join(values, " ")));
  return fmt::format("&{{{} {} [{}] map[{}]}}", user.name, user.uid, fmt::join(user.groups, " "),
                     fmt::join(extra, " "));
}

void require_param_right(const AdmissionAttributes& a, const AdmissionContext& context, const Access& access,
                         const char* path, const std::string& why) {
  auto refusal = api::invalid(a.kind->group_kind(), a.shown_name(), {api::field::forbidden(path, why)});
  context.needed_rights->push_back({access, {std::string(access.name)}, std::move(refusal)});
}

bool changes_spec_member(const AdmissionAttributes& a, const char* name) {
  return a.old_object == nullptr ||
         member(member(*a.object, "spec"), name) != member(member(*a.old_object, "spec"), name);
}

void require_reading_kind(const AdmissionAttributes& a, const AdmissionContext& context) {
  const Json& param_kind = member(member(*a.object, "spec"), "paramKind");
  if (param_kind.is_null() || !changes_spec_member(a, "paramKind")) return;
  const ParamKind named = read_param_kind(param_kind);
  Access access{a.user, "get", named.group, named.version, "*", "", "*", "*"};
  if (const auto endpoint = find_param_endpoint(*a.request->schema, param_kind))
    access.resource = endpoint->kind->plural;
  require_param_right(
      a, context, access, "spec.paramKind",
      fmt::format(R"(user {} must have "get" permission on all objects of the referenced paramKind (kind={}, )"
                  "apiVersion={})",
                  printed_user(*a.user), named.kind, text_at(param_kind, "apiVersion")));
}

void require_reading_reference(const AdmissionAttributes& a, const AdmissionContext& context, PolicyKeys keys) {
  const Json& spec = member(*a.object, "spec");
  const Json& reference = member(spec, "paramRef");
  if (reference.is_null() || !(changes_spec_member(a, "paramRef") || changes_spec_member(a, "policyName"))) return;
  Access access{a.user, "get", "*", "*", "*", "", text_at(reference, "namespace"), text_at(reference, "name")};
  if (access.name.empty()) access.verb = "list";
  const auto lack = fmt::format(R"(user {} does not have "{}" permission)", printed_user(*a.user), access.verb);
  // For a mutating policy, Kubernetes' message has the two in each other's place.
  const auto swapped = fmt::format(R"(user {} does not have "{}" permission)", access.verb, printed_user(*a.user));
  const auto& lack_on_object = keys.policies == kMutatingPolicyKeys.policies ? swapped : lack;
  std::string unknown;
  if (const auto policy = context.objects.get(concatenated({keys.policies, text_at(spec, "policyName")}))) {
    const Json& param_kind = member(member(policy->object->document(), "spec"), "paramKind");
    if (const auto endpoint = find_param_endpoint(*a.request->schema, param_kind)) {
      access.group = endpoint->kind->group;
      access.version = endpoint->kind->version;
      access.resource = endpoint->kind->plural;
    } else if (!param_kind.is_null()) {
      unknown =
          fmt::format("resolve paramKind &{{{} {}}}", text_at(param_kind, "apiVersion"), text_at(param_kind, "kind"));
    }
  } else {
    unknown = "get policy " + text_at(spec, "policyName");
  }
  const auto why = unknown.empty() ? lack_on_object + " on the object referenced by paramRef"
                                   : fmt::format(
                                         "unable to {} to determine minimum required permissions and {} for "
                                         "all groups, versions and resources",
                                         unknown, lack);
  require_param_right(a, context, access, "spec.paramRef", why);
}

}  // namespace

Result<Endpoint> find_param_endpoint(const api::Schema& schema, const Json& param_kind) {
  const auto [group, version, name] = read_param_kind(param_kind);
  const auto* kind = schema.find_kind(group, version, name);
  const auto endpoint = kind ? find_endpoint(schema, group, version, kind->plural) : std::nullopt;
  if (endpoint) return *endpoint;
  return failure(api::plain_error(
      fmt::format("failed to find resource referenced by paramKind: '{}/{}, Kind={}'", group, version, name)));
}

Result<std::vector<StoredObjectPtr>> find_params(const Endpoint& endpoint, const PolicyBinding& binding,
                                                 std::string_view namespace_, const ObjectMap& objects) {
  auto refuse = [](const char* why) { return failure(api::plain_error(why)); };
  if (!endpoint.kind->is_namespaced) {
    if (!binding.param_namespace.empty()) {
      return refuse("paramRef.namespace must not be provided for a cluster-scoped `paramKind`");
    }
    namespace_ = "";
  } else if (!binding.param_namespace.empty()) {
    namespace_ = binding.param_namespace;
  } else if (namespace_.empty()) {
    return refuse("cannot use namespaced paramRef in policy binding that matches cluster-scoped resources");
  }
  std::vector<StoredObjectPtr> params;
  if (!binding.param_name.empty()) {
    if (auto named = objects.get(endpoint.key(namespace_, binding.param_name))) params.push_back(std::move(named));
  } else {
    if (!binding.param_selector) return failure(binding.param_selector.error());
    params = objects.list(endpoint.prefix(namespace_), "");
    std::erase_if(params, [&](const auto& param) { return !binding.param_selector->matches(param->header->labels); });
  }
  if (params.empty() && binding.needs_params) {
    return refuse("no params found for policy binding with `Deny` parameterNotFoundAction");
  }
  return params;
}

void require_reading_params(const AdmissionAttributes& attributes, const AdmissionContext& context, PolicyKeys keys) {
  if (attributes.object == nullptr || attributes.kind->group != "admissionregistration.k8s.io") return;
  if (!attributes.subresource.empty()) return;
  const auto prefix = concatenated({"/registry/", attributes.kind->storage_prefix, "/"});
  if (prefix == keys.policies) require_reading_kind(attributes, context);
  if (prefix == keys.bindings) require_reading_reference(attributes, context, keys);
}

}  // namespace kubeloop::apiserver
