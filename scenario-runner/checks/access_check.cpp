// The checks `can` and `cannot`: parses them, and asks the hub with a SubjectAccessReview for each verb and resource.
// So they judge what a user may do, whichever roles and bindings allow it.
#include <fmt/format.h>

#include <set>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "scenario-runner/checks/ask_containers.hpp"
#include "scenario-runner/language/parse_check.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxReviewedNames = 100;  // each costs a request for every verb, resource and namespace

// The attributes for "pods/log", "deploy" or "widgets.example.com". Null for an unknown name without a group, with
// which `cannot` would always hold.
json reviewed_resource(const std::string& text) {
  const auto slash = text.find('/');
  std::string resource = text.substr(0, slash), group;
  if (const auto dot = resource.find('.'); dot != resource.npos) {
    group = resource.substr(dot + 1);
    resource.resize(dot);
  } else if (const auto* kind = find_served_kind(resource)) {
    resource = kind->plural;
    group = kind->group;
  } else if (resource != "users" && resource != "groups" && resource != "*") {
    return nullptr;
  }
  return {{"group", group}, {"resource", resource}, {"subresource", slash == text.npos ? "" : text.substr(slash + 1)}};
}

std::string access_review(const AccessCheck& check, const std::string& verb, const std::string& resource) {
  json spec = {{"user", check.user}, {"groups", check.groups}};
  if (resource.starts_with('/')) {
    spec["nonResourceAttributes"] = {{"verb", verb}, {"path", resource}};
  } else {
    spec["resourceAttributes"] = {{"verb", verb}, {"namespace", check.namespace_}, {"name", check.name}};
    spec["resourceAttributes"].update(reviewed_resource(resource));
  }
  return json{{"apiVersion", "authorization.k8s.io/v1"}, {"kind", "SubjectAccessReview"}, {"spec", spec}}.dump();
}

awaitable<Result<std::string>> ask_in_one_scope(const HubAccess& hub, const AccessCheck& check) {
  for (const auto& resource : check.resources) {
    for (const auto& verb : check.verbs) {
      const auto answer =
          co_await hub.client.raw("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", "application/json",
                                  access_review(check, verb, resource), client::Cause());
      if (!answer) co_return failure(api::service_unavailable(answer.error().message()));
      const json review = json::parse(*answer, nullptr, false);
      const json* allowed = at(review, {"status", "allowed"});
      if ((allowed && *allowed == true) == check.is_allowed) continue;
      AccessCheck found = check;
      found.is_allowed = !check.is_allowed;
      found.verbs.assign(1, verb);
      found.resources.assign(1, resource);
      const std::string reason = text_at(review, {"status", "reason"});
      co_return describe(found) + (reason.empty() ? "" : ": ") + reason;
    }
  }
  co_return std::string();
}

awaitable<Result<json>> items_for_review(const HubAccess& hub, api::Resource resource) {
  const auto text = co_await hub.client.list(resource, client::ListOptions());
  if (!text) co_return failure(api::service_unavailable(text.error().message()));
  json list = json::parse(*text, nullptr, false);
  if (!at(list, {"items"})) co_return failure(api::service_unavailable("the API server's response is not a list"));
  co_return std::move(list["items"]);
}

awaitable<Result<std::set<std::string>>> reviewed_namespaces(const HubAccess& hub, const AccessCheck& check) {
  std::set<std::string> names;
  if (check.outside.empty()) {
    names.insert(check.namespace_);
    co_return names;
  }
  const auto namespaces = co_await items_for_review(hub, api::kNamespaces);
  if (!namespaces) co_return failure(namespaces.error());
  for (const auto& one : *namespaces) names.insert(key_of(one));
  names.erase(check.outside);
  co_return names;
}

// Errs towards true: the review decides.
bool rule_may_concern(const json& rule, const AccessCheck& check) {
  for (const auto& granted : api::member_of(rule, "resources")) {
    const auto text = granted.get<std::string>();
    for (const auto& asked : check.resources) {
      if (text.starts_with('*') || text.starts_with(text_at(reviewed_resource(asked), {"resource"}))) return true;
    }
  }
  return false;
}

