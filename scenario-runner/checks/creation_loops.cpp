// Counts the creates of each client and sort of object, and the events that can explain them.
#include "scenario-runner/checks/creation_loops.hpp"

#include <algorithm>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/checks/loop_limits.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kEndlessCreates = 10;
constexpr Duration kLongestCreationTurn = 10s;  // a pod has to terminate, or other objects come first
constexpr Duration kRestBeforeTimer = 300ms;    // longer than the pause of a rate-limited client
constexpr Duration kLateCreation = 3s;          // so that a busy machine does not hide a loop

// Objects of one resource and namespace are of one sort if they share their owner, their generateName or their name.
std::string sort_of_created(const RecordedChange& change) {
  const nlohmann::json metadata = api::member_of(change.parsed(), "metadata");
  const std::string_view place = std::string_view(change.key).substr(0, change.key.rfind('/') + 1);
  const nlohmann::json& owners = api::member_of(metadata, "ownerReferences");
  if (owners.is_array() && !owners.empty()) return concatenated({place, "of ", api::text_at(owners.front(), "uid")});
  const std::string& prefix = api::text_at(metadata, "generateName");
  return prefix.empty() ? change.key : concatenated({place, prefix, "*"});
}

}  // namespace

bool is_marked_for_deletion(const RecordedChange& change) {
  return change.object.contains(R"("deletionTimestamp")") &&
         api::member_of(api::member_of(change.parsed(), "metadata"), "deletionTimestamp").is_string();
}

void CreationLoops::take_commit(const FlowEvent& commit, const RecordedChange& change) {
  // A scenario may delete an object as often as it likes, to see a controller create it again.
  if (!is_external(commit) && commit.actor().starts_with("kubeloop")) creators_.erase(change.key);
  if (change.type == "DELETED") {
    terminating_.erase(change.key);
  } else if (creators_.contains(change.key) && !terminating_.contains(change.key) && is_marked_for_deletion(change)) {
    bounded_entry(terminating_, change.key) = commit.time;
  }
  if (!is_external(commit)) return;
  Client& client = bounded_entry(clients_, commit.actor());
  if (commit.time - std::exchange(client.active_at, commit.time) > kRestBeforeTimer) client.timer_at = commit.time;
  if (change.type != "ADDED") return;
  bounded_entry(creators_, change.key) = commit.actor();
  Series& series = bounded_entry(series_, {commit.actor(), sort_of_created(change)});
  const Duration pause = commit.time - series.created_at;
  if (series.first_object.empty() || pause > kLongestCreationTurn) {
    series = {.first_object = change.key, .began = commit.time, .timer_at = commit.time, .before = client};
  } else {
    series.last_pause = pause;
    ++series.creates;
    if (pause > kLoopPause && client.timer_at > series.created_at) series.timer_at = commit.time;
    const bool is_in_batch = commit.time - series.timer_at <= kLoopPause;
    series.repeats = std::max<std::int64_t>(series.repeats + (is_in_batch ? -1 : 1), 0);
  }
  series.created_at = commit.time;
}

void CreationLoops::take_delivery(const FlowEvent& delivery, bool is_echo) {
  const auto creator = creators_.find(delivery.object_name());
  const bool is_own = is_echo || (creator != creators_.end() && creator->second == delivery.actor());
  Client& client = bounded_entry(clients_, delivery.actor());
  ++(is_own ? client.own_events : client.other_events);
  client.active_at = delivery.time;
}

std::int64_t CreationLoops::unexplained_creates(const std::string& actor, const Series& series, WallTime now) const {
  const auto client = clients_.find(actor);
  if (client == clients_.end() || now - series.created_at > kLateCreation + 2 * series.last_pause) return 0;
  return std::min(series.repeats - (client->second.other_events - series.before.other_events),
                  client->second.own_events - series.before.own_events);
}

std::vector<LoopFinding> CreationLoops::findings(WallTime now, Duration duration, WallTime since) const {
  std::vector<LoopFinding> found;
  for (const auto& [key, series] : series_) {
    if (series.created_at - std::max(series.began, since) < duration) continue;
    if (unexplained_creates(key.first, series, now) < kEndlessCreates) continue;
    const std::string seconds = std::to_string((series.created_at - series.began) / 1s);
    found.push_back({LoopProblem::kEndlessCreation, {key.first}, series.first_object, seconds, series.creates});
  }
  return found;
}

bool CreationLoops::may_create_again(const std::string& actor, WallTime now) const {
  const auto is_meant = [&actor](const std::string& client) { return actor.empty() || client == actor; };
  const auto has_repeated = [&](const auto& entry) {
    return is_meant(entry.first.first) && unexplained_creates(entry.first.first, entry.second, now) > 0;
  };
  const auto is_about_to_go = [&](const auto& entry) {
    const auto creator = creators_.find(entry.first);
    return now - entry.second < kLongestCreationTurn && creator != creators_.end() && is_meant(creator->second);
  };
  return std::ranges::any_of(series_, has_repeated) || std::ranges::any_of(terminating_, is_about_to_go);
}

}  // namespace kubeloop::simulator
