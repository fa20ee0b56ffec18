// Notices that a check would read a status from before the last change of the spec. Such a status proves nothing either
// way, so a check waits for the next one, as `kubectl wait` does. Pure.
#pragma once
#include "scenario-runner/checks/track.hpp"

namespace kubeloop::simulator {

// False for a check that names observedGeneration itself: its author has thought of this.
bool needs_current_status(const Check& check);
// Both return "" if the status is current, or does not say which generation it is of.
std::string stale_status_of(const nlohmann::json& object, const Expectation& expected);
std::string find_stale_status(const ClusterView& view, const Check& check);

}  // namespace kubeloop::simulator
