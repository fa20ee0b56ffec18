// Lists the protected kinds, sends a SubjectAccessReview for each vital permission, and asks nodes for their kubelet.
#include "lab-runner/health_reader.hpp"

#include "lab-runner/health.hpp"

namespace kubeloop::lab {
namespace {

constexpr Duration kKubeletQuestionTimeout = 5s;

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

}  // namespace

awaitable<void> record_node_health(LabCluster& cluster) {
  const auto& checks = cluster.lab().checks;
  const auto* check = checks.empty() ? nullptr : std::get_if<HealthCheck>(&checks.back().what);
  if (!check) co_return;
  const auto start = cluster.start_objects();
  if (!start) co_return;
  const CommandCall record{{"bash", "-c", script_to_record_health()}, "", kKubeletQuestionTimeout};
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
  for (const api::Resource& kind : kinds) {
    const auto text = co_await client.list(kind, client::ListOptions());
    if (!text) co_return failure(text.error());
    auto list = nlohmann::json::parse(*text);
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
  std::vector<std::string> on_nodes;
  const CommandCall ask{{"bash", "-c", script_to_compare_health()}, "", kKubeletQuestionTimeout};
  const auto nodes = nodes_to_ask(check, start, view);
  for (const std::string& node : nodes) {
    // A node that cannot be asked is judged by its condition alone.
    const auto end = co_await cluster.run_on_node(node, ask);
    std::string problem = end ? node_health_problem(cluster.lab(), node, end->out) : "";
    if (!problem.empty()) on_nodes.push_back(std::move(problem));
  }
  co_return health_problem(check, start, view, locked_out, on_nodes);
}

}  // namespace kubeloop::lab
