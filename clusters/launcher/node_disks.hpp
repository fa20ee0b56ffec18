// The saved files of a cluster's nodes and volumes (kubelet-sim/runtime/saved_records.hpp), as the commands see them:
// whether they are sound and up to date, and what has been lost.
#pragma once
#include "clusters/launcher/cluster_up.hpp"

namespace kubeloop::simulator {

std::string disks_directory(const ClusterRecord& record);

// Reads all of them. Returns what is damaged or was not saved, with the remedy; "" if all is well.
std::string find_disk_problem(const ClusterRecord& record);
// Whether kubelet-sim, which has ended, did its last save.
bool are_disks_closed(const ClusterRecord& record);

// Lets a running kubelet-sim write its changes, and whatever is damaged on the disk. Does nothing if it does not run.
// 404 if it is of a release that cannot.
awaitable<Result<void>> save_disks(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                   ClusterRecord record);
// The same, but first continues a frozen kubelet-sim, so that a failure is known while it still has the files.
awaitable<Result<void>> save_disks_before_stop(const Env& env, boost::asio::io_context& context,
                                               ClusterDirectory directory, ClusterRecord record);

// Both are for a kubelet-sim that does not run. They add a line to kLossFile for each loss, and return those lines.
// Finds out whether it has ended while it could not save.
Result<std::vector<std::string>> note_unsaved_disks(const ClusterDirectory& directory, const ClusterRecord& record);
// Sets the damaged files aside, so that it starts again.
Result<std::vector<std::string>> repair_disks(const ClusterDirectory& directory, const ClusterRecord& record);
Result<void> note_losses(const ClusterDirectory& directory, const std::vector<std::string>& losses);

}  // namespace kubeloop::simulator
