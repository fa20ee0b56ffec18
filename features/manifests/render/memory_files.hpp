// Files without a name, which child processes inherit. Values often have passwords, so they stay off the disk, where
// a signal would leave them.
#pragma once
#include <sys/mman.h>
#include <unistd.h>

#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

class MemoryFiles {
 public:
  MemoryFiles() = default;
  MemoryFiles(const MemoryFiles&) = delete;
  MemoryFiles& operator=(const MemoryFiles&) = delete;
  ~MemoryFiles() {
    for (const int descriptor : descriptors_) ::close(descriptor);
  }

  // Returns the path of a new file with this text, valid for as long as this object lives.
  Result<std::string> add(const std::string& text) {
    const int descriptor = descriptors_.emplace_back(memfd_create("values", 0));
    if (::write(descriptor, text.data(), text.size()) != std::ssize(text))
      return failure(500, "InternalError", "there is no memory for the input of Helm or Kustomize");
    return "/dev/fd/" + std::to_string(descriptor);
  }

 private:
  std::vector<int> descriptors_;
};

}  // namespace kubeloop::simulator
