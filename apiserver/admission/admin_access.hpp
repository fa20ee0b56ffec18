// Devices with `adminAccess` can be requested and allocated only in a namespace that has a label for it. Kubernetes
// checks this in its validation; here it is part of admission, which can read the namespace. It cannot be disabled.
// Source: AuthorizedForAdmin and AuthorizedForAdminStatus in pkg/registry/resource of Kubernetes.
#pragma once
#include "apiserver/admission/plugins.hpp"

namespace kubeloop::apiserver {

Result<void> check_admin_access(const AdmissionAttributes& attributes, const ObjectMap& objects);

}  // namespace kubeloop::apiserver
