// `kubeloop up --kubernetes-version` on a kubeadm cluster that exists: types on each node what its administrator would.
#pragma once
#include "clusters/launcher/release_change.hpp"

namespace kubeloop::cli {

// If a change of the release has begun and not ended: a sentence with the command that finishes it. Otherwise "".
std::string describe_unfinished_upgrade(const simulator::ClusterRecord& record);

// The cluster must run, and the options must have a release. Returns the record once the cluster is ready again. 409 if
// it would lose data; otherwise an error names the node, and those before it stay changed. `change` must outlive the
// call.
awaitable<Result<simulator::ClusterRecord>> change_release_with_kubeadm(const simulator::ClusterStart& change,
                                                                        simulator::ClusterRecord record);

}  // namespace kubeloop::cli
