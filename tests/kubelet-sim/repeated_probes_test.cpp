// Tests that repeating the traces of a probe cannot be told from running it, and which probes can be repeated.
#include "libs/os/kernel/repeatable_run.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// nginx with two probes, beside a container with which it shares /data.
api::Pod probed_nginx(const std::string& liveness, const std::string& readiness) {
  const std::string mount = "volumeMounts: [{name: data, mountPath: /data}]";
  return pod_of(fmt::format("{{image: busybox, command: [sleep, infinity], {0}}}, "
                            "{{image: nginx, {0}, livenessProbe: {1}, readinessProbe: {2}}}",
                            mount, liveness, readiness),
                "volumes: [{name: data, emptyDir: {}}]");
}

std::string script_probe(const std::string& script) {
  return nlohmann::json{{"exec", {{"command", {"bash", "-c", script}}}}}.dump();
}

struct ProbedPod : PodBench {
  ProbedPod(const api::Pod& spec, bool may_skip) : PodBench(spec) {
    if (may_skip) runtime.note_probe_runs();
    run_for(10s);
  }

  bool succeeds(ProbeKind kind) {
    const auto last = record().probe_runs.find(kind);
    if (last != record().probe_runs.end() && last->second->can_repeat()) {
      last->second->repeat({.first = loop.now(), .rank = static_cast<int>(kind)});
      ++skipped;
    } else {
      apply(RunHandler{.container = name(), .kind = kind});
    }
    while (run_for(Duration(0)).record().reply(kind) == nullptr) run_for(1s);
    return record().reply(kind)->kind == ProbeReply::Kind::kOk;
  }
  std::string dated_log() {
    std::string text;
    for (std::size_t at = 0; auto piece = record().inside->log.next(at);)
      text += fmt::format("{} {} {}", piece->position, piece->at.time_since_epoch().count(), piece->text);
    return text;
  }

  int skipped = 0;
};

int skipped_of_ten_runs(const std::string& probe) {
  ProbedPod pod(probed_nginx(probe, probe), true);
  pod.exec("touch /tmp/up");
  for (int run = 0; run < 10; ++run) {
    CHECK(pod.succeeds(ProbeKind::kLiveness));
    pod.run_for(10s);
  }
  return pod.skipped;
}

TEST_CASE("a probe that only reads its own pod runs once") {
  for (const std::string& probe :
       {std::string("{httpGet: {port: 80}}"), std::string("{tcpSocket: {port: 80}}"),
        std::string("{exec: {command: [cat, /tmp/up]}}"), script_probe("test -f /tmp/up && ls /data >/dev/null"),
        script_probe("curl -fs localhost | grep -c nginx"), script_probe("curl -fs 127.0.0.1:80")}) {
    CAPTURE(probe);
    CHECK(skipped_of_ten_runs(probe) >= 8);  // the first run may have to make the image's files
  }
}

TEST_CASE("a probe that changes something, or depends on more than its pod, always runs") {
  for (const char* script :
       {"date", "echo $SECONDS", "echo $RANDOM", "echo $BASHPID", "find /tmp/up -mmin -60", "sleep 0.1",
        "echo >> /tmp/up", "touch /tmp/up", "chmod 600 /tmp/up", "mkdir /tmp/d && rmdir /tmp/d", "kill -WINCH 1",
        "mv /tmp/up /tmp/a; mv /tmp/a /tmp/up", "cat /proc/1/cmdline", "curl -s web; true",
        "sleep 100 >/dev/null 2>&1 &"}) {
    CAPTURE(script);
    CHECK(skipped_of_ten_runs(script_probe(script)) == 0);
  }
}

TEST_CASE("a probe runs again when somebody outside its pod has used its disk") {
  ProbedPod pod(probed_nginx("{exec: {command: [cat, /data/up]}}", "{tcpSocket: {port: 80}}"), true);
  pod.exec("touch /data/up");
  for (int run = 0; run < 3; ++run) CHECK(pod.succeeds(ProbeKind::kLiveness));
  CHECK(pod.skipped == 2);
  pod.runtime.pod("", pod.pod).volumes.at("data")->entries().clear();
  CHECK_FALSE(pod.succeeds(ProbeKind::kLiveness));
}

