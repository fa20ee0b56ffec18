// Makes the row that `kubectl get` shows for a CronJob: its schedule, and when it last created a job.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 10> kCronJobColumns{{
    cells::kNameColumn,
    {"Schedule", "string", "", "The times at which jobs are created, as in a crontab.", 0},
    {"Timezone", "string", "", "The time zone of the schedule.", 0},
    {"Suspend", "boolean", "", "Whether no jobs are created now.", 0},
    {"Active", "integer", "", "How many of its jobs are running.", 0},
    {"Last Schedule", "string", "", "How long ago the last job was created.", 0},
    cells::kAgeColumn,
    {"Containers", "string", "", cells::kContainersText, 1},
    {"Images", "string", "", cells::kImagesText, 1},
    {"Selector", "string", "", cells::kSelectorText, 1},
}};

TableRow print_cron_job(const json& cron_job, WallTime now) {
  const auto last = cells::text(cron_job, {"status", "lastScheduleTime"});
  const json& job = api::nested(cron_job, {"spec", "jobTemplate"});
  json row = json::array();
  row.push_back(cells::name(cron_job));
  row.push_back(cells::text(cron_job, {"spec", "schedule"}));
  row.push_back(cells::text_or(cron_job, {"spec", "timeZone"}, cells::kNone));
  row.push_back(cells::flag(cron_job, {"spec", "suspend"}) ? "True" : "False");
  row.push_back(cells::size(cron_job, {"status", "active"}));
  row.push_back(last.empty() ? cells::kNone : cells::since(last, now));
  row.push_back(cells::age(cron_job, now));
  cells::add_containers(job, row);
  row.push_back(cells::selector(job, cells::kNone));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kCronJobPrinter{kCronJobColumns, &print_cron_job};

}  // namespace kubeloop::apiserver
