// Runs a lab's commands on its nodes, as `kubeloop ssh` does: through kubelet-sim, without the API server. They run in
// the simulated shell, as root, and reach nothing of the host.
#pragma once
#include <string>

#include "lab-runner/attempt.hpp"
#include "scenario-runner/checks/ask_containers.hpp"

namespace kubeloop::lab {

inline constexpr std::size_t kMaxNodeOutput = 1u << 20;  // bytes, of both streams together

// The script has no input. Errors: 503 when kubelet-sim does not answer, 404 when it has no such node, 413 when the
// script prints too much, 504 when it does not end in time.
awaitable<Result<simulator::CommandEnd>> run_in_console(Host host, simulator::ClusterDirectory directory,
                                                        std::string node, std::string script, Duration within);

// For each node of nodes/, by their names: copies its files there, and runs its script. An error names the file.
// `attempt` must outlive the call.
awaitable<Result<void>> prepare_nodes(Host host, const Attempt& attempt);

}  // namespace kubeloop::lab
