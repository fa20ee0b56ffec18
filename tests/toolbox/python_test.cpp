// Compares the simulated Python with the python3 of this machine, and tests its limits and the guesses at programs
// that are not simulated. The programs of tests/golden/python/programs.txt really run here, each in an empty folder.
#include <doctest/doctest.h>

#include "libs/base/text.hpp"
#include "libs/os/commands/guessed_code.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

api::Pod python_pod(const std::string& program, const std::string& more = "") {
  api::Pod pod = pod_of("{workingDir: /work, env: [{name: JOB_COMPLETION_INDEX, value: '1'}], " + more + "}");
  pod.spec.containers[0].image = "python:3.12-slim";
  pod.spec.containers[0].command = {"python3", "-c", program};
  return pod;
}

std::string final_line(std::string_view text) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  return std::string(text.substr(text.rfind('\n') + 1));
}

// "exit 1 after 0s: THE LAST LINE OF THE LOG"
std::string python_ending(const std::string& program, Duration time = 1min) {
  PodBench bench(python_pod(program));
  const std::string fate = bench.run_for(time).fate();
  return fate + ": " + final_line(bench.log());
}

std::string many_times(std::string_view text, int times) {
  std::string all;
  for (int i = 0; i < times; ++i) all += text;
  return all;
}

std::vector<std::string> python_programs() {
  const std::string all = tests::read_text(source_folder() + "/tests/golden/python/programs.txt");
  std::vector<std::string> programs(1);
  for (const auto row : split(all, '\n')) {
    row == "----" ? void(programs.emplace_back()) : void(programs.back().append(row).append("\n"));
  }
  return programs;
}

}  // namespace

TEST_CASE("Python programs print what they print in python3, and end with the same error and code") {
  const auto programs = python_programs();
  CHECK(programs.size() >= 60);
  // The one in $PATH may be a slow script that only starts it.
  const std::string python = final_line(tests::run_command({"python3", "-c", "import sys; print(sys.executable)"}).out);
  for (const auto& program : programs) {
    const tests::TemporaryFolder folder;
    const auto real = tests::run_command(
        {"env", "-C", folder.path(), "JOB_COMPLETION_INDEX=1", "PYTHONUTF8=1", python, "-c", program});
    PodBench bench(python_pod(program));
    INFO(program);
    CHECK(bench.run_for(1min).fate() != "runs");
    CHECK(fmt::format("{}[{}] {}", bench.printed(), bench.record().exit_code, final_line(bench.printed(true))) ==
          fmt::format("{}[{}] {}", real.out, real.code, final_line(real.err)));
    CHECK(bench.record().inside->guesses.empty() == !real.err.contains("RecursionError"));
  }
}

TEST_CASE("Python programs with random damage end without an internal error") {
  const auto programs = python_programs();
  Rng rng(1);
  for (int i = 0; i < 500; ++i) {
    std::string program = programs[rng.below(programs.size())];
    const std::string& other = programs[rng.below(programs.size())];
    const std::size_t at = rng.below(program.size()), cut = rng.below(4), from = rng.below(other.size());
    program.replace(at, cut, other.substr(from, rng.below(6)));
    INFO(program);
    CHECK_FALSE(PodBench(python_pod(program)).run_for(400ms).log().contains("internal error"));
  }
}

TEST_CASE("Python sleeps on the clock of the cluster, and gets its arguments and input") {
  CHECK(python_ending("import time\nfor i in range(3): time.sleep(10)\nprint(time.ctime())") ==
        "exit 0 after 30s: Thu Jan  1 00:00:30 2026");
  PodBench bench(
      pod_with_script("echo 'import sys; print(sys.argv, input())' > a.py; echo in | python a.py -c b; "
                      "echo 'import sys; print(sys.argv)' | python -u - x",
                      "python"));
  CHECK(bench.run_for(1min).log() == "['a.py', '-c', 'b'] in\n['-', 'x']\n");
}

TEST_CASE("a Python program that takes more memory than its limit is killed") {
  auto fate = [](const std::string& program) {
    return PodBench(python_pod("import time\n" + program, "resources: {limits: {memory: 200Mi}}")).run_for(1min).fate();
  };
  CHECK(fate("a = bytearray(300 * 1024 * 1024)") == "oom");
  CHECK(fate("a = [0] * 10**8") == "oom");
  CHECK(fate("a = []\nwhile True: a.append(' ' * 10**7); time.sleep(1)") == "oom");
  CHECK(fate("a = ''\nwhile True: a += 'x' * 10**7; time.sleep(1)") == "oom");
  CHECK(fate("a = bytearray(150 * 1024 * 1024); time.sleep(5)") == "exit 0 after 5s");
  CHECK(fate("for i in range(9): a = 'x' * 80_000_000; time.sleep(1)") == "exit 0 after 9s");
}

