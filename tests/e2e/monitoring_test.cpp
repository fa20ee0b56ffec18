// Tests the metrics of the four programs and the pages of a kubelet in a running cluster. With Prometheus' promtool on
// the PATH, that checks them too.
#include <doctest/doctest.h>

#include <regex>
#include <set>
#include <sstream>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

// Each sample follows the HELP and TYPE of its metric, and no metric is there twice.
std::string first_wrong_metrics_line(const std::string& text) {
  static const std::regex kRest(R"((_bucket|_sum|_count)?(\{(,?\w+="[^"]*")+\})? [-+.e0-9]+)");
  std::set<std::string> seen;
  std::string name;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("# HELP ")) {
      name = line.substr(7, line.find(' ', 7) - 7);
      if (!seen.insert(name).second || !std::getline(lines, line) || !line.starts_with("# TYPE " + name)) return line;
    } else if (name.empty() || !line.starts_with(name) || !std::regex_match(line.substr(name.size()), kRest)) {
      return line;
    }
  }
  return "";
}

TEST_CASE("all programs and each kubelet export well-formed metrics under Kubernetes' names") {
  RunningCluster cluster({"--nodes", "2"});
  REQUIRE(cluster.up.code == 0);
  const auto record = cluster.home.record();
  const auto pki = cluster.home.file("state/kubeloop/pki/");
  const auto hub = "https://127.0.0.1:" + record["port"].dump();
  const auto node = hub + "/api/v1/nodes/node-2/proxy/";
  const auto daemon = [&](const char* name) {
    return "127.0.0.1:" + record["daemons"][name]["port"].dump() + "/metrics";
  };
  const auto read = [&](const std::string& url) {
    return run_command({"curl", "-sk", "--cert", pki + "admin.crt", "--key", pki + "admin.key", url}).out;
  };
  const std::vector<std::vector<std::string>> pages{
      {hub + "/metrics", "apiserver_request_duration_seconds_bucket{",
       "apiserver_flowcontrol_dispatched_requests_total{", "etcd_request_duration_seconds_count{",
       "process_resident_memory_bytes ", "kubernetes_build_info{"},
      {daemon("scheduler"), "scheduler_pending_pods{", "rest_client_requests_total{", "process_cpu_seconds_total "},
      {daemon("controller-manager"), "workqueue_queue_duration_seconds_bucket{", "leader_election_master_status{"},
      {daemon("kubelet-sim"), "kubeloop_kubelet_running_nodes 2\n", "process_start_time_seconds "},
      {node + "metrics", "kubelet_node_name{node=\"node-2\"} 1\n", "kubelet_running_pods 0\n"},
      {node + "metrics/resource", "node_memory_working_set_bytes 419430400\n"},
      {node + "metrics/cadvisor", "machine_cpu_cores 4\n"}};
  const bool has_promtool = run_command({"sh", "-c", "command -v promtool"}).code == 0;
  for (const auto& page : pages) {
    const std::string text = read(page[0]);
    CHECK(first_wrong_metrics_line(text) == "");
    for (std::size_t i = 1; i < page.size(); ++i) CHECK_MESSAGE(text.contains("\n" + page[i]), page[i]);
    if (!has_promtool) continue;
    write_text(cluster.home.file("page"), text);
    const auto checked = run_command({"sh", "-c", "promtool check metrics < \"$0\"", cluster.home.file("page")});
    CHECK_MESSAGE(checked.code == 0, checked.err);
  }
  CHECK(read(node + "healthz") == "ok");
  CHECK(nlohmann::json::parse(read(node + "stats/summary"))["node"]["nodeName"] == "node-2");
  CHECK(nlohmann::json::parse(read(node + "configz"))["kubeletconfig"]["maxPods"] == 110);
}

}  // namespace
}  // namespace kubeloop::tests
