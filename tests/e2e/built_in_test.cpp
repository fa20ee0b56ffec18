// Tests what a user without the sources does: scenarios and labs by name, copies, help, versions, and Ctrl-C.
#include <doctest/doctest.h>

#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::tests {
namespace {

// Runs a line of shell in the home folder, with `programs` first on the PATH.
CommandResult shell_at_home(const Home& home, const std::string& line, const std::string& programs = program_folder()) {
  return run_command({"sh", "-c", "cd \"$HOME\" && PATH=\"$0:$PATH\" && " + line, programs}, home.environment(), "",
                     120);
}

TEST_CASE("a copy of the program alone has the scenarios and the labs") {
  const Home home;
  std::filesystem::create_directory(home.file("bin"));
  std::filesystem::copy_file(program("kubeloop"), home.file("bin/kubeloop"));
  auto alone = [&](const std::string& line) { return shell_at_home(home, line, home.file("bin")); };
  CHECK(contains(alone("kubeloop run pod-creation --time virtual").out, "binds web to big-1"));
  CHECK(contains(alone("kubeloop run --list").out, "\n  pod-creation +What happens between"));
  CHECK(contains(alone("kubeloop lab list").out, "services-do-not-answer"));
  CHECK(alone("kubeloop lab new mine && kubeloop lab lint mine --static").code == 0);
  // What is damaged is written again.
  CHECK(alone("echo broken > $(echo state/built-in.*)/scenarios/web.yaml && kubeloop lint pod-creation").code == 0);
}

TEST_CASE("in real time, the story has every step too, on a new cluster and on one that runs") {
  const RunningCluster cluster;
  REQUIRE_MESSAGE(cluster.up.code == 0, cluster.up.all());
  const auto fresh = cluster.home.kubeloop({"run", "pod-creation", "--time", "real"});
  CHECK(std::ranges::count(fresh.all(), '\n') <= 30);
  for (const auto& run : {fresh, cluster.home.kubeloop({"run", "pod-creation", "--name", "kubeloop"})}) {
    CHECK_MESSAGE(contains(run.out,
                           "The user asks[^]*authenticates[^]*authorizes[^]*admits[^]*without a node[^]*"
                           "scheduler watches[^]*filters[^]*scores[^]*binds[^]*kubelet of[^]*pull[^]*"
                           "start the container[^]*Running and Ready"),
                  run.all());
  }
  // A latency can be judged only from the history that the API server still has.
  const auto checked = cluster.home.kubeloop({"check", scenario_path("pod-creation")});
  CHECK_MESSAGE(checked.code == 0, checked.all());
}

TEST_CASE("every built-in scenario is found by its name, and its copy has all that it needs") {
  const Home home;
  const auto listed = nlohmann::json::parse(home.kubeloop({"run", "--list", "-o", "json"}).out)["scenarios"];
  CHECK(listed.size() > 50);
  std::string copy_all = "true";
  for (const auto& scenario : sample_of(listed.get<std::vector<nlohmann::json>>(), 4))
    copy_all += " && kubeloop copy " + scenario["name"].get<std::string>() + " all";
  const auto linted = shell_at_home(home, copy_all + " && kubeloop lint --allow-host-access all lessons");
  CHECK_MESSAGE(linted.code == 0, linted.all());
}

TEST_CASE("a copy overwrites nothing, and a path wins over a name") {
  const Home home;
  CHECK(shell_at_home(home, "kubeloop copy pod-creation").out == "kubeloop run pod-creation.yaml\n");
  write_text(home.file("web.yaml"), read_text(home.file("web.yaml")) + "# mine\n");
  const auto again = shell_at_home(home, "kubeloop copy pod-creation");
  CHECK(again.code == 1);
  CHECK(contains(again.err, "web.yaml exists with other contents"));
  CHECK(contains(read_text(home.file("web.yaml")), "# mine"));
  const auto run = shell_at_home(home, "cp pod-creation.yaml preemption && kubeloop run preemption --time virtual");
  CHECK_MESSAGE(contains(run.out, "pod-creation .*passed"), run.all());
}

TEST_CASE("misspelt commands, options and scenarios get a guess") {
  const Home home;
  const std::vector<std::tuple<std::vector<std::string>, int, std::string>> cases = {
      {{"stauts"}, 2, "did you mean `kubeloop status`"},
      {{"scheduling"}, 2, "the most similar: sched, "},
      {{"image", "xyzzy"}, 2, "choose one of: load"},
      {{"lab", "strat", "x"}, 2, "did you mean `kubeloop lab start`"},
      {{"help", "explian"}, 2, "did you mean explain"},
      {{"up", "--nodez", "3"}, 2, "did you mean --nodes"},
      {{"run", "pod-creation", "--set", "a"}, 2, "--set takes NAME=VALUE"},
      {{"run", "pod-creation", "--set", "a=1", "--set", "a=2"}, 2, "twice"},
      {{"run", "pod-creation", "--selector", "a in"}, 2, "--selector: "},
      {{"run", "pod-creation", "--name", "other", "--store", "etcd"}, 2, "--name uses a cluster with the store"},
      {{"run", "pod-craetion"}, 1, "did you mean pod-creation"},
      {{"run", "rollout"}, 1, " or deployment-rollout"},
      {{"run", "x.yaml", "--seeds", "0"}, 2, "0 is not a number from 1 to 1000000"},
      {{}, 2, "Learn and teach:"}};
  for (const auto& [words, code, message] : cases) {
    const auto result = home.kubeloop(words);
    CHECK(result.code == code);
    CHECK_MESSAGE(contains(result.err, message), result.all());
  }
  CHECK(home.kubeloop({"help", "lab", "start"}).out == home.kubeloop({"lab", "start", "--help"}).out);
}

TEST_CASE("all programs show the version of kubeloop, and --version keeps that of Kubernetes") {
  const Home home;
  CHECK(home.kubeloop({"--version"}).out == "v1.35.0+kubeloop\n");
  const std::string lines = home.kubeloop({"version"}).out, version = lines.substr(0, lines.find('\n') + 1);
  CHECK(lines == version + "Kubernetes versions: 1.35 (default), 1.36, 1.37\n");
  CHECK(contains(version, "^kubeloop [0-9]+\\.[0-9]+\\.[0-9]+ \\(commit [^,]+, Kubernetes v1.35.0\\+kubeloop\\)\n$"));
  for (const char* daemon : {"apiserver", "scheduler", "controller-manager", "kubelet-sim"}) {
    CHECK(run_command({program(daemon), "--version"}).out == version);
  }
}

TEST_CASE("-o json prints the report of a run, and the result of a sweep") {
  const Home home;
  const auto run = home.kubeloop(
      {"run", "pod-creation", "--time", "virtual", "-o", "json", "--report", "json=" + home.file("report.json")});
  CHECK(run.out == read_text(home.file("report.json")));
  CHECK(nlohmann::json::parse(run.out)["scenarios"][0]["verdict"] == "passed");
  const auto sweep = nlohmann::json::parse(home.kubeloop({"run", "pod-creation", "--seeds", "2", "-o", "json"}).out);
  CHECK(sweep["passed"] == 2);
  CHECK(sweep["failures"].empty());
}

TEST_CASE("import and the commands for teachers print JSON too") {
  const Home home;
  const auto imported = home.kubeloop(
      {"import", source_folder() + "/docs/examples/regression/dump.yaml", "--out", home.file("prod"),
       "--output", "json"});
  CHECK(nlohmann::json::parse(imported.out)["imported"]["Node"] == 2);
  CHECK(nlohmann::json::parse(imported.out)["leftOut"]["Secret"] == 1);
  REQUIRE(home.kubeloop({"lab", "new", home.file("mine")}).code == 0);
  const auto linted = home.kubeloop({"lab", "lint", home.file("mine"), "--static", "-o", "json"});
  CHECK(nlohmann::json::parse(linted.out)["labs"][0]["ok"] == true);
  CHECK(nlohmann::json::parse(home.kubeloop({"lab", "list", "-o", "json"}).out)["labs"].size() > 50);
}

TEST_CASE("a report harms no file beside it, and follows a link") {
  const Home home;
  write_text(home.file("report.json.new"), "mine");
  std::filesystem::create_symlink("target.json", home.file("report.json"));
  write_text(home.file("target.json"), "old");
  CHECK(shell_at_home(home, "kubeloop run pod-creation --time virtual --report json=report.json").code == 0);
  CHECK(read_text(home.file("report.json.new")) == "mine");
  CHECK(contains(read_text(home.file("target.json")), "\"scenarios\""));
}

TEST_CASE("Ctrl-C ends a sweep with the runs so far") {
  const Home home;
  // The note is printed once the sweep is ready for the signal.
  RunningCommand sweep(
      {program("kubeloop"), "run", "pod-creation", "--seeds", "100000", "--report", "json=" + home.file("sweep.json")},
      home.environment());
  REQUIRE_MESSAGE(sweep.wait_for_output("note: --seeds"), sweep.output());
  sweep.kill(SIGINT);
  CHECK_MESSAGE(sweep.wait_for_output("runs: [0-9]+ passed, 0 failed[^]*interrupted after [0-9]+ of 100000 runs"),
                sweep.output());
  CHECK(sweep.wait() == 130);
  CHECK(contains(read_text(home.file("sweep.json")), R"("message": "interrupted")"));
}

TEST_CASE("Ctrl-C tells the story so far, and names a cluster that stays") {
  const Home home;
  RunningCommand run({program("kubeloop"), "run", "pod-creation", "--keep", "-v"}, home.environment());
  REQUIRE_MESSAGE(run.wait_for_output("apply Pod web"), run.output());
  const std::string cluster = "run-" + std::to_string(run.pid());
  run.kill(SIGINT);
  CHECK_MESSAGE(
      run.wait_for_output("kubeloop down --name " + cluster + "[^]*ok .* apply Pod web[^]*FAIL .*\n +interrupted\n"),
      run.output());
  CHECK(run.wait() == 130);
  CHECK(home.kubeloop({"down", "--name", cluster}).code == 0);
}

}  // namespace
}  // namespace kubeloop::tests
