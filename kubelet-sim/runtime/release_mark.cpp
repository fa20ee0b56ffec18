// Reads and writes the file that names the release of a data directory.
#include "kubelet-sim/runtime/release_mark.hpp"

#include <filesystem>

#include "libs/base/whole_files.hpp"

namespace kubeloop::kubelet_sim {

KubernetesRelease release_of_data(const std::string& directory) {
  return nearest_release(read_file(directory + "/" + kReleaseMark).value_or(""));
}

Result<void> set_release_of_data(const std::string& directory, KubernetesRelease release) {
  if (release_of_data(directory) == release) return {};
  const std::string path = directory + "/" + kReleaseMark;
  if (release != KubernetesRelease()) {
    const auto written = write_file(path, release.version() + "\n", 0644);
    return written ? sync_path(directory) : written;
  }
  std::error_code error;
  std::filesystem::remove(path, error);
  return error ? failure(500, "InternalError", path + ": " + error.message()) : sync_path(directory);
}

}  // namespace kubeloop::kubelet_sim
