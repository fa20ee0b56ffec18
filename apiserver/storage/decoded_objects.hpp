// Limits how many stored objects keep their decoded form (document and views) in memory beside their JSON text: only
// those decoded most recently. Most objects are read again soon after they were written, by the next write and by the
// watches. Owned by the hub; single-threaded.
#pragma once
#include <cstddef>
#include <deque>

#include "libs/api/object.hpp"

namespace kubeloop::apiserver {

class DecodedObjects {
 public:
  explicit DecodedObjects(std::size_t limit) : limit_(limit) {}

  // Call it for every object that is new, or is decoded again.
  void keep(api::ObjectPtr object) {
    if (!object || (!recent_.empty() && recent_.back() == object)) return;
    recent_.push_back(std::move(object));
    if (recent_.size() <= limit_) return;
    recent_.front()->forget();
    recent_.pop_front();
  }

 private:
  std::size_t limit_;
  std::deque<api::ObjectPtr> recent_;
};

}  // namespace kubeloop::apiserver
