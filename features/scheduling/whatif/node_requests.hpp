// The requests with which a play empties a node. A node or pod that is already gone is no error.
#pragma once
#include <string>

#include "features/scheduling/whatif/census.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {

awaitable<void> cordon_node(client::ApiClient& client, std::string node);

// Deletes the pods at once, in spite of their PDBs. Those of DaemonSets stay.
awaitable<void> delete_pods_on(const Census& census, client::ApiClient& client, std::string node);

}  // namespace kubeloop::simulator
