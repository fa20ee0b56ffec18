// The texts of `kubectl describe`, in the layouts of kubectl 1.34. Pure, apart from the lookup of related objects.
#pragma once
#include "features/toolbox/kubectl/describe/page.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {

// `object` has its apiVersion and kind. Throws a Refusal if an object that the layout needs cannot be looked up.
std::string description_of(const Json& object, bool shows_events, WallTime now, const Lookup& lookup);

// "5m", or "10s (x3 over 5m)".
std::string event_interval(const Json& event, WallTime now);

}  // namespace kubeloop::kubelet_sim::kubectl::describe
