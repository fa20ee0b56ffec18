// Keeps trees of simulated files on the host, so that those of nodes and claims survive a restart of kubelet-sim. Each
// is a file of CBOR with a format mark. Blocking.
#pragma once
#include <map>
#include <string>

#include "libs/base/result.hpp"
#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim {

class SavedDisks {
 public:
  explicit SavedDisks(std::string folder) : folder_(std::move(folder)) {}

  // `name` is that of a file. Returns false if nothing was saved under it. An error names a damaged file.
  Result<bool> restore(const std::string& name, File& root);
  // Writes only if the tree has changed. Returns the number of bytes written.
  Result<std::size_t> save(const std::string& name, File& root);
  // Removes those with this prefix that are not among `names`.
  void keep_only(std::string_view prefix, const std::vector<std::string>& names);

 private:
  std::string folder_;
  std::map<std::string, std::uint64_t> fingerprints_;
};

}  // namespace kubeloop::kubelet_sim
