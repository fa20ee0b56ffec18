// Implements KeyHistory.
#include "clusters/cluster/etcd/key_history.hpp"

#include <algorithm>

namespace kubeloop::simulator {
namespace {

etcd::Revision revision_of_event(const etcd::Event& event) {
  return event.entry.mod_revision;
}

std::unexpected<etcd::Error> compacted_error() {
  return etcd::error(etcd::Error::Kind::kCompacted, "etcdserver: mvcc: required revision has been compacted");
}

std::unexpected<etcd::Error> future_error() {
  return etcd::error(etcd::Error::Kind::kFutureRevision, "etcdserver: mvcc: required revision is a future revision");
}

}  // namespace

const etcd::KeyValue* KeyHistory::find(const std::string& key, etcd::Revision revision) const {
  const auto known = versions_.find(key);
  if (known == versions_.end()) return nullptr;
  const auto after = std::ranges::upper_bound(known->second, revision, {}, revision_of_event);
  if (after == known->second.begin()) return nullptr;
  const etcd::Event& event = *std::prev(after);
  return event.kind == etcd::Event::Kind::kPut ? &event.entry : nullptr;
}

etcd::Answer<etcd::RangeResponse> KeyHistory::range(const etcd::RangeRequest& request) const {
  const etcd::Revision at = request.revision == 0 ? revision_ : request.revision;
  if (at > revision_) return future_error();
  if (at < compacted_) return compacted_error();
  etcd::RangeResponse response;
  response.revision = revision_;
  for (auto it = versions_.lower_bound(request.keys.key); it != versions_.end(); ++it) {
    if (!request.keys.contains(it->first)) break;
    const etcd::KeyValue* entry = find(it->first, at);
    if (entry == nullptr) continue;
    ++response.count;
    if (request.is_count_only) continue;
    response.has_more = request.limit != 0 && response.count > request.limit;
    if (response.has_more) continue;
    response.found.push_back(*entry);
    if (request.is_keys_only) response.found.back().value.clear();
  }
  return response;
}

bool KeyHistory::holds(const etcd::Compare& compare) const {
  const etcd::KeyValue* entry = find(compare.key, revision_);
  if (entry == nullptr) return compare.value == 0;
  if (compare.target == etcd::Compare::Target::kVersion) return entry->version == compare.value;
  const bool is_of_creation = compare.target == etcd::Compare::Target::kCreateRevision;
  return (is_of_creation ? entry->create_revision : entry->mod_revision) == compare.value;
}

void KeyHistory::change(const etcd::Operation& operation) {
  const etcd::KeyValue* before = find(operation.key, revision_);
  etcd::Event event;
  event.entry.key = operation.key;
  event.entry.mod_revision = revision_ + 1;
  if (operation.kind == etcd::Operation::Kind::kDelete) {
    if (before == nullptr) return;
    event.kind = etcd::Event::Kind::kDelete;
  } else {
    event.entry.value = operation.value;
    event.entry.lease = operation.lease;
    event.entry.create_revision = before ? before->create_revision : revision_ + 1;
    event.entry.version = before ? before->version + 1 : 1;
  }
  versions_[operation.key].push_back(std::move(event));
  log_.emplace_back(revision_ + 1, operation.key);
}

etcd::TransactionResponse KeyHistory::transact(const etcd::Transaction& transaction) {
  etcd::TransactionResponse response;
  response.has_succeeded = std::ranges::all_of(transaction.compares, [&](const auto& one) { return holds(one); });
  const std::size_t logged = log_.size();
  for (const auto& operation : response.has_succeeded ? transaction.on_success : transaction.on_failure) {
    if (operation.kind != etcd::Operation::Kind::kGet) {
      change(operation);
    } else if (const etcd::KeyValue* entry = find(operation.key, revision_ + 1)) {
      response.found.push_back(*entry);
    }
  }
  if (log_.size() > logged) ++revision_;
  response.revision = revision_;
  return response;
}

void KeyHistory::end_lease(etcd::LeaseId lease) {
  etcd::Transaction deletions;
  for (const auto& [key, versions] : versions_) {
    if (versions.back().entry.lease == lease) deletions.on_success.push_back({etcd::Operation::Kind::kDelete, key, ""});
  }
  transact(deletions);
}

etcd::Answer<void> KeyHistory::compact(etcd::Revision revision) {
  if (revision <= compacted_) return compacted_error();
  if (revision > revision_) return future_error();
  compacted_ = revision;
  for (; !log_.empty() && log_.front().first < revision; log_.pop_front()) {
    const auto known = versions_.find(log_.front().second);
    auto& versions = known->second;
    while (revision_of_event(versions.front()) < log_.front().first) versions.pop_front();
    if (versions.front().kind == etcd::Event::Kind::kDelete) versions.pop_front();
    if (versions.empty()) versions_.erase(known);
  }
  return {};
}

etcd::Answer<std::vector<etcd::Event>> KeyHistory::events(const etcd::KeyRange& keys, etcd::Revision first,
                                                          etcd::Revision last) const {
  if (first < compacted_) return compacted_error();
  std::vector<etcd::Event> found;
  auto it = std::ranges::lower_bound(log_, first, {}, [](const auto& one) { return one.first; });
  for (; it != log_.end() && it->first <= last; ++it) {
    if (!keys.contains(it->second)) continue;
    found.push_back(*std::ranges::lower_bound(versions_.at(it->second), it->first, {}, revision_of_event));
  }
  return found;
}

}  // namespace kubeloop::simulator
