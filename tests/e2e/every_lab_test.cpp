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
  // A dozen clusters run at once, and mostly wait. When they do not, a time limit of a solution may pass, so a lab that
  // fails is judged again by itself.
  const auto result = learner.run("PATH=$PATH:'" + helm_folder_for_labs() + R"('; touch again
    ls -d $LABS/[a-z]*/ | xargs -n 1 -P 4 bash -c 'kubeloop lab lint --jobs 3 $0 || echo $0 >> again'
    cat again; (($(wc -l < again) <= 3)) && xargs -r -n 1 kubeloop lab lint --jobs 1 < again)",
                                  1700);
  const std::string output = result.all();
  int proven = 0;
  for (auto line : split(output, '\n')) {
    proven += line.contains(": ok, 0 % before") ? 1 : 0;
    if (line.contains(": skipped: ")) skip_test(line);
  }
  MESSAGE(output);
  CHECK(result.code == 0);
  CHECK(proven >= 100);
}

}  // namespace
}  // namespace kubeloop::tests
