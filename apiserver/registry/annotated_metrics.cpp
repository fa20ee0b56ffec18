// Serves custom.metrics.k8s.io and external.metrics.k8s.io, as a metrics adapter does in a real cluster. Simulated
// applications export no metrics, so users write them as annotations: `metrics.kubeloop.dev/queue_length: "30"` is a
// custom metric of the object that has it, and on a ConfigMap also an external metric with the ConfigMap's labels.
#include <fmt/format.h>

#include "apiserver/registry/read.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kAnnotatedPerSlice = 50;  // objects decoded before other requests can run

struct AskedMetric {
  std::string namespace_;
  std::string resource;  // "pods", "ingresses.networking.k8s.io"; "" for an unknown path
  std::string object;    // "*" = all that the labelSelector selects
  std::string name;
  bool is_external = false;
};

AskedMetric asked_metric(const RequestContext& ctx) {
  const auto& parts = ctx.url.segments;  // apis, group, version, namespaces, the namespace, ...
  if (ctx.request.method != "GET" || parts.size() < 6 || parts[3] != "namespaces") return {};
  const auto api = parts[1] + "/" + parts[2];
  if (api == "external.metrics.k8s.io/v1beta1" && parts.size() == 6)
    return {parts[4], "configmaps", "*", parts[5], true};
  if (api != "custom.metrics.k8s.io/v1beta2") return {};
  if (parts.size() == 7 && parts[5] == "metrics") return {"", "namespaces", parts[4], parts[6]};
  return parts.size() == 8 ? AskedMetric{parts[4], parts[5], parts[6], parts[7]} : AskedMetric();
}

// Null if the object does not have the metric.
Json annotated_value(const AskedMetric& asked, const api::KindInfo& kind, const Json& object, WallTime now) {
  const Json& metadata = member(object, "metadata");
  const auto annotation = "metrics.kubeloop.dev/" + asked.name;
  const auto value = api::parse_quantity(text_at(member(metadata, "annotations"), annotation.c_str()));
  if (!value) return nullptr;
  Json item{{"timestamp", api::format_time(now)}, {"value", value->text()}};
  if (asked.is_external) {
    item["metricName"] = asked.name;
    item["metricLabels"] = member(metadata, "labels");
  } else {
    item["metric"]["name"] = asked.name;
    item["describedObject"] = {{"apiVersion", kind.api_version()},
                               {"kind", kind.kind},
                               {"namespace", asked.namespace_},
                               {"name", text_at(metadata, "name")}};
  }
  return item;
}

}  // namespace

awaitable<http::Response> annotated_metrics(HubPtr hub, RequestPtr ctx) {
  const auto asked = asked_metric(*ctx);
  const auto& kinds = ctx->schema->kinds();
  const auto kind = std::ranges::find_if(
      kinds, [&](const auto& one) { return one->is_served && one->group_resource() == asked.resource; });
  if (kind == kinds.end()) co_return page_not_found();
  const auto endpoint = find_endpoint(*ctx->schema, (*kind)->group, (*kind)->version, (*kind)->plural);
  if (!endpoint) co_return page_not_found();
  const auto labels = api::parse_label_selector(ctx->url.get("labelSelector"));
  if (!labels) co_return status_response(*ctx, labels.error());
  ListOptions selectors;
  selectors.labels = *labels;
  if (asked.object != "*") selectors.fields = api::FieldSelector::equals("metadata.name", asked.object);
  const auto page = co_await take_page(hub, *endpoint, asked.namespace_, selectors);
  if (!page) co_return status_response(*ctx, page.error());

  Json list{{"apiVersion", ctx->info.group + "/" + ctx->info.version}, {"metadata", Json::object()}};
  list["kind"] = asked.is_external ? "ExternalMetricValueList" : "MetricValueList";
  for (std::size_t i = 0; i < page->objects.size(); ++i) {
    if (i % kAnnotatedPerSlice == kAnnotatedPerSlice - 1) co_await yield(hub->env);
    auto item = annotated_value(asked, **kind, page->objects[i]->object->copy_document(), hub->env.clock.wall());
    if (!item.is_null()) list["items"].push_back(std::move(item));
  }
  if (list.contains("items")) co_return json_response(*ctx, 200, api::json_text(list));
  auto message = fmt::format("the server could not find the metric {} for {}", asked.name, asked.resource);
  co_return status_response(*ctx, Status(404, "NotFound", std::move(message)));
}

}  // namespace kubeloop::apiserver
