// Runs `kubeloop lab lint` on every built-in lab, with real processes and kubectl.
#include <doctest/doctest.h>

#include "libs/base/text.hpp"
#include "tests/e2e/learner.hpp"

namespace kubeloop::tests {
namespace {

// Where tools/install_packages puts helm.
std::string helm_folder_for_labs() {
  const char* cache = std::getenv("XDG_CACHE_HOME");
  const char* home = std::getenv("HOME");
  return (cache && *cache ? cache : std::string(home ? home : "") + "/.cache") + "/kubeloop/helm/bin";
}

TEST_CASE("every lab gives no points at first, all after each right solution, and not all after a wrong one") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  // The dozen clusters mostly wait. When they do not, other suites come first.
  const auto result = learner.run("PATH=$PATH:'" + helm_folder_for_labs() +
                                      "'; ls -d $LABS/[a-z]*/ | nice -n 5 xargs -n 1 -P 4 kubeloop lab lint --jobs 3",
                                  1700);
  const std::string output = result.all();
  int proven = 0;
  for (auto line : split(output, '\n')) {
    proven += line.contains(": ok, 0 % before") ? 1 : 0;
    if (line.contains(": skipped: ")) skip_test(line);
  }
  MESSAGE(output);
  CHECK(result.code == 0);
  CHECK(proven >= 50);
}

}  // namespace
}  // namespace kubeloop::tests