// "*" stands for every object. Only the names that some role lists can be decided differently from all others.
awaitable<Result<std::set<std::string>>> reviewed_names(const HubAccess& hub, const AccessCheck& check) {
  std::set<std::string> names = {check.name == "*" ? "" : check.name};
  if (check.name != "*" || check.is_allowed) co_return names;
  for (const api::Resource& kind : {api::kRoles, api::kClusterRoles}) {
    const auto roles = co_await items_for_review(hub, kind);
    if (!roles) co_return failure(roles.error());
    for (const auto& role : *roles) {
      for (const auto& rule : api::member_of(role, "rules")) {
        if (!rule.contains("resourceNames") || !rule_may_concern(rule, check)) continue;
        for (const auto& name : rule["resourceNames"]) names.insert(name.get<std::string>());
      }
    }
  }
  if (names.size() - 1 <= kMaxReviewedNames) co_return names;
  co_return failure(400, "BadRequest", fmt::format("roles list more than {} resourceNames", kMaxReviewedNames));
}

}  // namespace

AccessCheck parse_access(Source& source, const json& value, const std::string& pointer, bool is_allowed) {
  Fields fields(source, value, pointer, "an access check");
  AccessCheck check;
  check.is_allowed = is_allowed;
  check.user = fields.text("user");
  check.groups = parse_texts(fields, "groups");
  check.groups.push_back(check.user == "system:anonymous" ? "system:unauthenticated" : "system:authenticated");
  const std::string account = fields.text("serviceAccount");
  if (const auto slash = account.find('/'); slash != account.npos && check.user.empty()) {
    check.user = fmt::format("system:serviceaccount:{}:{}", account.substr(0, slash), account.substr(slash + 1));
    check.groups.push_back("system:serviceaccounts");
    check.groups.push_back("system:serviceaccounts:" + account.substr(0, slash));
  } else if (check.user.empty() || !account.empty()) {
    source.fail("KL107", pointer, R"(write either "user", or "serviceAccount" as NAMESPACE/NAME)");
  }
  check.verbs = parse_texts(fields, "verb");
  check.resources = parse_texts(fields, "resource");
  if (check.verbs.empty() || check.resources.empty())
    source.fail("KL102", pointer, R"("verb" or "resource" is missing)");
  for (auto& resource : check.resources) {
    ObjectPath objects{.kind = resource.substr(0, resource.find('/'))};
    source.bind_kind(objects, pointer);
    if (objects.custom) resource.replace(0, objects.kind.size(), objects.custom->info.full_name);
    if (resource.starts_with('/') || !reviewed_resource(resource).is_null()) continue;
    source.fail(fields.pointer("resource"),
                "\"" + resource + "\" is not a known resource; write custom resources as PLURAL.GROUP");
  }
  check.namespace_ = fields.text("namespace");
  check.outside = fields.text("outside");
  if (!check.namespace_.empty() && !check.outside.empty())
    source.fail("KL107", pointer, R"(write either "namespace" or "outside")");
  check.name = fields.text("name");
  fields.finish();
  return check;
}

awaitable<Result<std::string>> ask_authorizer(const HubAccess& hub, const AccessCheck& check) {
  const auto namespaces = co_await reviewed_namespaces(hub, check);
  if (!namespaces) co_return failure(namespaces.error());
  const auto names = co_await reviewed_names(hub, check);
  if (!names) co_return failure(names.error());
  AccessCheck single = check;
  single.outside.clear();
  for (const auto& name : *names) {
    for (const auto& namespace_ : *namespaces) {
      single.name = name;
      single.namespace_ = namespace_;
      auto problem = co_await ask_in_one_scope(hub, single);
      if (!problem || !problem->empty()) co_return problem;
    }
  }
  co_return std::string();
}

}  // namespace kubeloop::simulator
