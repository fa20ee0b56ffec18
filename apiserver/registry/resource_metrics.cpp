// Serves metrics.k8s.io, as metrics-server does in a real cluster: the CPU and memory that nodes and pods use. The hub
// asks the kubelets only when a client asks, and only for the nodes concerned, so an idle cluster pays nothing. Samples
// never reach the store or the flow log. kubelet-sim/kubelet/metrics/usage.hpp describes their format.
#include <span>

#include "apiserver/hub/kubelet_location.hpp"
#include "apiserver/registry/read.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"
#include "libs/base/cancellable.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr Duration kSampleLifetime = std::chrono::seconds(1);
constexpr Duration kScrapeTimeout = std::chrono::seconds(3);
constexpr std::size_t kNodesPerScrape = 16;   // so that neither side holds its event loop for long
constexpr std::size_t kMetricsPerSlice = 50;  // objects decoded or made before other requests can run

// The endpoint of the nodes or pods that are measured.
Endpoint measured_endpoint(std::string_view plural) {
  return *find_endpoint(api::Schema::builtin(), "", "v1", plural);
}

// The node that has the sample of this node or pod; "" for a pod without a node.
std::string sampling_node(const Header& header) {
  return header.namespace_.empty() ? header.name : std::string(header.fields.find("spec.nodeName").value_or(""));
}

awaitable<void> expire_samples(HubPtr hub, std::vector<std::string> nodes) {
  co_await sleep_for(hub->env, kSampleLifetime);
  for (const auto& node : nodes) hub->samples.erase(node);
}

// Adds the samples of `nodes`, which one process serves at `url`. Returns false when that process does not answer.
awaitable<bool> scrape(HubPtr hub, std::string url, std::vector<std::string> nodes, UsageSamples* samples) {
  http::Request request("GET", url + "/kubeloop/v1/usage?nodes=");
  for (const auto& node : nodes) request.target += node + ",";
  auto answer = co_await with_deadline(hub->env, kScrapeTimeout, hub->options.nodes->send(std::move(request)));
  if (!answer || !*answer || (*answer)->code != 200) co_return false;
  Json all = Json::parse((*answer)->text(), nullptr, false);
  for (const auto& node : nodes) {
    if (all.contains(node)) hub->samples[node] = (*samples)[node] = std::make_shared<const Json>(std::move(all[node]));
  }
  hub->tasks.spawn("samples", expire_samples(hub, std::move(nodes)));
  co_return true;
}

// The samples for these nodes or pods: those that the hub still has, and new ones. Null for a silent node.
awaitable<UsageSamples> collect_samples(HubPtr hub, std::span<const StoredObjectPtr> objects) {
  const Endpoint nodes = measured_endpoint("nodes");
  UsageSamples samples;
  std::map<std::string, std::vector<std::vector<std::string>>> batches;  // of node names, by the kubelet's URL
  for (std::size_t i = 0; i < objects.size(); ++i) {
    if (i % kMetricsPerSlice == kMetricsPerSlice - 1) co_await yield(hub->env);
    const auto name = sampling_node(*objects[i]->header);
    if (!samples.try_emplace(name).second) continue;
    if (auto known = hub->samples.find(name); known != hub->samples.end()) {
      samples[name] = known->second;
      continue;
    }
    const auto node = hub->objects.get(nodes.key("", name));
    if (!node || !hub->options.nodes) continue;
    const auto url = kubelet_url(node->object->copy_document());
    if (!url) continue;
    auto& list = batches[*url];
    if (list.empty() || list.back().size() == kNodesPerScrape) list.emplace_back();
    list.back().push_back(name);
  }
  for (const auto& [url, list] : batches) {
    for (const auto& batch : list) {
      const bool has_answered = co_await scrape(hub, url, batch, &samples);
      if (!has_answered) break;
    }
  }
  co_return samples;
}

// The NodeMetrics or PodMetrics of an object; null when there is no sample of it.
api::ObjectPtr metrics_of(const api::KindInfo& kind, const Header& header, const UsageSamples& samples, WallTime now) {
  const auto& sample = samples.at(sampling_node(header));
  if (!sample) return nullptr;
  const Json& usage =
      kind.is_namespaced ? member(member(*sample, "pods"), header.uid.c_str()) : member(*sample, "usage");
  if (usage.empty()) return nullptr;
  Json metrics{{"apiVersion", kind.api_version()}, {"kind", kind.kind}};
  Json& metadata = metrics["metadata"] = Json{{"name", header.name}, {"creationTimestamp", api::format_time(now)}};
  if (kind.is_namespaced) metadata["namespace"] = header.namespace_;
  for (const auto& [key, value] : header.labels) metadata["labels"][std::string(key)] = value;
  for (const char* field : {"timestamp", "window"}) metrics[field] = text_at(*sample, field);
  metrics[kind.is_namespaced ? "containers" : "usage"] = usage;
  // As text, which takes a tenth of the memory.
  return api::Object::received(api::json_text(metrics));
}

awaitable<http::Response> get_metrics(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output) {
  auto object = co_await get_stored(hub, ctx, measured_endpoint(endpoint.kind->plural));
  if (!object) co_return status_response(*ctx, object.error());
  const auto samples = co_await collect_samples(hub, std::span(&*object, 1));
  const WallTime now = hub->env.clock.wall();
  if (auto metrics = metrics_of(*endpoint.kind, *(*object)->header, samples, now)) {
    co_return object_response(*ctx, endpoint, output, 200, metrics, now);
  }
  const auto name = endpoint.kind->is_namespaced ? ctx->info.namespace_ + "/" + ctx->info.name : ctx->info.name;
  co_return status_response(*ctx, api::not_found(endpoint.kind->singular + "." + endpoint.kind->group, name));
}

// Like metrics-server, it knows neither revisions nor pages.
awaitable<http::Response> list_metrics(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output) {
  const Endpoint measured = measured_endpoint(endpoint.kind->plural);
  auto asked = read_list_options(*ctx, measured);
  if (!asked) co_return status_response(*ctx, asked.error());
  ListOptions selectors;
  selectors.labels = asked->labels;
  selectors.fields = asked->fields;
  const auto selected = co_await take_page(hub, measured, ctx->info.namespace_, selectors);
  if (!selected) co_return status_response(*ctx, selected.error());
  const auto samples = co_await collect_samples(hub, selected->objects);
  auto page = std::make_shared<Page>();
  for (std::size_t i = 0; i < selected->objects.size(); ++i) {
    if (i % kMetricsPerSlice == kMetricsPerSlice - 1) co_await yield(hub->env);
    auto item = std::make_shared<StoredObject>();
    item->object = metrics_of(*endpoint.kind, *selected->objects[i]->header, samples, hub->env.clock.wall());
    if (item->object) page->objects.push_back(std::move(item));
  }
  co_return co_await page_response(hub, ctx, endpoint, output, page);
}

}  // namespace

awaitable<http::Response> resource_metrics(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (ctx->info.verb == "get") co_return co_await get_metrics(hub, ctx, endpoint, *output);
  co_return co_await list_metrics(hub, ctx, endpoint, *output);
}

}  // namespace kubeloop::apiserver
