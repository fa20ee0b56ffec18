// A chart in memory, and its values. All functions give up (flags.hpp) in Helm's words.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubectl/api_session.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::helm {

using api::member_of;
using kubectl::Flags;
using kubectl::give_up;
using kubectl::Json;
using kubectl::json_at;
using kubectl::json_text;
using kubectl::Refusal;
using kubectl::refusal_of;
using kubectl::text_at;

inline constexpr const char* kHelmVersion = "v4.2.0";

// For a chart with all its subcharts, unpacked.
inline constexpr std::size_t kMaxChartBytes = 16 << 20;
inline constexpr std::size_t kMaxChartFiles = 5000;
inline constexpr std::size_t kMaxCharts = 200;  // each alias counts
inline constexpr int kMaxSubchartDepth = 10;

using ChartFiles = std::map<std::string, std::string>;  // by their path in the chart

struct Chart {
  Json metadata;  // Chart.yaml
  Json values = Json::object();
  std::shared_ptr<const ChartFiles> files;  // also those below charts/
  std::vector<Chart> subcharts;

  std::string name() const { return text_at(metadata, "name"); }
  std::string file(const std::string& path) const { return files->contains(path) ? files->at(path) : ""; }
  // The files that templates see as .Files.
  ChartFiles other_files() const;
};

// chart.cpp
// Of a directory, without what .helmignore names, or of an archive.
ChartFiles read_chart_files(Shell& shell, const std::string& path);
ChartFiles unpack_chart(std::string_view bytes);
std::string pack_chart(const std::string& name, const ChartFiles& files);
void write_files(Shell& shell, const std::string& directory, const ChartFiles& files);
Chart load_chart(ChartFiles files);
// Whether a path matches, where "*" stops at a slash and "**" does not, and "{a,b}" has alternatives.
bool matches_glob(std::string_view pattern, std::string_view path);

// values.cpp
// The first document; null if there is none.
Json parse_yaml_value(std::string_view text, const std::string& name);
// Of a values file. All numbers are floats, as in Helm.
Json parse_values(std::string_view text, const std::string& name);
Json with_float_numbers(Json value);
Json with_whole_numbers(Json value);  // as Go writes JSON: 2 for 2.0
// What -f, --set and its relatives say.
Json values_of_flags(Shell& shell, const Flags& flags);
// Adds what `values` lacks. Unless it `keeps_nulls`, a null removes a default.
void add_defaults(Json& values, const Json& defaults, bool keeps_nulls = false);
// With the defaults of the chart and of its subcharts, and with the global values in those of each subchart.
Json computed_values(const Chart& chart, Json values, bool keeps_nulls = false);
// Applies the aliases, conditions, tags and import-values of the dependencies.
void resolve_dependencies(Chart& chart, const Json& values);

// values_schema.cpp. Checks computed values against each values.schema.json. Returns warnings.
Words check_values(const Chart& chart, const Json& values);

}  // namespace kubeloop::kubelet_sim::helm
