// Asks the hub for a SubjectAccessReview, and reads the roles and bindings that explain its answer.
#include "scenario-runner/views/questions/why.hpp"

#include <fmt/format.h>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/served_kinds.hpp"

namespace kubeloop::simulator {
namespace {

// By any name that kubectl takes: "deploy", "deployment", "deployments". Null if there is none.
const api::KindInfo* kind_called(const std::string& word, std::string_view group) {
  for (const auto& kind : api::Schema::newest().kinds()) {
    if (!kind->is_served || (!group.empty() && kind->group != group)) continue;
    if (word == kind->plural || word == kind->singular || std::ranges::count(kind->short_names, word))
      return kind.get();
  }
  return nullptr;
}

// Subresources that are not served, but that a default role grants or a component asks permission for.
constexpr std::pair<std::string_view, std::string_view> kPermissionSubresources[] = {
    {"*", "finalizers"},
    {"deployments", "rollback"},
    {"nodes", "checkpoint configz healthz log metrics pods spec stats"},
    {"certificatesigningrequests", "nodeclient selfnodeclient"},
    {"resourceclaims", "binding driver"},
};

bool is_subresource_of(const api::KindInfo& kind, std::string_view word) {
  for (const auto& [plural, names] : kPermissionSubresources) {
    if ((plural == "*" || plural == kind.plural) && std::ranges::count(split(names, ' '), word) > 0) return true;
  }
  return std::ranges::count(kind.subresources, word, &api::SubresourceInfo::name) > 0;
}

struct AskedAccess {
  apiserver::Access access;  // refers to the question's text
  std::string warning;
};

// Reads what follows RESOURCE/ for a known kind: [NAMESPACE/]NAME[/SUBRESOURCE], or only SUBRESOURCE, as a role has it.
Result<void> read_object_name(const AccessQuestion& question, const api::KindInfo& kind, AskedAccess& asked) {
  apiserver::Access& access = asked.access;
  auto parts = split(access.name, '/');
  const bool repeats_flag = parts.size() > 1 && parts.back() == access.subresource;
  if ((access.subresource.empty() || repeats_flag) && is_subresource_of(kind, parts.back())) {
    access.subresource = parts.back();
    parts.pop_back();
    if (parts.size() == 1 && kind.is_namespaced && !question.namespace_)
      asked.warning = fmt::format("{0} was read as a subresource of {1}; for an object called {0}, write {2}/",
                                  access.subresource, parts[0], question.target);
  } else if (parts.back().empty()) {
    parts.pop_back();
  }
  const auto refuse = [&question](std::string_view problem) {
    return failure(400, "BadRequest", fmt::format("\"{}\" {}", question.target, problem));
  };
  if (parts.size() > (kind.is_namespaced ? 2U : 1U) || std::ranges::count(parts, "") > 0)
    return refuse(fmt::format("is not of the form RESOURCE{}/NAME", kind.is_namespaced ? "[/NAMESPACE]" : ""));
  if (parts.size() > 1) {
    if (question.is_cluster_wide || (question.namespace_ && *question.namespace_ != parts[0]))
      return refuse("and -n or -A name different namespaces");
    access.namespace_ = parts[0];
  }
  access.name = parts.empty() ? "" : parts.back();
  return {};
}

Result<AskedAccess> asked_access(const AccessQuestion& question, const apiserver::User& user,
                                 const CustomKindPtr& custom) {
  if (question.target.starts_with('/'))
    return AskedAccess{.access = {.user = &user, .verb = question.verb, .is_path = true, .path = question.target}};
  AskedAccess asked;
  apiserver::Access& access = asked.access;
  access = {.user = &user, .verb = question.verb, .resource = question.target, .subresource = question.subresource};
  auto cut_off = [&](char separator) {
    const auto at = access.resource.find(separator);
    return at == std::string_view::npos ? ""
                                        : std::exchange(access.resource, access.resource.substr(0, at)).substr(at + 1);
  };
  access.name = cut_off('/');
  access.group = cut_off('.');
  access.namespace_ = question.namespace_ ? std::string_view(*question.namespace_) : "default";
  // Roles also name resources that are not served. Those may have slashes in their names, as signers do.
  bool is_namespaced = access.resource != "users" && access.resource != "groups" && access.resource != "signers";
  if (const auto* kind = custom ? &custom->info : kind_called(to_lower(access.resource), access.group)) {
    access.resource = kind->plural;
    access.group = kind->group;
    is_namespaced = kind->is_namespaced;
    const auto read = access.name.empty() ? Result<void>() : read_object_name(question, *kind, asked);
    if (!read) return failure(read.error());
  }
  // The path of a creation has no name, so resourceNames cannot allow it.
  if (access.verb == "create" && access.subresource.empty() && !access.name.empty()) {
    asked.warning = fmt::format("\"{}\" is ignored: it was read as a name, and a create request has none",
                                std::exchange(access.name, ""));
  }
  if (!is_namespaced || question.is_cluster_wide) access.namespace_ = "";
  if (access.resource == "namespaces") access.namespace_ = access.name;
  return asked;
}

// The verbs that the API server itself checks. Roles may have others, for programs that send their own reviews.
std::vector<std::string> known_verbs(bool is_path) {
  if (is_path) return {"get", "post", "put", "patch", "delete", "head", "options"};
  return {"get",   "list", "watch", "create",   "update",      "patch",   "delete", "deletecollection",
          "proxy", "use",  "bind",  "escalate", "impersonate", "approve", "sign",   "attest"};
}

// "" if the verb is known.
std::string verb_warning(const AccessQuestion& question) {
  const std::string& verb = question.verb;
  const auto verbs = known_verbs(question.target.starts_with('/'));
  const bool is_special = verb == "*" || verb.contains(':') || verb == "request-serviceaccounts-token-audience";
  if (is_special || std::ranges::count(verbs, verb) > 0) return "";
  const std::string text = fmt::format("\"{}\" is not a standard verb", verb);
  if (std::ranges::count(known_verbs(verb.starts_with('/')), question.target) > 0)
    return fmt::format("{}; did you mean `kubeloop why {} {} {}`?", text, question.user, question.target, verb);
  if (const std::string near = did_you_mean(verb, verbs); !near.empty()) return text + "; did you mean " + near + "?";
  return text + (question.target.starts_with('/') ? "; for a path, use an HTTP method such as get or post"
                                                  : ", such as get, list, watch, create, update, patch or delete");
}

// "" if the resource is built in, or is one that only roles name.
std::string resource_warning(const apiserver::Access& access) {
  if (access.is_path || access.group.ends_with("metrics.k8s.io")) return "";
  if (std::ranges::count(split("* users groups uids userextras signers", ' '), access.resource) > 0) return "";
  if (kind_called(std::string(access.resource), access.group) != nullptr) return "";
  std::set<std::string> known;
  for (const auto& kind : api::Schema::newest().kinds()) {
    if (!kind->is_served) continue;
    known.insert(std::string(kind->plural) + (access.group.empty() || kind->group.empty() ? "" : "." + kind->group));
  }
  const auto name = fmt::format("{}{}{}", access.resource, access.group.empty() ? "" : ".", access.group);
  const std::string near = did_you_mean(name, known);
  return fmt::format("\"{}\" is neither a built-in resource nor a CRD{}", name,
                     near.empty() ? "" : "; did you mean " + near + "?");
}

}  // namespace

awaitable<Result<AccessAnswer>> explain_permission(http::Transport& hub, AccessQuestion question) {
  client::ApiClient client(hub, {.actor = "kubeloop"});
  if (question.namespace_ == "") question.namespace_.reset();  // as in kubectl
  apiserver::User user{question.user, question.groups};
  if (const auto account = apiserver::service_account_of(user.name)) {
    user.groups.insert(user.groups.end(), {"system:serviceaccounts", "system:serviceaccounts:" + account->namespace_});
  }
  if (user.name.starts_with("system:node:") && user.groups.empty()) user.groups = {"system:nodes"};
  apiserver::add_implied_groups(user);
  ObjectPath target;
  target.kind = question.target.substr(0, question.target.find('/'));
  if (!target.kind.empty()) {
    auto served = co_await with_served_kind(client, target);
    if (!served) co_return failure(served.error());
    target = std::move(*served);
  }
  const auto asked = asked_access(question, user, target.custom);
  if (!asked) co_return failure(asked.error());
  const apiserver::Access& access = asked->access;
  const auto review = api::json_text(nlohmann::json{{"spec", apiserver::review_spec(access)}});
  const auto answer = co_await client.raw("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                                          "application/json", review, client::Cause());
  if (!answer) co_return failure(answer.error());
  nlohmann::json objects;
  for (const auto plural : split("roles clusterroles rolebindings clusterrolebindings", ' ')) {
    const auto path = fmt::format("/apis/{}/v1/{}", apiserver::kRolesGroup, plural);
    const auto list = co_await client.raw("GET", path, "", "", client::Cause());
    if (!list) co_return failure(list.error());
    objects[plural] = api::member_of(api::parse_document(*list), "items");
  }
  const auto status = api::member_of(api::parse_document(*answer), "status");
  const bool is_allowed = api::member_of(status, "allowed") == true;
  std::string explanation = apiserver::explain_access(access, status, objects);
  const std::string about_resource = target.custom ? "" : resource_warning(access);
  // `kubectl create role` rejects an unknown resource.
  if (!about_resource.empty()) explanation = explanation.substr(0, explanation.find("to allow it:\n"));
  for (const std::string& warning : {asked->warning, about_resource, verb_warning(question)}) {
    if (!warning.empty()) explanation.insert(explanation.find('\n') + 1, "warning: " + warning + "\n");
  }
  AccessAnswer found{is_allowed ? 0 : 4, explanation};
  if (question.output != "json") co_return found;
  nlohmann::ordered_json result;
  result["allowed"] = is_allowed;
  result["request"] = apiserver::review_spec(access);
  result["status"] = status;
  result["explanation"] = explanation;
  constexpr bool kOnlyAscii = true;
  found.text = result.dump(2, ' ', kOnlyAscii, nlohmann::json::error_handler_t::replace) + "\n";
  co_return found;
}

}  // namespace kubeloop::simulator
