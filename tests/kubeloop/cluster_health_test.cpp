// Tests how `kubeloop up` judges the state of a process, a response of /readyz and a lease.
#include "clusters/launcher/cluster_health.hpp"

#include <doctest/doctest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

TEST_CASE("the reason for not being ready is that of the first failed check") {
  CHECK(failed_check("[+]ping ok\n[-]etcd failed: the store accepts no writes: full\nreadyz check failed\n") ==
        "the store accepts no writes: full");
  CHECK(failed_check("[-]caches not synced yet\nreadyz check failed\n") == "caches not synced yet");
  CHECK(failed_check("[-]x") == "x");
  CHECK(failed_check("<html>\nno") == "its response to /readyz is: <html>");
  CHECK(failed_check("") == "its response to /readyz is: ");
}

TEST_CASE("nodes count when they are Ready and untainted, and the first that does not is named") {
  const std::string nodes = R"({"items": [
    {"metadata": {"name": "a"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}},
    {"metadata": {"name": "b"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]},
     "spec": {"taints": [{"key": "node.kubernetes.io/not-ready"}]}},
    {"metadata": {"name": "c"}, "status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}]})";
  CHECK(missing_nodes(nodes, 1) == "");
  CHECK(missing_nodes(nodes, 3) == "1 of 3 nodes are Ready (b is not)");
  CHECK(missing_nodes("", 3) == "0 of 3 nodes are Ready");
}

TEST_CASE("a lease has a leader when its holder lives and has time to renew it") {
  WallTime now = *api::parse_time("2026-01-01T00:01:00Z");
  auto lease_of = [&](const std::string& holder, int age_seconds) {
    api::LeaseSpec lease;
    lease.holderIdentity = holder;
    lease.leaseDurationSeconds = 15;
    lease.renewTime = api::format_micro_time(now - std::chrono::seconds(age_seconds));
    return lease;
  };
  WallTime since = now - std::chrono::seconds(2);
  CHECK(has_leader(lease_of("ours", 4), "ours", since, now));
  CHECK_FALSE(has_leader(lease_of("ours", 6), "ours", since, now));  // it may give up before it renews again
  CHECK(has_leader(lease_of("other", 1), "ours", since, now));
  CHECK_FALSE(has_leader(lease_of("other", 4), "ours", since, now));  // it may be dead
  CHECK_FALSE(has_leader(lease_of("", 0), "", since, now));
  CHECK_FALSE(has_leader(api::LeaseSpec(), "ours", since, now));
}

TEST_CASE("a program begins only after its process was recorded") {
  DaemonStart start;
  start.argv = {"/bin/sleep", "60"};
  start.log_path = "/dev/null";
  ProcessId recorded;
  auto refused = spawn_daemon(start, [&](ProcessId process) -> Result<void> {
    recorded = process;
    return failure(500, "InternalError", "disk full");
  });
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message() == "disk full");
  CHECK(state_of(recorded) == ProcessState::kGone);

  auto started = spawn_daemon(start, [](ProcessId) { return Result<void>(); });
  REQUIRE(started);
  CHECK(state_of(*started) == ProcessState::kRunning);
  ProcessId later = *started;
  ++later.start_time;  // another process with the same pid
  CHECK(state_of(later) == ProcessState::kGone);
  CHECK_FALSE(send_signal(later, SIGKILL));
  CHECK(send_signal(*started, SIGKILL));
  CHECK_FALSE(is_alive(*started));  // at once
  siginfo_t info{};
  waitid(P_PID, static_cast<id_t>(started->pid), &info, WEXITED | WNOWAIT);
  CHECK(state_of(*started) == ProcessState::kGone);  // a zombie
  CHECK(exit_code_of(*started) == 128 + SIGKILL);

  start.argv[0] = "/nowhere";
  CHECK_FALSE(spawn_daemon(start, [](ProcessId) { return Result<void>(); }));
}

}  // namespace
}  // namespace kubeloop::simulator
