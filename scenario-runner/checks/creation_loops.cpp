// Counts the creates of each client and sort of object, and the events that can explain them.
#include "scenario-runner/checks/creation_loops.hpp"

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/checks/loop_limits.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kEndOfCreations = 3s;  // longer than kLoopPause, so that a busy machine does not hide a loop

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

void CreationLoops::take_commit(const FlowEvent& commit, const RecordedChange& change) {
  if (!is_external(commit)) {
    // A scenario may delete an object as often as it likes, to see a controller create it again.
    if (commit.actor().starts_with("kubeloop")) creators_.erase(change.key);
    return;
  }
  if (change.type != "ADDED") return;
  bounded_entry(creators_, change.key) = commit.actor();
  Series& series = bounded_entry(series_, {commit.actor(), sort_of_created(change)});
  const Duration pause = commit.time - series.created_at;
  if (series.first_object.empty() || pause > kEndOfCreations) {
    series = {.first_object = change.key, .began = commit.time, .before = bounded_entry(received_, commit.actor())};
  } else if (pause <= kLoopPause) {
    ++series.quick_creates;
  }
  series.created_at = commit.time;
}

void CreationLoops::take_delivery(const FlowEvent& delivery, bool is_echo) {
  const auto creator = creators_.find(delivery.object_name());
  const bool is_own = is_echo || (creator != creators_.end() && creator->second == delivery.actor());
  Received& received = bounded_entry(received_, delivery.actor());
  ++(is_own ? received.own : received.others);
}

std::vector<LoopFinding> CreationLoops::findings(WallTime now, Duration duration) const {
  std::vector<LoopFinding> found;
  for (const auto& [key, series] : series_) {
    const auto received = received_.find(key.first);
    if (now - series.created_at > kEndOfCreations || series.created_at - series.began < duration) continue;
    if (received == received_.end()) continue;
    const std::int64_t unexplained = series.quick_creates - (received->second.others - series.before.others);
    if (std::min(unexplained, received->second.own - series.before.own) < kSelfTriggeredWrites) continue;
    const std::string seconds = std::to_string((series.created_at - series.began) / 1s);
    found.push_back(
        {LoopProblem::kEndlessCreation, {key.first}, series.first_object, seconds, series.quick_creates + 1});
  }
  return found;
}

}  // namespace kubeloop::simulator
