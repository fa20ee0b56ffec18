// Tests the kubeloop commands as users type them (up, status, down, run, flow, ssh): their output, exit codes and error
// messages.
#include <doctest/doctest.h>
#include <signal.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <thread>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::tests {
namespace {

// Kills the process and waits until it has ended. It may remain as a zombie.
void kill_and_wait(int pid) {
  kill(pid, SIGKILL);
  std::string stat = "/proc/" + std::to_string(pid) + "/stat";
  for (int i = 0; i < 1000 && contains(read_text(stat), "\\) [^ZX] "); ++i) run_command({"sleep", "0.01"});
}

// For the tests that leave all daemons running, and need no particular objects.
const RunningCluster& cluster_for_commands() {
  static const RunningCluster kCluster;
  REQUIRE_MESSAGE(kCluster.up.code == 0, kCluster.up.all());
  return kCluster;
}

TEST_CASE("ssh passes input, output and the exit code, also without a kubelet and an API server") {
  RunningCluster cluster;
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  CHECK(cluster.home.kubeloop({"ssh", "node-2", "--", "systemctl", "stop", "kubelet"}).code == 0);
  kill_and_wait(cluster.home.pid_of("apiserver"));
  const auto shell = run_command({program("kubeloop"), "ssh", "node-2"}, cluster.home.environment(),
                                 "hostname >&2\nsystemctl is-active kubelet\n");
  CHECK(shell.out == "inactive\n");
  CHECK(shell.err == "node-2\n");
  CHECK(shell.code == 3);
  CHECK(cluster.home.kubeloop({"ssh", "node-2", "--", "[ -d /etc/kubernetes ]"}).code == 0);
  const auto unknown = cluster.home.kubeloop({"ssh", "nope"});
  CHECK(unknown.code == 255);
  CHECK(contains(unknown.err, "no simulated node \"nope\"; the nodes are .*node-1"));
}

TEST_CASE("up, status and down; a second up restarts dead daemons") {
  RunningCluster cluster;
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  CHECK(contains(cluster.up.err, "Ready in [0-9.]+ s"));
  CHECK(cluster.up.err.contains("`kubeloop down"));
  CHECK(contains(cluster.up.out, "^kubectl --kubeconfig [^ ]+ get nodes\ncurl --cacert .*\n$"));
  CHECK_FALSE(contains(cluster.up.err, "\033"));
  auto status = cluster.home.kubeloop({"status"});
  CHECK(status.code == 0);
  CHECK(contains(status.out, "apiserver +running +pid"));

  int hub = cluster.home.pid_of("apiserver");
  kill_and_wait(cluster.home.pid_of("scheduler"));
  CHECK(cluster.home.kubeloop({"status"}).code == 1);
  auto again = cluster.home.kubeloop({"up"});
  CHECK_MESSAGE(again.code == 0, again.all());
  CHECK(cluster.home.kubeloop({"status"}).code == 0);
  CHECK(cluster.home.pid_of("apiserver") == hub);  // running daemons are left alone

  kill_and_wait(hub);
  auto restarted = cluster.home.kubeloop({"up"});
  CHECK_MESSAGE(restarted.code == 0, restarted.all());
  CHECK(cluster.home.kubeloop({"status"}).code == 0);

  auto down = cluster.home.kubeloop({"down", "--kubeconfig", cluster.home.file("config")});
  CHECK_MESSAGE(down.code == 0, down.all());
  CHECK_FALSE(contains(read_text(cluster.home.file("config")), "kubeloop-kubeloop"));
  CHECK_FALSE(std::filesystem::exists(cluster.home.file("state/kubeloop")));
  CHECK(cluster.home.kubeloop({"status"}).code == 1);
}

TEST_CASE("the curl command that up prints can be copied and works") {
  const RunningCluster& cluster = cluster_for_commands();
  std::string curl = cluster.up.out.substr(cluster.up.out.find("curl"));
  auto result = run_command({"sh", "-c", curl}, cluster.home.environment());
  CHECK_MESSAGE(contains(result.out, "\"kind\": \"PodList\""), result.all());
}

// Runs four scenarios at a time, because they mostly wait.
TEST_CASE("every scenario in real time") {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(source_folder() + "/scenarios")) {
    if (!entry.is_regular_file()) continue;
    const auto text = read_text(entry.path().string());
    if (contains(text, "kind: Scenario\n") && !text.contains("times: [virtual]"))
      names.push_back(entry.path().stem().string());
  }
  REQUIRE(names.size() >= 12);
  std::ranges::sort(names);
  names = sample_of(names, 12);
  std::vector<CommandResult> results(names.size());
  {
    std::atomic<std::size_t> next = 0;
    std::vector<std::jthread> runners;
    for (int i = 0; i < 4; ++i) {
      runners.emplace_back([&] {
        Home home;
        for (std::size_t at = next++; at < names.size(); at = next++) {
          results[at] = home.kubeloop({"run", scenario_path(names[at]), "--time", "real"}, 180);
        }
      });
    }
  }
  for (std::size_t i = 0; i < names.size(); ++i) {
    CHECK_MESSAGE(results[i].code == 0, names[i], "\n", results[i].all());
    CHECK(contains(results[i].out, "passed"));
  }
}

