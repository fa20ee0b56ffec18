// Limits how many stored objects keep their decoded form (document and views) in memory beside their JSON text: only
// those decoded most recently. Most objects are read again soon after they were written, by the next write and by the
// watches. Of the kinds that a cluster has thousands of, the text is then packed too. Owned by the hub;
// single-threaded.
#pragma once
#include <algorithm>
#include <array>
#include <cstddef>
#include <deque>

#include "libs/api/object.hpp"

namespace kubeloop::apiserver {

class DecodedObjects {
 public:
  // An eighth of `limit` holds for Events, and for the other numerous kinds, which would otherwise push out all others.
  explicit DecodedObjects(std::size_t limit) : limit_(limit) {}

  // Call it for every object that is new, or is decoded again. `resource` is as in a Header.
  void keep(api::ObjectPtr object, std::string_view resource) {
    TextPacker* packer = packer_of(resource);
    auto& recent = resource == "events" ? events_ : packer ? numerous_ : others_;
    if (!object || (!recent.empty() && recent.back().first == object)) return;
    recent.emplace_back(std::move(object), packer);
    if (recent.size() <= (packer ? limit_ / 8 : limit_)) return;
    put_away(*recent.front().first, recent.front().second);
    recent.pop_front();
  }

  // Call it for an object that nobody is likely to read soon.
  void put_away(const api::Object& object, std::string_view resource) { put_away(object, packer_of(resource)); }

 private:
  static constexpr std::array<std::string_view, 5> kNumerous{"pods", "events", "nodes", "replicasets.apps",
                                                             "deployments.apps"};
  static void put_away(const api::Object& object, TextPacker* packer) {
    object.forget();
    if (packer) object.pack(*packer);
  }
  TextPacker* packer_of(std::string_view resource) {
    const auto kind = std::ranges::find(kNumerous, resource);
    return kind == kNumerous.end() ? nullptr : &packers_[kind - kNumerous.begin()];
  }

  std::size_t limit_;
  std::deque<std::pair<api::ObjectPtr, TextPacker*>> numerous_, events_, others_;
  std::array<TextPacker, kNumerous.size()> packers_;
};

}  // namespace kubeloop::apiserver
