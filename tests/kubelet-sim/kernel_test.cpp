// Tests the processes of simulated containers: that they run side by side, take signals, share volumes, and stay within
// their limits whatever a script says. Also tests the simulated nginx and termination messages.
#include <doctest/doctest.h>

#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {

TEST_CASE("text reaches the next command of a pipe and a follower of a file at its time") {
  PodBench pipe(pod_with_script("(echo a; sleep 2; echo b) | while read x; do echo got $x; done; echo end >&2"));
  CHECK(pipe.run_for(1s).log() == "got a\n");
  CHECK(pipe.run_for(2s).printed() == "got a\ngot b\n");
  CHECK(pipe.printed(true) == "end\n");
  PodBench killed(
      pod_with_script("while true; do echo tick; sleep 1; done & sleep 2.5; kill $!; wait $!; echo $?; sleep 5"));
  CHECK(killed.run_for(1min).log() == "tick\ntick\ntick\n143\n");
  PodBench follower(pod_with_script("touch log; tail -f log & while true; do echo line >> log; sleep 1; done"));
  CHECK(follower.run_for(2500ms).log() == "line\nline\nline\n");
  CHECK(PodBench(pod_with_script("yes | head -n 2; timeout 3 sleep 9; echo $?")).run_for(4s).log() == "y\ny\n143\n");
}

TEST_CASE("process 1 ends on SIGTERM only if it handles it, and a shell does so between two commands") {
  const std::pair<const char*, const char*> cases[] = {
      {"sleep 100", "exit 137 after 31s"},
      {"while true; do sleep 1; done", "exit 137 after 31s"},
      {"trap 'exit 0' TERM; sleep 9; sleep 100", "exit 0 after 9s"},
      {"trap 'sleep 2; exit 3' TERM; sleep 100 & wait", "exit 3 after 3s"},
      {"sleep 0.5 && nginx -g 'daemon off;'", "exit 0 after 1s"},
      {"nginx -g 'daemon off;'; echo over", "exit 137 after 31s"}};
  for (const auto& [script, fate] : cases) {
    PodBench bench(pod_with_script(script, "nginx"));
    bench.run_for(1s).apply(StopContainer{"c0", 30s});
    CHECK_MESSAGE(bench.run_for(1min).fate() == fate, std::string(script));
    CHECK(bench.runtime.kernel().fibers == 0);
  }
}

TEST_CASE("containers share a volume and nothing else, with the rights of their users") {
  PodBench bench(
      pod_of("{image: busybox, command: [sh, -c, 'touch /tmp/own; sleep 5; echo hello > /out/file; sleep 99'], "
             "volumeMounts: [{name: v, mountPath: /out}]},"
             "{image: busybox, command: [sh, -c, 'until [ -f /in/file ]; do sleep 1; done; cat /in/file; sleep 99'], "
             "securityContext: {runAsUser: 1000},"
             " volumeMounts: [{name: v, mountPath: /in, readOnly: true}]}",
             "volumes: [{name: v}]"));
  CHECK(bench.run_for(4s).log() == "");
  CHECK(bench.run_for(3s).log() == "hello\n");
  CHECK(bench.exec("touch /in/x /x /tmp/x; ls /tmp") ==
        "x\ntouch: /in/x: Read-only file system\ntouch: /x: Permission denied\n");
}

TEST_CASE("what only sleeps or listens needs no stack and no files") {
  PodBench bench(pod_of("{image: busybox, command: [sh, -c, 'echo up; sleep 3600']}, {image: nginx}"));
  CHECK(bench.run_for(1s).runtime.kernel().fibers == 0);
  CHECK_FALSE(bench.record().inside->files->is_used());
}

TEST_CASE("a busy loop lets the clock run, is slowed down, and does not slow down kubectl exec") {
  PodBench bench(pod_with_script("trap 'echo $i' USR1; while true; do i=$((i+1)); done"));
  auto rounds = [&] {
    const std::size_t from = bench.record().inside->log.end();
    bench.exec("kill -USR1 1");
    return std::stol(bench.record().inside->log.text(from));
  };
  bench.run_for(2 * kCpuBurst);
  const auto before = rounds();
  bench.run_for(100s);
  const auto slowed = rounds() - before;
  CHECK(slowed > 0);
  CHECK(slowed < Duration(100s) / kCommandCost / kBusyShare);
  CHECK(bench.record().inside->millicores() > 900);
  CHECK(bench.exec("seq 3000 | tail -n 1") == "3000\n");
}

TEST_CASE("scripts without an end in memory, disk, processes or nesting do no harm") {
  const std::pair<std::string, const char*> cases[] = {
      {"x=$(cat /dev/zero)", "oom"},
      {"f() { f; }; f", "exit 139"},
      {"while true; do sleep 99 & done", "exit 2"},
      {"cat /dev/zero > file", "exit 1"},
      {std::string(100'000, '('), "exit 2"},
      {"sleep 100000d; sleep 9000000000; exit 1", "runs"},
      {"echo $((536870912*536870912*32/-1)); expr -9223372036854775808 / -1 % 2; exit 3", "exit 3"}};
  for (const auto& [script, fate] : cases) {
    PodBench bench(pod_with_script(script));
    CHECK_MESSAGE(bench.run_for(10s).fate().starts_with(fate), script.substr(0, 50), ": ", bench.fate());
    bench.runtime.forget("", "uid-0");
    const Kernel& kernel = bench.runtime.kernel();
    CHECK(kernel.fibers + kernel.memory->used + kernel.disks->used + kernel.logs->used == 0);
  }
  PodBench loud(pod_with_script("yes"));
  CHECK(loud.run_for(100ms).log().size() <= kMaxLogBytes);
  CHECK(loud.record().inside->log.end() > 2 * kMaxLogBytes);
}

TEST_CASE("nginx serves its files, writes its access log, and follows its configuration") {
  PodBench bench(pod_of("{image: nginx}"));
  bench.run_for(1s);
  CHECK(bench.exec("echo hi > /usr/share/nginx/html/a.txt; curl -s localhost/a.txt") == "hi\n");
  CHECK(bench.log().contains("\"GET /a.txt HTTP/1.1\" 200 3 "));
  CHECK(bench.exec("echo 'server { listen 81; location /old/ { proxy_pass http://localhost/; } location = /me { return "
                   "200 \"$hostname\"; } }' > /etc/nginx/conf.d/more.conf;"
                   "nginx -s reload; curl -s localhost:81/old/a.txt; curl -s localhost:81/me") == "hi\npod-0");
  CHECK(bench.exec("echo 'server { listen 82 }' > /etc/nginx/conf.d/more.conf; nginx -t") ==
        "nginx: [emerg] unexpected \"}\" in /etc/nginx/conf.d/more.conf:1\n");
  CHECK(bench.exec("nginx -g 'daemon off'") ==
        "nginx: [emerg] unexpected end of parameter, expecting \";\" in command line\n");
}

TEST_CASE("a termination message is valid UTF-8, whatever the container has written") {
  PodBench bench(pod_with_script("printf 'a\\377b' > /dev/termination-log"));
  CHECK(bench.run_for(1s).record().termination_message() == "a\uFFFDb");
}

}  // namespace kubeloop::kubelet_sim
