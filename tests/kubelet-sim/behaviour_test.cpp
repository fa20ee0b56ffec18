// Tests how simulated containers behave, given their image names and annotations. Also tests durations as Go writes
// them, variables in commands, and that a node pulls one image at a time.
#include <doctest/doctest.h>

#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/runtime/behaviour.hpp"
#include "kubelet-sim/runtime/runtime.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

Behaviour behaviour(const std::string& image, std::vector<std::string> command = {}, api::StringMap annotations = {}) {
  api::Pod pod;
  pod.metadata.annotations = std::move(annotations);
  api::Container container;
  container.name = "c";
  container.image = image;
  container.command = std::move(command);
  return behaviour_of(pod, container);
}

}  // namespace

TEST_CASE("image names are normalized, and invalid ones are refused") {
  CHECK(normalized_image("nginx") == "docker.io/library/nginx:latest");
  CHECK(normalized_image("nginx:1.29") == "docker.io/library/nginx:1.29");
  CHECK(normalized_image("bitnami/redis") == "docker.io/bitnami/redis:latest");
  CHECK(normalized_image("quay.io/a/b:v1") == "quay.io/a/b:v1");
  CHECK(normalized_image("localhost:5000/a") == "localhost:5000/a:latest");
  CHECK(normalized_image("a@sha256:12") == "docker.io/library/a@sha256:12");
  CHECK(short_image_name("localhost:5000/x/nginx:1") == "nginx");
  CHECK(image_digest("nginx") == image_digest("docker.io/library/nginx:latest"));
  CHECK(image_digest("nginx").size() == std::string("docker.io/library/nginx@sha256:").size() + 64);
  CHECK(image_name_error("nginx") == "");
  CHECK(image_name_error("NGINX") == "invalid reference format: repository name (library/NGINX) must be lowercase");
}

TEST_CASE("images that cannot be pulled") {
  CHECK(behaviour("nginx").pulls[0].error == PullError::kNone);
  CHECK(behaviour("nosuch").pulls[0].error == PullError::kDenied);
  CHECK(behaviour("quay.io/team/missing-thing:1").pulls[0].error == PullError::kDenied);
  CHECK(behaviour("nginx:missing").pulls[0].error == PullError::kNotFound);
  CHECK(pull_error_text(PullError::kDenied, "nosuch") ==
        "failed to pull and unpack image \"docker.io/library/nosuch:latest\": failed to "
        "resolve reference \"docker.io/library/nosuch:latest\": pull access denied, repository does not exist or may "
        "require authorization: server message: insufficient_scope: authorization failed");
}

TEST_CASE("annotations override how containers behave, for all containers of the pod or for one") {
  auto runs = behaviour("nginx", {}, {{"kubeloop.dev/run", "5s exit 1 x2, 1m oom, forever"}});
  CHECK(entry_for(runs.runs, 0).exit_code == 1);
  CHECK(entry_for(runs.runs, 1).exit_after == Duration(5s));
  CHECK(entry_for(runs.runs, 2).is_oom);
  CHECK(entry_for(runs.runs, 2).exit_code == 137);
  CHECK_FALSE(entry_for(runs.runs, 3).exit_after);
  CHECK_FALSE(entry_for(runs.runs, 99).exit_after);
  CHECK(behaviour("nginx", {}, {{"kubeloop.dev/pull", "7s"}}).pulls[0].latency == Duration(7s));
  CHECK(behaviour("nginx", {}, {{"kubeloop.dev/pull", "timeout"}}).pulls[0].error == PullError::kTimeout);
  CHECK(behaviour("nosuch", {}, {{"kubeloop.dev/pull", "1s"}}).pulls[0].error == PullError::kNone);
  CHECK(behaviour("nginx", {}, {{"kubeloop.dev/stop", "ignore"}}).stop->ignores_sigterm);
  CHECK(behaviour("nginx", {}, {{"kubeloop.dev/stop", "2s exit 3"}}).stop->exit_code == 3);
  CHECK(entry_for(behaviour("nginx", {}, {{"kubeloop.dev/run", "9s"}, {"kubeloop.dev/run.c", "3s"}}).runs, 0)
            .exit_after == Duration(3s));
  CHECK_FALSE(entry_for(behaviour("nginx", {}, {{"kubeloop.dev/run", "soon"}}).runs, 0).exit_after);
  auto probe = *behaviour("nginx", {}, {{"kubeloop.dev/readiness", "fail 10s-20s, 60s-"}}).readiness;
  CHECK(probe.reply_at(9s).kind == ProbeReply::Kind::kOk);
  CHECK(probe.reply_at(10s).kind != ProbeReply::Kind::kOk);
  CHECK(probe.reply_at(20s).kind == ProbeReply::Kind::kOk);
  CHECK(probe.reply_at(1h).kind != ProbeReply::Kind::kOk);
}

