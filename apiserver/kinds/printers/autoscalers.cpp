// Makes the row that `kubectl get` shows for a HorizontalPodAutoscaler: its metrics with their targets, and its limits.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "apiserver/kinds/conversions.hpp"
#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 7> kAutoscalerColumns{{
    cells::kNameColumn,
    {"Reference", "string", "", "The workload that is scaled.", 0},
    {"Targets", "string", "", "The metrics: the current value and the wanted one.", 0},
    {"MinPods", "string", "", "The smallest number of pods.", 0},
    {"MaxPods", "string", "", "The largest number of pods.", 0},
    {"Replicas", "string", "", "How many pods there are.", 0},
    cells::kAgeColumn,
}};

// The member of a metric that has its source: ContainerResource -> containerResource.
std::string source_name(const json& metric) {
  std::string name = cells::text(metric, {"type"});
  if (!name.empty()) name[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(name[0])));
  return name;
}

// "cpu: 55%/70%", "<unknown>/100", "3/30 (avg)". `status` is null as long as nothing has been measured.
std::string target_of(const json& metric, const json& status) {
  const auto name = source_name(metric);
  const json& source = api::nested(metric, {name.c_str()});
  const json& target = api::nested(source, {"target"});
  const json& current = api::nested(status, {name.c_str(), "current"});
  const auto resource = cells::text(source, {"name"});
  const bool is_resource = !resource.empty(), is_average = !cells::text(target, {"averageValue"}).empty();
  if (is_resource && !is_average) {
    auto percent = [](const json& value, const char* none) {
      const json& number = api::nested(value, {"averageUtilization"});
      return number.is_number_integer() ? fmt::format("{}%", number.get<std::int64_t>()) : none;
    };
    return fmt::format("{}: {}/{}", resource, percent(current, cells::kUnknown), percent(target, "<auto>"));
  }
  const char* value = is_average ? "averageValue" : "value";
  return fmt::format("{}{}/{}{}", is_resource ? resource + ": " : "", cells::text_or(current, {value}, cells::kUnknown),
                     cells::text(target, {value}), is_average && !is_resource && name != "pods" ? " (avg)" : "");
}

std::string targets_of(const json& autoscaler) {
  constexpr std::size_t kShown = 2;
  const json& metrics = api::nested(autoscaler, {"spec", "metrics"});
  const json& statuses = api::nested(autoscaler, {"status", "currentMetrics"});
  std::string out;
  for (std::size_t i = 0; i < std::min(metrics.size(), kShown); ++i) {
    out += (i == 0 ? "" : ", ") + target_of(metrics[i], i < statuses.size() ? statuses[i] : json());
  }
  if (metrics.size() > kShown) out += fmt::format(" + {} more...", metrics.size() - kShown);
  return out.empty() ? cells::kNone : out;
}

TableRow print_autoscaler(const json& object, WallTime now) {
  json autoscaler = object;
  if (cells::text(object, {"apiVersion"}) == "autoscaling/v1") autoscaler_to_v2(autoscaler);
  json row = json::array();
  row.push_back(cells::name(autoscaler));
  row.push_back(cells::text(autoscaler, {"spec", "scaleTargetRef", "kind"}) + "/" +
                cells::text(autoscaler, {"spec", "scaleTargetRef", "name"}));
  row.push_back(targets_of(autoscaler));
  row.push_back(std::to_string(cells::number(autoscaler, {"spec", "minReplicas"})));
  row.push_back(cells::number(autoscaler, {"spec", "maxReplicas"}));
  row.push_back(cells::number(autoscaler, {"status", "currentReplicas"}));
  row.push_back(cells::age(autoscaler, now));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kAutoscalerPrinter{kAutoscalerColumns, &print_autoscaler};

}  // namespace kubeloop::apiserver
