// Injects faults into the requests and watches of single clients, with the decisions of faults/traffic_faults.hpp. An
// administrator sets them at kFaultsPath; they are kept in memory. Only authorized requests for resources are affected.
#pragma once
#include <list>
#include <map>

#include "apiserver/faults/traffic_faults.hpp"
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

class FaultableWatch;

// Owned by the HubState.
struct ClientFaults {
  enum class Phase { kWaiting, kActive, kEnded };  // it waits for Fault::at_write
  struct CountedWrite {
    std::string text;  // "update sites.example.com/default/blog/status"
    std::string resource;
    bool may_conflict = false;  // it names a resourceVersion
    std::string change;         // see simulator::ClientWrite
  };
  struct Entry {
    simulator::Fault fault;
    Phase phase = Phase::kWaiting;
    WallTime began{};
    std::uint64_t requests = 0;  // of the client, until the fault ended; an open watch counts too
    std::uint64_t hits = 0;      // the requests and watches that it has affected
    std::uint64_t writes = 0;    // until it began
    std::uint64_t changes = 0;   // those of them that were the fault's `change`
    std::vector<CountedWrite> first_writes;
  };

  std::map<std::uint64_t, Entry> entries;  // by ID
  std::uint64_t last_id = 0;
  std::list<FaultableWatch*> watches;  // all open ones, because a fault may begin at any time
  Signal ended;
};

// Whether `client` is the request's user, its actor, or the part of its actor before a slash.
bool is_request_of(const RequestContext& ctx, const std::string& client);

// These do nothing unless the fault is in the phase before.
void begin_client_fault(const HubPtr& hub, std::uint64_t id);
void end_client_fault(HubState& hub, std::uint64_t id);

// Calls `route`, as the faults of the request's client allow.
using RequestRouter = awaitable<http::Response> (*)(const HubPtr&, const RequestPtr&);
awaitable<http::Response> route_under_faults(HubPtr hub, RequestPtr ctx, RequestRouter route);

// faultable_watch.cpp. Makes the stream of a watch subject to present and future faults.
void expose_watch_to_faults(const HubPtr& hub, const RequestPtr& ctx, http::Response& response);
// Tells the open watches that this fault has begun or ended.
void update_open_watches(ClientFaults& faults, std::uint64_t id);

// fault_route.cpp: GET, POST and DELETE of kFaultsPath.
http::Response serve_client_faults(const HubPtr& hub, const RequestContext& ctx);

}  // namespace kubeloop::apiserver
