// Replays tests/golden/node-kubectl/*.txt with the simulated kubectl. The README there describes the recordings.
#include "libs/base/text.hpp"
#include "tests/support/command.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct RecordedKubectlStep {
  std::string script, output;
};

std::vector<RecordedKubectlStep> read_kubectl_transcript(const std::string& name) {
  const std::string text = tests::read_text(fmt::format("{}/tests/golden/node-kubectl/{}.txt", source_folder(), name));
  REQUIRE(text.starts_with("$ "));
  std::vector<RecordedKubectlStep> steps;
  for (const std::string_view line : split(text, '\n')) {
    if (line.starts_with("$ ")) steps.emplace_back();
    if (line.starts_with("$ ") || line.starts_with("> ")) steps.back().script.append(line.substr(2)).append("\n");
    if (line.starts_with("|")) steps.back().output.append(line.substr(1)).append("\n");
  }
  return steps;
}

void replay_kubectl_transcript(const std::string& name) {
  NodeShell node;
  node.give_kubeconfig();
  for (const auto& step : read_kubectl_transcript(name)) {
    INFO(step.script);
    CHECK(node.run("cd /tmp\n" + step.script + "echo \"[$?]\"") == doctest::String(step.output.c_str()));
  }
}

TEST_CASE("kubectl on a node matches the real one: create, get, label and replace") {
  replay_kubectl_transcript("objects");
}

TEST_CASE("kubectl on a node matches the real one: rollout and set") {
  replay_kubectl_transcript("rollouts");
}

TEST_CASE("kubectl on a node matches the real one: logs, wait, top and taint") {
  replay_kubectl_transcript("pods");
}

TEST_CASE("yq on a node matches the real one") {
  replay_kubectl_transcript("yq");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
