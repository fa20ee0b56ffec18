// Keeps the counts up to date from the cards of pods.
#include "features/web/stage/pod_tally.hpp"

#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kBetweenTallies = 250ms;
constexpr std::size_t kMaxTallyBytes = 128U << 10;

}  // namespace

void PodTally::count(const std::string& key, int by) {
  const auto pod = pods_.find(key);
  if (pod == pods_.end()) return;
  const auto& [owner, is_ready] = pod->second;
  owners_[owner].first += by;
  owners_[owner].second += is_ready ? by : 0;
}

void PodTally::take(const StageStep& step) {
  for (const auto& [key, card] : step.sets) {
    if (!key.starts_with("pods/")) continue;
    count(key, -1);
    pods_.erase(key);
    const std::string& phase = api::text_at(card, "phase");
    if (card.contains("owner") && phase != "terminating") pods_[key] = {api::text_at(card, "owner"), phase == "ready"};
    count(key, 1);
  }
}

nlohmann::json PodTally::sample(WallTime now) {
  if (now < sampled_at_ + kBetweenTallies || bytes_ > kMaxTallyBytes) return nullptr;
  sampled_at_ = now;
  if (sampled_ == owners_) return nullptr;
  nlohmann::json counts = sampled_ = owners_;
  bytes_ += counts.dump().size();
  return counts;
}

}  // namespace kubeloop::simulator
