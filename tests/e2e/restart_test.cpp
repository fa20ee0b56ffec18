// Tests `kubeloop up` after daemons were killed or frozen, and while it happens: when it succeeds, every daemon runs.
#include <doctest/doctest.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::tests {
namespace {

const std::vector<std::string> kAllDaemons = {"apiserver", "scheduler", "controller-manager", "kubelet-sim"};

// The number of processes that work for this home: their arguments name its files.
int count_daemons(const Home& home) {
  int count = 0;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    std::string arguments = read_text(entry.path().string() + "/cmdline");
    bool is_daemon = std::ranges::any_of(
        kAllDaemons, [&](const std::string& daemon) { return arguments.starts_with(program(daemon) + '\0'); });
    count += is_daemon && arguments.find(home.path() + "/") != std::string::npos ? 1 : 0;
  }
  return count;
}

void check_that_up_succeeds(const Home& home) {
  auto up = home.kubeloop({"up"});
  CHECK_MESSAGE(up.code == 0, up.all());
  auto status = home.kubeloop({"status"});
  CHECK_MESSAGE(status.code == 0, status.all());
}

// For the tests that end with all daemons running again.
const RunningCluster& cluster_for_restarts() {
  static const RunningCluster kCluster;
  REQUIRE_MESSAGE(kCluster.up.code == 0, kCluster.up.all());
  return kCluster;
}

// Keeps a process that is killed from ending, as a busy machine does for some milliseconds.
class SlowDeath {
 public:
  explicit SlowDeath(int pid) : pid_(pid) {
    is_traced_ = ptrace(PTRACE_SEIZE, pid, nullptr, PTRACE_O_TRACEEXIT) == 0;
    kill(pid, SIGKILL);
    if (is_traced_) waitpid(pid, nullptr, __WALL);  // it has reached its exit
  }
  void end() {
    if (is_traced_) ptrace(PTRACE_DETACH, pid_, nullptr, nullptr);
  }

 private:
  int pid_;
  bool is_traced_ = false;  // false where the system forbids it
};

