// A temporary directory of links into the repository, in which single entries are replaced. Helm and Kustomize see
// there what a deployer would have edited in place. The repository is never written to.
#pragma once
#include <string>
#include <utility>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

class LinkedCopy {
 public:
  // `original` is an absolute directory. Nothing is made before the first replace().
  explicit LinkedCopy(std::string original) : original_(std::move(original)) {}
  LinkedCopy(const LinkedCopy&) = delete;
  LinkedCopy& operator=(const LinkedCopy&) = delete;
  ~LinkedCopy();

  // Lets `path`, which is below the original, lead to `target`; with "", it is gone.
  Result<void> replace(const std::string& path, const std::string& target);
  // Where a path of the original is seen with the replacements.
  [[nodiscard]] std::string path_of(const std::string& path) const;
  // A program's errors, with the original's paths.
  [[nodiscard]] std::string with_original_paths(std::string text) const;

 private:
  std::string original_;
  std::string top_;
};

}  // namespace kubeloop::simulator
