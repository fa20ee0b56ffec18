// Labels and request bodies of EndpointSlices: finds out whether this controller manages a slice and which service the
// slice belongs to, and builds the JSON that creates and patches slices. Pure.
#pragma once
#include <optional>
#include <string>

#include "controller-manager/controllers/endpointslice/plan.hpp"
#include "controller-manager/framework/effects.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/views/service.hpp"
#include "libs/base/time.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::controller_manager {

inline constexpr const char* kServiceNameLabel = "kubernetes.io/service-name";
inline constexpr const char* kSliceManagedByLabel = "endpointslice.kubernetes.io/managed-by";
inline constexpr const char* kSliceManager = "endpointslice-controller.k8s.io";
inline constexpr const char* kHeadlessLabel = "service.kubernetes.io/headless";

// The labels of the service's slices: copies of its own labels, and the reserved ones.
api::StringMap slice_labels(const api::Service& service);
// Whether the labels copied from the service are up to date; `wanted` is the result of slice_labels().
bool has_copied_labels(const api::EndpointSlice& slice, const api::StringMap& wanted);

// Whether this controller manages the slice. Never touch the others.
bool is_managed_slice(const api::EndpointSlice& slice);
// Whether the slice is owned by this very service, not by an earlier one of the same name.
bool is_owned_by(const api::EndpointSlice& slice, const api::Service& service);
// The key "namespace/name" of the service named by the slice's label, or "".
std::string service_key_of(const api::EndpointSlice& slice);

// Keeps the slice's annotations, apart from endpoints.kubernetes.io/last-change-trigger-time, which becomes
// `trigger_time`.
void set_trigger_time(SliceChange& change, std::optional<WallTime> trigger_time);

// The slice to create, with `owner` as its controller.
nlohmann::json new_slice_body(const api::Resource& owner_kind, const api::ObjectMeta& owner,
                              const api::EndpointSlice& slice);
// A JSON merge patch for the revision that `change` was made from: fails with 409 if the slice has changed since.
nlohmann::json slice_patch(const SliceChange& change);

// One sequence: the creations, the updates, the deletions. `owner` becomes the controller of new slices.
Effects write_slices(const api::Resource& owner_kind, const api::ObjectMeta& owner, const SlicePlan& plan);

}  // namespace kubeloop::controller_manager
