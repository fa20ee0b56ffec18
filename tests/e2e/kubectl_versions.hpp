// Finds the real kubectl binaries of this machine, one per version, 1.27 or newer. It searches PATH, the folder to
// which a linked `kubectl` leads, and the folders in KUBELOOP_KUBECTL_DIRS. It skips a `kubectl` in a folder with files
// named kubectl.1.N, because that may be a script that only starts one of them.
#pragma once
#include <string>
#include <vector>

namespace kubeloop::tests {

struct Kubectl {
  std::string path;
  std::string version;  // v1.33.1
  int minor = 0;
};

std::vector<Kubectl> find_kubectls();
// The oldest, which speaks SPDY, and the newest, which speaks WebSockets; all of them in a thorough run.
std::vector<Kubectl> sample_kubectls();

}  // namespace kubeloop::tests
