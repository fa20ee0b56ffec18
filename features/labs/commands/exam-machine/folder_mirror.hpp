// Keeps a directory of a simulated machine and one of the host equal. Only regular files and directories are copied,
// and no link is followed, so nothing outside the host's directory changes.
#pragma once
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "libs/os/kernel/files.hpp"

namespace kubeloop::cli {

class FolderMirror {
 public:
  // `left_out` is a path on the machine that is not mirrored.
  FolderMirror(std::string simulated, std::filesystem::path real, std::string left_out = "")
      : simulated_(std::move(simulated)), real_(std::move(real)), left_out_(std::move(left_out)) {}

  // Copies what has changed on either side since the last call; if on both, the machine wins, except in the first call.
  // Does nothing while the host's directory is missing. Returns a line for each change that could not be copied.
  std::vector<std::string> synchronize(kubelet_sim::File& root, WallTime now);

 private:
  using Stamps = std::map<std::string, std::uint64_t>;  // by relative path; a stamp changes with its file

  void list_simulated(kubelet_sim::File& folder, const std::string& prefix, Stamps& stamps) const;
  Stamps list_real() const;
  bool is_inside(const std::string& path) const;
  std::string copy_to_host(const std::string& path, const kubelet_sim::File& file);
  std::string copy_to_machine(const std::string& path, const kubelet_sim::FilePointer& folder, WallTime now);

  std::string simulated_;
  std::filesystem::path real_;
  std::string left_out_;
  Stamps known_simulated_, known_real_;
};

}  // namespace kubeloop::cli
