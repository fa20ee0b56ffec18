// Tests the life of clusters: list, stop, resume, grow, move to another port, survive a stall, and what becomes of the
// user's kubeconfig and data meanwhile.
#include <doctest/doctest.h>
#include <sys/stat.h>

#include <filesystem>

#include "libs/api/codec/yaml.hpp"
#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

constexpr const char* kWorkConfig = R"(apiVersion: v1
kind: Config
current-context: work
contexts: [{name: work, context: {cluster: work, user: work}}]
)";

// A home with a kubeconfig, whose clusters are all removed at the end.
class HomeOfClusters : public Home {
 public:
  HomeOfClusters() {
    std::filesystem::create_directory(file(".kube"));
    write_text(config(), kWorkConfig);
  }
  ~HomeOfClusters() { kubeloop({"down", "--all"}); }
  HomeOfClusters(const HomeOfClusters&) = delete;
  HomeOfClusters& operator=(const HomeOfClusters&) = delete;

  std::string config() const { return file(".kube/config"); }
  nlohmann::json parsed_config() const { return api::parse_yaml(read_text(config()), "config")->front().value; }
  void up(const std::string& name, std::vector<std::string> options = {}) const {
    options.insert(options.begin(),
                   {"up", "--name", name, "--nodes", "1", "--port", std::to_string(simulator::find_free_port())});
    const auto result = kubeloop(options);
    REQUIRE_MESSAGE(result.code == 0, result.all());
  }
  nlohmann::json json(std::vector<std::string> words) const {
    words.insert(words.end(), {"-o", "json"});
    return nlohmann::json::parse(kubeloop(words).out);
  }
  CommandResult kubectl(std::vector<std::string> words) const {
    words.insert(words.begin(), "kubectl");
    return run_command(words, environment());
  }
};

unsigned mode_of(const std::string& path) {
  return static_cast<unsigned>(std::filesystem::status(path).permissions());
}

TEST_CASE("commands that ask follow kubectl's context, and down never does") {
  const HomeOfClusters home;
  home.up("two");
  CHECK(home.json({"status"})["name"] == "two");
  CHECK(home.kubeloop({"ssh", "node-1", "--", "hostname"}).out == "node-1\n");
  CHECK(home.json({"why", "jane", "delete", "pods"})["allowed"] == false);
  CHECK(home.json({"kubeconfig"})["current-context"] == "kubeloop-two");
  for (const char* command : {"down", "stop", "repair"}) CHECK(home.kubeloop({command}).code == 1);

  home.up("kubeloop", {"--no-switch-context"});
  const auto status = home.kubeloop({"status"});
  CHECK(contains(status.out, "^cluster kubeloop "));
  CHECK(contains(status.err, "kubectl uses \"two\""));
  CHECK(home.kubeloop({"status", "--name", "kubeloop"}).err.empty());
  CHECK(contains(home.kubeloop({"list"}).out, "\n +kubeloop +running +1 .*\n\\* +two +running +1 "));
  CHECK(home.kubeloop({"down", "--all"}).code == 0);
  CHECK(home.json({"list"})["clusters"].empty());
  CHECK(home.parsed_config()["current-context"] == "work");
}

TEST_CASE("a stopped cluster resumes with its objects and the user's namespace, and grows") {
  const HomeOfClusters home;
  home.up("kubeloop");
  REQUIRE(home.kubectl({"config", "set-context", "--current", "--namespace", "kube-public"}).code == 0);
  REQUIRE(home.kubectl({"create", "configmap", "mine"}).code == 0);
  CHECK(home.kubeloop({"stop"}).code == 0);
  CHECK(home.json({"list"})["clusters"][0]["state"] == "stopped");
  CHECK(home.json({"status"})["daemons"][0]["state"] == "stopped");
  CHECK(home.json({"up", "--nodes", "2"})["nodes"] == 2);
  CHECK(home.kubectl({"get", "configmap", "mine"}).code == 0);

  const int kubelets = home.pid_of("kubelet-sim");
  CHECK(home.kubeloop({"up", "--nodes", "4"}).code == 0);
  CHECK(home.pid_of("kubelet-sim") == kubelets);
  CHECK(home.kubectl({"get", "nodes", "-o", "name"}).out == "node/node-1\nnode/node-2\nnode/node-3\nnode/node-4\n");
  CHECK(contains(home.kubeloop({"up", "--nodes", "3"}).err, "cannot be made smaller"));
}

TEST_CASE("stop refuses to lose the objects of a cluster in memory") {
  const HomeOfClusters home;
  home.up("kubeloop", {"--store", "memory"});
  CHECK(home.kubeloop({"stop"}).code == 1);
  CHECK(home.kubeloop({"status"}).code == 0);
}

