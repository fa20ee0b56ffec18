// The definitions of the metrics of requests, watches and the store, and how a request becomes their labels.
#include "apiserver/hub/metrics.hpp"

#include <algorithm>
#include <cctype>

#include "apiserver/request/request_context.hpp"

namespace kubeloop::apiserver {
namespace {

// Kubernetes' buckets, which the recording rules of its dashboards name.
constexpr double kRequestBounds[] = {0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1,  1.25, 1.5, 2,
                                     3,     4,     5,    6,   8,   10,  15,  20,  30, 45,   60};
constexpr auto kSliBounds = std::span<const double>(kRequestBounds).subspan(2);

constexpr metrics::Definition kRequestTotal{metrics::Type::kCounter, "apiserver_request_total",
                                            "code,component,dry_run,group,resource,scope,subresource,verb,version",
                                            "Requests answered."};
constexpr metrics::Definition kRequestDuration{metrics::Type::kHistogram, "apiserver_request_duration_seconds",
                                               "component,dry_run,group,resource,scope,subresource,verb,version",
                                               "Time until the response is ready.", kRequestBounds};
constexpr metrics::Definition kSliDuration{metrics::Type::kHistogram, "apiserver_request_sli_duration_seconds",
                                           "component,group,resource,scope,subresource,verb,version",
                                           "The same for resources, without dry runs and streams.", kSliBounds};
constexpr metrics::Definition kWatchEvents{metrics::Type::kCounter, "apiserver_watch_events_total", "resource",
                                           "Watch events sent."};
constexpr metrics::Definition kStoreDuration{metrics::Type::kHistogram, "etcd_request_duration_seconds",
                                             "group,operation,resource", "Time for a write to the store.",
                                             kRequestBounds};
constexpr metrics::Definition kStoreWrites{metrics::Type::kCounter, "etcd_requests_total", "group,operation,resource",
                                           "Writes to the store."};
constexpr metrics::Definition kStoreErrors{metrics::Type::kCounter, "etcd_request_errors_total",
                                           "group,operation,resource", "Writes that the store has failed to make."};

std::string verb_label(const std::string& verb) {
  if (verb == "create") return "POST";
  if (verb == "update") return "PUT";
  std::string out = verb;
  for (char& c : out) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return out;
}

// Strings from a request's path are untrusted: replaces every character that could break a label.
std::string clean(std::string text) {
  for (char& c : text) {
    if (std::isalnum(static_cast<unsigned char>(c)) == 0 && c != '.' && c != '-' && c != '/') c = '_';
  }
  return text;
}

std::string_view scope_label(const RequestInfo& info) {
  if (!info.is_resource) return "";
  if (!info.name.empty()) return "resource";
  return info.namespace_.empty() ? "cluster" : "namespace";
}

}  // namespace

Metrics::RequestSeries Metrics::find_series(const RequestContext& ctx, int code) {
  const RequestInfo& info = ctx.info;
  const std::string group = clean(info.group);
  const std::string resource = clean(info.resource);
  const std::string subresource = clean(info.subresource);
  const std::string verb = clean(verb_label(info.verb));
  const std::string version = clean(info.version);
  const std::string_view scope = scope_label(info);
  const std::string_view dry_run = ctx.is_dry_run() ? "All" : "";
  RequestSeries series;
  series.total = &registry.series(
      kRequestTotal, {std::to_string(code), "apiserver", dry_run, group, resource, scope, subresource, verb, version});
  // Made-up paths must not use up the few series that a histogram may have.
  const bool is_served = !info.is_resource || ctx.schema->find_resource(info.group, info.version, info.resource);
  if (!is_served || code == 401 || code == 403 || code == 405 || info.is_long_running()) return series;
  series.duration =
      &registry.series(kRequestDuration, {"apiserver", dry_run, group, resource, scope, subresource, verb, version});
  if (!info.is_resource || !dry_run.empty()) return series;
  series.sli_duration =
      &registry.series(kSliDuration, {"apiserver", group, resource, scope, subresource, verb, version});
  return series;
}

void Metrics::count_request(const RequestContext& ctx, int code, Duration took) {
  const RequestInfo& info = ctx.info;
  key_.assign(std::to_string(code)).append(scope_label(info)).push_back(ctx.is_dry_run() ? '1' : '0');
  for (const std::string* label : {&info.verb, &info.group, &info.version, &info.resource, &info.subresource}) {
    key_.append(*label, 0, metrics::kMaxLabelBytes).push_back('\0');
  }
  const auto known = requests_.find(key_);
  const RequestSeries series = known == requests_.end() ? find_series(ctx, code) : known->second;
  if (known == requests_.end() && requests_.size() < metrics::kMaxSeries) requests_.emplace(key_, series);
  series.total->add();
  if (series.duration) series.duration->observe(took);
  if (series.sli_duration) series.sli_duration->observe(took);
}

void Metrics::count_deliveries(std::string_view resource, std::uint64_t n) {
  registry.series(kWatchEvents, {resource}).add(static_cast<double>(n));
}

void Metrics::count_write(std::string_view resource, std::string_view operation, Duration took, bool has_failed) {
  const auto plural = resource.substr(0, resource.find('.'));
  const auto group = resource.substr(std::min(plural.size() + 1, resource.size()));
  registry.series(kStoreDuration, {group, operation, plural}).observe(took);
  registry.series(kStoreWrites, {group, operation, plural}).add();
  if (has_failed) registry.series(kStoreErrors, {group, operation, plural}).add();
}

}  // namespace kubeloop::apiserver
