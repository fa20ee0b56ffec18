// Runs the workload files of Kubernetes' benchmark scheduler_perf (test/integration/scheduler_perf) as they are. Each
// workload becomes a scenario, and each of its operations a step. As in that benchmark, the cluster has only the API
// server and the scheduler, and for devices the claim controller.
#pragma once
#include <memory>

#include "libs/client/api_client.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

class Source;

// A manifest, which may contain actions of Go's templates: {{ .Index }}, {{ Mod .Index 12 }}.
struct PerfTemplate {
  std::string path, text;
  nlohmann::json constant;  // the object, if the text has no actions
};

// One operation, with the parameters of its workload filled in. Each opcode uses only some of the members.
struct PerfOperation {
  std::string opcode;
  std::size_t position = 0;  // in its workload
  std::int64_t count = 0;
  std::vector<std::string> namespaces;
  std::vector<PerfTemplate> templates;  // createPods: the pod, then perhaps its volume and its claim
  api::StringMap selector;
  Duration duration{}, interval{};
  std::string subresource;
  std::string driver, node_pattern;  // createResourceDriver, whose `count` is that of the devices on a node
  nlohmann::json node_strategies;
  bool waits = true, collects_metrics = false, is_steady = false, recreates = false, wants_attempt_only = false;
  double threshold = 0;  // the least number of pods per second
};

inline bool is_perf_workload(const Scenario& scenario) {
  return !scenario.steps.empty() && std::holds_alternative<PerfStep>(scenario.steps[0].action);
}

// --- parse_workloads.cpp

bool is_workload_file(const nlohmann::json& document);
// The workloads that the settings `test` and `workload` select. Errors are reported to `source`.
std::vector<Scenario> parse_workloads(Source& source, const Settings& settings);

// --- workload_objects.cpp. Pure.

Result<nlohmann::json> render_template(const PerfTemplate& source, std::int64_t index, std::int64_t count);
// What the operation writes in its round `index`, in order.
Result<std::vector<nlohmann::json>> objects_of_round(const PerfOperation& operation, const std::string& namespace_,
                                                     std::int64_t index);

// --- device_operations.cpp

// createResourceDriver and allocResourceClaims.
awaitable<Result<void>> create_resource_driver(client::ApiClient client, const PerfOperation* operation);
awaitable<Result<void>> allocate_resource_claims(client::ApiClient client, const PerfOperation* operation);

// --- run_workload.cpp

// Runs the operations of one workload, and owns those that go on in the background.
class WorkloadRunner {
 public:
  // Throughput is measured only in real time.
  WorkloadRunner(const Env& env, client::ApiClient client, bool is_real_time);
  ~WorkloadRunner();

  // Returns what was measured, or "". 504 when pods are not scheduled, or more slowly than the threshold allows.
  // `operation` must outlive the runner.
  awaitable<Result<std::string>> run(const PerfOperation& operation);
  // Must be called before this is destroyed.
  awaitable<void> stop();

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace kubeloop::simulator
