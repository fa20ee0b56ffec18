// What `kubectl apply` computes on the client: the three-way patch, and the annotation from which it starts. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

namespace kubeloop::api {

struct Type;

inline constexpr const char* kLastApplied = "kubectl.kubernetes.io/last-applied-configuration";

// Gives the manifest that annotation.
void note_as_applied(nlohmann::json& manifest);

// The patch for the object `live` that sets all of `wanted`, and removes what only the `last` manifest has. It is a
// strategic merge patch, or without a `type` a JSON merge patch.
nlohmann::json client_apply_patch(const nlohmann::json& last, const nlohmann::json& wanted, const nlohmann::json& live,
                                  const Type* type);

}  // namespace kubeloop::api
