// For tests: starts the containers of one pod on the simulated runtime, in virtual time and without a kubelet.
#pragma once
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "clusters/sim_loop.hpp"
#include "kubelet-sim/kubelet/requests/session.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/runtime/runtime.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::kubelet_sim {

// A pod with these containers, written as in a manifest. They get the names c0, c1, ...; `more` is the rest of the
// spec.
inline api::Pod pod_of(const std::string& containers, const std::string& more = "") {
  auto documents = api::parse_yaml("{spec: {containers: [" + containers + "], " + more + "}}", "pod");
  REQUIRE_MESSAGE(documents.has_value(), containers);
  nlohmann::json pod = documents->front().value;
  int number = 0;
  for (auto& container : pod["spec"]["containers"]) container["name"] = fmt::format("c{}", number++);
  pod["metadata"] = {{"name", "pod-0"}, {"namespace", "default"}, {"uid", "uid-0"}};
  auto view = api::decode_view<api::Pod>(pod.dump());
  REQUIRE_MESSAGE(view.has_value(), containers);
  return *view;
}

// A pod that runs the script in the empty folder /work.
inline api::Pod pod_with_script(const std::string& script, const std::string& image = "busybox",
                                const std::string& shell = "sh") {
  api::Pod pod = pod_of("{workingDir: /work}");
  auto& container = pod.spec.containers[0];
  container.image = image;
  container.command = {shell, "-c", ""};
  for (char c : script) container.command[2].append(c == '$' ? 2 : 1, c);  // the kubelet reads "$$" as "$"
  return pod;
}

// All containers start at time 0. Its functions are about the last one.
struct PodBench {
  explicit PodBench(api::Pod spec) : pod(std::move(spec)), runtime(loop, kAllPrograms, Rng(1), immediate()) {
    runtime.add_node("", "172.18.0.1");
    runtime.set_pod_cidr("", "10.128.1.0/24");
    apply(CreateSandbox());
    for (const auto& container : pod.spec.containers) apply(StartContainer{container.name, 0, container.resources});
    run_for(Duration(0));
  }
  static Timings immediate() {
    Timings timings;
    timings.container_start = Duration(0);
    return timings;
  }

  void apply(const RuntimeOp& op) { runtime.apply("", pod, op, loop.now(), loop.wall()); }
  PodBench& run_for(Duration time) { return loop.run_until(loop.now() + time), *this; }
  const std::string& name() const { return pod.spec.containers.back().name; }
  const ContainerRecord& record() { return *runtime.pod("", pod).latest(name()); }
  std::string log() { return record().inside->log.text(); }
  // What it has printed to one of its two streams.
  std::string printed(bool is_error = false) {
    std::string text;
    for (std::size_t at = 0; auto piece = record().inside->log.next(at);)
      text += piece->is_error == is_error ? piece->text : "";
    return text;
  }
  // "runs", "oom" or "exit 3 after 5s".
  std::string fate() {
    if (!record().has_exited(loop.now())) return "runs";
    if (record().reason == "OOMKilled") return "oom";
    const auto lived = std::chrono::round<std::chrono::seconds>(record().exits_at - record().started_at);
    return fmt::format("exit {} after {}", record().exit_code, format_go_duration(lived));
  }
  std::unique_ptr<UserSession> session(const Words& line, bool has_input = false, bool has_terminal = false) {
    return UserSession::exec(record().inside, line, {has_input, true, true, has_terminal});
  }
  // What the session prints, to both streams, within that time.
  std::string output_of(UserSession& user, Duration time = 1s) {
    run_for(time);
    const auto output = user.take_output();
    return output.printed + output.errors;
  }
  std::string exec(const std::string& script) { return output_of(*session({"sh", "-c", script})); }

  api::Pod pod;
  simulator::SimLoop loop;
  Runtime runtime;
};

}  // namespace kubeloop::kubelet_sim
