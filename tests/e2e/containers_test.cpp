// Runs the script inside_containers with real kubectls: logs, exec, attach, cp, port-forward, debug and run. Afterwards
// the daemons must not have grown by what went through them.
#include <doctest/doctest.h>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

long peak_megabytes(int pid) {
  const std::string status = read_text("/proc/" + std::to_string(pid) + "/status");
  return std::stol(status.substr(status.find("VmHWM:") + 6)) / 1024;
}

TEST_CASE("kubectl works with the inside of containers, over SPDY and WebSockets") {
  auto kubectls = sample_kubectls();
  if (kubectls.empty()) {
    skip_test(kNoRecentKubectl);
    return;
  }
  for (const auto& kubectl : kubectls) {
    const RunningCluster cluster({"--store", "memory"});
    auto environment = cluster.home.environment();
    environment["KUBECONFIG"] = cluster.home.file("config");
    const std::string script = source_folder() + "/tests/e2e/inside_containers";
    // A daemon that kept the whole stream would exceed the limit below. Logs use neither SPDY nor WebSockets, so one
    // version suffices to follow many of them.
    const char* const megabytes = effort("160", "1024");
    const char* const pods = is_thorough() || &kubectl == &kubectls.back() ? "50" : "2";
    const auto result = run_command({script, kubectl.path, megabytes, pods}, environment, "", 500);
    CHECK_MESSAGE(result.code == 0, kubectl.version, "\n", result.all());
    const auto port = cluster.home.record()["daemons"]["kubelet-sim"]["port"].dump();
    const auto stranger = run_command({"curl", "-s", "--noproxy", "*", "127.0.0.1:" + port + "/containerLogs/a/b/c"});
    CHECK(stranger.out.contains("Unauthorized"));
    for (const std::string daemon : {"apiserver", "kubelet-sim"}) {
      const long peak = peak_megabytes(cluster.home.pid_of(daemon));
      MESSAGE(kubectl.version, ": ", daemon, " took at most ", peak, " MB");
      CHECK(peak < 150);
    }
  }
}

}  // namespace
}  // namespace kubeloop::tests
