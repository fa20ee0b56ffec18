// Tests the commands that people watch in a terminal: `kubeloop logs`, and `kubeloop ssh` on a pseudo-terminal.
#include <doctest/doctest.h>

#include <fstream>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

TEST_CASE("logs prints what tail prints, and follows a log until the cluster is removed") {
  const RunningCluster cluster({"--nodes", "1", "--without", "scheduler"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  const auto missing = cluster.home.kubeloop({"logs", "scheduler"});
  CHECK(missing.code == 1);
  CHECK(missing.err.contains("scheduler has never been started"));

  const std::string path = cluster.home.file("state/kubeloop/logs/scheduler.log");
  const std::vector<std::string> texts = {"", "\n\n", "a\nb\nc", "a\n" + std::string(200'000, 'b') + "\n\nc\n"};
  for (const auto& text : texts) {
    write_text(path, text);
    for (const std::string count : {"0", "1", "3", "9"}) {
      const auto ours = cluster.home.kubeloop({"logs", "scheduler", "--tail", count});
      CHECK(ours.code == 0);
      CHECK(ours.out == run_command({"tail", "-n", count, path}).out);
    }
  }

  write_text(path, "first\n");
  RunningCommand follower({program("kubeloop"), "logs", "scheduler", "-f"}, cluster.home.environment());
  REQUIRE(follower.wait_for_output("^first\n$"));
  std::ofstream(path, std::ios::app) << "second\n";
  REQUIRE(follower.wait_for_output("^first\nsecond\n$"));
  write_text(path, "anew\n");
  REQUIRE(follower.wait_for_output("^first\nsecond\nanew\n$"));
  CHECK(cluster.home.kubeloop({"down"}).code == 0);
  CHECK(follower.wait() == 0);
}

TEST_CASE("ssh on a terminal opens the user's editor, passes the exit code on, and restores the terminal") {
  const RunningCluster cluster({"--nodes", "1"});
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  auto environment = cluster.home.environment();
  environment["SHELL"] = "/bin/sh";
  environment["KUBELOOP"] = program("kubeloop");
  write_text(cluster.home.file("vi"), "#!/bin/sh\nfor last; do :; done\nsed -i s/old/new/ \"$last\"\n");
  const std::string commands = R"sh(chmod +x "$HOME/vi"; PATH=$HOME:$PATH; before=$(stty -g)
    "$KUBELOOP" ssh node-1 -- 'echo old > /tmp/note; vi /tmp/note; exit 3'; echo "code $?"
    [ "$(stty -g)" = "$before" ] && echo restored)sh";
  const auto session = run_command({"script", "-qec", commands, "/dev/null"}, environment);
  CHECK_MESSAGE(contains(session.out, R"(code 3\s+restored)"), session.all());
  CHECK(cluster.home.kubeloop({"ssh", "node-1", "--", "cat /tmp/note"}).out == "new\n");
}

}  // namespace
}  // namespace kubeloop::tests
