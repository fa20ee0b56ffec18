// The order in which Kubernetes prefers the versions of an API group: v10, v2, v1, v11beta2, v3beta1, v12alpha1, and
// then all other names from a to z. Pure. Source: CompareKubeAwareVersionStrings.
#pragma once
#include <string_view>

namespace kubeloop::api {

// Whether `a` comes before `b`.
bool is_preferred_version(std::string_view a, std::string_view b);

}  // namespace kubeloop::api
