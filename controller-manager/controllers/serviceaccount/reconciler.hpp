// The service account controller: keeps a ServiceAccount `default` in every active namespace; recreates it if it is
// deleted. Source: Kubernetes' serviceaccounts controller.
#pragma once
#include "controller-manager/framework/object_writes.hpp"
#include "libs/api/views/core.hpp"

namespace kubeloop::controller_manager {

// Whether the account `default` must be created. Null means that the namespace or the account does not exist. Pure.
inline bool needs_default_account(const api::Namespace* namespace_, const api::ServiceAccount* account) {
  return is_active(namespace_) && account == nullptr;
}

}  // namespace kubeloop::controller_manager
