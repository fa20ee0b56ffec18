// Records when the user last had a shell on a node of a cluster, since commands there do not reach the flow log. The
// record is the time of the cluster's lock file, so it needs no disk space.
#pragma once
#include <string>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::cli {

// Call it when a session begins, and when it ends.
void note_console_use(const simulator::ClusterDirectory& directory);
// Returns the time of the last such call. If there was none, it is that of the cluster's creation, or zero.
WallTime last_console_use(const simulator::ClusterDirectory& directory);

// Returns when the file was last modified, or zero if it does not exist.
WallTime time_of_last_write(const std::string& path);

}  // namespace kubeloop::cli
