// Implements Mirror.
#include "apiserver/storage/etcd/mirror.hpp"

#include <algorithm>
#include <tuple>

#include "libs/base/invariant.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

// Changes that have been fetched are kept within the first two limits, others within the third. A reader that falls
// further behind gets a 410.
constexpr std::size_t kKeptChanges = 1024;
constexpr std::size_t kKeptBytes = 16u << 20;
constexpr std::size_t kMostUnfetchedChanges = 100'000;

std::size_t weight_of(const Change& change) {
  return change.object ? change.object->weight() : 0;
}

}  // namespace

void Mirror::load(Update put, Revision revision) {
  take(std::move(put), revision);
}

void Mirror::finish_loading(Revision revision) {
  position_ = revision;
  oldest_ = revision;
  fetched_ = revision;
}

std::optional<Change> Mirror::take(Update update, Revision revision) {
  Change change;
  change.revision = revision;
  change.key = std::move(update.key);
  if (!update.is_delete && !update.content) {
    damaged_[change.key] = update.content.error().message();
    change.kind = Change::Kind::kUnreadable;
    return change;
  }
  damaged_.erase(change.key);
  const auto place = entries_.try_emplace(change.key).first;
  const Entry before = std::move(place->second);
  must_hold(before.revision < revision, "the revisions of a key only grow");
  stale_.erase(before.revision);
  change.previous = before.revision;
  if (update.is_delete) {
    entries_.erase(place);
    if (!before.object) return std::nullopt;
    change.kind = Change::Kind::kDelete;
    change.create_revision = before.create_revision;
    change.header = before.header;
    change.object = std::make_shared<const api::Object>(before.object->stored(), revision);
    return change;
  }
  Content& content = *update.content;
  if (content.is_stale) stale_.insert(revision);
  if (before.header && before.header != content.header && *before.header == *content.header) {
    content.header = before.header;  // one for all these revisions
  }
  change.create_revision = update.create_revision;
  change.header = std::move(content.header);
  change.object = std::move(content.object);
  place->second = Entry{revision, change.create_revision, change.header, change.object};
  return change;
}

void Mirror::apply(Revision revision, std::vector<Update> updates) {
  must_hold(revision == position_ + 1, "the mirror of etcd gets every revision, in order");
  position_ = revision;
  for (Update& update : updates) {
    auto change = take(std::move(update), revision);
    if (!change) continue;
    recent_bytes_ += weight_of(*change);
    recent_.push_back(std::move(*change));
  }
  if (recent_.empty() || recent_.back().revision != revision) {
    Change& foreign = recent_.emplace_back();
    foreign.kind = Change::Kind::kForeign;
    foreign.revision = revision;
  }
  trim();
}

void Mirror::trim() {
  while (recent_.front().revision != position_) {
    const Change& first = recent_.front();
    const bool is_full = first.revision <= fetched_ ? recent_.size() > kKeptChanges || recent_bytes_ > kKeptBytes
                                                    : recent_.size() > kMostUnfetchedChanges;
    if (!is_full) return;
    oldest_ = first.revision;
    recent_bytes_ -= weight_of(first);
    recent_.pop_front();
  }
}

Base Mirror::base() const {
  Base base;
  base.revision = position_;
  base.changes.reserve(entries_.size());
  for (const auto& [key, entry] : entries_) {
    Change& change = base.changes.emplace_back();
    change.revision = entry.revision;
    change.key = key;
    change.create_revision = entry.create_revision;
    change.header = entry.header;
    change.object = entry.object;
  }
  std::ranges::sort(base.changes, {}, [](const Change& change) { return std::tie(change.revision, change.key); });
  return base;
}

std::vector<Change> Mirror::changes_after(Revision revision, std::size_t limit) {
  fetched_ = revision;
  std::vector<Change> out;
  for (auto it = std::ranges::upper_bound(recent_, revision, {}, &Change::revision); it != recent_.end(); ++it) {
    if (!out.empty() && out.size() >= limit && it->revision != out.back().revision) break;
    out.push_back(*it);
  }
  return out;
}

std::optional<Content> Mirror::content_at(const std::string& key, Revision revision) const {
  const auto found = entries_.find(key);
  if (found == entries_.end() || found->second.revision != revision) return std::nullopt;
  return Content{found->second.header, found->second.object, is_stale(revision)};
}

}  // namespace kubeloop::apiserver::etcd_driver