TEST_CASE("among random changes, repeated probes have the results, logs, process IDs and CPU use of those that run") {
  const std::vector<std::string> probes = {
      "{httpGet: {port: 80}}",          "{httpGet: {port: 80, path: /50x.html}}",
      "{tcpSocket: {port: 80}}",        "{exec: {command: [cat, /data/up]}}",
      script_probe("rm /data/up"),      script_probe("test -x /data/up"),
      script_probe("pgrep -x sleep"),   script_probe("echo >> /data/up; [ `wc -l < /data/up` -lt 9 ]"),
      script_probe("curl -f localhost")};
  const std::vector<std::string> changes = {
      "touch /data/up",
      "rm /data/up",
      "chmod +x /data/up",
      "rm /usr/share/nginx/html/index.html",
      "echo longer than before > /usr/share/nginx/html/index.html",
      "(sleep 25; rm /data/up) >/dev/null 2>&1 &",
      "echo note > /proc/1/fd/1",
      "curl -s localhost/other",
      "sed -i 's/listen .*80;/listen 81;/' /etc/nginx/conf.d/default.conf; nginx -s reload",
      "sh -c 'echo $$'"};
  int skipped = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    const auto one_of = [&](const std::vector<std::string>& all) { return all.at(rng.below(all.size())); };
    const std::string liveness = one_of(probes);
    const api::Pod spec = probed_nginx(liveness, one_of(probes));
    ProbedPod skipping(spec, true);
    ProbedPod running(spec, false);
    for (int round = 0; round < 60; ++round) {
      if (rng.below(8) == 0) {
        const std::string change = one_of(changes);
        REQUIRE(skipping.exec(change) == running.exec(change));
      }
      REQUIRE(skipping.succeeds(ProbeKind::kLiveness) == running.succeeds(ProbeKind::kLiveness));
      if (round % 2 == 0) REQUIRE(skipping.succeeds(ProbeKind::kReadiness) == running.succeeds(ProbeKind::kReadiness));
      REQUIRE(skipping.record().inside->log.end() == running.record().inside->log.end());
      skipping.run_for(2s);
      running.run_for(2s);
    }
    CHECK(skipping.dated_log() == running.dated_log());
    CHECK(skipping.exec("sh -c 'echo $$'") == running.exec("sh -c 'echo $$'"));
    CHECK(skipping.record().inside->millicores() == running.record().inside->millicores());
    skipped += skipping.skipped;
  }
  CHECK(skipped > 1000);
}

TEST_CASE("a log drops the same old lines, whether they were repeated or appended") {
  const auto line_of = [](char letter, std::size_t bytes) {
    const auto text_at = [=](WallTime at) {
      return fmt::format("{:{}}{}\n", at.time_since_epoch() / 1s, bytes, letter);
    };
    return std::make_shared<const DatedLine>(text_at, bytes + 2, false);
  };
  const auto often = line_of('a', 5000);
  const auto seldom = line_of('b', 300);
  ContainerLog repeated(nullptr);
  ContainerLog appended(nullptr);
  for (int second = 0; second < 5000; ++second) {
    const WallTime at{std::chrono::seconds(second)};
    for (const auto& [line, period, rank] : {std::tuple(seldom, 3, 1), std::tuple(often, 1, 2)}) {
      if (second % period != 1 % period) continue;
      repeated.repeat(line, at, rank);
      appended.append(line->text_at(at), false, at);
    }
    if (second != 100 && second != 4990) continue;
    repeated.append("between\n", true, at);
    appended.append("between\n", true, at);
  }
  CHECK(repeated.end() == appended.end());
  CHECK(appended.text().size() < appended.end() / 2);
  const bool is_same = repeated.text() == appended.text();
  CHECK(is_same);
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
