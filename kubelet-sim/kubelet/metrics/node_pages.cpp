// Writes a node's sample as the kubelet's metrics and its summary, and its timings as a KubeletConfiguration.
#include "kubelet-sim/kubelet/metrics/node_pages.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet/metrics/kubelet_defaults.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/time.hpp"
#include "libs/base/metrics.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {
namespace node_metrics {

using metrics::Definition;
using enum metrics::Type;
constexpr const char* kCpuHelp = "CPU time used.";
constexpr const char* kMemoryHelp = "Memory in use.";
constexpr Definition kNodeNameInfo{kGauge, "kubelet_node_name", "node", "Always 1. The label is the node's name."};
constexpr Definition kPods{kGauge, "kubelet_running_pods", "", "Pods with a running container."};
constexpr Definition kContainers{kGauge, "kubelet_running_containers", "container_state", "Containers by state."};
constexpr Definition kActivePods{kGauge, "kubelet_active_pods", "static", "Pods that the runtime knows."};
constexpr Definition kNodeCpu{kCounter, "node_cpu_usage_seconds_total", "", kCpuHelp};
constexpr Definition kNodeMemory{kGauge, "node_memory_working_set_bytes", "", kMemoryHelp};
constexpr Definition kPodCpu{kCounter, "pod_cpu_usage_seconds_total", "namespace,pod", kCpuHelp};
constexpr Definition kPodMemory{kGauge, "pod_memory_working_set_bytes", "namespace,pod", kMemoryHelp};
constexpr std::string_view kContainer = "container,namespace,pod";
constexpr Definition kCpu{kCounter, "container_cpu_usage_seconds_total", kContainer, kCpuHelp};
constexpr Definition kMemory{kGauge, "container_memory_working_set_bytes", kContainer, kMemoryHelp};
constexpr Definition kStart{kGauge, "container_start_time_seconds", kContainer, "When it began, as Unix time."};
constexpr std::string_view kCgroup = "container,id,image,namespace,pod";
constexpr Definition kCgroupCpu{kCounter, "container_cpu_usage_seconds_total", kCgroup, kCpuHelp};
constexpr Definition kCgroupMemory[] = {{kGauge, "container_memory_working_set_bytes", kCgroup, kMemoryHelp},
                                        {kGauge, "container_memory_usage_bytes", kCgroup, kMemoryHelp},
                                        {kGauge, "container_memory_rss", kCgroup, kMemoryHelp}};
constexpr Definition kCores{kGauge, "machine_cpu_cores", "", "The node's CPUs."};
constexpr Definition kMachineMemory{kGauge, "machine_memory_bytes", "", "The node's memory."};

}  // namespace node_metrics

std::string capacity_text(const NodeProfile& node, std::string_view resource) {
  for (const auto& [name, text] : node.capacity) {
    if (name == resource) return text;
  }
  return "0";
}

WallTime date_of_instant(const KubeletSim& sim, Instant at) {
  return sim.env().clock.wall() - (sim.env().clock.now() - at);
}

nlohmann::json kubelet_configuration(const KubeletSim& sim, const NodeProfile& node) {
  const Timings& timings = sim.runtime().timings();
  auto config = nlohmann::json::parse(kKubeletDefaults);
  if (api::FeatureGates(node.release()).is_on("KubeletConfigurationFields")) {
    config.update({{"apiVersion", "kubelet.config.k8s.io/v1beta1"},
                   {"kind", "KubeletConfiguration"},
                   {"memoryReservationPolicy", "None"}});
  }
  config["maxPods"] = api::quantity_value(capacity_text(node, "pods"));
  config["syncFrequency"] = format_go_duration(timings.resync);
  config["nodeStatusUpdateFrequency"] = format_go_duration(timings.node_status_update);
  config["nodeStatusReportFrequency"] = format_go_duration(timings.node_status_report);
  config["nodeLeaseDurationSeconds"] = timings.lease_duration / 1s;
  config["evictionPressureTransitionPeriod"] = format_go_duration(timings.pressure_transition);
  config["crashLoopBackOff"]["maxContainerRestartPeriod"] = format_go_duration(timings.backoff_last);
  const auto own = nlohmann::json::parse(
      node.server_configuration.empty() ? kKubeletFileOfNewNode : std::string_view(node.server_configuration));
  if (own.contains("evictionHard") && !own.value("mergeDefaultEvictionSettings", false)) config.erase("evictionHard");
  config.merge_patch(own);
  return config;
}

// A setting that is not simulated leaves its gate as it is.
std::string kubelet_gate_metrics(const KubeletSim& sim, const NodeProfile& node) {
  const auto gates = kubelet_configuration(sim, node).value("featureGates", nlohmann::json::object());
  std::string settings;
  for (const auto& gate : gates.items()) {
    const std::string setting = gate.key() + "=" + gate.value().dump();
    if (api::FeatureGates::parse(setting, node.release())) settings += setting + ",";
  }
  return api::FeatureGates::parse(settings, node.release()).value().metrics();
}

