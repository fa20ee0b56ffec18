// Tests the shell that plays the commands of simulated containers: its output and exit codes are those that the real
// dash gave (tests/golden/shell/scripts.tsv, which record_shell writes).
#include <doctest/doctest.h>

#include <fstream>

#include "libs/base/text.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string script_output(const std::string& image, const std::string& script, const std::string& shell = "sh") {
  return PodBench(pod_with_script(script, image, shell)).run_for(1min).log();
}

// "\n", "\t" and "\\" as the signs that they mean.
std::string column(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    bool is_escape = text[i] == '\\' && i + 1 < text.size();
    if (is_escape) ++i;
    result += !is_escape ? text[i] : text[i] == 'n' ? '\n' : text[i] == 't' ? '\t' : text[i];
  }
  return result;
}

}  // namespace

TEST_CASE("scripts print what they print in dash, and end with the same code") {
  std::ifstream table(std::string(source_folder()) + "/tests/golden/shell/scripts.tsv");
  int count = 0;
  for (std::string row; std::getline(table, row); ++count) {
    auto columns = split(row, '\t');
    REQUIRE(columns.size() == 3);
    std::string script = column(columns[0]);
    PodBench bench(pod_with_script(script, "debian"));
    CHECK_MESSAGE(bench.run_for(1min).fate() != "runs", script);
    CHECK_MESSAGE(std::to_string(bench.record().exit_code) == std::string(columns[1]), script);
    CHECK_MESSAGE(bench.printed() == column(columns[2]), script);
  }
  CHECK(count >= 250);
}

TEST_CASE("errors have the words of the image's own shell") {
  CHECK(script_output("debian", "foo") == "sh: 1: foo: not found\n");
  CHECK(script_output("busybox", "foo") == "sh: foo: not found\n");
  CHECK(script_output("debian", "foo", "bash") == "bash: line 1: foo: command not found\n");
  CHECK(script_output("busybox", "cat /x") == "cat: can't open '/x': No such file or directory\n");
  CHECK(script_output("busybox", "if") == "sh: syntax error: unexpected end of file\n");
}

TEST_CASE("what busybox and bash know beyond dash") {
  CHECK(script_output("busybox", R"(echo "a\tb"; echo -e "a\tb"; i=1; echo $((i++)) $i ${HOME:1:3})") ==
        "a\\tb\na\tb\n1 2 roo\n");
  CHECK(script_output("debian",
                      "for i in {1..3}; do echo -n $i; done; [[ abc == a* && 2 -gt 1 ]] && echo yes; "
                      "for ((i = 0; i < 3; i++)); do echo -n $i; done; x=aXbX; echo ${x//X/-} ${x^^}",
                      "bash") == "123yes\n012a-b- AXBX\n");
}

TEST_CASE("no script hangs or crashes the parser") {
  std::string nested;
  for (int i = 0; i < 10'000; ++i) nested += "${a:-";
  for (const auto& odd : Words{"$(", "`", "if", "for", "((", "done", "|", "while", "echo ${", "case x in",
                               "x=$(x=$(x=$(", "<<", "'", nested, "echo " + nested + std::string(10'000, '}')}) {
    CHECK_MESSAGE(PodBench(pod_with_script(odd)).run_for(1s).fate() == "exit 2 after 0s", odd.substr(0, 20));
  }
}

}  // namespace kubeloop::kubelet_sim
