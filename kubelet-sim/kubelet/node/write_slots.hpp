// Limits how many writes about pods the kubelets of a process have under way. The others wait here, in the order in
// which they came, and not for a connection: there each would take 10 KB, and the renewals of leases would wait behind
// all of them. New pods wait until nobody else does, so that few pods are half started at a time.
#pragma once
#include <cstddef>
#include <list>
#include <memory>

#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

// The right to one write, or the place in line for it, until it is destroyed.
class WriteSlot {
 public:
  struct Pool {
    std::size_t free = 0;
    std::list<WriteSlot*> waiting, of_new_pods;
  };

  explicit WriteSlot(std::shared_ptr<Pool> pool, bool is_of_new_pod = false)
      : pool_(std::move(pool)),
        line_(is_of_new_pod ? pool_->of_new_pods : pool_->waiting),
        is_granted_(pool_->free > 0) {
    if (is_granted_) {
      --pool_->free;
    } else {
      place_ = line_.insert(line_.end(), this);
    }
  }
  WriteSlot(const WriteSlot&) = delete;
  ~WriteSlot() {
    auto& first_line = pool_->waiting.empty() ? pool_->of_new_pods : pool_->waiting;
    if (!is_granted_) {
      line_.erase(place_);
    } else if (first_line.empty()) {
      ++pool_->free;
    } else {
      WriteSlot& next = *first_line.front();
      first_line.pop_front();
      next.is_granted_ = true;
      next.granted_.notify();
    }
  }

  bool is_granted() const { return is_granted_; }
  // Only while it is not granted.
  awaitable<void> wait() { return granted_.wait(); }

 private:
  std::shared_ptr<Pool> pool_;
  std::list<WriteSlot*>& line_;
  bool is_granted_;
  std::list<WriteSlot*>::iterator place_;
  Signal granted_;
};

using WriteSlots = std::shared_ptr<WriteSlot::Pool>;

}  // namespace kubeloop::kubelet_sim
