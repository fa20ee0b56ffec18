// /metrics: what the hub has counted, and the gauges that are read now.
#include "apiserver/audit/auditor.hpp"
#include "apiserver/endpoints/endpoints.hpp"
#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/hub/metrics.hpp"

namespace kubeloop::apiserver {
namespace {
namespace hub_gauges {

using metrics::Definition;
using enum metrics::Type;
constexpr Definition kStored{kGauge, "apiserver_storage_objects", "resource", "Objects stored now."};
constexpr Definition kOfResource{kGauge, "apiserver_resource_objects", "group,resource", "Objects stored now."};
constexpr Definition kInFlight{kGauge, "apiserver_current_inflight_requests", "request_kind",
                               "Requests being worked on."};
constexpr Definition kRevision{kGauge, "kubeloop_hub_revision", "", "The last revision applied."};
constexpr Definition kCompacted{kGauge, "kubeloop_hub_compacted_revision", "",
                                "Reads before this revision are answered 410."};
constexpr Definition kWatchers{kGauge, "kubeloop_hub_watchers", "", "Open watches."};
constexpr Definition kFailures{kCounter, "kubeloop_task_failures_total", "",
                               "Tasks of this process that ended with an exception."};
constexpr Definition kLag{kGauge, "kubeloop_hub_loop_lag_seconds", "", "How late the hub's thread ran its last timer."};
constexpr Definition kPanics{kCounter, "kubeloop_hub_panics_total", "", "Exceptions that escaped a handler."};

}  // namespace hub_gauges
}  // namespace

http::Response serve_metrics(HubState& hub) {
  metrics::Registry now;
  for (const auto& kind : hub.serving.schema->kinds()) {
    if (!kind->is_served || kind->group == "events.k8s.io") continue;
    const std::size_t objects = hub.objects.count("/registry/" + kind->storage_prefix + "/");
    now.series(hub_gauges::kStored, {kind->group_resource()}).set(objects);
    now.series(hub_gauges::kOfResource, {kind->group, kind->plural}).set(objects);
  }
  now.series(hub_gauges::kInFlight, {"readOnly"}).set(hub.serving.reads_in_flight);
  now.series(hub_gauges::kInFlight, {"mutating"}).set(hub.serving.writes_in_flight);
  now.series(hub_gauges::kRevision).set(hub.objects.revision());
  now.series(hub_gauges::kCompacted).set(hub.objects.compacted());
  now.series(hub_gauges::kWatchers).set(hub.watches.subscriptions());
  now.series(hub_gauges::kFailures).set(hub.tasks.failures());
  now.series(hub_gauges::kLag).set(hub.metrics->loop_lag_seconds);
  now.series(hub_gauges::kPanics).set(hub.metrics->panics);
  hub.serving.flow_control->report(now);
  std::string text = hub.metrics->registry.text() + now.text() + hub.serving.schema->gates().metrics();
  if (hub.options.auditor) text += hub.options.auditor->metrics();
  if (hub.options.reports_process) text += metrics::process_text(hub.env.release);
  return http::Response(200, metrics::kContentType, std::move(text));
}

}  // namespace kubeloop::apiserver
