// What the claim controller decides: it makes the ResourceClaims of pods from their templates, and takes devices back
// from pods that have ended. Pure. Source: Kubernetes' resourceclaim controller.
#pragma once
#include <functional>
#include <memory>
#include <string>

#include "controller-manager/framework/effects.hpp"
#include "libs/api/views/devices.hpp"

namespace kubeloop::controller_manager {

// Finds an object by "namespace/name"; null if the informer has none.
template <class T>
using FindByKey = std::function<std::shared_ptr<const T>(const std::string& key)>;

// The name of the claim that is made for this entry. It looks random, but follows from the pod's uid, so that no entry
// ever gets two claims.
std::string generated_claim_name(const api::Pod& pod, const api::PodResourceClaim& entry);

// Creates the pod's claims and names them in its status. Reserves allocated claims for a pod that has come to its node
// without the scheduler.
Effects plan_claims_of_pod(const api::Pod& pod, const FindByKey<api::ResourceClaim>& claims,
                           const FindByKey<api::ResourceClaimTemplate>& templates);

// Removes a reservation of a pod that is gone or has ended, and with the last one the allocation. Deletes the claims
// that were made for such a pod, and lets unused claims be deleted.
Effects plan_release_of_claim(const api::ResourceClaim& claim, const FindByKey<api::Pod>& pods);

// Removes the finalizer from a claim without devices. Only right after its release, or during its deletion: the
// scheduler adds the finalizer just before it allocates.
Effects plan_end_of_protection(const api::ResourceClaim& claim);

}  // namespace kubeloop::controller_manager
