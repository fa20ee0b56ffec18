// Writes the status of a CronJob as JSON, and a time as its zone shows it.
#include "controller-manager/controllers/cronjob/written_fields.hpp"

#include <fmt/core.h>

#include <nlohmann/json.hpp>

#include "controller-manager/framework/field_values.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::controller_manager {

nlohmann::json cron_status_json(const api::CronJobStatus& status) {
  nlohmann::json active;
  for (const auto& job : status.active) {
    active.push_back({{"apiVersion", job.apiVersion},
                      {"kind", job.kind},
                      {"namespace", job.namespace_},
                      {"name", job.name},
                      {"uid", job.uid},
                      {"resourceVersion", job.resourceVersion}});
  }
  return {{"active", active},
          {"lastScheduleTime", null_if_empty(status.lastScheduleTime)},
          {"lastSuccessfulTime", null_if_empty(status.lastSuccessfulTime)}};
}

std::string local_time_text(WallTime time, const api::TimeZone& zone) {
  const auto offset = zone.offset_at(time);
  const auto size = std::chrono::abs(offset);
  std::string text = api::format_time(time + offset);
  if (offset == 0min) return text;
  text.pop_back();
  return fmt::format("{}{}{:02}:{:02}", text, offset < 0min ? '-' : '+', size / 1h, size.count() % 60);
}

}  // namespace kubeloop::controller_manager