TEST_CASE("a stopped cluster whose port is taken moves, and all its kubeconfigs follow") {
  const HomeOfClusters home;
  home.up("kubeloop");
  REQUIRE(home.kubeloop({"up", "--kubeconfig", home.file("second")}).code == 0);
  const int port = home.record()["port"];
  REQUIRE(home.kubeloop({"stop"}).code == 0);
  RunningCommand other({program("apiserver"), "--insecure", "--store=memory", "--secure-port=" + std::to_string(port)});
  REQUIRE(other.wait_for_output("ready port="));
  CHECK(home.kubeloop({"up", "--port", std::to_string(port)}).code == 7);
  const auto up = home.kubeloop({"up"});
  REQUIRE_MESSAGE(up.code == 0, up.all());
  CHECK(home.record()["port"] != port);
  CHECK(home.kubectl({"get", "node", "node-1"}).code == 0);
  CHECK(home.kubectl({"--kubeconfig", home.file("second"), "get", "node", "node-1"}).code == 0);
}

TEST_CASE("the previous context comes back, in whichever order clusters are started again and removed") {
  const HomeOfClusters home;
  home.up("one");
  home.up("two");
  SUBCASE("first in, first out") {}
  SUBCASE("after switching back") {
    REQUIRE(home.kubeloop({"up", "--name", "one"}).code == 0);
  }
  CHECK(home.kubeloop({"down", "--name", "one"}).code == 0);
  CHECK(home.parsed_config()["current-context"] == "kubeloop-two");
  CHECK(home.kubeloop({"down", "--name", "two"}).code == 0);
  CHECK(home.parsed_config()["current-context"] == "work");
}

TEST_CASE("the kubeconfig keeps its mode and its neighbours, and the data is private in a folder that is not") {
  const HomeOfClusters home;
  write_text(home.config() + ".new", "mine");
  chmod(home.config().c_str(), 0664);
  std::filesystem::create_directory(home.file("data"));
  chmod(home.file("data").c_str(), 0755);
  const mode_t mask = umask(022);
  home.up("kubeloop", {"--data-dir", home.file("data")});
  umask(mask);
  CHECK(read_text(home.config() + ".new") == "mine");
  CHECK(mode_of(home.config()) == 0664);
  CHECK(mode_of(home.file("data")) == 0755);
  CHECK(mode_of(home.file("data/kubeloop.db")) == 0600);
  CHECK(mode_of(home.file("data/kubeloop.db-wal")) == 0600);
}

TEST_CASE("after a stall of all daemons beyond their leases, the cluster works again by itself") {
  const HomeOfClusters home;
  const std::string flags =
      "{flags: {leader-elect-lease-duration: 3s, leader-elect-renew-deadline: 2s, leader-elect-retry-period: 300ms}}";
  write_text(home.file("cluster.yaml"),
             "nodes: 1\ncomponents: {scheduler: " + flags + ", controller-manager: " + flags + "}\n");
  const auto up = home.kubeloop(
      {"up", "--cluster-config", home.file("cluster.yaml"), "--port", std::to_string(simulator::find_free_port())});
  REQUIRE_MESSAGE(up.code == 0, up.all());
  const auto daemons = home.record()["daemons"];
  for (const auto& daemon : daemons) ::kill(daemon["pid"].get<int>(), SIGSTOP);
  sleep(4);  // the stall itself
  for (const auto& daemon : daemons) ::kill(daemon["pid"].get<int>(), SIGCONT);
  REQUIRE(home.kubectl({"create", "deployment", "web", "--image=nginx:1.27"}).code == 0);
  CHECK(home.kubectl({"rollout", "status", "deployment/web", "--timeout=50s"}).code == 0);
  for (const char* name : {"scheduler", "controller-manager"}) {
    CHECK(contains(home.kubeloop({"logs", name}).out, "leaderelection lost[^]*starting again"));
  }
  CHECK(home.record()["daemons"] == daemons);
}

TEST_CASE("what a stranger puts into a path cannot steer the terminal of whoever reads the flow") {
  const HomeOfClusters home;
  home.up("kubeloop");
  const std::string server = home.json({"status"})["server"];
  run_command({"curl", "-sk", server + "/api/v1/namespaces/%1b%5b31m%0aFORGED/pods"});
  const std::string flow = home.kubeloop({"flow"}).out;
  CHECK(flow.contains("\\x1b[31m\\nFORGED"));
  CHECK_FALSE(flow.contains('\x1b'));
  CHECK_FALSE(home.kubeloop({"why", "ja\x1bne", "get", "pods"}).all().contains('\x1b'));
}

}  // namespace
}  // namespace kubeloop::tests
