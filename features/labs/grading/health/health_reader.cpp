// Lists the protected kinds, sends a SubjectAccessReview for each vital permission, and asks nodes for their kubelet.
#include "features/labs/grading/health/health_reader.hpp"

#include <fmt/format.h>

#include <set>

#include "features/labs/grading/health/health.hpp"
#include "features/labs/grading/health/liveness_probes.hpp"
#include "features/labs/grading/health/next_pods.hpp"
#include "features/labs/grading/health/side_effects.hpp"
#include "features/labs/grading/judge.hpp"
#include "libs/api/codec/json_text.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::lab {
namespace {

constexpr Duration kKubeletQuestionTimeout = 25s;

std::string review_request(const VitalPermission& permission) {
  const nlohmann::json review = {
      {"apiVersion", "authorization.k8s.io/v1"}, {"kind", "SubjectAccessReview"}, {"spec", permission.review}};
  return review.dump();
}

bool is_review_allowed(const std::string& response) {
  const auto review = nlohmann::json::parse(response, nullptr, false);
  const auto* allowed = simulator::at(review, {"status", "allowed"});
  return allowed && *allowed == true;
}

// Sends a dry run of the next pod of each running workload.
awaitable<Result<std::vector<std::string>>> read_next_pod_problems(client::ApiClient grader, const HealthCheck& check,
                                                                   const simulator::ClusterView& start,
                                                                   const simulator::ClusterView& now) {
  std::vector<std::string> problems;
  const auto workloads = running_workloads(check, start, now);
  for (const RunningWorkload& one : workloads) {
    const std::string path = fmt::format("/api/v1/namespaces/{}/pods?dryRun=All", simulator::namespace_of(one.object));
    const auto answer =
        co_await grader.raw("POST", path, "application/json", next_pod_of(one.object).dump(), client::Cause());
    if (!answer && !is_about_object(answer.error())) co_return failure(answer.error());
    std::string problem = next_pod_problem(one, start, now, answer ? "" : answer.error().message());
    if (!problem.empty()) problems.push_back(std::move(problem));
  }
  co_return problems;
}

}  // namespace

awaitable<void> record_node_health(LabCluster& cluster) {
  const auto& checks = cluster.lab().checks;
  const auto* check = checks.empty() ? nullptr : std::get_if<HealthCheck>(&checks.back().what);
  if (!check) co_return;
  const auto start = cluster.start_objects();
  if (!start) co_return;
  const CommandCall record{{"bash", "-c", script_to_record_health(*check)}, "", kKubeletQuestionTimeout};
  const auto nodes = nodes_to_ask(*check, **start, **start);
  // Without a record, only the kubelet of that node is protected.
  for (const std::string& node : nodes) std::ignore = co_await cluster.run_on_node(node, record);
}

awaitable<Result<std::string>> read_health_problem(LabCluster& cluster, client::ApiClient& client,
                                                   const HealthCheck& check, const simulator::ClusterView& start) {
  simulator::ClusterView view;
  view.time = cluster.env().clock.wall();
  std::vector<api::Resource> kinds = protected_kinds();
  kinds.push_back(api::kEndpointSlices);
  if (check.is_about_restarts) kinds.insert(kinds.end(), std::begin(kNextPodKinds), std::end(kNextPodKinds));
  if (check.is_strict) kinds.insert(kinds.end(), configuration_kinds().begin(), configuration_kinds().end());
  std::set<std::string_view> listed;
  for (const api::Resource& kind : kinds) {
    if (!listed.insert(kind.plural).second) continue;
    const auto text = co_await client.list(kind, client::ListOptions());
    if (!text) co_return failure(text.error());
    auto list = api::parse_document(*text);
    for (auto& object : list["items"]) view.put(kind.plural, std::move(object));
  }
  std::vector<std::string> locked_out;
  const auto permissions = vital_permissions(check, start);
  for (const VitalPermission& permission : permissions) {
    const auto response = co_await client.raw("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                                              "application/json", review_request(permission), client::Cause());
    if (!response) co_return failure(response.error());
    if (!is_review_allowed(*response)) locked_out.push_back(permission.component);
  }
  Result<std::vector<std::string>> others;
  const client::ApiClient grader = client.as({std::string(simulator::kGraderActor)});
  if (check.is_about_restarts) others = co_await read_next_pod_problems(grader, check, start, view);
  if (!others) co_return failure(others.error());
  const auto probes = check.is_about_restarts ? new_liveness_probes(start, view) : std::vector<NewProbe>();
  for (const NewProbe& probe : probes) {
    const CommandCall call{{"kubeloop-next-start", probe.container}, "", kKubeletQuestionTimeout};
    const auto end = co_await cluster.run_on_node(probe.node, call);
    if (end && end->exit_code == 2) others->push_back(probe.problem);
  }
  const CommandCall ask{{"bash", "-c", script_to_compare_health(check)}, "", kKubeletQuestionTimeout};
  const auto nodes = nodes_to_ask(check, start, view);
  for (const std::string& node : nodes) {
    // A node that cannot be asked is judged by its condition alone.
    const auto end = co_await cluster.run_on_node(node, ask);
    if (!end) continue;
    std::string problem = node_health_problem(cluster.lab(), node, end->out, must_node_work(check, node, start, view));
    if (!problem.empty()) others->push_back(std::move(problem));
  }
  co_return health_problem(check, start, view, locked_out, *others);
}

}  // namespace kubeloop::lab
