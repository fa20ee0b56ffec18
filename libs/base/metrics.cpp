// Keeps the series of metrics, and writes them in Prometheus' text format.
#include "libs/base/metrics.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <stdexcept>
#include <unordered_map>

namespace kubeloop::metrics {
namespace {

// The series of one metric.
struct Family {
  std::map<std::string, Series> by_labels;             // by their text: code="200",verb="GET"
  std::unordered_map<std::string, Series*> by_values;  // by the values, each followed by a zero byte
};

void append_label_value(std::string& out, std::string_view value) {
  for (const char c : value.substr(0, kMaxLabelBytes)) {
    if (c == '"' || c == '\\') out += '\\';
    out += c >= ' ' && c <= '~' ? c : '_';
  }
}

std::string labels_text(const Definition& metric, LabelValues values, bool is_other) {
  const auto wanted = metric.labels.empty() ? 0 : std::ranges::count(metric.labels, ',') + 1;
  if (std::ssize(values) != wanted) throw std::logic_error(fmt::format("{} has {} labels", metric.name, wanted));
  std::string out;
  std::string_view names = metric.labels;
  for (const std::string_view value : values) {
    const auto name = names.substr(0, names.find(','));
    names.remove_prefix(std::min(names.size(), name.size() + 1));
    out.append(out.empty() ? "" : ",").append(name).append("=\"");
    append_label_value(out, is_other ? "other" : value);
    out += '"';
  }
  return out;
}

std::string number_text(double value) {
  if (std::isinf(value)) return value > 0 ? "+Inf" : "-Inf";
  return std::isnan(value) ? "NaN" : fmt::format("{}", value);
}

void append_sample(std::string& out, std::string_view name, std::string_view suffix, std::string_view labels,
                   std::string_view value) {
  out.append(name).append(suffix);
  if (!labels.empty()) out.append("{").append(labels).append("}");
  out.append(" ").append(value).append("\n");
}

void append_histograms(std::string& out, const Definition& metric, const Family& family) {
  std::vector<std::string> bounds;
  for (const double bound : metric.bounds) bounds.push_back(number_text(bound));
  bounds.emplace_back("+Inf");
  std::string with_bound;
  for (const auto& [labels, series] : family.by_labels) {
    std::uint64_t count = 0;
    for (std::size_t i = 0; i < bounds.size(); ++i) {
      count += series.buckets()[i];
      with_bound.assign(labels).append(labels.empty() ? "le=\"" : ",le=\"").append(bounds[i]).append("\"");
      append_sample(out, metric.name, "_bucket", with_bound, std::to_string(count));
    }
    append_sample(out, metric.name, "_sum", labels, number_text(series.value()));
    append_sample(out, metric.name, "_count", labels, std::to_string(count));
  }
}

void append_family(std::string& out, const Definition& metric, const Family& family) {
  constexpr const char* kTypeNames[] = {"counter", "gauge", "histogram", "untyped"};
  out += fmt::format("# HELP {0} {1}\n# TYPE {0} {2}\n", metric.name, metric.help,
                     kTypeNames[static_cast<std::size_t>(metric.type)]);
  if (metric.type == Type::kHistogram) return append_histograms(out, metric, family);
  for (const auto& [labels, series] : family.by_labels) {
    append_sample(out, metric.name, "", labels, number_text(series.value()));
  }
}

}  // namespace

void Series::observe(double value) {
  std::size_t bucket = 0;
  while (bucket < bounds_.size() && value > bounds_[bucket]) ++bucket;
  ++buckets_[bucket];
  value_ += value;
}

void Series::set_buckets(std::span<const std::uint64_t> buckets, double sum) {
  if (buckets.size() != buckets_.size()) throw std::logic_error("a histogram was given a wrong number of buckets");
  std::ranges::copy(buckets, buckets_.begin());
  value_ = sum;
}

struct Registry::Families {
  std::unordered_map<const Definition*, Family> all;
  std::string key;  // reused by every lookup
};

Registry::Registry() : families_(std::make_unique<Families>()) {}
Registry::~Registry() = default;

Series& Registry::series(const Definition& metric, LabelValues values) {
  Family& family = families_->all[&metric];
  std::string& key = families_->key;
  key.clear();
  for (const std::string_view value : values) key.append(value.substr(0, kMaxLabelBytes)).push_back('\0');
  if (const auto known = family.by_values.find(key); known != family.by_values.end()) return *known->second;
  const bool is_full = family.by_values.size() >= (metric.type == Type::kHistogram ? kMaxHistogramSeries : kMaxSeries);
  Series& series = family.by_labels.try_emplace(labels_text(metric, values, is_full), metric.bounds).first->second;
  if (!is_full) family.by_values.emplace(key, &series);
  return series;
}

std::string Registry::text() const {
  std::map<std::string_view, const Definition*> by_name;
  for (const auto& [metric, family] : families_->all) by_name[metric->name] = metric;
  std::string out;
  for (const auto& [name, metric] : by_name) append_family(out, *metric, families_->all.at(metric));
  return out;
}

}  // namespace kubeloop::metrics
