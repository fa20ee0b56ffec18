// The strategy of CronJobs, and the functions that check their schedule and time zone. Source: ValidateCronJobCreate
// and validateScheduleFormat of Kubernetes.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/jobs/jobs.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/cron_schedule.hpp"

namespace kubeloop::apiserver {
namespace {

const Json& pod_spec_of(const Json& object) {
  const auto& job = member(member(member(object, "spec"), "jobTemplate"), "spec");
  return member(member(job, "template"), "spec");
}

void set_cron_job_defaults(Json& object) {
  if (pod_spec_of(object).is_object()) set_pod_spec_defaults(object["spec"]["jobTemplate"]["spec"]["template"]["spec"]);
}

// The names of the jobs are the name of the CronJob and up to 11 further characters.
void validate_cron_job_name(const Json& object, FieldErrors& errors) {
  constexpr std::size_t kMostCharacters = 52;
  const auto& name = text_at(member(object, "metadata"), "name");
  if (name.size() <= kMostCharacters) return;
  errors.push_back(api::field::invalid("metadata.name", name, "must be no more than 52 characters"));
}

// Why the schedule cannot be read; "" when it can. Kubernetes' parser takes a time zone in front of it.
std::string schedule_problem(std::string_view text) {
  if (text.starts_with("TZ=") || text.starts_with("CRON_TZ=")) {
    const auto equals = text.find('='), blank = text.find(' ');
    if (blank == text.npos) return "invalid schedule format: runtime error: slice bounds out of range [:-1]";
    const std::string zone(text.substr(equals + 1, blank - equals - 1));
    if (!zone.empty() && zone != "Local" && !api::check_time_zone(zone).empty()) {
      return "provided bad location " + zone + ": unknown time zone " + zone;
    }
    text.remove_prefix(std::min(text.find_first_not_of(' ', blank), text.size()));
  }
  const auto schedule = api::parse_cron_schedule(text);
  return schedule ? "" : schedule.error();
}

Warnings warn_of_changed_cron_job(const Json& object) {
  return warn_of_job_spec(member(member(member(object, "spec"), "jobTemplate"), "spec"), "spec.jobTemplate.spec");
}

Warnings warn_of_cron_job(const Json& object) {
  auto out = warn_of_names(object, "Pod names and hostnames");
  append(out, warn_of_changed_cron_job(object));
  return out;
}

}  // namespace

void check_schedule(const api::FieldValue& at, api::Findings& findings) {
  if (!at.value->is_string()) return;
  const auto& text = at.value->get_ref<const std::string&>();
  const auto problem = schedule_problem(text);
  if (!problem.empty()) findings.errors.push_back(api::field::invalid(at.path(), text, problem));
  if (!text.contains("TZ")) return;
  findings.errors.push_back(
      api::field::invalid(at.path(), text, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"));
}

void check_time_zone(const api::FieldValue& at, api::Findings& findings) {
  if (!at.value->is_string() || (at.old != nullptr && *at.old == *at.value)) return;
  const auto& name = at.value->get_ref<const std::string&>();
  if (auto problem = api::check_time_zone(name); !problem.empty()) {
    findings.errors.push_back(api::field::invalid(at.path(), name, problem));
  }
}

const Strategy& cron_job_strategy() {
  static const Strategy kStrategy{
      .resource = "cronjobs.batch",
      .set_defaults = set_cron_job_defaults,
      .validate = validate_cron_job_name,
      .validate_update = [](const Json&, const Json&, FieldErrors&) {},
      .warnings_on_create = warn_of_cron_job,
      .warnings_on_update = warn_of_changed_cron_job,
      .has_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
