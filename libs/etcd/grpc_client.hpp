// The Client over gRPC, on any kind of ByteStream. Programs get it from connect.hpp.
#pragma once
#include <memory>
#include <vector>

#include "libs/etcd/client.hpp"
#include "libs/etcd/members.hpp"

namespace kubeloop::etcd {

// Begins to connect in the background. There must be at least one endpoint.
std::unique_ptr<Client> make_grpc_client(Env env, std::vector<Endpoint> endpoints);

}  // namespace kubeloop::etcd