TEST_CASE("durations are formatted and parsed as in Go") {
  CHECK(format_go_duration(2345ms) == "2.345s");
  CHECK(format_go_duration(2100ms) == "2.1s");
  CHECK(format_go_duration(512ms) == "512ms");
  CHECK(format_go_duration(5min) == "5m0s");
  CHECK(format_go_duration(90s + 500ms) == "1m30.5s");
  CHECK(format_go_duration(Duration(0)) == "0s");
  CHECK(parse_go_duration("1m30s") == Duration(90s));
  CHECK(parse_go_duration("1.5h") == Duration(90min));
  CHECK_FALSE(parse_go_duration("10"));
  CHECK_FALSE(parse_go_duration("s"));
  CHECK_FALSE(parse_go_duration(""));
  CHECK_FALSE(parse_go_duration("99999999h"));
}

TEST_CASE("a node pulls one image at a time, and does not download an image twice") {
  Timings timings;
  timings.cost_jitter_percent = 0;
  simulator::SimLoop loop;
  Runtime runtime(loop, kAllPrograms, Rng(1), timings);
  runtime.add_node("n", "172.18.0.1");
  api::Pod a, b;
  a.metadata.uid = "a";
  b.metadata.uid = "b";
  api::Container container;
  container.name = "c";
  container.image = "nginx:1.29";
  a.spec.containers.push_back(container);
  b.spec.containers.push_back(container);
  PullImage op;
  op.container = "c";
  runtime.apply("n", a, op, Instant{}, WallTime{});
  CHECK(runtime.find("n", "a")->pull->done_at == Instant(2100ms));
  CHECK_FALSE(runtime.has_image("n", "nginx:1.29", Instant(2s)));
  runtime.apply("n", b, op, Instant(1s), WallTime{});
  const auto& second = *runtime.find("n", "b")->pull;
  CHECK(second.took == Duration(400ms));
  CHECK(second.with_waiting == Duration(1500ms));
  CHECK(runtime.has_image("n", "nginx:1.29", Instant(2100ms)));
}

TEST_CASE("variables of the kubelet in commands may contain earlier ones") {
  api::Pod pod = pod_of("{image: busybox}");
  api::Container& container = pod.spec.containers[0];
  container.command = {"sh", "-c", "exit $(CODE)"};
  for (auto [name, value] : {std::pair("ONE", "1"), std::pair("CODE", "$(ONE)$(ONE)")}) {
    api::EnvVar variable;
    variable.name = name;
    variable.value = value;
    container.env.push_back(variable);
  }
  CHECK(PodBench(pod).run_for(1s).fate() == "exit 11 after 0s");
  container.env.clear();
  for (int i = 0; i < 60; ++i) {
    api::EnvVar variable;
    variable.name = "A" + std::to_string(i);
    variable.value = i == 0 ? "text" : "$(A" + std::to_string(i - 1) + ")$(A" + std::to_string(i - 1) + ")";
    container.env.push_back(variable);
  }
  container.command = {"echo", "$(A59)"};
  CHECK(PodBench(pod).run_for(1s).fate() == "exit 128 after 0s");  // argument list too long
}

}  // namespace kubeloop::kubelet_sim
