// Limits how many writes about pods the kubelets of a process have under way. The others wait here, in the order in
// which they came, and not for a connection: there each would take 10 KB, and the renewals of leases would wait behind
// all of them.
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
    std::list<WriteSlot*> waiting;
  };

  explicit WriteSlot(std::shared_ptr<Pool> pool) : pool_(std::move(pool)), is_granted_(pool_->free > 0) {
    if (is_granted_) {
      --pool_->free;
    } else {
      place_ = pool_->waiting.insert(pool_->waiting.end(), this);
    }
  }
  WriteSlot(const WriteSlot&) = delete;
  ~WriteSlot() {
    if (!is_granted_) {
      pool_->waiting.erase(place_);
    } else if (pool_->waiting.empty()) {
      ++pool_->free;
    } else {
      WriteSlot& next = *pool_->waiting.front();
      pool_->waiting.pop_front();
      next.is_granted_ = true;
      next.granted_.notify();
    }
  }

  bool is_granted() const { return is_granted_; }
  // Only while it is not granted.
  awaitable<void> wait() { return granted_.wait(); }

 private:
  std::shared_ptr<Pool> pool_;
  bool is_granted_;
  std::list<WriteSlot*>::iterator place_;
  Signal granted_;
};

using WriteSlots = std::shared_ptr<WriteSlot::Pool>;

}  // namespace kubeloop::kubelet_sim