std::string kubelet_page(const KubeletSim& sim, const NodeProfile& node, const NodeSample& sample) {
  metrics::Registry out;
  std::set<std::string> running;
  for (const auto& container : sample.containers) running.insert(container.pod->metadata.uid);
  out.series(node_metrics::kNodeNameInfo, {node.name}).set(1);
  out.series(node_metrics::kPods).set(running.size());
  out.series(node_metrics::kContainers, {"running"}).set(sample.containers.size());
  out.series(node_metrics::kActivePods, {""}).set(sim.runtime().pods_on(node.name).size());
  return out.text() + kubelet_gate_metrics(sim, node) + metrics::process_text(sim.env().release);
}

std::string resource_page(const KubeletSim& sim, const NodeProfile&, const NodeSample& sample) {
  metrics::Registry out;
  out.series(node_metrics::kNodeCpu).set(sample.cpu_seconds);
  out.series(node_metrics::kNodeMemory).set(sample.usage.bytes);
  for (const auto& container : sample.containers) {
    const auto& pod = container.pod->metadata;
    const auto bytes = static_cast<double>(container.usage.bytes);
    const metrics::LabelValues labels = {container.name, pod.namespace_, pod.name};
    out.series(node_metrics::kCpu, labels).set(container.cpu_seconds);
    out.series(node_metrics::kMemory, labels).set(bytes);
    out.series(node_metrics::kStart, labels).set(date_of_instant(sim, container.started_at).time_since_epoch() / 1s);
    out.series(node_metrics::kPodCpu, {pod.namespace_, pod.name}).add(container.cpu_seconds);
    out.series(node_metrics::kPodMemory, {pod.namespace_, pod.name}).add(bytes);
  }
  return out.text();
}

std::string cadvisor_page(const KubeletSim&, const NodeProfile& node, const NodeSample& sample) {
  metrics::Registry out;
  const auto add_cgroup = [&out](metrics::LabelValues labels, double cpu_seconds, std::int64_t bytes) {
    out.series(node_metrics::kCgroupCpu, labels).set(cpu_seconds);
    for (const auto& metric : node_metrics::kCgroupMemory) out.series(metric, labels).set(bytes);
  };
  out.series(node_metrics::kCores).set(api::quantity_value(capacity_text(node, "cpu")));
  out.series(node_metrics::kMachineMemory).set(api::quantity_value(capacity_text(node, "memory")));
  add_cgroup({"", "/", "", "", ""}, sample.cpu_seconds, sample.usage.bytes);
  for (const auto& container : sample.containers) {
    const auto& pod = container.pod->metadata;
    const std::string id = fmt::format("/kubepods/pod{}/{}", pod.uid, container.name);
    add_cgroup({container.name, id, find_container(*container.pod, container.name)->image, pod.namespace_, pod.name},
               container.cpu_seconds, container.usage.bytes);
  }
  return out.text();
}

void add_stats(nlohmann::json& to, const ResourceUsage& usage, double cpu_seconds, const std::string& time) {
  const auto add = [&](const char* part, const char* name, std::int64_t amount) {
    to[part]["time"] = time;
    to[part][name] = to[part].value(name, std::int64_t{0}) + amount;
  };
  add("cpu", "usageNanoCores", usage.millicores * 1'000'000);
  add("cpu", "usageCoreNanoSeconds", static_cast<std::int64_t>(cpu_seconds * 1e9));
  for (const char* name : {"usageBytes", "workingSetBytes", "rssBytes"}) add("memory", name, usage.bytes);
}

std::string summary_page(const KubeletSim& sim, const NodeProfile& node, const NodeSample& sample) {
  const std::string now = api::format_time(sim.env().clock.wall());
  nlohmann::json summary;
  summary["node"]["nodeName"] = node.name;
  summary["node"]["startTime"] = api::format_time(date_of_instant(sim, Instant()));
  add_stats(summary["node"], sample.usage, sample.cpu_seconds, now);
  summary["node"]["memory"]["availableBytes"] = api::quantity_value(capacity_text(node, "memory")) - sample.usage.bytes;
  auto& pods = summary["pods"] = nlohmann::json::array();
  for (const auto& container : sample.containers) {
    const auto& meta = container.pod->metadata;
    nlohmann::json stats{{"name", container.name}};
    stats["startTime"] = api::format_time(date_of_instant(sim, container.started_at));
    if (pods.empty() || pods.back()["podRef"]["uid"] != meta.uid) {
      pods.push_back(nlohmann::json::object());
      pods.back()["podRef"] = {{"name", meta.name}, {"namespace", meta.namespace_}, {"uid", meta.uid}};
      pods.back()["startTime"] = stats["startTime"];
    }
    add_stats(stats, container.usage, container.cpu_seconds, now);
    add_stats(pods.back(), container.usage, container.cpu_seconds, now);
    pods.back()["containers"].push_back(std::move(stats));
  }
  return summary.dump(1) + "\n";
}

std::string configuration_page(const KubeletSim& sim, const NodeProfile& node, const NodeSample&) {
  nlohmann::json page;
  page["kubeletconfig"] = kubelet_configuration(sim, node);
  return page.dump();
}

