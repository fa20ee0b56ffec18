// Follows a running cluster, and puts its steps into a feed: with one reader of the flow log and one watch for each
// kind, however many tabs there are.
#pragma once
#include <boost/asio/io_context.hpp>

#include "clusters/launcher/cluster_directory.hpp"
#include "scenario-runner/views/ui/feed.hpp"

namespace kubeloop::simulator {

// Goes on until it is cancelled. It tells a young cluster from its beginning, any other from now on. After a break it
// says so, and begins again with the state that it then finds. All references must outlive it.
awaitable<void> follow_cluster(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                               Feed& feed);

}  // namespace kubeloop::simulator
