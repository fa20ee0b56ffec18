// Stores the latest commits of one resource, and decides which event a watch with given selectors must deliver for
// each. The checker "watch-guarantees" compares watches with it. It is built from commits alone and drops the oldest
// ones.
#pragma once
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>

#include "clusters/observe/ledger.hpp"
#include "libs/api/selectors/field_selector.hpp"
#include "libs/api/selectors/label_selector.hpp"

namespace kubeloop::simulator {

struct LoggedState {
  std::shared_ptr<const apiserver::Header> header;  // null: the object did not exist
  api::ObjectPtr object;
};

struct LoggedCommit {
  apiserver::Revision revision = 0;
  apiserver::Revision previous = 0;
  Instant at{};
  LoggedState before, now;  // `now` is absent after a delete
  LoggedState last;         // of a delete: the state that the event carries

  // "pods/default/web"
  std::string name() const { return object_name(now.header ? *now.header : *last.header); }
};

// The objects that a watch selects.
struct WatchSelection {
  std::string namespace_;
  api::LabelSelector labels;
  api::FieldSelector fields;

  bool matches(const apiserver::Header& header) const;
  // ADDED, MODIFIED or DELETED; "" when a watch with this selection gets no event.
  std::string_view type_of(const LoggedCommit& commit) const;
};

// The state of the object in an event of this type.
const LoggedState& state_in_event(const LoggedCommit& commit, std::string_view type);

// True when `object` is `state` at that revision.
bool is_state_at(const api::Object& object, const LoggedState& state, apiserver::Revision revision);

class WatchLog {
 public:
  static constexpr std::size_t kMaxEntries = 20'000;

  void add(const Commit& commit);
  // Indexes count from the very first commit. Those below first() have been forgotten.
  std::uint64_t first() const { return first_; }
  std::uint64_t end() const { return first_ + entries_.size(); }
  const LoggedCommit& at(std::uint64_t index) const { return entries_[index - first_]; }
  // The index of the first commit after that revision.
  std::uint64_t index_after(apiserver::Revision revision) const;
  // The revision of the last forgotten commit; 0 = none.
  apiserver::Revision forgotten() const { return forgotten_; }

 private:
  std::deque<LoggedCommit> entries_;
  std::uint64_t first_ = 0;
  apiserver::Revision forgotten_ = 0;
};

}  // namespace kubeloop::simulator
