// How kubelet-sim passes the request of a container to the hub over its own connection, without lending it its
// identity. A server that does not know the prefix has nothing at such a path.
#pragma once
#include <string_view>

namespace kubeloop::api {

// Comes before the target that the container has asked for.
inline constexpr std::string_view kContainerPrefix = "/kubeloop/v1/container";
// Holds the value of the container's Authorization header.
inline constexpr const char* kContainerAuthorization = "Kubeloop-Container-Authorization";

}  // namespace kubeloop::api
