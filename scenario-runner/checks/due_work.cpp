// Follows the waits that the components state (libs/api/decision.hpp), and the two things that none of them states: the
// next turn of an autoscaler, and the time to live of a Job that still runs.
#include "scenario-runner/checks/due_work.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kAutoscalerTurn = std::chrono::seconds(15);
constexpr Duration kShortestSlowTurn = kLongestLoopTurn - std::chrono::seconds(2);  // trials judge faster ones
constexpr std::int64_t kSlowLoopTurns = 3;
constexpr std::array<std::string_view, 4> kRolledOut = {"deployments", "statefulsets", "daemonsets", "replicasets"};

std::string_view resource_in_key(std::string_view key) {
  return key.substr(0, key.find('/'));
}

bool has_rollout(std::string_view key) {
  return std::ranges::count(kRolledOut, resource_in_key(key)) > 0;
}

bool runs_with_time_to_live(const nlohmann::json& job) {
  const nlohmann::json& spec = api::member_of(job, "spec");
  return spec.contains("ttlSecondsAfterFinished") && api::member_of(spec, "suspend") != true &&
         !condition_problem(job, "Complete").empty() && !condition_problem(job, "Failed").empty();
}

}  // namespace

void DueWork::take(const FlowEvent& event, bool is_checked, const ObjectRecord& objects) {
  const bool is_decided = event.kind == FlowKind::kNote && event.data && event.data->starts_with(R"({"decisions":[)");
  const bool is_written = event.kind == FlowKind::kCommit && !is_background(event);
  if (!is_decided && !is_written) return;
  if (is_decided) {
    const nlohmann::json note = api::parse_document(*event.data);
    for (const nlohmann::json& decision : api::member_of(note, "decisions")) take_decision(event, decision);
  } else if (const auto* change = objects.find(event.revision, event.object_name())) {
    take_commit(event, is_checked, *change);
  }
}

// A CronJob always has a next run, and what a kubelet waits for changes no object. Other waits without an end are for
// something that may never come, such as a metric.
void DueWork::take_decision(const FlowEvent& note, const nlohmann::json& decision) {
  const std::string& object = api::text_at(decision, "subject");
  const std::string& rule = api::text_at(api::member_of(decision, "reason"), "rule");
  const std::tuple key(object, rule, api::text_at(decision, "part"));
  const auto until = api::parse_time(api::text_at(decision, "until"));
  if (api::text_at(decision, "outcome") != "waits" || (!until && !has_rollout(object)) ||
      resource_in_key(object) == "cronjobs" || note.actor().starts_with("kubelet")) {
    if (waits_.erase(key) > 0 && is_of_clients(object)) last_end_ = note.time;
    return;
  }
  const char* what = rule == "waits-ttl" ? "the time to live of " : "a timer of ";
  Item& wait = bounded_entry(waits_, key);
  if (wait.what.empty()) wait = {(has_rollout(object) ? "the rollout of " : what) + object, note.time};
  if (until) wait.until = *until;
}

