// Compares the simulated jq with the jq of this machine, and tests its limits. Each line of
// tests/golden/jq/commands.txt really runs here, with kPodList as its input.
#include <doctest/doctest.h>

#include "libs/base/text.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kPodList = R"({"kind": "PodList", "note": "gr\u00f6\u00dfe \"1\"\n", "items": [
  {"metadata": {"name": "web-10", "labels": {"tier": "a", "app.kubernetes.io/name": "web"}},
   "spec": {"ports": [80, 443]}, "status": {"phase": "Running", "restarts": 2, "ready": true}},
  {"metadata": {"name": "db-0"}, "spec": {}, "status": {"phase": "Pending", "restarts": 0, "ready": false}},
  {"metadata": {"name": "cache"}, "spec": {"ports": []}, "status": {"phase": "Running", "restarts": 7}}]})";

std::string with_pod_list(std::string_view command) {
  return fmt::format("printf %s '{}' | {}", kPodList, command);
}

api::Pod jq_pod(const std::string& script) {
  return pod_with_script(script, "nicolaka/netshoot");
}

std::string jq_log(const std::string& script) {
  return PodBench(jq_pod(script + "; echo $?")).run_for(1min).log();
}

std::string jq_commands() {
  std::string all = tests::read_text(source_folder() + "/tests/golden/jq/commands.txt");
  all.pop_back();
  return all;
}

}  // namespace

TEST_CASE("jq prints what the real one prints, and ends with the same code") {
  const std::string all = jq_commands();
  const tests::TemporaryFolder folder;
  CHECK(split(all, '\n').size() >= 50);
  for (const auto command : split(all, '\n')) {
    const auto real = tests::run_command({"env", "-C", folder.path(), "sh", "-c", with_pod_list(command)});
    PodBench bench(jq_pod(with_pod_list(command)));
    INFO(std::string(command));
    CHECK(bench.run_for(1min).fate() != "runs");
    CHECK(fmt::format("{}[{}]", bench.printed(), bench.record().exit_code) ==
          fmt::format("{}[{}]", real.out, real.code));
    CHECK(bench.printed(true).empty() == real.err.empty());
  }
}

TEST_CASE("filters of jq with random damage end without an internal error") {
  const std::string all = jq_commands();
  const auto commands = split(all, '\n');
  Rng rng(1);
  for (int i = 0; i < 500; ++i) {
    std::string command(commands[rng.below(commands.size())]);
    const std::size_t at = rng.below(command.size()), cut = rng.below(4), from = rng.below(all.size());
    command.replace(at, cut, all.substr(from, rng.below(6)));
    INFO(command);
    CHECK_FALSE(PodBench(jq_pod(with_pod_list(command))).run_for(100ms).log().contains("internal error"));
  }
}

TEST_CASE("jq refuses what it does not know") {
  CHECK(jq_log("jq -n 'if false then todate else 1 end'") ==
        "jq: error: todate/0 is not defined, or not simulated\njq: 1 compile error\n3\n");
  CHECK(jq_log("jq --stream .") ==
        "jq: the option --stream is unknown or not simulated; 'jq --help' lists what kubeloop has\n2\n");
  CHECK(jq_log("echo '1 <html>' | jq .") == "1\njq: parse error: Invalid numeric literal\n5\n");
}

TEST_CASE("jq answers each value at once, and passes on that its input is not known") {
  CHECK(jq_log("echo '{\"a\": 1}' > f; tail -f f | jq .a") == "1\n");
  CHECK(jq_log("tcpdump | jq .a | grep -q x").ends_with("\n0\n"));
  CHECK(jq_log("true | jq .a | grep -q x") == "1\n");
}

TEST_CASE("no filter or input hangs or crashes jq") {
  CHECK(jq_log("jq -n '" + std::string(9000, '[') + "'").contains("nested too deeply"));
  CHECK(jq_log("yes [ | jq .").contains("Exceeds depth limit"));
  CHECK(jq_log("jq -n 'reduce range(999) as $x (0; [.])'").contains("nested too deeply"));
  CHECK(jq_log("jq -n 'reduce range(250) as $x (0; [.]) | [..] | length'").contains("runs too deeply"));
  CHECK(jq_log("jq -n 'reduce range(99) as $x (\"x\"; . + .)'").contains("too long"));
  CHECK(PodBench(jq_pod("jq -n '[range(1e9) | \"x\" * 1000]'")).run_for(1min).fate() == "oom");
  CHECK(PodBench(jq_pod("jq -n 'range(1e18) | empty'")).run_for(1s).fate() == "runs");
}

}  // namespace kubeloop::kubelet_sim
