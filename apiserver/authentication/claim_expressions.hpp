// The CEL expressions of one provider in an AuthenticationConfiguration: they check the claims of a token, make a user
// of them, and check that user. Immutable once read. Source: k8s.io/apiserver/pkg/authentication/cel.
#pragma once
#include <memory>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

struct ClaimExpressions;
struct User;

// `jwt` is an item of the list `jwt`, with fields of the right types. The error's message is "FIELD: PROBLEM", where
// FIELD is relative to the item.
Result<std::shared_ptr<const ClaimExpressions>> read_claim_expressions(const nlohmann::json& jwt);

// Sets those parts of `user` for which there are expressions, and applies the rules. Returns why the token is refused,
// or "".
std::string apply_claim_expressions(const ClaimExpressions& expressions, const nlohmann::json& claims, User& user);

}  // namespace kubeloop::apiserver
