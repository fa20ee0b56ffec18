// Follows a running cluster, and puts its steps into a feed: with one reader of the flow log and one watch for each
// kind, however many tabs there are.
#pragma once
#include <functional>

#include "clusters/flow/merged_flow.hpp"
#include "features/web/ui/feed.hpp"

namespace kubeloop::simulator {

struct FollowedCluster {
  std::unique_ptr<http::Transport> admin;
  std::vector<NamedHub> hubs;
};
using ConnectToFollow = std::function<Result<FollowedCluster>()>;

// Goes on until it is cancelled. It tells a young cluster from its beginning, any other from now on. After a break it
// says so, and begins again with the state that it then finds. All references must outlive it.
awaitable<void> follow_cluster(const Env& env, ConnectToFollow connect, Feed& feed);

}  // namespace kubeloop::simulator