TEST_CASE("up waits for the end of a daemon that was killed, and starts it again") {
  const RunningCluster& cluster = cluster_for_restarts();
  for (const char* daemon : {"apiserver", "scheduler"}) {
    CAPTURE(daemon);
    int pid = cluster.home.pid_of(daemon);
    SlowDeath death(pid);
    CHECK(cluster.home.kubeloop({"status"}).code == 1);
    RunningCommand up({program("kubeloop"), "up"}, cluster.home.environment());
    usleep(300'000);
    death.end();
    CHECK(up.wait(60) == 0);
    CHECK(cluster.home.pid_of(daemon) != pid);
    CHECK(cluster.home.kubeloop({"status"}).code == 0);
  }
}

TEST_CASE("up right after kill -9 of one, two or all daemons") {
  const RunningCluster& cluster = cluster_for_restarts();
  std::vector<std::vector<std::string>> victims = {
      kAllDaemons, {"controller-manager", "kubelet-sim"}, {"apiserver"}, {"scheduler"}, {"controller-manager"}};
  for (int i = 0; i < effort(3, 100); ++i) {
    CAPTURE(i);
    cluster.home.kill_daemons(victims[static_cast<std::size_t>(i) % victims.size()]);
    check_that_up_succeeds(cluster.home);
  }
}

TEST_CASE("up starts daemons again that are killed while it runs") {
  const RunningCluster& cluster = cluster_for_restarts();
  for (const auto& victims : std::vector<std::vector<std::string>>{{"apiserver"}, {"scheduler", "kubelet-sim"}}) {
    int before = cluster.home.pid_of("controller-manager");
    kill(before, SIGKILL);
    RunningCommand up({program("kubeloop"), "up"}, cluster.home.environment());
    for (int i = 0; i < 2000 && cluster.home.pid_of("controller-manager") == before; ++i) usleep(5000);
    cluster.home.kill_daemons(victims);
    CHECK(up.wait(60) == 0);
    auto status = cluster.home.kubeloop({"status"});
    CHECK_MESSAGE(status.code == 0, status.all());
  }
}

TEST_CASE("a frozen daemon is no running daemon: up and status say how to continue it") {
  const RunningCluster& cluster = cluster_for_restarts();
  for (const char* daemon : {"apiserver", "kubelet-sim"}) {
    CAPTURE(daemon);
    int pid = cluster.home.pid_of(daemon);
    kill(pid, SIGSTOP);
    std::string hint = "kill -CONT " + std::to_string(pid);
    auto status = cluster.home.kubeloop({"status"});
    CHECK(status.code == 1);
    CHECK_MESSAGE(contains(status.out, daemon + std::string(" +frozen .*") + hint), status.all());
    auto up = cluster.home.kubeloop({"up"});
    CHECK(up.code == 1);
    CHECK_MESSAGE(contains(up.err, hint), up.all());
    kill(pid, SIGCONT);
    check_that_up_succeeds(cluster.home);
    CHECK(cluster.home.pid_of(daemon) == pid);
  }
}

TEST_CASE("a process that has got the pid of a dead daemon is left alone") {
  RunningCluster cluster;
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  RunningCommand stranger({"sleep", "60"});
  cluster.home.kill_daemons({"scheduler"});
  auto record = cluster.home.record();
  record["daemons"]["scheduler"]["pid"] = stranger.pid();
  write_text(cluster.home.file("state/kubeloop/cluster.json"), record.dump());
  CHECK(cluster.home.kubeloop({"status"}).code == 1);
  check_that_up_succeeds(cluster.home);
  CHECK(cluster.home.kubeloop({"down"}).code == 0);
  CHECK(kill(stranger.pid(), 0) == 0);
}

TEST_CASE("of two simultaneous ups, at least one succeeds, and nothing is started twice") {
  const RunningCluster& cluster = cluster_for_restarts();
  cluster.home.kill_daemons(kAllDaemons);
  RunningCommand first({program("kubeloop"), "up"}, cluster.home.environment());
  RunningCommand second({program("kubeloop"), "up"}, cluster.home.environment());
  int codes[] = {first.wait(60), second.wait(60)};
  std::ranges::sort(codes);
  CHECK(codes[0] == 0);
  CHECK((codes[1] == 0 || codes[1] == 7));
  CHECK(cluster.home.kubeloop({"status"}).code == 0);
  CHECK(count_daemons(cluster.home) == 4);
}

TEST_CASE("an up that is killed leaves no daemon that the next one does not know") {
  Home home;
  const std::string port = std::to_string(simulator::find_free_port());
  for (int milliseconds : some_or_all(200, 4)) {
    CAPTURE(milliseconds);
    RunningCommand up({program("kubeloop"), "up", "--nodes", "1", "--port", port}, home.environment());
    usleep(static_cast<useconds_t>(milliseconds) * 1000);
    up.kill(SIGKILL);
    up.wait();
  }
  auto up = home.kubeloop({"up", "--port", port});
  CHECK_MESSAGE(up.code == 0, up.all());
  CHECK(home.kubeloop({"down"}).code == 0);
  CHECK(count_daemons(home) == 0);
}

TEST_CASE("down right after kill -9 leaves no process and frees the port") {
  Home home;
  const std::string port = std::to_string(simulator::find_free_port());
  for (int i = 0; i < 3; ++i) {
    auto up = home.kubeloop({"up", "--nodes", "1", "--port", port});
    REQUIRE_MESSAGE(up.code == 0, up.all());
    home.kill_daemons({"apiserver", "scheduler"});
    CHECK(home.kubeloop({"down"}).code == 0);
    CHECK(count_daemons(home) == 0);
  }
}

TEST_CASE("cluster.json stays whole when it cannot be written, and a damaged one is reported") {
  const RunningCluster& cluster = cluster_for_restarts();
  std::string path = cluster.home.file("state/kubeloop/cluster.json");
  std::string whole = read_text(path);
  cluster.home.kill_daemons({"scheduler"});
  // Every write to a file fails, as on a full disk.
  auto full = run_command({"sh", "-c", "trap '' XFSZ; ulimit -f 0; " + program("kubeloop") + " up 2>&1 | cat"},
                          cluster.home.environment());
  CHECK_MESSAGE(contains(full.out, "kubeloop: .*cluster.json"), full.all());
  CHECK(read_text(path) == whole);
  check_that_up_succeeds(cluster.home);
  whole = read_text(path);
  for (const std::string& damaged : {std::string(), whole.substr(0, whole.size() / 2)}) {
    write_text(path, damaged);
    for (const char* command : {"up", "status", "down"}) {
      auto result = cluster.home.kubeloop({command});
      CHECK(result.code == 1);
      CHECK_MESSAGE(contains(result.err, "cluster.json: is damaged"), result.all());
    }
  }
  write_text(path, whole);
  CHECK(cluster.home.kubeloop({"status"}).code == 0);
}

}  // namespace
}  // namespace kubeloop::tests
