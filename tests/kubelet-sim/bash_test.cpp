// Compares the simulated bash with that of this machine, and tests what cannot be compared.
// The scripts of tests/golden/shell/bash.txt really run here: they must change nothing outside their folder.
#include <doctest/doctest.h>

#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

api::Pod pod_with_bash(const std::string& script) {
  return pod_with_script(script, "debian", "bash");
}

std::string log_of_bash(const std::string& script) {
  return PodBench(pod_with_bash(script)).run_for(1min).log();
}

}  // namespace

TEST_CASE("scripts print what they print in bash, and end with the same code") {
  const std::string all = tests::read_text(source_folder() + "/tests/golden/shell/bash.txt");
  const std::string separator = "\n----\n";
  int count = 0;
  for (std::size_t at = 0; at < all.size(); ++count) {
    const std::string script = all.substr(at, all.find(separator, at) - at);
    at += script.size() + separator.size();
    const tests::TemporaryFolder folder;
    const auto real = tests::run_command({"env", "-i", "--default-signal", "-C", folder.path(), "PATH=/usr/bin:/bin",
                                          "HOME=" + folder.path(), "TMPDIR=" + folder.path(), "HOSTNAME=pod-0",
                                          "TZ=UTC", "bash", "--norc", "-c", "umask 022; " + script});
    PodBench bench(pod_with_bash(script));
    bench.run_for(1min);
    INFO(script);
    INFO(bench.printed(true));
    CHECK(bench.fate() != "runs");
    CHECK(fmt::format("{}[{}]", bench.printed(), bench.record().exit_code) ==
          fmt::format("{}[{}]", real.out, real.code));
  }
  CHECK(count >= 200);
}

TEST_CASE("dash and busybox refuse the syntax of bash") {
  for (const std::string image : {"debian", "busybox"}) {
    for (const std::string script :
         {"a=(1 2)", "echo ${a[0]}", "for ((;;)); do :; done", "x=y; echo ${!x}", "x=a; echo ${x@Q}",
          "x=a; echo ${x^^}", "echo a |& cat", "case a in a) :;& b) :;; esac", "read -a x"}) {
      CHECK_MESSAGE(PodBench(pod_with_script(script, image)).run_for(1s).fate() == "exit 2 after 0s", image, script);
    }
    CHECK(PodBench(pod_with_script("shopt -s nullglob", image)).run_for(1s).fate() == "exit 127 after 0s");
  }
}

TEST_CASE("bash stops at a syntax error, after the lines before it") {
  for (const std::string wrong : {"[[ a b ]]", "if [[ $x == ]]; then :; fi", "[[ ( a ]]", "a=(1 2", "if :; then\nfi",
                                  "for ((i = 0)); do :; done"}) {
    PodBench bench(pod_with_bash("echo before\n" + wrong + "\necho after"));
    CHECK_MESSAGE(bench.run_for(1s).fate() == "exit 2 after 0s", wrong);
    CHECK(bench.printed() == "before\n");
  }
}

TEST_CASE("busybox substitutes processes, and dash does not") {
  CHECK(PodBench(pod_with_script("cat <(echo a)", "busybox")).run_for(1s).log() == "a\n");
  CHECK(PodBench(pod_with_script("cat <(echo a)", "debian")).run_for(1s).fate() == "exit 2 after 0s");
}

TEST_CASE("arrays count against the memory of their container") {
  const std::string large = "printf -v x %1000000s; ";
  for (const std::string script : {"while :; do a+=(\"$x\"); done", "declare -A m; while :; do m[$((i++))$x]=; done",
                                   "a=(1); while :; do a=(\"${a[@]}\" \"${a[@]}\"); done",
                                   "mapfile a < <(yes \"${x::100000}\")", "f() { local a=(\"$x\"); f; }; f"}) {
    CHECK_MESSAGE(PodBench(pod_with_bash(large + script)).run_for(1h).fate() == "oom", script);
  }
  CHECK(log_of_bash(large + "for i in {1..100}; do a[i]=$x; unset 'a[i]'; done; echo ${#a[@]}") == "0\n");
}

TEST_CASE("variables that name themselves end in an error") {
  std::string deep = "${!x}";
  for (int i = 0; i < 190; ++i) deep = "${y:-" + deep + "}";
  for (const std::string& script : Words{"x=x+1; echo $((x))", "x='a[" + deep + "]'; echo ${!x}",
                                         "x='" + std::string(95, '(') + "x" + std::string(95, ')') + "'; echo $((x))",
                                         "declare -n r='a[${r[0]}]'; r=1"}) {
    CHECK_MESSAGE(log_of_bash(script) == "bash: line 1: expression recursion level exceeded\n", script.substr(0, 30));
  }
  CHECK(log_of_bash("declare -n a=b b=a; echo \"[$a]\"") == "[]\n");
}

TEST_CASE("bash connects to ports through /dev/tcp") {
  PodBench bench(pod_of("{image: nginx}, {image: debian, command: [sleep, '99']}"));
  bench.run_for(10s);
  auto bash = [&](const std::string& script) { return bench.output_of(*bench.session({"bash", "-c", script})); };
  CHECK(bash(R"(exec 3<>/dev/tcp/localhost/80; printf 'GET / HTTP/1.0\r\n\r\n' >&3; read -r a b c <&3; echo $b)") ==
        "200\n");
  CHECK(bash("(echo > /dev/tcp/127.0.0.1/80) && echo open") == "open\n");
  CHECK(bash(": < /dev/tcp/localhost/81; echo $?") ==
        "1\nbash: line 1: connect: Connection refused\nbash: line 1: /dev/tcp/localhost/81: Connection refused\n");
  CHECK(bench.exec("true < /dev/tcp/localhost/80").contains("No such file"));
}

TEST_CASE("a substituted process passes on its lines as they come, and leaves no file") {
  CHECK(log_of_bash("while read x; do echo $x $SECONDS; done < <(echo a; sleep 5; echo b); ls /dev/fd/") ==
        "a 0\nb 5\n0\n1\n2\n");
  CHECK(log_of_bash("exec > >(sed s/a/b/); echo a") == "b\n");
}

TEST_CASE("bash knows the user of its container, and says which options have no effect") {
  PodBench bench(
      pod_of("{image: debian, command: [bash, -c, 'shopt -s xpg_echo; echo $UID $EUID'], "
             "securityContext: {runAsUser: 1001}}"));
  CHECK(bench.run_for(1s).log() == "1001 1001\n");
  CHECK(bench.record().inside->guesses == Words{"the option xpg_echo of bash is assumed to have no effect"});
}

}  // namespace kubeloop::kubelet_sim
