// Puts questions and decisions into words: those of Kubernetes for clients, and our own for the story.
#include "apiserver/authorization/decision.hpp"

#include <fmt/format.h>

#include "apiserver/request/request_context.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

std::string quoted_in_namespace(std::string_view name, std::string_view namespace_) {
  return api::go_quoted(concatenated({name, before_any("/", namespace_), namespace_}));
}

}  // namespace

std::string Access::rule_resource() const {
  return concatenated({resource, before_any("/", subresource), subresource});
}

std::string Access::text() const {
  if (is_path) return concatenated({verb, " ", path});
  return concatenated({verb, " ", resource, before_any(".", group), group, before_any("/", subresource), subresource});
}

std::string RoleBinding::chain() const {
  return concatenated({kind(), " ", namespace_, before_any("/", namespace_), name, " -> ", role_kind, " ", role_name});
}

std::string Decision::reason() const {
  if (!binding) return message;
  return concatenated({"RBAC: allowed by ", binding->kind(), " ",
                       quoted_in_namespace(binding->name, binding->namespace_), " of ", binding->role_kind, " ",
                       api::go_quoted(binding->role_name), " to ", subject->kind, " ",
                       quoted_in_namespace(subject->name, subject->namespace_)});
}

std::string Decision::rule(const Access& access) const {
  if (binding) return concatenated({binding->chain(), ": ", access.text()});
  const auto& detail = error.empty() ? message : error;
  const char* verdict = is_allowed ? ": " : is_denied ? " denies " : "no rule allows ";
  return concatenated({by, verdict, access.text(), before_any(": ", detail), detail});
}

Status Decision::refusal(const Access& access) const {
  if (!error.empty()) return api::internal_error(error);
  const auto cannot = fmt::format("forbidden: User {} cannot {}", api::go_quoted(access.user->name), access.verb);
  const auto why = concatenated({before_any(": ", message), message});
  if (access.is_path) return Status(403, "Forbidden", cannot + " path " + api::go_quoted(access.path) + why);
  auto object = concatenated({access.resource, before_any(".", access.group), access.group});
  if (!access.name.empty()) object += " " + api::go_quoted(access.name);
  const auto scope =
      access.namespace_.empty() ? "at the cluster scope" : "in the namespace " + api::go_quoted(access.namespace_);
  Status status(403, "Forbidden",
                fmt::format("{} is {} resource {} in API group {} {}{}", object, cannot,
                            api::go_quoted(access.rule_resource()), api::go_quoted(access.group), scope, why));
  status.name() = access.name;
  status.group() = access.group;
  status.kind() = access.resource;
  return status;
}

}  // namespace kubeloop::apiserver
