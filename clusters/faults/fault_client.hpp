// Calls the route of an API server at which faults are set for its clients (apiserver/faults/client_fault.hpp).
#pragma once
#include "apiserver/faults/client_fault.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

struct ClientWrite {
  std::string request;  // "update sites.example.com/default/blog/status"
  std::string resource;
  bool may_conflict = false;
  // "create configmaps/default/blog-*": its verb and object, without the random part of a generated name. Empty if the
  // write has failed or changed nothing. How often a program sends those depends on its caches and the clock.
  std::string change;
};

struct FaultStatus {
  std::uint64_t id = 0;
  std::string description;
  std::string phase;
  std::uint64_t requests = 0;
  bool has_hit = false;  // it has affected a request or a watch
  std::optional<WallTime> began;
  std::vector<ClientWrite> writes;  // up to the one at which it began; at most kMaxListedWrites
};

// Errors are those of the API server. The ID 0 means all faults.
awaitable<Result<FaultStatus>> set_client_fault(http::Transport& server, Fault fault);
awaitable<Result<std::vector<FaultStatus>>> list_client_faults(http::Transport& server, std::uint64_t id);
awaitable<Result<std::vector<FaultStatus>>> remove_client_faults(http::Transport& server, std::uint64_t id);

// Each API server counts only the writes that it gets: 400 for a fault at a write if there are several.
Result<void> check_fault_servers(const Fault& fault, std::size_t servers);

}  // namespace kubeloop::simulator
