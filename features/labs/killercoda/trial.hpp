// Proves that a Killercoda scenario works, for `kubeloop lab lint`: each step begins, and its verify script fails
// before the commands of its text and passes after them. Everything runs in the simulation.
#pragma once
#include <functional>
#include <string>

#include "features/labs/lab_cluster.hpp"

namespace kubeloop::lab::killercoda {

struct Proof {
  int checked = 0;  // steps with a verify script
  int solved = 0;   // those of them that have failed before and passed after
  // Why the others were not tried, beginning with the place; "" if there are none.
  std::string untried;
};

struct Reporter {
  std::function<void(const std::string&)> warn;  // a setup script has failed
  std::function<void(const std::string&)> note;  // a command has failed, which it may be meant to
};

// `cluster` must be at the beginning of the first step. The error is one line that names a file. All arguments must
// outlive the calls.
awaitable<Result<Proof>> try_scenario(LabCluster& cluster, const Reporter& reporter);
// The same on a cluster of its own.
awaitable<Result<Proof>> try_on_daemons(Host host, const Lab& lab, const Reporter& reporter);

}  // namespace kubeloop::lab::killercoda
