// A command that runs again after a restart must not find what it has itself written to a volume: `mkdir` would fail,
// and a counter would begin too high. So a container notes how each file was before its command first changed it, and
// catches up on a private view of the volume in which those changes are undone.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim {

struct VolumePast {
  static constexpr std::size_t kMaxFiles = 1000, kMaxBytes = 256 << 10;  // any further file is found as it is now

  std::map<std::string, FilePointer, std::less<>> files;  // copies, by path in the container; null: it did not exist
  std::size_t bytes = 0;
};

nlohmann::json saved_past(const VolumePast& past);
std::shared_ptr<VolumePast> restored_past(const nlohmann::json& saved);

// Replaces the mount at `path` by such a view, whose root is the empty directory `view`.
void mount_past(FileSystem& files, const std::string& path, const FilePointer& view);
// For the end of that: streams that are open in the view go on in the files of `volume`.
void leave_past(File& view, File& volume);

}  // namespace kubeloop::kubelet_sim