// Only what tells the pods apart, and how far they are.
std::string pods_page(const KubeletSim& sim, const NodeProfile& node, const NodeSample& /*sample*/) {
  nlohmann::json list{{"kind", "PodList"}, {"apiVersion", "v1"}, {"items", nlohmann::json::array()}};
  for (const auto& identity : sim.runtime().pods_on(node.name)) {
    const PodRuntime& running = *sim.runtime().find(node.name, identity);
    const auto pod = sim.find_pod(running.namespace_ + "/" + running.name);
    if (!pod || identity_of(*pod) != identity) continue;
    auto& item = list["items"].emplace_back();
    const auto& meta = pod->metadata;
    item["metadata"] = {
        {"name", meta.name}, {"namespace", meta.namespace_}, {"uid", meta.uid}, {"labels", meta.labels}};
    if (!meta.deletionTimestamp.empty()) item["metadata"]["deletionTimestamp"] = meta.deletionTimestamp;
    for (const auto& one : pod->spec.containers)
      item["spec"]["containers"].push_back({{"name", one.name}, {"image", one.image}});
    item["status"] = {{"phase", pod->status.phase}, {"podIP", pod->status.podIP}};
  }
  return list.dump();
}

std::string health_page(const KubeletSim&, const NodeProfile&, const NodeSample&) {
  return "ok";
}

struct NodePage {
  std::string_view path;
  const char* content_type;
  std::string (*write)(const KubeletSim&, const NodeProfile&, const NodeSample&);
};
constexpr NodePage kNodePages[] = {
    {"/metrics", metrics::kContentType, kubelet_page},
    {"/metrics/resource", metrics::kContentType, resource_page},
    {"/metrics/cadvisor", metrics::kContentType, cadvisor_page},
    {"/stats/summary", "application/json", summary_page},
    {"/configz", "application/json", configuration_page},
    {"/pods", "application/json", pods_page},
    {"/healthz", "text/plain; charset=utf-8", health_page},
};
// A real kubelet also has these, and the paths below them.
constexpr std::string_view kUnsimulatedNodePages[] = {"/checkpoint", "/debug", "/logs", "/metrics/probes",
                                                      "/metrics/slis"};

}  // namespace

std::string kubelets_page(std::size_t nodes, std::size_t pods, std::uint64_t started) {
  static constexpr metrics::Definition kNodes{metrics::Type::kGauge, "kubeloop_kubelet_running_nodes", "",
                                              "Simulated nodes whose kubelet runs."};
  static constexpr metrics::Definition kWorkers{metrics::Type::kGauge, "kubeloop_kubelet_pods", "",
                                                "Pods that have a worker."};
  static constexpr metrics::Definition kStarted{metrics::Type::kCounter, "kubeloop_kubelet_containers_started_total",
                                                "", "Containers started since the process began."};
  metrics::Registry out;
  out.series(kNodes).set(nodes);
  out.series(kWorkers).set(pods);
  out.series(kStarted).set(started);
  return out.text();
}

void NodePages::add_cpu_times(const std::string& node, NodeSample& sample) {
  const Instant now = sim_.env().clock.now();
  auto& times = cpu_times_[node];
  const auto before = std::exchange(times, {});
  const auto grow = [&](const std::string& key, Instant started_at, const ResourceUsage& usage) {
    const auto known = before.find(key);
    const CpuTime last = known == before.end() ? CpuTime{started_at, 0} : known->second;
    const double used = metrics::seconds(now - last.at) * static_cast<double>(usage.millicores) / 1000;
    times[key] = {now, last.seconds + std::max(used, 0.0)};
    return times[key].seconds;
  };
  sample.cpu_seconds = grow("", Instant(), sample.usage);
  for (auto& container : sample.containers) {
    const auto key = fmt::format("{}/{}/{}", container.pod->metadata.uid, container.name,
                                 container.started_at.time_since_epoch().count());
    container.cpu_seconds = grow(key, container.started_at, container.usage);
  }
}

std::optional<http::Response> NodePages::serve(const http::Request& request) {
  const std::string name(request.headers.get("Kubeloop-Node"));
  if (name.empty()) return std::nullopt;
  const auto url = http::parse_url(request.target);
  const auto* page = std::ranges::find(kNodePages, std::string_view(url.path), &NodePage::path);
  if (std::ranges::any_of(kUnsimulatedNodePages, [&](std::string_view path) { return is_within(url.path, path); }))
    return http::status_response(501, "", "kubeloop: this path of the kubelet is not simulated");
  if (page == std::end(kNodePages)) return std::nullopt;
  if (!sim_.is_node_running(name)) {
    return http::status_response(503, "ServiceUnavailable", "error trying to reach service: the kubelet is stopped");
  }
  if (request.method != "GET" && request.method != "HEAD") {
    return http::status_response(405, "MethodNotAllowed", "only GET is answered here");
  }
  const NodeProfile& node = *sim_.find_node(name);
  NodeSample sample = sample_usage(sim_, node);
  add_cpu_times(name, sample);
  return http::Response(200, page->content_type, page->write(sim_, node, sample));
}

}  // namespace kubeloop::kubelet_sim
