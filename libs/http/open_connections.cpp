// Tracks the open connections of a server, and chooses which one to close when there are too many. Keeps one list for
// strangers (clients that have not authenticated) and one for each known client.
#include "libs/http/open_connections.hpp"

#include <algorithm>

namespace kubeloop::http {

OpenConnections::Slot::Slot(OpenConnections& all, ByteStream& stream)
    : all_(all), stream_(stream), list_(&all.strangers_), position_(list_->insert(list_->end(), this)) {
  if (all_.strangers_.size() > all_.max_strangers_) all_.drop_stranger();
}

OpenConnections::Slot::~Slot() {
  move_to(all_.dropped_);
  list_->erase(position_);
}

void OpenConnections::Slot::recognize(const std::string& client) {
  if (list_ != &all_.strangers_) return;
  client_ = client;
  move_to(all_.clients_[client]);
  if (++all_.known_ > all_.max_known_) all_.drop_known();
}

void OpenConnections::Slot::begin_request() {
  is_busy_ = true;
  move_to(*list_);
}

// To the end of `list`, which may be the one in which it is.
void OpenConnections::Slot::move_to(std::list<Slot*>& list) {
  auto& before = *list_;
  list.splice(list.end(), before, position_);
  list_ = &list;
  bool has_left_client = &before != &list && &before != &all_.strangers_ && &before != &all_.dropped_;
  if (!has_left_client) return;
  --all_.known_;
  if (before.empty()) all_.clients_.erase(client_);
}

void OpenConnections::drop(Slot& slot) {
  slot.move_to(dropped_);
  slot.stream_.close();
}

bool OpenConnections::drop_stranger() {
  if (strangers_.empty()) return false;
  drop(*strangers_.front());
  return true;
}

void OpenConnections::drop_known() {
  auto count = [](const auto& client) { return client.second.size(); };
  auto& slots = std::ranges::max_element(clients_, {}, count)->second;
  auto idle = std::ranges::find(slots, false, &Slot::is_busy_);
  drop(idle != slots.end() ? **idle : *slots.front());
}

}  // namespace kubeloop::http
