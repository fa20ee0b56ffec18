// Test fixture: a cluster as kubeadm makes it, with one worker, and a shell and curl to work on it.
#pragma once
#include <doctest/doctest.h>

#include <chrono>
#include <thread>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {

class KubeadmSession {
 public:
  KubeadmSession() : cluster({"--kubeadm", "--nodes", "1"}) { REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all()); }

  // These run a script on the node controlplane. The second one must succeed.
  CommandResult run(const std::string& script) const {
    return cluster.home.kubeloop({"ssh", "controlplane", "--", script});
  }
  std::string ok(const std::string& script) const {
    const auto result = run(script);
    CHECK_MESSAGE(result.code == 0, script, "\n", result.all());
    return result.out;
  }
  // Repeats the script until its output matches, for about two minutes at most.
  void wait_for(const std::string& script, const std::string& regex) const {
    std::string text = run(script).all();
    for (int attempt = 0; attempt < 400 && !contains(text, regex); ++attempt) {
      std::this_thread::sleep_for(std::chrono::milliseconds(300));
      text = run(script).all();
    }
    REQUIRE_MESSAGE(contains(text, regex), script, ": no /", regex, "/ in:\n", text);
  }

  RunningCluster cluster;
};

}  // namespace kubeloop::tests
