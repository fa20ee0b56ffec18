// Counters, gauges and histograms with labels, and the one writer of Prometheus' text format. A metric is described by
// a constant Definition next to the code that counts it. What is counted as it happens goes into a Registry that its
// component owns; what is only read at a scrape goes into a temporary one. Single-threaded.
#pragma once
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/kubernetes_release.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::metrics {

inline constexpr const char* kContentType = "text/plain; version=0.0.4; charset=utf-8";

// Label values come from clients. Beyond these limits, a metric counts in one series whose labels are all "other".
inline constexpr std::size_t kMaxSeries = 4000;
inline constexpr std::size_t kMaxHistogramSeries = 1000;
inline constexpr std::size_t kMaxLabelBytes = 256;  // a longer value is cut

// kUntyped is for the counters of Kubernetes whose names break Prometheus' rules for counters.
enum class Type { kCounter, kGauge, kHistogram, kUntyped };

// Must outlive every Registry that has used it.
struct Definition {
  Type type;
  std::string_view name;
  std::string_view labels;  // their names in alphabetical order, separated by commas
  std::string_view help;
  std::span<const double> bounds = {};  // of a histogram's buckets, ascending, without +Inf
};

using LabelValues = std::initializer_list<std::string_view>;  // one for each name in Definition::labels

inline double seconds(Duration duration) {
  return std::chrono::duration<double>(duration).count();
}

// The numbers of a metric for one set of label values.
class Series {
 public:
  explicit Series(std::span<const double> bounds) : bounds_(bounds), buckets_(bounds.size() + 1) {}

  void add(double amount = 1) { value_ += amount; }
  template <class Number>
  void set(Number value) {
    value_ = static_cast<double>(value);
  }
  void observe(double value);
  void observe(Duration duration) { observe(seconds(duration)); }
  // For a histogram that is counted elsewhere: how many values fell into each bucket (the last is +Inf), and their sum.
  void set_buckets(std::span<const std::uint64_t> buckets, double sum);

  double value() const { return value_; }  // of a histogram: the sum
  const std::vector<std::uint64_t>& buckets() const { return buckets_; }

 private:
  std::span<const double> bounds_;
  std::vector<std::uint64_t> buckets_;
  double value_ = 0;
};

class Registry {
 public:
  Registry();
  ~Registry();
  Registry(const Registry&) = delete;

  // Finds or adds the series, which lives as long as the registry. Finding it allocates nothing. Values may be any
  // bytes: those outside printable ASCII are written as "_". Throws std::logic_error for a wrong number of values.
  Series& series(const Definition& metric, LabelValues values = {});
  // Every metric that has a series, ordered by name and labels.
  std::string text() const;

 private:
  struct Families;
  std::unique_ptr<Families> families_;
};

// The metrics process_* of this process (from /proc) and kubernetes_build_info, as text.
std::string process_text(KubernetesRelease release);

}  // namespace kubeloop::metrics
