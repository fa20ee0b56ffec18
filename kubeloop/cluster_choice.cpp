// Chooses a cluster from the environment, the user's clusters and kubectl's current context.
#include "kubeloop/cluster_choice.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/flow/flow_record.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::cli {
namespace {

bool is_local_context(const std::string& name) {
  const auto files = simulator::kubeconfig_files("").value_or(std::vector<std::string>());
  const std::string server = simulator::load_context(files, name).value_or(api::KubeConfig()).server;
  return server.contains("://127.0.0.1:") || server.contains("://localhost:") || server.contains("://[::1]:");
}

// Only kubeloop's API server has a flow log.
awaitable<int> probe_flow_log(const Env& env, asio::io_context& context, std::string name, Result<void>* result) {
  const auto hub = simulator::connect_to_cluster(env, context, name);
  if (!hub) {
    *result = failure(hub.error());
    co_return 0;
  }
  const simulator::TakeFlowLine stop = [](std::string_view /*line*/) { return false; };
  auto reading = simulator::read_flow_lines(**hub, "kinds=gap", stop);
  const auto read = co_await with_deadline(env, 10s, std::move(reading));
  *result = read.value_or(failure(504, "Timeout", "its API server is not responding"));
  if (!*result && result->error().code() == 404) *result = failure(404, "NotFound", "its API server is not kubeloop's");
  co_return 0;
}

}  // namespace

ClusterChoice choose_cluster(const std::vector<std::string>& clusters, const std::string& current_context) {
  const std::string in_use = simulator::cluster_of_context(current_context);
  if (in_use == kDefaultCluster || std::ranges::count(clusters, in_use) == 0) return {kDefaultCluster, ""};
  if (std::ranges::count(clusters, kDefaultCluster) == 0) return {in_use, ""};
  return {kDefaultCluster,
          fmt::format("note: using cluster \"{0}\", but kubectl uses \"{1}\"; select that one with --name {1}",
                      kDefaultCluster, in_use)};
}

std::string default_cluster() {
  const auto& labs = command_features().labs;
  const std::string attempt = labs ? labs->cluster_in_environment() : "";
  return is_lab_cluster(attempt) ? attempt : kDefaultCluster;
}

std::string doubt_about_deleting(const std::string& cluster, const std::string& kubeconfig) {
  const auto files = simulator::kubeconfig_files(kubeconfig).value_or(std::vector<std::string>());
  const std::string in_use = simulator::cluster_of_context(simulator::current_context_in(files));
  const auto clusters = simulator::cluster_names();
  if (in_use == cluster || std::ranges::count(clusters, in_use) == 0 || std::ranges::count(clusters, cluster) == 0)
    return "";
  return fmt::format("kubectl uses the cluster \"{0}\", so say which one to delete: --name {0} or --name {1}", in_use,
                     cluster);
}

std::string cluster_to_ask() {
  if (std::string lab = default_cluster(); lab != kDefaultCluster) return lab;
  const ClusterChoice choice = choose_cluster(simulator::cluster_names(), current_kubectl_context());
  if (!choice.note.empty()) Terminal().line(choice.note);
  return choice.name;
}

std::string current_kubectl_context() {
  return simulator::current_context_in(simulator::kubeconfig_files("").value_or(std::vector<std::string>()));
}

CommandOption add_asked_cluster(CommandLine& command, std::string& name) {
  return command.add("--name", name, "name of the cluster (default: kubeloop, or else kubectl's context)")
      .named("NAME");
}

void add_server_options(CommandLine& command, std::string& name) {
  const auto by_name = add_asked_cluster(command, name);
  command.add("--context", name, "the cluster of this kubeconfig context; it must be a kubeloop")
      .named("NAME")
      .excludes(by_name);
}

Result<std::string> server_to_ask(const CommandLine& line, const std::string& name) {
  if (line.has_option("--name")) return name;
  const bool is_given = line.has_option("--context");
  const std::string chosen = is_given ? name : current_kubectl_context();
  std::string cluster = is_given ? simulator::cluster_of_context(name) : cluster_to_ask();
  const auto directory = simulator::ClusterDirectory::of(cluster);
  if ((directory && directory->exists()) || (!is_given && !is_local_context(chosen))) return cluster;
  std::string server = std::string(simulator::kByContext) + chosen;
  Result<void> probed = failure(500, kInterruptedReason, "interrupted");
  run_real([&](const Env& env, asio::io_context& context) { return probe_flow_log(env, context, server, &probed); });
  if (probed) return server;
  probed.error().message().insert(
      0, fmt::format("{}the context \"{}\" cannot be used: ", is_given ? "" : "there is no cluster, and ", chosen));
  return failure(probed.error());
}

}  // namespace kubeloop::cli
