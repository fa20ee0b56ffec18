// The CEL library behind the variable `authorizer`: it builds a question step by step, and check() has it answered.
// Source: k8s.io/apiserver/pkg/cel/library/authz.go.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "libs/cel/overload.hpp"

namespace kubeloop::admission {

inline constexpr std::string_view kAuthorizerType = "kubernetes.authorization.Authorizer";
inline constexpr std::string_view kResourceCheckType = "kubernetes.authorization.ResourceCheck";

struct Question {
  std::string account_namespace, account;  // of a service account; "": about the user of the request
  std::string path;                        // "": about a resource
  std::string group, resource, subresource, namespace_, name;
  std::string field_selector, label_selector;
  std::string verb;

  auto operator<=>(const Question&) const = default;
};

struct Answer {
  bool is_allowed = false;
  std::string reason;
  std::string error;  // "": none
};

// Null if the answer is not known: check() then fails. Must outlive the values below.
using Ask = std::function<const Answer*(const Question&)>;

std::vector<cel::Overload> authorizer_overloads();
// The values of `authorizer`, and of `authorizer.requestResource` with the parts of the request in `resource`.
cel::Value authorizer_value(const Ask& ask);
cel::Value resource_check_value(const Ask& ask, Question resource);

}  // namespace kubeloop::admission
