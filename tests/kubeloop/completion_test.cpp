// Tests shell completion: which words `kubeloop` suggests at the cursor.
#include <doctest/doctest.h>

#include "kubeloop/options.hpp"

using namespace kubeloop::cli;

namespace {

Candidates at(std::vector<std::string> words) {
  return find_candidates(words, {"kubeloop", "second"});
}

using Words = std::vector<std::string>;

}  // namespace

TEST_CASE("the first word is a command") {
  CHECK(at({""}).words == Words{"balance", "capacity", "check", "completion", "copy",  "down",   "envtest",
                                "exam",    "explain",  "flow",  "help",       "image", "import", "kubeconfig",
                                "lab",     "lint",     "list",  "logs",       "reach", "repair", "run",
                                "sched",   "snapshot", "ssh",   "status",     "stop",  "ui",     "up",
                                "version", "whatif",   "why"});
  CHECK(at({"st"}).words == Words{"status", "stop"});
  CHECK(at({"--v"}).words == Words{"--version"});
  CHECK(at({}).words.size() == 31);
  CHECK(at({"help", "lab", "st"}).words == Words{"start", "stop"});
}

TEST_CASE("the options of a command, and their values") {
  auto options = at({"up", "--n"}).words;
  CHECK(options == Words{"--name", "--no-switch-context", "--nodes"});
  CHECK(at({"up", "--name", ""}).words == Words{"kubeloop", "second"});
  CHECK(at({"up", "--name", "s"}).words == Words{"second"});
  CHECK(at({"up", "--kubeconfig", "/ho"}).are_files);
  CHECK(at({"run", "--time", ""}).words == Words{"real", "virtual"});
  CHECK(at({"run", "x.yaml", "--report", "j"}).words == Words{"json=", "junit="});
  CHECK(at({"lint", "--explain", "KL00"}).words.front() == "KL001");
  CHECK(at({"lint", "-o", ""}).words == Words{"json", "text"});
  CHECK(at({"lint", ""}).are_files);
  // --twice has no value: the next word is a positional argument.
  CHECK(at({"run", "--twice", ""}).are_files);
}

TEST_CASE("positional arguments") {
  CHECK(at({"logs", ""}).words == Words{"apiserver", "controller-manager", "kubelet-sim", "scheduler"});
  CHECK(at({"completion", "z"}).words == Words{"zsh"});
  CHECK(at({"run", "scen"}).are_files);
  CHECK(at({"run", "pod-"}).words == Words{"pod-creation", "pod-pending"});
  CHECK_FALSE(at({"up", ""}).are_files);
  CHECK(at({"nonsense", ""}).words.empty());
}
