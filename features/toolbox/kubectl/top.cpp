// kubectl top: what nodes and pods use, by metrics.k8s.io.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/verbs.hpp"
#include "libs/api/quantity.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

struct UsageRow {
  Words names;
  std::int64_t millicores = 0, bytes = 0;

  void add(const Json& usage) {
    millicores += api::quantity_milli(text_at(usage, "cpu"));
    bytes += api::quantity_value(text_at(usage, "memory"));
  }
  std::string cpu() const { return fmt::format("{}m", millicores); }
  std::string memory() const { return fmt::format("{}Mi", bytes >> 20); }
};

Json usage_items(Invocation& run, const Words& words, const std::string& plural, const std::string& namespace_) {
  if (words.size() > 1) give_up("only one name is allowed");
  const Target target{Kind{"metrics.k8s.io", "v1beta1", plural}, namespace_, words.empty() ? "" : words[0]};
  if (!words.empty()) return Json::array({run.api.get(target.path())});
  return json_at(run.api.get(target.collection_path() + run.list_query()), "items");
}

void sort_usage(const Invocation& run, std::vector<UsageRow>& rows) {
  const std::string key = run.flags.value("sort-by");
  if (!key.empty() && key != "cpu" && key != "memory") give_up("--sort-by accepts only cpu or memory");
  if (!key.empty())
    std::ranges::stable_sort(rows, std::greater(), key == "cpu" ? &UsageRow::millicores : &UsageRow::bytes);
}

std::string usage_share(std::int64_t used, std::int64_t whole) {
  return whole > 0 ? fmt::format("{}%", used * 100 / whole) : "<unknown>";
}

}  // namespace

void show_node_usage(Invocation& run, const Words& words) {
  std::vector<UsageRow> nodes;
  for (const Json& item : usage_items(run, words, "nodes", ""))
    nodes.emplace_back(Words{text_at(item, "metadata.name")}).add(json_at(item, "usage"));
  sort_usage(run, nodes);
  std::vector<Words> rows;
  if (!run.flags.is_on("no-headers")) rows.push_back({"NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"});
  for (const auto& node : nodes) {
    UsageRow whole;
    whole.add(json_at(run.api.get("/api/v1/nodes/" + http::url_encode(node.names[0])),
                      run.flags.is_on("show-capacity") ? "status.capacity" : "status.allocatable"));
    rows.push_back({node.names[0], node.cpu(), usage_share(node.millicores, whole.millicores), node.memory(),
                    usage_share(node.bytes, whole.bytes)});
  }
  run.print_rows(rows);
}

void show_pod_usage(Invocation& run, const Words& words) {
  const bool shows_containers = run.flags.is_on("containers");
  std::vector<UsageRow> pods;
  for (const Json& item : usage_items(run, words, "pods", run.namespace_())) {
    const Words names = {text_at(item, "metadata.namespace"), text_at(item, "metadata.name")};
    if (!shows_containers) pods.emplace_back(names);
    for (const Json& container : json_at(item, "containers")) {
      if (shows_containers) pods.emplace_back(names).names.push_back(text_at(container, "name"));
      pods.back().add(json_at(container, "usage"));
    }
  }
  if (pods.empty()) return void(run.shell.fail(fmt::format("No resources found in {} namespace.", run.namespace_())));
  sort_usage(run, pods);
  std::vector<Words> rows = {{"NAMESPACE", "NAME", "CPU(cores)", "MEMORY(bytes)"}};
  if (shows_containers) rows[0].insert(rows[0].begin() + 1, "POD");
  if (run.flags.is_on("no-headers")) rows.clear();
  for (const auto& pod : pods) {
    rows.push_back(pod.names);
    rows.back().insert(rows.back().end(), {pod.cpu(), pod.memory()});
  }
  if (run.flags.is_on("sum")) {
    UsageRow total;
    for (const auto& pod : pods) {
      total.millicores += pod.millicores;
      total.bytes += pod.bytes;
    }
    for (const Words& cells : {Words{"________", "________"}, Words{total.cpu(), total.memory()}}) {
      rows.emplace_back(pods[0].names.size());
      rows.back().insert(rows.back().end(), cells.begin(), cells.end());
    }
  }
  for (Words& row : rows) {
    if (!run.namespace_().empty()) row.erase(row.begin());
  }
  run.print_rows(rows);
}

}  // namespace kubeloop::kubelet_sim::kubectl
