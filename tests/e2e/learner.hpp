// Test fixture: the shell of somebody who takes or writes labs, in a home folder of its own.
#pragma once
#include <doctest/doctest.h>

#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {

// `enter ID` starts a lab of $MORE and pastes its export line. `short_lab FOLDER` copies handover without its pods.
struct Learner {
  ~Learner() { run("kubeloop lab stop --all; kubeloop exam finish"); }

  CommandResult run(const std::string& script, int seconds = 200) const {
    auto environment = home.environment();
    environment["PATH"] = home.path() + ":" + program_folder() + ":" + std::getenv("PATH");
    environment["LABS"] = source_folder() + "/labs";
    environment["MORE"] = source_folder() + "/tests/e2e/labs";
    const std::string prelude =
        R"sh(cd; exec 2>&1; enter() { eval "$(kubeloop lab start $1 --labs $MORE --seed 1 | grep export)"; }; )sh"
        "short_lab() { cp -r $MORE/handover $1; cp $MORE/short-setup.yaml $1/setup.yaml; }; ";
    return run_command({"bash", "-c", prelude + script}, environment, "", seconds);
  }
  // The output of the script must match the regular expression.
  void expect(const std::string& script, const std::string& pattern) const {
    const std::string output = run(script).all();
    CHECK_MESSAGE(contains(output, pattern), script, "\n", output);
  }
  bool has_kubectl() const {
    const auto all = find_kubectls();
    if (all.empty()) skip_test(kNoRecentKubectl);
    if (!all.empty()) std::filesystem::create_symlink(all.back().path, home.file("kubectl"));
    return !all.empty();
  }

  Home home;
};

}  // namespace kubeloop::tests
