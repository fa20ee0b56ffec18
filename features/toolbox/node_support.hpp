// What the nodes of a kubeadm cluster can run, for those who read a script before it runs. Pure functions of the tables
// of programs.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

// False for a program that nodes lack, and for one whose work is not simulated. Builtins of the shell do not count.
bool is_simulated_on_nodes(std::string_view program);
// The command or flag in that line which only the real kubectl has: "kubectl apply -k". Empty if there is none.
std::string unsimulated_part_of_kubectl(const std::vector<std::string>& line);
// The same for Helm: "helm plugin".
std::string unsimulated_part_of_helm(const std::vector<std::string>& line);
// The same for the commands of docker and podman: "docker compose".
std::string unsimulated_part_of_docker(const std::vector<std::string>& line);

}  // namespace kubeloop::kubelet_sim