void DueWork::take_commit(const FlowEvent& commit, bool is_checked, const RecordedChange& change) {
  const std::string& key = change.key;
  const std::string_view resource = resource_in_key(key);
  const bool is_deed = is_checked && !commit.object_name().ends_with("/status");
  if (is_deed && written_.size() < kMaxLoopEntries) written_.insert(key);
  if (is_deed && commit.verb() == "delete") count_turn(commit, "delete", key);
  if (change.type == "DELETED") {
    if (std::erase_if(waits_, [&key](const auto& wait) { return std::get<0>(wait.first) == key; }) > 0)
      last_end_ = commit.time;
    workloads_.erase(key);
    autoscalers_.erase(key);
    return;
  }
  if (!has_rollout(key) && resource != "jobs" && resource != "horizontalpodautoscalers") {
    if (is_deed && change.type == "ADDED") count_turn(commit, "create", key);
    return;
  }
  const nlohmann::json object = change.parsed();
  const nlohmann::json& spec = api::member_of(object, "spec");
  const std::string folder = key.substr(0, key.rfind('/') + 1);
  if (is_deed && change.type == "ADDED") {
    const std::string& prefix = api::text_at(api::member_of(object, "metadata"), "generateName");
    count_turn(commit, "create", prefix.empty() ? key : folder + prefix);
  }
  if (resource == "jobs") {
    const std::tuple<std::string, std::string, std::string> run(key, "", "");
    if (!runs_with_time_to_live(object)) {
      waits_.erase(run);
    } else if (!waits_.contains(run)) {
      bounded_entry(waits_, run) = {"the time to live of " + key + ", which still runs,", commit.time};
    }
  } else if (has_rollout(key)) {
    Workload& workload = bounded_entry(workloads_, key);
    const nlohmann::json& pods = api::member_of(spec, "template");
    if (is_deed && workload.replicas != api::member_of(spec, "replicas")) workload.scaled_at = commit.time;
    if (is_deed && !workload.pod_template.is_null() && workload.pod_template != pods) count_turn(commit, "update", key);
    workload.replicas = api::member_of(spec, "replicas");
    workload.pod_template = pods;
  } else {
    const nlohmann::json& target = api::member_of(spec, "scaleTargetRef");
    auto& [scaled, since] = bounded_entry(autoscalers_, key);
    if (scaled.empty()) since = commit.time;
    scaled = concatenated(
        {to_lower(api::text_at(target, "kind")), "s", folder.substr(resource.size()), api::text_at(target, "name")});
  }
}

void DueWork::count_turn(const FlowEvent& commit, const std::string& verb, const std::string& target) {
  if (commit.time < asked_) return;
  Turns& turns = bounded_entry(turns_, SeriesKey{commit.actor(), verb, target});
  if (commit.time - std::exchange(turns.last, commit.time) < kShortestSlowTurn) return;
  const auto wait = waits_.lower_bound({target, "", ""});
  const bool is_awaited = wait != waits_.end() && std::get<0>(wait->first).starts_with(target);
  const bool has_just_ended = commit.time - last_end_ <= kLongestStall;
  // A client may see the end of a rollout before its controller states it. To create beside earlier objects is a timer.
  const bool is_answer = verb == "create" ? has_just_ended && !is_awaited : has_just_ended || is_awaited;
  turns.count = is_answer ? turns.count + 1 : 0;
}

// A client that deletes a pod causes work for its workload, whose name the pod's name begins with.
bool DueWork::is_of_clients(const std::string& object) const {
  if (written_.contains(object)) return true;
  const std::string pods = "pods" + object.substr(resource_in_key(object).size()) + "-";
  const auto pod = written_.lower_bound(pods);
  return has_rollout(object) && pod != written_.end() && pod->starts_with(pods);
}

std::vector<DueWork::Item> DueWork::due(WallTime now) const {
  std::vector<Item> items;
  for (const auto& [key, wait] : waits_) {
    if ((!wait.until || now < *wait.until + kLongestStall) && is_of_clients(std::get<0>(key))) items.push_back(wait);
  }
  for (const auto& [autoscaler, entry] : autoscalers_) {
    const auto& [target, since] = entry;
    const auto workload = workloads_.find(target);
    if (workload == workloads_.end() || (!is_of_clients(target) && !is_of_clients(autoscaler))) continue;
    const WallTime began = std::max(since, workload->second.scaled_at);
    if (now < began + kAutoscalerTurn + kLongestStall)
      items.push_back({"the next turn of " + autoscaler, began, began + kAutoscalerTurn});
  }
  return items;
}

std::vector<DueWork::SlowLoop> DueWork::slow_loops() const {
  std::vector<SlowLoop> loops;
  for (const auto& [key, turns] : turns_) {
    if (turns.count >= kSlowLoopTurns) loops.push_back({key, turns.count});
  }
  return loops;
}

}  // namespace kubeloop::simulator
