// Counts similar events and limits how many events of each type an object may cause.
#include "libs/client/event_correlator.hpp"

#include <algorithm>
#include <vector>

#include "libs/base/text.hpp"

namespace kubeloop::client {
namespace {

constexpr std::size_t kMaxRemembered = 4096;  // in each map
constexpr std::size_t kSimilarAllowed = 10;   // from the tenth different message on, similar events are aggregated
constexpr Duration kSimilarWindow = std::chrono::minutes(10);
constexpr double kSpamBurst = 25;
constexpr double kSpamRefillSeconds = 300;

// Continued from `hash`, with a zero after each part.
std::uint64_t event_hash(std::initializer_list<std::string_view> parts, std::uint64_t hash = kFnvStart) {
  for (const auto part : parts) hash = fnv1a(std::string_view("\0", 1), fnv1a(part, hash));
  return hash;
}

// Limits the size of the map: when it is full, drops the least recently used half.
template <class Map>
void trim(Map& map) {
  if (map.size() <= kMaxRemembered) return;
  std::vector<std::uint64_t> ages;
  for (const auto& [key, value] : map) ages.push_back(value.touched);
  std::ranges::nth_element(ages, ages.begin() + static_cast<std::ptrdiff_t>(ages.size() / 2));
  std::uint64_t middle = ages[ages.size() / 2];
  std::erase_if(map, [middle](const auto& entry) { return entry.second.touched < middle; });
}

}  // namespace

EventVerdict EventCorrelator::observe(const EventFacts& facts, WallTime now, const std::string& name) {
  ++clock_;
  const auto& about = facts.about;
  const Hash object = event_hash({about.kind, about.namespace_, about.name, about.uid, about.apiVersion});
  const Hash group = event_hash({facts.type, facts.reason}, object);
  EventVerdict verdict;
  Hash key = 0;
  if (is_aggregated(group, event_hash({facts.message}), now)) {
    verdict.message = "(combined from similar events): " + facts.message;
    key = group;
  } else {
    verdict.message = facts.message;
    key = event_hash({about.fieldPath, facts.message}, group);
  }
  auto& written = written_[key];
  written.touched = clock_;
  if (written.count == 0) {
    written.name = name;
    written.first = now;
  }
  verdict.is_repeat = written.count > 0;
  verdict.count = ++written.count;
  verdict.name = written.name;
  verdict.first = written.first;
  verdict.is_dropped = is_spam(event_hash({facts.type}, object), now);
  trim(written_);
  return verdict;
}

bool EventCorrelator::would_drop(const api::ObjectReference& about, std::string_view type, WallTime now) {
  ++clock_;
  return is_spam(event_hash({about.kind, about.namespace_, about.name, about.uid, type}), now);
}

bool EventCorrelator::is_aggregated(Hash group, Hash message, WallTime now) {
  auto& similar = similar_[group];
  if (now - similar.last > kSimilarWindow) similar.messages.clear();
  similar.last = now;
  similar.touched = clock_;
  if (std::ranges::count(similar.messages, message) == 0) similar.messages.push_back(message);
  bool is_many = similar.messages.size() >= kSimilarAllowed;
  if (similar.messages.size() > kSimilarAllowed) similar.messages.erase(similar.messages.begin());
  trim(similar_);
  return is_many;
}

bool EventCorrelator::is_spam(Hash object, WallTime now) {
  auto [it, is_new] = buckets_.try_emplace(object);
  auto& bucket = it->second;
  if (is_new) {
    bucket.tokens = kSpamBurst;
  } else {
    double seconds = std::chrono::duration<double>(now - bucket.last).count();
    bucket.tokens = std::min(kSpamBurst, bucket.tokens + seconds / kSpamRefillSeconds);
  }
  bucket.last = now;
  bucket.touched = clock_;
  bool is_empty = bucket.tokens < 1;
  if (!is_empty) bucket.tokens -= 1;
  trim(buckets_);
  return is_empty;
}

}  // namespace kubeloop::client
