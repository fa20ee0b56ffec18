// What a definition needs from outside before it is in good standing: approval if it is in one of Kubernetes' own
// groups, and usable certificates for its conversion webhook. Pure.
#pragma once
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

namespace kubeloop::apiserver {

inline constexpr const char* kApprovalAnnotation = "api-approved.kubernetes.io";

bool is_protected_group(const std::string& group);

struct Approval {
  enum class State { kMissing, kInvalid, kUnapproved, kApproved };
  State state = State::kMissing;
  std::string reason, message;  // of the condition
};
// From the value of the annotation; "" when there is none.
Approval read_approval(const std::string& annotation);

// Why the certificates of a webhook's clientConfig cannot be used; "" if they can, or there are none.
std::string fault_of_bundle(const nlohmann::json& config);

}  // namespace kubeloop::apiserver
