// A small lab for tests in virtual time.
#pragma once
#include <filesystem>

#include "features/labs/virtual-time/virtual_lab.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab {

// A lab that asks for a ConfigMap with a size, and checks only that it exists.
class SloppyLab {
 public:
  SloppyLab() {
    write("lab.yaml",
          "title: T\nlevel: beginner\nminutes: 1\npoints: 10\n"
          "tracks: [{exam: cka, domain: troubleshooting, objective: services}]\n");
    write("setup.yaml",
          "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\n"
          "spec: {cluster: {nodes: 1}, steps: [{sleep: 1s}]}\n");
    write("task.md", "Create the ConfigMap sizes with size 3.\n");
    write("checks.yaml", "checks:\n- {name: a, say: It is missing., object: configmap/default/sizes}\n");
    write("hints.md", "## One (1 point)\nLook.\n");
    write("solution.sh", "kubectl create configmap sizes --from-literal=size=3\n");
    write("debrief.md", "So it was.\n");
    write("files/notes/first.txt", "from the lab\n");
    write("nodes/node-1.sh", "echo prepared > /root/mark\n");
  }

  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(path() + "/" + name).parent_path());
    tests::write_text(path() + "/" + name, text);
  }
  std::string path() const { return folder_.path() + "/sloppy"; }
  LabStart start(std::uint64_t seed = 1) const { return prepare_lab(load_lab(path(), seed).value(), seed).value(); }

 private:
  tests::TemporaryFolder folder_;
};

inline awaitable<Result<void>> collect_output(VirtualLab& lab, std::string script, std::string& output) {
  const auto end = co_await lab.run_as_learner("exec 2>&1\n" + script, 1min);
  if (!end) co_return failure(end.error());
  output = end->out;
  co_return Result<void>();
}

}  // namespace kubeloop::lab
