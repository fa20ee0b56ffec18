// Tests that manifests as people write them act as their authors meant. Each scenario in containers/ expects the logs,
// states and events that a real cluster would show. Also tests that the same seed gives the same logs.
#include <doctest/doctest.h>

#include <fmt/format.h>

#include <map>

#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

// Where the simulation still differs from a real cluster: these scenarios must fail, with this in their message.
const std::map<std::string, std::string> kKnownDifferences = {
    {"web-access-log", "200 615"},              // the welcome page of nginx is shorter than the real one
    {"web-ambassador", "HTTP/1.0"},             // nginx logs every request as HTTP/1.1, also that of a proxy
};

// The present and previous logs of all containers, with the time of each line.
std::string logs_of_all_pods(VirtualCluster& cluster) {
  std::string all;
  for (const auto& [key, object] : cluster.stored_objects()) {
    auto pod = object->copy_document();
    if (text_at(pod, {"kind"}) != "Pod") continue;
    for (const char* list : {"initContainers", "containers"}) {
      for (const auto& container : pod["spec"][list]) {
        for (bool is_previous : {true, false}) {
          auto target = fmt::format("/containerLogs/{}/{}?timestamps=true&previous={}", key_of(pod),
                                    text_at(container, {"name"}), is_previous);
          all += target + "\n" + kubelet_sim::serve_log(*cluster.kubelet_sim(), http::Request("GET", target)).text();
        }
      }
    }
  }
  return all;
}

// Also checks the verdict.
std::string logs_after(const std::string& path, std::uint64_t seed) {
  auto scenario = load_scenario(path);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  VirtualRunOptions options;
  options.seed = seed;
  options.detail = Detail::kSteps;
  std::string logs;
  auto keep_logs = [&logs](VirtualCluster& cluster, const auto&) { logs = logs_of_all_pods(cluster); };
  auto report = run_in_virtual_time(*scenario, options, keep_logs);
  auto known = kKnownDifferences.find(scenario->name);
  bool is_expected =
      known == kKnownDifferences.end() ? report.verdict == Verdict::kPassed : report.message.contains(known->second);
  CHECK_MESSAGE(is_expected, "kubeloop run ", path, " --seed ", seed, ": ", report.message);
  return logs;
}

TEST_CASE("manifests act as their authors meant, and the same seed gives the same logs") {
  auto files = find_scenario_files({source_folder() + "/tests/simulation/containers"});
  REQUIRE(files.has_value());
  CHECK(files->size() >= 80);
  int runs = 0;
  for (const auto& file : *files) {
    for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
      std::string first = logs_after(file.path(), seed);
      if (runs++ % effort(6, 1) == 0) CHECK_MESSAGE(logs_after(file.path(), seed) == first, file.path());
    }
  }
}

TEST_CASE("another seed gives a container other random numbers") {
  auto token_with = [](std::uint64_t seed) {
    std::string logs = logs_after(source_folder() + "/tests/simulation/containers/log-random.yaml", seed);
    auto from = logs.find("token ");
    REQUIRE(from != std::string::npos);
    return logs.substr(from, logs.find('\n', from) - from);
  };
  CHECK(token_with(1) != token_with(2));
}

}  // namespace
}  // namespace kubeloop::simulator
