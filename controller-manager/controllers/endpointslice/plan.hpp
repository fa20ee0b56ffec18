// Decides which EndpointSlices of a service to create, update and delete. Prefers few writes over full slices: existing
// slices are kept and filled up. Pure. Source: Reconciler in k8s.io/endpointslice.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "controller-manager/framework/service_endpoints.hpp"
#include "libs/api/views/node.hpp"

namespace kubeloop::controller_manager {

using SlicePtr = std::shared_ptr<const api::EndpointSlice>;

struct SliceChange {
  SlicePtr before;           // null for a new slice
  api::EndpointSlice after;  // of its metadata only labels and annotations
};

struct SlicePlan {
  std::vector<SliceChange> creates, updates;
  std::vector<SlicePtr> removes;
  std::vector<std::string> problems;  // pods left out because their node is unknown: retry later
};

struct SliceInput {
  const api::Service& service;
  const std::vector<PodPtr>& pods;      // the pods that the service selects
  const std::vector<SlicePtr>& slices;  // this service's slices that we manage and that are not being deleted
  const std::map<std::string, std::shared_ptr<const api::Node>>& nodes;
  std::size_t max_endpoints;  // per slice
};
SlicePlan plan_slices(const SliceInput& input);

}  // namespace kubeloop::controller_manager