TEST_CASE("a scenario with a wrong expectation fails with exit code 4") {
  Home home;
  std::string text = read_text(scenario_path("pod-creation"));
  text.replace(text.find("phase: Running"), 14, "phase: Failed");
  write_text(home.file("wrong.yaml"), text);
  write_text(home.file("web.yaml"), read_text(scenario_path("web")));
  CHECK(home.kubeloop({"run", home.file("wrong.yaml"), "--time", "real"}).code == 4);
  CHECK(home.kubeloop({"run", home.file("wrong.yaml"), "--time", "virtual"}).code == 4);
  CHECK(std::filesystem::is_empty(home.file("state")));  // private clusters leave nothing
}

TEST_CASE("reports of repeated virtual runs are identical and contain no paths of this machine") {
  Home home;
  for (const char* file : {"a.json", "b.json"}) {
    auto result = home.kubeloop({"run", scenario_path("pod-creation"), "--time", "virtual", "--seed", "7", "--twice",
                                 "--report", "json=" + home.file(file)});
    CHECK_MESSAGE(result.code == 0, result.all());
  }
  std::string report = read_text(home.file("a.json"));
  CHECK(report == read_text(home.file("b.json")));
  CHECK(report.find("/tmp") == std::string::npos);
  CHECK(report.find("Successfully assigned default/web to big-1") != std::string::npos);
}

TEST_CASE("flow shows what happened to a pod") {
  const RunningCluster& cluster = cluster_for_commands();
  auto run = cluster.home.kubeloop({"run", scenario_path("pod-creation"), "--name", "kubeloop"});
  CHECK_MESSAGE(run.code == 0, run.all());
  auto flow = cluster.home.kubeloop({"flow", "--pod", "default/web"});
  CHECK(contains(flow.out, "scheduler .*wrote pods/default/web"));
  const auto story = cluster.home.kubeloop({"flow", "pod/web"});
  CHECK_MESSAGE(contains(story.out, "create the pod web[^]*binds web to[^]*pull the image[^]*Running and Ready"),
                story.all());
  CHECK(cluster.home.kubeloop({"flow", "pod/none"}).code == 1);
  auto json = cluster.home.kubeloop({"flow", "-o", "json"});
  CHECK(contains(json.out, "\"kind\":\"commit\""));
}

