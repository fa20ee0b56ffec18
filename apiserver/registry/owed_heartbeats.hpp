// The hub's part in skipping heartbeats (libs/api/heartbeats.hpp): it writes those that are owed before a client looks,
// and has them sent again when something may change their outcome. All of this does nothing in a hub without
// HubOptions::heartbeats.
#pragma once
#include "apiserver/hub/hub_state.hpp"
#include "libs/api/heartbeats.hpp"

namespace kubeloop::apiserver {

// Whether the scheduler, the controller manager or kubelet-sim of a virtual cluster has sent this for itself.
bool is_from_own_component(const HubState& hub, const RequestContext& ctx);

// Whether this write could have been skipped.
bool is_heartbeat(const HubState& hub, const RequestContext& ctx);

// Whether settle_heartbeats() must come before this request.
bool may_see_heartbeats(const HubState& hub, const RequestContext& ctx);
// Writes the owed heartbeats of the objects that the request is about; without a request, all. Takes no virtual time.
awaitable<void> settle_heartbeats(HubPtr hub, RequestPtr ctx);
// For a watch to keep. May be null.
api::Heartbeats::Hold hold_watched_heartbeats(const HubState& hub, const RequestContext& ctx);

// These interrupt heartbeats: the end of a write that is not a plain heartbeat, a change of the rules for requests or
// the deletion of their object, and a request that had to wait or was turned away.
void interrupt_heartbeats_after(const HubState& hub, const RequestContext& ctx, int code);
void interrupt_heartbeats_after(const HubState& hub, const Change& change);
void interrupt_all_heartbeats(const HubState& hub);

}  // namespace kubeloop::apiserver
