// Asks the kubelet-sim of a cluster of daemons to run a command on a node, or to save the nodes.
#pragma once
#include <boost/asio/io_context.hpp>
#include <string>
#include <vector>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/base/env.hpp"
#include "scenario-runner/checks/ask_containers.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxNodeOutput = 1u << 20;  // bytes, of both streams together

struct CommandCall {
  std::vector<std::string> command;
  std::string input;
  Duration within{};
};

// `env`, `context` and `call` must outlive the call.
awaitable<Result<CommandEnd>> run_on_daemon_node(const Env& env, asio::io_context& context, ClusterDirectory directory,
                                                 std::string node, const CommandCall& call);
// Returns when the state of the nodes is on the disk. Unlike save_disks(), this fails if kubelet-sim has exited.
awaitable<Result<void>> save_daemon_nodes(const Env& env, asio::io_context& context, ClusterDirectory directory);

}  // namespace kubeloop::simulator
