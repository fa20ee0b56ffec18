// The configuration files of the kubelet and kubeadm, beside the verdicts of the real programs of v1.34.
#include "kubelet-sim/programs/console/config_check.hpp"

#include <fstream>

#include "tests/kubelet-sim/node_shell.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

TEST_CASE("each field of a configuration file is read as the real program reads it") {
  std::ifstream file(source_folder() + "/tests/golden/node_configurations.jsonl");
  int count = 0;
  for (std::string line; std::getline(file, line); ++count) {
    const auto row = nlohmann::json::parse(line);
    const auto found = check_config_fields(row[0], row[2]);
    const std::string lenient = found.unknown.empty() ? "read" : "unknown";
    CHECK_MESSAGE(row[1] == (found.error.empty() ? lenient : "error"), line);
  }
  CHECK(count > 500);
}

TEST_CASE("the journal names the settings of the kubelet that are unknown or have no effect") {
  NodeShell node;
  const std::string restart = " /var/lib/kubelet/config.yaml; systemctl restart kubelet; journalctl -u kubelet -n 4";
  CHECK_FALSE(node.run("echo 'maxPods: 9' >>" + restart) == doctest::Contains("not simulated"));
  CHECK(node.run("echo 'podPidsLimit: 9' >>" + restart) ==
        doctest::Contains("the effect of podPidsLimit is not simulated"));
  CHECK(node.run("echo 'maxpods: 9' >>" + restart) == doctest::Contains("unknown field"));
  CHECK(node.run("sed -i s/false/flase/" + restart) == doctest::Contains("anonymous.enabled of type bool"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
