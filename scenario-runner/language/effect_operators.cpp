// Compares cron schedules by the times at which they fire, and tries the rules of a pod on an imaginary node.
#include "scenario-runner/language/effect_operators.hpp"

#include <algorithm>
#include <array>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/cron_schedule.hpp"
#include "libs/api/node_rules.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

bool fires_on_date(const api::CronSchedule& schedule, unsigned month, unsigned day, unsigned weekday) {
  const bool has_day = (schedule.days >> day) & 1, has_weekday = (schedule.weekdays >> weekday) & 1;
  const bool needs_both = schedule.has_any_day || schedule.has_any_weekday;
  return ((schedule.months >> month) & 1) && (needs_both ? has_day && has_weekday : has_day || has_weekday);
}

// Sooner or later, each date falls on each weekday.
bool fire_together(const api::CronSchedule& left, const api::CronSchedule& right) {
  if (left.interval != right.interval || left.minutes != right.minutes || left.hours != right.hours) return false;
  constexpr std::array<unsigned, 12> kMostDays{31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  for (unsigned month = 1; month <= kMostDays.size(); ++month) {
    for (unsigned day = 1; day <= kMostDays[month - 1]; ++day) {
      for (unsigned weekday = 0; weekday < 7; ++weekday) {
        if (fires_on_date(left, month, day, weekday) != fires_on_date(right, month, day, weekday)) return false;
      }
    }
  }
  return true;
}

std::expected<api::CronSchedule, std::string> schedule_in(const json& value) {
  if (!value.is_string()) return std::unexpected("it is " + value.dump());
  return api::parse_cron_schedule(value.get_ref<const std::string&>());
}

bool is_taint_with_effect(const json& taint) {
  const json& effect = api::member_of(taint, "effect");
  return api::member_of(taint, "key").is_string() && std::ranges::all_of(taint, &json::is_string) &&
         (effect == "NoSchedule" || effect == "PreferNoSchedule" || effect == "NoExecute");
}

bool describes_node(const json& operand) {
  if (!api::member_of(operand, "name").is_string()) return false;
  for (const auto& [key, value] : operand.items()) {
    const bool is_good = key == "name" ||
                         (key == "labels" && value.is_object() && std::ranges::all_of(value, &json::is_string)) ||
                         (key == "taints" && value.is_array() && std::ranges::all_of(value, is_taint_with_effect));
    if (!is_good) return false;
  }
  return true;
}

api::Node described_node(const json& operand) {
  json labels = {
      {"kubernetes.io/hostname", operand["name"]}, {"kubernetes.io/os", "linux"}, {"kubernetes.io/arch", "amd64"}};
  labels.update({{"beta.kubernetes.io/os", "linux"}, {"beta.kubernetes.io/arch", "amd64"}});
  labels.update(operand.value("labels", json::object()));
  json node;
  node["metadata"]["name"] = operand["name"];
  node["metadata"]["labels"] = std::move(labels);
  node["spec"]["taints"] = operand.value("taints", json::array());
  return api::view_of<api::Node>(node);
}

// A pod that names its node passes no scheduler, so only the taints that evict count for it.
bool may_run_on(const json& pod_spec, const api::Node& node) {
  api::Pod pod;
  pod.spec = api::view_of<api::PodSpec>(pod_spec);
  if (!api::matches_node_affinity(pod, node)) return false;
  if (pod.spec.nodeName.empty()) return !api::find_untolerated(node.spec.taints, pod.spec.tolerations);
  const auto evicts = [&pod](const api::Taint& taint) {
    return taint.effect == "NoExecute" && !api::is_tolerated(taint, pod.spec.tolerations);
  };
  return pod.spec.nodeName == node.metadata.name && std::ranges::none_of(node.spec.taints, evicts);
}

}  // namespace

bool is_effect_operator(const std::string& name) {
  return name == "$schedule" || name == "$allowsNode" || name == "$refusesNode";
}

bool has_effect(const std::string& name, const json& value, const json& operand) {
  if (name == "$schedule") {
    const auto found = schedule_in(value), wanted = schedule_in(operand);
    return found && wanted && fire_together(*found, *wanted);
  }
  if (!api::member_of(value, "containers").is_array() || !describes_node(operand)) return false;
  return may_run_on(value, described_node(operand)) == (name == "$allowsNode");
}

std::string describe_effect(const std::string& name, const json& operand) {
  if (name == "$schedule") return "a schedule with the times of " + operand.dump();
  return std::string("the spec of a pod that ") + (name == "$allowsNode" ? "may" : "may not") + " run on the node " +
         api::member_of(operand, "name").dump();
}

std::string check_effect_operand(const std::string& name, const json& operand) {
  if (name == "$schedule") {
    const auto schedule = schedule_in(operand);
    return schedule ? "" : "$schedule takes the schedule of a CronJob: " + schedule.error();
  }
  if (describes_node(operand)) return "";
  return name + " takes a node such as {name: big-1, labels: {disk: ssd}, taints: [{key: gpu, effect: NoSchedule}]}";
}

}  // namespace kubeloop::simulator
