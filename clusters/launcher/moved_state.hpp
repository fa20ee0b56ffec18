// A state directory may be moved or copied, as by a CI cache or an image build, but its files name absolute paths.
// These functions make such paths refer to the directory where it is now, so that nothing is used at the old place.
#pragma once
#include <string>

#include "clusters/launcher/cluster_directory.hpp"

namespace kubeloop::simulator {

// Adapts a record that was written in another directory than `directory`. A copy also forgets the processes, the
// kubeconfig files and the --data-dir of its original, so that it can neither stop, redirect nor change that.
void adapt_to_directory(ClusterRecord& record, const ClusterDirectory& directory);

// 409 if the cluster would not start with its data: it was moved while it ran, or its --data-dir is gone.
Result<void> check_data_is_reachable(const ClusterRecord& record, const ClusterDirectory& directory);

// For a lab that was unpacked into a state directory: its path in the present one. Other paths stay as they are.
std::string in_present_state_directory(const std::string& path);

}  // namespace kubeloop::simulator
