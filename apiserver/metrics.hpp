// The hub's counters and gauges, and their Prometheus text. Names and labels are those of kube-apiserver where it has
// them. Owned by the hub, single-threaded.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>

#include "libs/base/metrics.hpp"

namespace kubeloop::apiserver {

struct RequestInfo;

class Metrics {
 public:
  // Call it once for each answered request.
  void count_request(const RequestInfo& info, bool is_dry_run, int code);
  void count_deliveries(std::string_view resource, std::uint64_t n) {
    auto it = deliveries_.find(resource);
    if (it == deliveries_.end()) it = deliveries_.emplace(resource, 0).first;
    it->second += n;
  }

  struct Gauges {
    std::map<std::string, std::size_t> objects;  // by plural[.group]
    std::uint64_t revision = 0;
    std::uint64_t compacted = 0;
    std::size_t watchers = 0;
    std::size_t task_failures = 0;
    int reads_in_flight = 0, writes_in_flight = 0;
  };
  std::string text(const Gauges& gauges) const;

  metrics::Registry registry;  // for what other parts of the hub count, such as admission/metrics.hpp
  double loop_lag_seconds = 0;
  std::uint64_t panics = 0;  // exceptions that escaped a handler

 private:
  // The labels of a series. `Text` is std::string in the map, std::string_view for a lookup without copies.
  template <class Text>
  struct Series {
    int code = 0;
    bool is_dry_run = false;
    Text verb, resource, subresource, group, version, scope;

    auto parts() const {
      using View = std::string_view;
      return std::tuple(code, is_dry_run, View(verb), View(resource), View(subresource), View(group), View(version),
                        View(scope));
    }
    template <class Other>
    bool operator==(const Series<Other>& other) const {
      return parts() == other.parts();
    }
  };
  struct SeriesHash {
    using is_transparent = void;
    template <class Text>
    std::size_t operator()(const Series<Text>& series) const {
      std::size_t hash = static_cast<std::size_t>(series.code);
      for (const Text* label : {&series.verb, &series.resource, &series.subresource, &series.group, &series.version}) {
        hash = hash * 31 + std::hash<std::string_view>()(*label);
      }
      return hash;
    }
  };
  static std::string labels(const Series<std::string>& series);

  std::unordered_map<Series<std::string>, std::uint64_t, SeriesHash, std::equal_to<>> requests_;
  std::uint64_t other_requests_ = 0;                              // in series beyond the limit
  std::map<std::string, std::uint64_t, std::less<>> deliveries_;  // watch events by resource
};

}  // namespace kubeloop::apiserver
