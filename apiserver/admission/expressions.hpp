// CEL in admission, as webhooks and policies share it: what an expression sees of a request, and match conditions.
// Source: k8s.io/apiserver/pkg/admission/plugin/{cel,webhook/matchconditions}.
#pragma once
#include <memory>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "libs/base/env.hpp"

namespace kubeloop::apiserver {

struct HubState;
struct User;

// What expressions see of one request. All of it must stay unchanged until the evaluation has returned.
struct ExpressionInput {
  const nlohmann::json* object = nullptr;      // in the matched version; null for a delete
  const nlohmann::json* old_object = nullptr;  // in the matched version; null for a create
  const nlohmann::json* request = nullptr;     // the AdmissionRequest; its uid, object and oldObject are not needed
  const User* user = nullptr;                  // whom `authorizer` asks about
};

struct ConditionsOutcome {
  enum class Kind { kMatch, kNoMatch, kError };
  Kind kind = Kind::kMatch;
  // kNoMatch: the name of the first condition that is false, which counts even if others fail.
  // kError: Kubernetes' message. The caller's failure policy decides what follows.
  std::string text;
};

// The `matchConditions` of a webhook, compiled. Immutable; copies share the compiled expressions.
class MatchConditions {
 public:
  // Without conditions.
  MatchConditions() = default;
  // `conditions` is the list of {name, expression}, or null. An expression that does not compile is an error of each
  // evaluation.
  explicit MatchConditions(const nlohmann::json& conditions);

  // If so, everything matches, and the input need not be made.
  bool empty() const { return compiled_ == nullptr; }
  // Waits only if an authorizer has to, or if the expressions are costly: those run beside the event loop.
  awaitable<ConditionsOutcome> evaluate(std::shared_ptr<HubState> hub, ExpressionInput input) const;

 private:
  struct Compiled;
  std::shared_ptr<const Compiled> compiled_;
};

}  // namespace kubeloop::apiserver
