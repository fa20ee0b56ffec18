// The Table that `kubectl get` receives for objects, with the columns named as kubectl heads them. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <vector>

#include "libs/api/schema/schema.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::simulator {

// `kind` is null for a custom kind, whose version in its definition is then `version`.
nlohmann::json kubectl_table(const api::KindInfo* kind, const nlohmann::json& version,
                             const std::vector<nlohmann::json>& objects, WallTime now);

}  // namespace kubeloop::simulator
