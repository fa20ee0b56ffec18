// The driver's copy of what etcd holds: the latest state of every key that we know, the keys whose values cannot be
// decoded, and the latest changes, for the hub to fetch. It turns etcd's events, which say only what is new, into the
// Store's changes. A pure state machine.
#pragma once
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "apiserver/storage/etcd/codec.hpp"

namespace kubeloop::apiserver::etcd_driver {

// What has happened to one key that we know.
struct Update {
  std::string key;  // the hub's
  bool is_delete = false;
  Revision create_revision = 0;
  Result<Content> content;  // of a put
};

class Mirror {
 public:
  // Adds a key of a list. `revision` is that of the key.
  void load(Update put, Revision revision);
  // Call it after the last load(), with the revision of the list.
  void finish_loading(Revision revision);
  // Call it for every later revision, in order, also for those without updates.
  void apply(Revision revision, std::vector<Update> updates);

  Revision position() const { return position_; }  // the last revision applied
  Revision oldest() const { return oldest_; }      // changes_after() needs this revision or a later one
  Base base() const;
  // `revision` is in [oldest(), position()). The changes before it count as fetched.
  std::vector<Change> changes_after(Revision revision, std::size_t limit);

  // Nothing unless the key is at this revision.
  std::optional<Content> content_at(const std::string& key, Revision revision) const;
  bool is_stale(Revision revision) const { return stale_.contains(revision); }
  // The keys whose latest value cannot be decoded, each with the reason.
  const std::map<std::string, std::string, std::less<>>& damaged() const { return damaged_; }

 private:
  struct Entry {
    Revision revision = 0;
    Revision create_revision = 0;
    std::shared_ptr<const Header> header;
    api::ObjectPtr object;
  };

  // Nothing when the update deletes a key that has never had an object.
  std::optional<Change> take(Update update, Revision revision);
  void trim();

  std::unordered_map<std::string, Entry> entries_;  // iterated only where the result is sorted
  std::map<std::string, std::string, std::less<>> damaged_;
  std::set<Revision> stale_;
  std::deque<Change> recent_;  // all after `oldest_`
  std::size_t recent_bytes_ = 0;
  Revision position_ = 0;
  Revision oldest_ = 0;
  Revision fetched_ = 0;
};

}  // namespace kubeloop::apiserver::etcd_driver
