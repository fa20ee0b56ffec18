// Asks kubelet-sim for more nodes, and tells the kubeconfigs of a cluster that it has moved.
#include "clusters/launcher/running_cluster.hpp"

#include <fmt/format.h>

#include <utility>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::simulator {

awaitable<Result<void>> grow_cluster(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                     ClusterRecord& record, int count) {
  const auto daemon = record.daemons.find("kubelet-sim");
  if (daemon != record.daemons.end() && is_alive(daemon->second.process)) {
    const int port = daemon->second.port;
    for (int number = record.nodes + 1; number <= count; ++number) {
      const http::Request request("POST", fmt::format("nodes/node-{}/start", number));
      const auto started = co_await ask_kubelets(env, context, directory, port, request);
      if (!started) co_return failure(started.error());
    }
  }
  record.nodes = count;
  if (daemon != record.daemons.end()) {
    // A scenario starts the daemon again with these arguments.
    for (auto& word : daemon->second.argv) {
      if (word.starts_with("--nodes=")) word = fmt::format("--nodes={}", count);
    }
  }
  co_return directory.write(record);
}

Result<void> publish_address(const ClusterDirectory& directory, const ClusterRecord& record) {
  auto files = record.kubeconfig_files;
  files.push_back(directory.file("kubeconfig"));
  return change_server(files, context_of(record.name), server_url(record));
}

}  // namespace kubeloop::simulator
