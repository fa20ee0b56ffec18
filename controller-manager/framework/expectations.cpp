// Counts the unseen writes of each key down as their events arrive.
#include "controller-manager/framework/expectations.hpp"

#include "libs/base/invariant.hpp"

namespace kubeloop::controller_manager {

void Expectations::expect(const std::string& uid, Expected write) {
  ++counts_[write.key];
  by_uid_.emplace(uid, std::move(write));
}

std::vector<std::string> Expectations::observe(const std::string& uid, std::uint64_t revision) {
  std::vector<std::string> freed;
  for (auto [it, end] = by_uid_.equal_range(uid); it != end;)
    it = it->second.revision <= revision ? drop(it, freed) : std::next(it);
  return freed;
}

std::vector<std::string> Expectations::expire(Instant now, const IsLost& is_lost) {
  std::vector<std::string> freed;
  for (auto it = by_uid_.begin(); it != by_uid_.end();) {
    const Expected& write = it->second;
    const Duration patience = is_lost(it->first, write) ? 1s : 300s;
    it = now - write.since >= patience ? drop(it, freed) : std::next(it);
  }
  return freed;
}

Expectations::Writes::iterator Expectations::drop(Writes::iterator write, std::vector<std::string>& freed) {
  must_hold(is_waiting(write->second.key), "every unseen write is counted for its key");
  if (--counts_[write->second.key] == 0) freed.push_back(std::move(counts_.extract(write->second.key).key()));
  return by_uid_.erase(write);
}

}  // namespace kubeloop::controller_manager
