// One play of a change, on a cluster in virtual time that has all controllers and kubelets.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "libs/client/api_client.hpp"
#include "scenario-runner/scheduling/whatif/census.hpp"

namespace kubeloop::simulator {

// What all plays of one command share.
struct PlayedCluster {
  const WhatIfQuestion& question;
  const Spectator& spectator;
  StartState start;
  std::vector<Release> releases;
};

struct PlayOptions {
  int number = 1;  // later plays break ties at random, and vary the order in which displaced pods arrive
  bool makes_page = false;
  SpareNodes* spare = nullptr;  // gets the guess for the cluster after the change
};

// `answer` comes with the nodes that are added, removed and spare.
Result<WhatIfAnswer> play_change(const PlayedCluster& cluster, WhatIfAnswer answer, const PlayOptions& options);

// storage_drivers.cpp. Does what the CSI drivers of the real cluster would do now: provisions and attaches volumes.
awaitable<void> serve_storage(Census& census, client::ApiClient& client, Rng& rng);

}  // namespace kubeloop::simulator
