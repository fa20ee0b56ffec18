// Stores the latest commits of one resource, and decides whether a watch must report each as ADDED, MODIFIED or
// DELETED.
#include "clusters/observe/watch_log.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/api/schema/custom_groups.hpp"

namespace kubeloop::simulator {

bool WatchSelection::matches(const apiserver::Header& header) const {
  if (!namespace_.empty() && header.namespace_ != namespace_) return false;
  if (!labels.is_everything() && !labels.matches(header.labels)) return false;
  if (fields.is_everything()) return true;
  return fields.matches([&](std::string_view field) {
    // The old name of the field, which pods still support.
    return apiserver::header_field(header, field == "spec.host" ? std::string_view("spec.nodeName") : field);
  });
}

std::string_view WatchSelection::type_of(const LoggedCommit& commit) const {
  bool matched = commit.before.header && matches(*commit.before.header);
  bool matches_now = commit.now.header && matches(*commit.now.header);
  if (matches_now) return matched ? "MODIFIED" : "ADDED";
  return matched ? "DELETED" : "";
}

const LoggedState& state_in_event(const LoggedCommit& commit, std::string_view type) {
  if (type != "DELETED") return commit.now;
  return commit.last.header ? commit.last : commit.before;
}

bool is_state_at(const api::Object& object, const LoggedState& state, apiserver::Revision revision) {
  if (!state.object) return true;
  if (&object == state.object.get()) return object.revision() == revision;
  const std::string sent = object.text();
  const std::string stored = api::Object(state.object->stored(), revision).text();
  if (!state.header || !api::is_custom_resource(state.header->resource)) {
    // From etcd, the hub that wrote it may have other bytes than those that have decoded it.
    return sent == stored || nlohmann::json::parse(sent, nullptr, false) == nlohmann::json::parse(stored);
  }
  // A custom object is converted, pruned and completed when it is read.
  const auto uid_in = [](std::string_view text) {
    return client::find_member(client::find_member(text, "metadata"), "uid");
  };
  return uid_in(sent) == uid_in(stored);
}

void WatchLog::add(const Commit& commit) {
  LoggedCommit entry;
  entry.revision = commit.change.revision;
  entry.previous = commit.change.previous;
  entry.at = commit.at;
  if (commit.before) entry.before = LoggedState{commit.before->header, commit.before->object};
  (commit.is_delete() ? entry.last : entry.now) = LoggedState{commit.change.header, commit.change.object};
  entries_.push_back(std::move(entry));
  if (entries_.size() <= kMaxEntries) return;
  forgotten_ = entries_.front().revision;
  entries_.pop_front();
  ++first_;
}

std::uint64_t WatchLog::index_after(apiserver::Revision revision) const {
  auto it = std::ranges::upper_bound(entries_, revision, {}, &LoggedCommit::revision);
  return first_ + static_cast<std::uint64_t>(it - entries_.begin());
}

}  // namespace kubeloop::simulator
