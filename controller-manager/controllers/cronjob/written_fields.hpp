// The form in which the CronJob controller writes a status, and the time for which a Job is made. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "libs/api/cron_schedule.hpp"
#include "libs/api/views/apps.hpp"

namespace kubeloop::controller_manager {

nlohmann::json cron_status_json(const api::CronJobStatus& status);
// RFC 3339, with the offset of the zone.
std::string local_time_text(WallTime time, const api::TimeZone& zone);

}  // namespace kubeloop::controller_manager
