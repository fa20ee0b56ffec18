// The question that authorizers are asked (Access) and their answer (Decision). Both are cheap, because every request
// has them: a question owns no text, and an answer formats its reason only when somebody reads it.
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

struct User;  // request_context.hpp

// What a user wants to do, with a resource or with a path. Everything that it points to must outlive it.
struct Access {
  const User* user = nullptr;
  std::string_view verb{}, group{}, version{}, resource{}, subresource{}, namespace_{}, name{};
  std::string_view field_selector{};
  bool is_for_all_names = false;  // no rule with resourceNames allows it, not even one with the name ""
  bool is_path = false;
  std::string_view path{};

  // "pods" or "pods/log", as rules name it.
  std::string rule_resource() const;
  // "get pods/log", "list deployments.apps", "get /metrics".
  std::string text() const;
};

struct Subject {
  std::string kind, name, namespace_;
};

// A RoleBinding, or without a namespace a ClusterRoleBinding.
struct RoleBinding {
  std::string namespace_, name;
  std::string role_kind, role_name;
  std::vector<Subject> subjects;

  std::string_view kind() const { return namespace_.empty() ? "ClusterRoleBinding" : "RoleBinding"; }
  std::string_view role_namespace() const { return role_kind == "Role" ? namespace_ : std::string_view(); }
  // "RoleBinding dev/readers -> Role reader"
  std::string chain() const;
};

struct Decision {
  bool is_allowed = false;
  bool is_denied = false;  // later authorizers are not asked; if neither is set, they are
  std::string_view by{};   // who has decided, unless a binding has: a literal such as "Node authorizer"
  std::string message{};   // the authorizers' own words
  std::string error{};     // why an authorizer could not decide
  std::shared_ptr<const RoleBinding> binding{};  // that allows it
  const Subject* subject = nullptr;              // in `binding`

  // As Kubernetes words it in reviews and in the audit log; may be empty.
  std::string reason() const;
  // As the story words it: "RoleBinding dev/readers -> Role reader: get pods", "no rule allows delete pods".
  std::string rule(const Access& access) const;
  // The answer to a request that is not allowed: 403, or 500 after an error.
  Status refusal(const Access& access) const;
};

}  // namespace kubeloop::apiserver
