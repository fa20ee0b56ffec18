// What the hub counts as it happens: requests, writes to the store, watch events. Names and labels are those of
// kube-apiserver where it has them. endpoints/metrics_page.cpp adds what is read at a scrape. Owned by the hub,
// single-threaded.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>

#include "libs/base/metrics.hpp"

namespace kubeloop::apiserver {

struct RequestContext;

class Metrics {
 public:
  // Call it once for each answered request.
  void count_request(const RequestContext& ctx, int code, Duration took);
  // `resource` is "pods" or "deployments.apps", here and below.
  void count_deliveries(std::string_view resource, std::uint64_t n);
  // `operation`: "create", "update" or "delete".
  void count_write(std::string_view resource, std::string_view operation, Duration took, bool has_failed);

  metrics::Registry registry;  // also for what other parts of the hub count, such as admission/metrics.hpp
  double loop_lag_seconds = 0;
  std::uint64_t panics = 0;  // exceptions that escaped a handler

 private:
  struct RequestSeries {
    metrics::Series* total = nullptr;
    metrics::Series* duration = nullptr;      // null if it is not timed
    metrics::Series* sli_duration = nullptr;  // the same
  };
  RequestSeries find_series(const RequestContext& ctx, int code);

  // Saves three lookups for each request.
  std::unordered_map<std::string, RequestSeries> requests_;
  std::string key_;  // reused
};

}  // namespace kubeloop::apiserver
