// Keeps the state of each heartbeat, and counts the holds.
#include "libs/api/heartbeats.hpp"

namespace kubeloop::api {

void Heartbeat::note_sending(bool has_news) {
  is_on_its_way_ = !has_news;
  state_ = State::kSending;
  interruptions_ = all_.interruptions();
}

void Heartbeat::note_success(Duration round_trip) {
  if (state_ == State::kSending) state_ = State::kProven;
  is_on_its_way_ = false;
  round_trip_ = round_trip;
  owed_.reset();
  settled_object_.clear();
}

bool Heartbeat::can_skip() const {
  return state_ == State::kProven && interruptions_ == all_.interruptions() && !all_.is_held(kind_);
}

bool Heartbeat::skip(WallTime now) {
  if (!can_skip()) return false;
  owed_ = now;
  last_arrival_ = now + round_trip_;
  return true;
}

void Heartbeat::note_settled(WallTime owed, std::string object) {
  if (owed_ == owed) owed_.reset();
  if (!object.empty()) settled_object_ = std::move(object);
}

void Heartbeat::note_deletion() {
  interrupt();
  owed_.reset();
  settled_object_.clear();
}

Heartbeat& Heartbeats::entry(const Name& name) {
  return entries_.try_emplace(name, *this, name.kind).first->second;
}

Heartbeat& Heartbeats::of_lease(const std::string& namespace_, const std::string& name) {
  return entry({HeartbeatKind::kLease, namespace_, name});
}

Heartbeat& Heartbeats::of_node(const std::string& name) {
  return entry({HeartbeatKind::kNode, "", name});
}

std::vector<Heartbeats::Entry*> Heartbeats::select(const Name& wanted) {
  const auto is_wanted = [&](const Name& one) {
    return one.kind == wanted.kind && (wanted.namespace_.empty() || one.namespace_ == wanted.namespace_) &&
           (wanted.name.empty() || one.name == wanted.name);
  };
  std::vector<Entry*> found;
  for (auto it = entries_.lower_bound(wanted); it != entries_.end() && is_wanted(it->first); ++it)
    found.push_back(&*it);
  return found;
}

Heartbeats::Hold Heartbeats::hold(HeartbeatKind kind) {
  int* count = &holds_.at(std::to_underlying(kind));
  ++*count;
  return {count, [owner = shared_from_this()](int* held) { --*held; }};
}

Heartbeats::Hold Heartbeats::hold_all() {
  return std::make_shared<std::pair<Hold, Hold>>(hold(HeartbeatKind::kLease), hold(HeartbeatKind::kNode));
}

}  // namespace kubeloop::api
