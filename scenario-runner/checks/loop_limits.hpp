// The limits that the rules for control loops share.
#pragma once
#include <cstddef>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

// A controller that rests longer has been woken by a timer.
inline constexpr Duration kLoopPause = std::chrono::milliseconds(900);
inline constexpr std::size_t kMaxLoopEntries = 10'000;  // of each table, which then begins again

template <class Map>
auto& bounded_entry(Map& map, const typename Map::key_type& key) {
  if (map.size() >= kMaxLoopEntries && !map.contains(key)) map.clear();
  return map[key];
}

}  // namespace kubeloop::simulator
