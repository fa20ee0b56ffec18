// What runs and what does not, in a cluster of real daemons: the API server knows nothing of that, or only much later.
// Also stops and starts them, for the buttons of the page.
#pragma once
#include <boost/asio/io_context.hpp>

#include <set>
#include <string>
#include <vector>

#include "clusters/launcher/cluster_directory.hpp"
#include "features/web/ui/feed.hpp"

namespace kubeloop::simulator {

class Switches {
 public:
  // All references must outlive it.
  Switches(const Env& env, boost::asio::io_context& context, ClusterDirectory directory, Feed& feed)
      : env_(env), context_(context), directory_(std::move(directory)), feed_(feed) {}

  // Puts a step into the feed whenever something has stopped or started, until it is cancelled.
  awaitable<void> watch(bool sees_nodes);
  // `name` is that of a daemon, which is killed, or "nodes/NAME". 404 for anything else; AddressInUse while another
  // command changes the cluster.
  awaitable<Result<void>> turn(std::string name, bool is_on);

 private:
  awaitable<void> look_at_nodes(int port, std::vector<std::string> controller_argv);

  const Env& env_;
  boost::asio::io_context& context_;
  ClusterDirectory directory_;
  Feed& feed_;
  std::set<std::string> nodes_;
  Signal turned_;
};

}  // namespace kubeloop::simulator