TEST_CASE("no Python program hangs or crashes the kubelet") {
  for (const auto& deep :
       {many_times("(", 20'000), many_times("-", 20'000) + "1", "1" + many_times("+1", 20'000),
        many_times("not ", 9000) + "1", many_times("lambda:", 9000) + "1", "a" + many_times("[0]", 9000)}) {
    CHECK(python_ending(deep).contains("(it is nested too deeply)"));
  }
  CHECK(python_ending(many_times("a = 1\n", 20'000)).contains("(it is too long)"));
  CHECK(python_ending("while True: pass", 2s) == "runs: ");
  CHECK(python_ending("print(sum(range(10**18)))", 1s) == "runs: ");
  CHECK(python_ending("def f():\n try: f()\n finally: f()\nf()", 1s) == "runs: ");
  CHECK(python_ending("a = []\nfor i in range(50000): a = [a]\nprint(a)").contains("RecursionError"));
  CHECK(python_ending("a = []; b = []; a.append(a); b.append(b); a == b").contains("RecursionError"));
  CHECK(python_ending("def f(x): return sorted([x], key=f)\nf(1)").contains("RecursionError"));
  CHECK(python_ending("a = 'x'\nwhile True: a += a").ends_with("MemoryError"));
  CHECK(python_ending("a = []\nwhile True: a.append('x' * 60000)").starts_with("oom"));
  CHECK(python_ending("print('x' * 10**9)").contains("the content of a very large value"));
  CHECK(
      python_ending("print(9 ** 9 ** 9)").contains("the rest of this Python program is not simulated (it computes a"));
}

TEST_CASE("a Python program beyond the subset does not begin, and the guess is told") {
  PodBench bench(python_pod("print('begun')\nimport sys, redis\nif redis.Redis().ping():\n  sys.exit(3)"));
  const std::string guess = "this Python program is not simulated (it imports redis); it is assumed to succeed";
  CHECK(bench.run_for(1min).log() == "kubeloop: " + guess + "\n");
  CHECK(bench.fate() == "exit 0 after 0s");
  CHECK(bench.record().inside->guesses == std::vector{guess});
  CHECK(python_ending("import os, time\nos.system('x'); time.sleep(5); exit(2)") ==
        "exit 2 after 5s: kubeloop: this Python program is not simulated (it uses os.system); it is assumed to exit "
        "with code 2 after 5s");
  CHECK(python_ending("class A: pass\nwhile True: A()").ends_with("(it uses class); it is assumed to run forever"));
  CHECK(python_ending("import flask\napp = flask.Flask('a')\n@app.route('/')\ndef a(): pass\napp.run()")
            .ends_with("(it imports flask); it is assumed to answer requests on any port"));
  CHECK(python_ending("print('a'.casefold())").contains("(it uses .casefold)"));
}

TEST_CASE("a guess takes no exit code from under a condition or from a function") {
  for (const char* code : {"if a: exit(3)", "if a: b(); exit(3)", "def f():\n  raise E()", "a or exit(3)", "# exit(3)",
                           "a = '''\nexit(3)\n'''", "exit(3 if a else 0)", "exit(main2())"}) {
    CHECK_MESSAGE(guess_at_code(code, true).exit_code == 0, code);
  }
  for (const char* code : {"if (a) { b(); process.exit(3) }", "if (a)\nprocess.exit(3)", "function f() {\nthrow e\n}",
                           "open(F) or die 'x'", "die 'x' unless $a", "if a then b; exit 3; end", "exit 3 if a"}) {
    CHECK_MESSAGE(guess_at_code(code, false).exit_code == 0, code);
  }
  CHECK(guess_at_code("if a:\n  exit(3)\nsys.exit(4)", true).exit_code == 4);
  CHECK(guess_at_code("f()\nraise E('x')", true).exit_code == 1);
  CHECK(guess_at_code("if (a) { process.exit(3) }; process.exit(4)", false).exit_code == 4);
}

}  // namespace kubeloop::kubelet_sim
