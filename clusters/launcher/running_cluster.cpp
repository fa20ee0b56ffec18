// Asks kubelet-sim for more nodes, and tells the kubeconfigs of a cluster that it has moved.
#include "clusters/launcher/running_cluster.hpp"

#include <fmt/format.h>

#include <utility>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kAddNodeLimit = std::chrono::seconds(30);

awaitable<Result<void>> start_plain_node(const Env& env, http::Transport& kubelets, std::string path) {
  http::Request request("POST", path + "/start");
  auto sending = kubelets.send(std::move(request));
  const auto response = co_await with_deadline(env, kAddNodeLimit, std::move(sending));
  if (!response) co_return failure(504, "Timeout", "kubelet-sim does not answer");
  if (!*response) co_return failure(response->error());
  if ((*response)->code >= 300) co_return failure(500, "InternalError", "kubelet-sim: " + (*response)->text());
  co_return Result<void>();
}

}  // namespace

awaitable<Result<void>> grow_cluster(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                     ClusterRecord& record, int count) {
  const auto daemon = record.daemons.find("kubelet-sim");
  if (daemon != record.daemons.end() && is_alive(daemon->second.process)) {
    const int port = daemon->second.port;
    auto kubelets = connect_to_daemon(env, context, port);
    if (!kubelets) co_return failure(kubelets.error());
    for (int number = record.nodes + 1; number <= count; ++number) {
      auto path = node_control_path(directory, port, fmt::format("node-{}", number));
      auto started = co_await start_plain_node(env, **kubelets, std::move(path));
      if (!started) co_return started;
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
