// Finds what stored objects have that an older release of Kubernetes lacks. Its API server would not serve such a kind,
// and would drop such a field at the next write. Pure.
#pragma once
#include <string_view>
#include <vector>

#include "libs/api/object.hpp"
#include "libs/base/kubernetes_release.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

inline constexpr const char* kWouldLoseData = "WouldLoseData";  // the reason of an error

// 409, naming a few objects and their fields, if an API server of this release with these --feature-gates would lose
// any. Ignores defaults, what the components write again by themselves, and objects that are encrypted. 400 for gates
// that the release does not accept.
Result<void> check_objects_fit(const std::vector<api::ObjectPtr>& objects, KubernetesRelease release,
                               std::string_view feature_gates);

}  // namespace kubeloop::apiserver
