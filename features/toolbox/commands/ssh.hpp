// The command `kubeloop ssh`.
#pragma once
#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>
#include <vector>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::cli {

inline constexpr int kSshFailed = 255;  // as with ssh, so that scripts can tell it from the code of their command

struct SshCommand {
  std::string name;
  std::string node;
  std::vector<std::string> words;  // of the command; empty: a shell
};

// What simulator::run_exec() needs to run the command.
struct NodeConsole {
  std::unique_ptr<http::Transport> transport;
  http::Request request;
  simulator::ClusterDirectory cluster;  // for note_console_use(), when the session ends
};
// 404 when there is no such cluster, 503 when its nodes are switched off.
Result<NodeConsole> find_console(const Env& env, boost::asio::io_context& context, const SshCommand& command,
                                 bool has_terminal);

// Returns the exit code of the command, or 255 when the node cannot be reached.
int run_ssh(const SshCommand& command);

}  // namespace kubeloop::cli