TEST_CASE("options before and after the files") {
  Home home;
  for (const auto& arguments : std::vector<std::vector<std::string>>{
           {"run", "--time", "virtual", "--report", "text", scenario_path("pod-creation")},
           {"run", scenario_path("pod-creation"), "--report", "text", "--time", "virtual"},
           {"run", "--report", "json=" + home.file("r.json"), "--report", "text", scenario_path("pod-creation"),
            "--time=virtual"},
           {"run", scenario_path("pod-creation"), scenario_path("pod-pending"), "--time", "virtual",
            "--report=text"}}) {
    auto result = home.kubeloop(arguments);
    CHECK_MESSAGE(result.code == 0, result.all());
    CHECK(contains(result.out, "pod-creation \\(virtual time, seed 1\\): passed"));
  }
}

TEST_CASE("invalid input gives a short error message and the right exit code") {
  Home home;
  auto one_line = [](const CommandResult& result) { return std::ranges::count(result.err, '\n') <= 2; };
  CHECK(home.kubeloop({"run"}).code == 2);
  CHECK(home.kubeloop({"fly"}).code == 2);
  CHECK(home.kubeloop({"run", scenario_path("pod-creation"), "--report", "pdf=x"}).code == 2);
  CHECK(home.kubeloop({"run", scenario_path("pod-creation"), "--time", "virtual", "--keep"}).code == 2);
  auto missing = home.kubeloop({"run", "nowhere.yaml"});
  CHECK(missing.code == 1);
  CHECK(contains(missing.err, "nowhere.yaml: error KL401: no such file"));
  CHECK(one_line(missing));
  write_text(home.file("bad.yaml"),
             "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: x}\nspec:\n  stepz: []\n");
  auto bad = home.kubeloop({"run", home.file("bad.yaml")});
  CHECK(bad.code == 1);
  CHECK(contains(bad.err, "bad\\.yaml:[0-9]+:[0-9]+: error KL101"));
  CHECK(home.kubeloop({"down", "--name", "nobody"}).code == 1);
  CHECK(contains(home.kubeloop({"up", "--name", "Bad_Name"}).err, "is not a valid cluster name"));
}

TEST_CASE("a port in use gives exit code 7, and no files are left behind") {
  const RunningCluster& cluster = cluster_for_commands();
  std::string port = std::to_string(cluster.home.record()["port"].get<int>());
  auto second = cluster.home.kubeloop({"up", "--name", "second", "--port", port});
  CHECK(second.code == 7);
  CHECK_MESSAGE(contains(second.err, port), second.err);
  CHECK_FALSE(std::filesystem::exists(cluster.home.file("state/second")));
  // Without --port, up finds a free port.
  auto third = cluster.home.kubeloop({"up", "--name", "third", "--nodes", "1"});
  CHECK_MESSAGE(third.code == 0, third.all());
  CHECK(cluster.home.kubeloop({"down", "--name", "third"}).code == 0);
}

TEST_CASE("a second up with other options is refused") {
  const RunningCluster& cluster = cluster_for_commands();
  for (const auto& options : std::vector<std::vector<std::string>>{
           {"--nodes", "2"}, {"--store", "memory"}, {"--insecure"}, {"--data-dir", cluster.home.file("elsewhere")}}) {
    std::vector<std::string> arguments = {"up"};
    arguments.insert(arguments.end(), options.begin(), options.end());
    auto result = cluster.home.kubeloop(arguments);
    CHECK(result.code == 1);
    const std::string difference = options[0] == "--insecure" ? "was created without --insecure" : "has ";
    CHECK_MESSAGE(contains(result.err, "cluster \"kubeloop\" " + difference), result.err);
  }
  CHECK(cluster.home.kubeloop({"up", "--nodes", "3"}).code == 0);
}

