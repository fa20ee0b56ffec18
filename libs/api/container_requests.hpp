// How kubelet-sim passes the request of a container to the hub over its own connection, without lending it its
// identity. A server that does not know the prefix has nothing at such a path.
#pragma once
#include <string_view>

namespace kubeloop::api {

// Comes before the target that the container has asked for.
inline constexpr std::string_view kContainerPrefix = "/kubeloop/v1/container";
// Holds the value of the container's Authorization header.
inline constexpr const char* kContainerAuthorization = "Kubeloop-Container-Authorization";
// Holds the container's client certificate as a proof (libs/base/crypto/key_proof.hpp) for "METHOD TARGET". The hub
// checks that itself, so the passer cannot speak for a certificate whose key it lacks.
inline constexpr const char* kContainerCertificate = "Kubeloop-Container-Certificate";
// In virtual time certificates are placeholders. That header then has this word, the user and its groups, with spaces.
inline constexpr std::string_view kPlaceholderCertificate = "placeholder";

}  // namespace kubeloop::api
