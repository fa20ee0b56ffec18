// Builds the history of every object that changed during a run: compares each recorded state with the one before, and
// takes the time, writer and cause from the flow log. Heartbeats are only counted.
#include "scenario-runner/views/story/object_history.hpp"

#include <algorithm>
#include <set>

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

std::string resource_of(const std::string& key) {
  return key.substr(0, key.find('/'));
}

// An object whose history is being collected.
struct OpenHistory {
  ObjectHistory history;
  const RecordedChange* last = nullptr;
  std::size_t heartbeats = 0;
};

class HistoryBuilder {
 public:
  HistoryBuilder(std::span<const FlowEvent> events, const ObjectRecord& record, HistoryLimits limits)
      : record_(record), limits_(limits) {
    for (const auto& event : events) {
      if (event.kind != FlowKind::kCommit) continue;
      commits_.emplace(event.revision, &event);
      if (creates_default_role(event)) continue;
      if (const auto* change = record.find(event.revision)) changed_keys_.insert(change->key);
    }
  }

  ObjectHistories build() {
    for (const auto& [revision, change] : record_.changes()) {
      if (!changed_keys_.contains(change.key)) continue;
      if (auto* open = history_of(change.key)) add_revision(*open, revision, change);
    }
    for (auto& open : histories_) {
      open.history.heartbeats = open.heartbeats;
      out_.objects.push_back(std::move(open.history));
    }
    std::ranges::stable_sort(out_.objects, {}, [](const ObjectHistory& object) { return resource_of(object.key); });
    return std::move(out_);
  }

 private:
  // Returns null for objects beyond the limit.
  OpenHistory* history_of(const std::string& key) {
    auto known = indexes_.find(key);
    if (known != indexes_.end()) return &histories_[known->second];
    if (skipped_.contains(key)) return nullptr;
    std::string resource = resource_of(key);
    if (counts_[resource] == limits_.objects_of_a_kind) {
      skipped_.insert(key);
      ++out_.left_out[resource];
      return nullptr;
    }
    ++counts_[resource];
    indexes_.emplace(key, histories_.size());
    histories_.emplace_back().history.key = key;
    return &histories_.back();
  }

  void add_revision(OpenHistory& at, std::uint64_t revision, const RecordedChange& change) {
    auto& revisions = at.history.revisions;
    if (revisions.size() >= limits_.revisions_of_an_object) {
      ++at.history.left_out;
      return;
    }
    bool is_gone = change.type == "DELETED";
    // A name that is used again belongs to a new object.
    bool is_new = at.last == nullptr || at.last->type == "DELETED";
    ObjectRevision next;
    next.revision = revision;
    next.type = change.type;
    json before = is_new ? json() : at.last->parsed();
    next.changes = field_changes(before, is_gone ? json() : change.parsed());
    at.last = &change;
    if (!is_new && !is_gone && is_heartbeat(next.changes)) {
      ++at.heartbeats;
      return;
    }
    next.heartbeats = std::exchange(at.heartbeats, 0);
    if (auto commit = commits_.find(revision); commit != commits_.end()) {
      next.time = commit->second->time;
      next.actor = commit->second->actor();
      next.verb = commit->second->verb();
      next.cause = commit->second->cause();
    }
    revisions.push_back(std::move(next));
  }

  const ObjectRecord& record_;
  HistoryLimits limits_;
  std::map<std::uint64_t, const FlowEvent*> commits_;
  std::set<std::string> changed_keys_, skipped_;
  std::map<std::string, std::size_t> indexes_, counts_;
  std::vector<OpenHistory> histories_;
  ObjectHistories out_;
};

}  // namespace

ObjectHistories object_histories(std::span<const FlowEvent> events, const ObjectRecord& record, HistoryLimits limits) {
  return HistoryBuilder(events, record, limits).build();
}

}  // namespace kubeloop::simulator
