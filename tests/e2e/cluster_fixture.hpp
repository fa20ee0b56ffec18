// Test fixture: a real cluster, started by `kubeloop up` in a folder of its own and stopped by `kubeloop down` at the
// end. It also runs other kubeloop commands in that folder.
#pragma once
#include <signal.h>

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "clusters/launcher/process.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::tests {

inline std::string program(const std::string& name) {
  return program_folder() + "/" + name;
}
inline std::string scenario_path(const std::string& name) {
  return source_folder() + "/scenarios/" + name + ".yaml";
}

// A temporary home folder, in which kubeloop commands keep their state.
class Home {
 public:
  // The environment variables that make kubeloop and kubectl keep all files in this folder.
  std::map<std::string, std::string> environment() const {
    return {
        {"KUBELOOP_HOME", folder_.path() + "/state"}, {"HOME", folder_.path()}, {"KUBECONFIG", ""}, {"NO_COLOR", "1"}};
  }
  const std::string& path() const { return folder_.path(); }
  std::string file(const std::string& name) const { return folder_.path() + "/" + name; }

  CommandResult kubeloop(std::vector<std::string> arguments, int timeout_seconds = 90) const {
    arguments.insert(arguments.begin(), program("kubeloop"));
    return run_command(arguments, environment(), "", timeout_seconds);
  }

  // cluster.json of the cluster "kubeloop".
  nlohmann::json record() const { return nlohmann::json::parse(read_text(file("state/kubeloop/cluster.json"))); }
  int pid_of(const std::string& daemon) const { return record()["daemons"][daemon]["pid"].get<int>(); }
  // Kills daemons and does not wait until they have ended.
  void kill_daemons(const std::vector<std::string>& daemons) const {
    auto known = record();
    for (const auto& daemon : daemons) ::kill(known["daemons"][daemon]["pid"].get<int>(), SIGKILL);
  }

 private:
  TemporaryFolder folder_;
};

class RunningCluster {
 public:
  explicit RunningCluster(std::vector<std::string> up_options = {}) {
    // Not 6443: the cluster of another test would take that port as soon as this one's API server is killed.
    std::string port = std::to_string(simulator::find_free_port());
    std::vector<std::string> arguments = {"up", "--kubeconfig", home.file("config"), "--port", port};
    arguments.insert(arguments.end(), up_options.begin(), up_options.end());
    up = home.kubeloop(arguments);
  }
  ~RunningCluster() { home.kubeloop({"down"}); }

  // Runs the kubectl at `path` on the cluster, as its administrator.
  CommandResult kubectl(const std::string& path, std::vector<std::string> arguments,
                        const std::string& input = "") const {
    arguments.insert(arguments.begin(), {path, "--kubeconfig", home.file("config"), "--cache-dir", home.file("cache")});
    return run_command(arguments, home.environment(), input, 60);
  }

  Home home;
  CommandResult up;  // of `kubeloop up`
};

}  // namespace kubeloop::tests
