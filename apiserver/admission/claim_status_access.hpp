// A write to the status of a ResourceClaim needs further permissions: resourceclaims/binding to allocate or reserve,
// and resourceclaims/driver to report about a driver's devices. Kubernetes checks this in its validation; here it is
// part of admission, which can wait for the authorizers. It cannot be disabled.
// Source: AuthorizedForBinding and AuthorizedForDeviceStatus in pkg/registry/resource of Kubernetes.
#pragma once
#include "apiserver/admission/plugins.hpp"

namespace kubeloop::apiserver {

class Authorizer;

// Whether this is such a write, and the gate DRAResourceClaimGranularStatusAuthorization is on.
bool needs_claim_status_access(const AdmissionAttributes& attributes);
// 422, with a cause for each permission that is missing. Both arguments must outlive the call.
awaitable<Result<void>> check_claim_status_access(Authorizer& authorizer, const AdmissionAttributes& attributes);

}  // namespace kubeloop::apiserver