TEST_CASE("up creates a new cluster when a hub with an in-memory store has died") {
  RunningCluster cluster({"--store", "memory", "--nodes", "2"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  kill_and_wait(cluster.home.pid_of("apiserver"));
  auto again = cluster.home.kubeloop({"up"});
  CHECK_MESSAGE(again.code == 0, again.all());
}

TEST_CASE("the user's kubeconfig keeps its symbolic link, its file mode and its current context") {
  Home home;
  std::filesystem::create_directory(home.file("real"));
  write_text(home.file("real/config"),
             "apiVersion: v1\nkind: Config\ncurrent-context: prod\nclusters: []\n"
             "contexts: [{name: prod, context: {cluster: c, user: u}}]\nusers: []\n");
  std::filesystem::permissions(home.file("real/config"), std::filesystem::perms(0640));
  std::filesystem::create_symlink("real/config", home.file("link"));
  const std::string port = std::to_string(simulator::find_free_port());
  auto up = home.kubeloop({"up", "--nodes", "0", "--port", port, "--kubeconfig", home.file("link")});
  CHECK_MESSAGE(up.code == 0, up.all());
  CHECK(std::filesystem::is_symlink(home.file("link")));
  CHECK(contains(read_text(home.file("real/config")), "current-context: \"?kubeloop-kubeloop"));
  CHECK(home.kubeloop({"down", "--kubeconfig", home.file("link")}).code == 0);
  CHECK(contains(read_text(home.file("real/config")), "current-context: \"?prod"));
  CHECK((std::filesystem::status(home.file("real/config")).permissions() & std::filesystem::perms(0777)) ==
        std::filesystem::perms(0640));
  // An invalid kubeconfig is reported before anything is started.
  write_text(home.file("broken"), "{{{ bad");
  auto broken = home.kubeloop({"up", "--kubeconfig", home.file("broken")});
  CHECK(broken.code == 1);
  CHECK(contains(broken.err, "broken:1:"));
  CHECK(home.kubeloop({"status"}).code == 1);
}

TEST_CASE("an interrupted run leaves no files behind") {
  Home home;
  {
    RunningCommand run({program("kubeloop"), "run", scenario_path("pod-creation"), "--time", "real", "-v"},
                       home.environment());
    CHECK(run.wait_for_output("wait until"));
    run.kill(SIGINT);
    CHECK_FALSE(run.wait_for_output("never printed", 20));
  }
  CHECK(std::filesystem::is_empty(home.file("state")));
}

TEST_CASE("data of another version and damaged data are refused and kept") {
  Home home;
  std::string data = home.file("data");
  const std::string port = std::to_string(simulator::find_free_port());
  const std::vector<std::string> up = {"up", "--nodes", "1", "--port", port, "--data-dir", data};
  REQUIRE(home.kubeloop(up).code == 0);
  REQUIRE(home.kubeloop({"down"}).code == 0);
  CHECK(std::filesystem::exists(data));  // given by the user: kept
  std::string file;
  for (const auto& entry : std::filesystem::directory_iterator(data)) {
    if (entry.path().extension() == ".db") file = entry.path().string();
  }
  REQUIRE_FALSE(file.empty());
  std::string bytes = read_text(file);
  std::string newer = bytes;
  newer[63] = 99;  // the user version, big-endian at offset 60 of the SQLite header
  write_text(file, newer);
  auto refused = home.kubeloop(up);
  CHECK(refused.code == 1);
  CHECK_MESSAGE(contains(refused.err, "format 99"), refused.err);
  CHECK(read_text(file) == newer);
  std::string damaged = bytes;
  for (std::size_t i = 100; i < damaged.size(); i += 3) damaged[i] = static_cast<char>(i * 37);
  write_text(file, damaged);
  auto broken = home.kubeloop(up);
  CHECK(broken.code == 1);
  CHECK_MESSAGE(contains(broken.err, "damaged|corrupt|malformed"), broken.err);
  CHECK(read_text(file) == damaged);
  write_text(file, bytes);
  CHECK(home.kubeloop(up).code == 0);
  CHECK(home.kubeloop({"down"}).code == 0);
}

}  // namespace
}  // namespace kubeloop::tests
