// The root CA publisher: keeps a ConfigMap kube-root-ca.crt in every active namespace, with the certificate authority
// that pods use to verify the API server; restores it if it is deleted or changed. Source: Kubernetes' root CA
// certificate publisher.
#pragma once
#include "controller-manager/framework/effects.hpp"
#include "libs/api/views/core.hpp"

namespace kubeloop::controller_manager {

// `current` is null if the namespace lacks the ConfigMap. Pure.
Effects plan_root_ca(const std::string& namespace_, const api::ConfigMap* current, const std::string& ca_pem);

}  // namespace kubeloop::controller_manager
