// Chooses among the API servers by their health checks.
#include "clusters/balancer/backends.hpp"

#include <algorithm>
#include <utility>

namespace kubeloop::simulator {

bool Backends::note_check(std::size_t index, bool is_ready, Instant now) {
  Backend& backend = backends_[index];
  if (is_ready && !backend.is_ready) backend.ready_since = now;
  if (is_ready) backend.ready_at = now;
  return std::exchange(backend.is_ready, is_ready) != is_ready;
}

std::vector<std::size_t> Backends::next_order() {
  std::vector<std::size_t> ready, others;
  for (std::size_t i = 0; i < backends_.size(); ++i) (backends_[i].is_ready ? ready : others).push_back(i);
  ++turn_;
  for (auto* group : {&ready, &others}) {
    if (!group->empty()) std::ranges::rotate(*group, group->begin() + static_cast<long>(turn_ % group->size()));
  }
  ready.insert(ready.end(), others.begin(), others.end());
  return ready;
}

bool Backends::is_given_up(std::size_t index, Instant now) const {
  const Backend& backend = backends_[index];
  if (backend.is_ready || now - backend.ready_at < kBackendPatience) return false;
  // When etcd comes back, all servers recover at about the same time, and none is better than another.
  return std::ranges::any_of(
      backends_, [now](const Backend& other) { return other.is_ready && now - other.ready_since >= kBackendPatience; });
}

}  // namespace kubeloop::simulator
