// `kubeloop why`: asks the hub whether a user may do something, and explains the answer with the cluster's roles.
#include <fmt/format.h>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/request/request_context.hpp"
#include "clusters/launcher/credentials.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/served_kinds.hpp"

namespace kubeloop::cli {
namespace {

// By any name that kubectl takes: "deploy", "deployment", "deployments". Null if there is none.
const api::KindInfo* kind_called(const std::string& word, std::string_view group) {
  for (const auto& kind : api::Schema::builtin().kinds()) {
    if (!kind->is_served || (!group.empty() && kind->group != group)) continue;
    if (word == kind->plural || word == kind->singular || std::ranges::count(kind->short_names, word))
      return kind.get();
  }
  return nullptr;
}

apiserver::Access asked_access(const WhyCommand& command, const apiserver::User& user,
                               const simulator::CustomKindPtr& custom) {
  if (command.target.starts_with('/'))
    return {.user = &user, .verb = command.verb, .is_path = true, .path = command.target};
  apiserver::Access access{
      .user = &user, .verb = command.verb, .resource = command.target, .subresource = command.subresource};
  auto cut_off = [&](char separator) {
    const auto at = access.resource.find(separator);
    return at == std::string_view::npos ? ""
                                        : std::exchange(access.resource, access.resource.substr(0, at)).substr(at + 1);
  };
  access.name = cut_off('/');
  access.group = cut_off('.');
  // Roles also name resources that are not served.
  bool is_namespaced = access.resource != "users" && access.resource != "groups" && access.resource != "signers";
  if (const auto* kind = custom ? &custom->info : kind_called(to_lower(access.resource), access.group)) {
    access.resource = kind->plural;
    access.group = kind->group;
    is_namespaced = kind->is_namespaced;
    // "pods/log", as a role has it, hardly means a pod with that name.
    const bool is_subresource = std::ranges::count(kind->subresources, access.name, &api::SubresourceInfo::name) > 0;
    if (is_subresource && access.subresource.empty()) std::swap(access.name, access.subresource);
  }
  // The path of a creation has no name, so resourceNames cannot allow it.
  if (access.verb == "create" && access.subresource.empty()) access.name = "";
  if (is_namespaced && !command.is_cluster_wide) access.namespace_ = command.namespace_;
  if (access.resource == "namespaces") access.namespace_ = access.name;
  return access;
}

awaitable<int> ask_why(const Env& env, asio::io_context& context, WhyCommand command, Terminal& terminal) {
  auto hub = simulator::connect_to_cluster(env, context, command.name);
  if (!hub) co_return terminal.fail(hub.error());
  client::ApiClient client(**hub, {.actor = "kubeloop"});
  apiserver::User user{command.user, command.groups};
  if (const auto account = apiserver::service_account_of(user.name)) {
    user.groups.insert(user.groups.end(), {"system:serviceaccounts", "system:serviceaccounts:" + account->namespace_});
  }
  if (user.name.starts_with("system:node:") && user.groups.empty()) user.groups = {"system:nodes"};
  apiserver::add_implied_groups(user);
  simulator::ObjectPath target;
  target.kind = command.target.substr(0, command.target.find('/'));
  if (!target.kind.empty()) {
    auto served = co_await simulator::with_served_kind(client, target);
    if (!served) co_return terminal.fail(served.error());
    target = std::move(*served);
  }
  const auto access = asked_access(command, user, target.custom);
  const auto review = api::json_text(nlohmann::json{{"spec", apiserver::review_spec(access)}});
  const auto answer = co_await client.raw("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                                          "application/json", review, client::Cause());
  if (!answer) co_return terminal.fail(answer.error());
  nlohmann::json objects;
  for (const auto plural : split("roles clusterroles rolebindings clusterrolebindings", ' ')) {
    const auto path = fmt::format("/apis/{}/v1/{}", apiserver::kRolesGroup, plural);
    const auto list = co_await client.raw("GET", path, "", "", client::Cause());
    if (!list) co_return terminal.fail(list.error());
    objects[plural] = api::member_of(api::parse_document(*list), "items");
  }
  const auto status = api::member_of(api::parse_document(*answer), "status");
  const bool is_allowed = api::member_of(status, "allowed") == true;
  const std::string explanation = apiserver::explain_access(access, status, objects);
  if (command.output == "json") {
    nlohmann::ordered_json result;
    result["allowed"] = is_allowed;
    result["request"] = apiserver::review_spec(access);
    result["status"] = status;
    result["explanation"] = explanation;
    print_json(result);
  } else {
    print_text(explanation);
  }
  co_return is_allowed ? 0 : 4;
}

}  // namespace

int run_why(const WhyCommand& command) {
  Terminal terminal;
  return run_real([&](const Env& env, asio::io_context& context) { return ask_why(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
