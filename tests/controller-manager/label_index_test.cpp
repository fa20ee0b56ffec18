// Compares LabelIndex with a scan of all selectors and pods, while both change at random.
#include "controller-manager/framework/label_index.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "libs/base/rng.hpp"

namespace kubeloop::controller_manager {
namespace {

struct IndexedWorld {
  api::ObjectMeta draw_metadata() {
    api::ObjectMeta metadata;
    metadata.namespace_ = "ns" + std::to_string(rng.below(2));
    metadata.name = std::to_string(rng.below(6));
    return metadata;
  }
  api::StringMap draw_labels() {
    api::StringMap labels;
    for (auto count = rng.below(3); count > 0; --count)
      labels["key" + std::to_string(rng.below(3))] = std::to_string(rng.below(2));
    return labels;
  }
  void change_pod() {
    auto pod = std::make_shared<api::Pod>();
    pod->metadata = draw_metadata();
    for (const auto& [key, value] : draw_labels()) pod->metadata.labels[key] = value;
    const std::string key = pod->metadata.namespace_ + "/" + pod->metadata.name;
    const auto before = pods.extract(key);
    if (!before || rng.below(3) > 0) pods[key] = pod;
    index.apply(before ? before.mapped() : nullptr, pods.contains(key) ? pod : nullptr);
  }
  void change_selector() {
    const auto owner = draw_metadata();
    const std::string key = owner.namespace_ + "/" + owner.name;
    if (rng.below(3) > 0) return index.set_selector(owner, (selectors[key] = {owner, draw_labels()}).second);
    selectors.erase(key);
    index.erase_selector(owner);
  }

  Rng rng{1};
  LabelIndex index;
  LabelIndex::Pods pods;
  std::map<std::string, std::pair<api::ObjectMeta, api::StringMap>> selectors;
};

bool has_all_labels(const api::Pod& pod, const api::StringMap& required) {
  return std::ranges::all_of(required, [&](const auto& label) {
    const auto found = pod.metadata.labels.find(label.first);
    return found != pod.metadata.labels.end() && found->second == label.second;
  });
}

TEST_CASE("the label index misses no match, and leaves out most others") {
  IndexedWorld world;
  int others = 0, left_out = 0;
  for (int round = 0; round < 500; ++round) {
    world.change_pod();
    world.change_selector();
    for (const auto& [key, selector] : world.selectors) {
      const auto candidates = world.index.pods_for(selector.first, world.pods);
      for (const auto& [name, pod] : world.pods) {
        if (pod->metadata.namespace_ != selector.first.namespace_) continue;
        const bool is_candidate = std::ranges::count(candidates, pod) == 1;
        REQUIRE(world.index.selectors_for(*pod).contains(selector.first.name) == is_candidate);
        REQUIRE((is_candidate || !has_all_labels(*pod, selector.second)));
        others += has_all_labels(*pod, selector.second) ? 0 : 1;
        left_out += is_candidate ? 0 : 1;
      }
    }
  }
  CHECK(left_out > others * 3 / 4);
}

}  // namespace
}  // namespace kubeloop::controller_manager
