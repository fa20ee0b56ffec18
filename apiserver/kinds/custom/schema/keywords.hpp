// Checks a value against the keywords of OpenAPI, with the errors of Kubernetes. Pure. Source: kube-openapi's package
// validate, and apiextensions-apiserver's package validation, which translates and ratchets its errors.
#pragma once
#include "apiserver/kinds/custom/schema/findings.hpp"
#include "apiserver/kinds/custom/schema/node.hpp"

namespace kubeloop::apiserver::structural {

struct KeywordCheck {
  // The path of the value. It is part of the fields of errors, but not of their messages.
  std::string_view path;
  // The stored value on an update. Errors in what is unchanged from it are not reported.
  const Json* old = nullptr;
  // For a default, x-kubernetes-int-or-string allows any type, and an unknown format counts when types are compared.
  bool is_default = false;
  // Numbers, and the bounds and factors for them, must be in the range of their type and format.
  bool has_number_formats = false;
};

// Subtracts its steps from `steps_left` (see kMaxKeywordSteps). If they run out, that is the only error.
void check_keywords(const Node& node, const Json& value, const KeywordCheck& check, std::int64_t& steps_left,
                    std::vector<StatusCause>& errors);

}  // namespace kubeloop::apiserver::structural
