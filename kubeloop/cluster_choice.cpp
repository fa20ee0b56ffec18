// Chooses a cluster from the environment, the user's clusters and kubectl's current context.
#include "kubeloop/cluster_choice.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/launcher/user_kubeconfig.hpp"
#include "kubeloop/command_runtime.hpp"
#include "lab-runner/attempt.hpp"

namespace kubeloop::cli {

ClusterChoice choose_cluster(const std::vector<std::string>& clusters, const std::string& current_context) {
  const std::string in_use = simulator::cluster_of_context(current_context);
  if (in_use == kDefaultCluster || std::ranges::count(clusters, in_use) == 0) return {kDefaultCluster, ""};
  if (std::ranges::count(clusters, kDefaultCluster) == 0) return {in_use, ""};
  return {kDefaultCluster,
          fmt::format("note: using cluster \"{0}\", but kubectl uses \"{1}\"; select that one with --name {1}",
                      kDefaultCluster, in_use)};
}

std::string default_cluster() {
  const std::string attempt = lab::attempt_in_environment();
  return lab::is_attempt(attempt) ? attempt : kDefaultCluster;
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

}  // namespace kubeloop::cli
