// The latest events of watches in protobuf, so that each is encoded once for all watchers. Owned by the hub;
// single-threaded.
#pragma once
#include <deque>
#include <map>
#include <string>

#include "libs/api/object.hpp"

namespace kubeloop::apiserver {

class EncodedEvents {
 public:
  static constexpr std::size_t kMaxBytes = std::size_t{4}
                                           << 20;  // of messages, and of the objects that they hold on to

  // Null when it is not kept. Valid until the next keep().
  const std::string* find(const api::WatchEvent& event) const {
    const auto found = messages_.find({event.object, event.type});
    return found == messages_.end() ? nullptr : &found->second;
  }

  void keep(const api::WatchEvent& event, std::string message) {  // NOLINT(performance-unnecessary-value-param) moved
    const auto [kept, is_new] = messages_.try_emplace({event.object, event.type}, std::move(message));
    if (!is_new) return;
    order_.push_back(kept);
    for (bytes_ += weight(kept); bytes_ > kMaxBytes; order_.pop_front()) {
      bytes_ -= weight(order_.front());
      messages_.erase(order_.front());
    }
  }

 private:
  using Messages = std::map<std::pair<api::ObjectPtr, api::WatchEvent::Type>, std::string>;
  static std::size_t weight(Messages::iterator one) { return one->first.first->weight() + one->second.size(); }

  Messages messages_;
  std::deque<Messages::iterator> order_;  // the oldest first
  std::size_t bytes_ = 0;
};

}  // namespace kubeloop::apiserver
