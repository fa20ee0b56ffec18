// Which cluster a command means when the user names none.
#pragma once
#include <string>
#include <vector>

#include "libs/base/command_line.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::cli {

inline constexpr const char* kDefaultCluster = "kubeloop";

struct ClusterChoice {
  std::string name;
  std::string note;  // for stderr, when kubectl talks to another cluster; "" = none
};

// For commands that only ask or enter a cluster. They take "kubeloop" if it is among `clusters`, and otherwise the one
// of kubectl's current context, if that is among them. Pure.
ClusterChoice choose_cluster(const std::vector<std::string>& clusters, const std::string& current_context);

// The cluster of the lab that $KUBECONFIG names, else "kubeloop". For commands that change or end a cluster, which
// never follow the context.
std::string default_cluster();
// Why `cluster` must be named before it is deleted: kubectl uses another of our clusters. "" if it does not. An empty
// `kubeconfig` means kubectl's default.
std::string doubt_about_deleting(const std::string& cluster, const std::string& kubeconfig);
// The cluster of the lab that $KUBECONFIG names, else the choice of choose_cluster(), whose note it prints.
std::string cluster_to_ask();
// Adds --name to a command that uses cluster_to_ask() without it.
CommandOption add_asked_cluster(CommandLine& command, std::string& name);
// The current context of the kubeconfig that kubectl would use; "" if there is none.
std::string current_kubectl_context();

// --- For commands that need only an API server, such as that of an envtest suite.

// Adds --name and --context, which both fill `name`.
void add_server_options(CommandLine& command, std::string& name);
// Returns a name for connect_to_cluster(). Without either option it is cluster_to_ask(), or if that does not exist, the
// current context, provided that its server is on this machine. Fails if a context's server does not show its flow log.
Result<std::string> server_to_ask(const CommandLine& line, const std::string& name);

}  // namespace kubeloop::cli
