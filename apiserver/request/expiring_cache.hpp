// A cache of bounded size whose entries expire: for answers of webhooks, and for tokens whose signature has been
// checked. When it is full, it drops the entry that has not been used for the longest time.
#pragma once
#include <list>
#include <string>
#include <string_view>
#include <unordered_map>

#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

template <class Value>
class ExpiringCache {
 public:
  // An entry with a long key counts as several.
  explicit ExpiringCache(std::size_t max_entries) : max_weight_(max_entries) {}
  ExpiringCache(const ExpiringCache&) = delete;

  // Null when the key is unknown or has expired. The pointer is valid until the next put() or clear().
  const Value* find(std::string_view key, Instant now) {
    auto found = by_key_.find(key);
    if (found == by_key_.end() || found->second->until <= now) return nullptr;
    entries_.splice(entries_.end(), entries_, found->second);
    return &found->second->value;
  }

  const Value& put(std::string key, Value value, Instant until = Instant::max()) {
    if (auto found = by_key_.find(key); found != by_key_.end()) erase(found->second);
    weight_ += weight_of(key);
    while (weight_ > max_weight_ && !entries_.empty()) erase(entries_.begin());
    auto entry = entries_.insert(entries_.end(), Entry{std::move(key), std::move(value), until});
    by_key_.emplace(entry->key, entry);
    return entry->value;
  }

  void clear() {
    while (!entries_.empty()) erase(entries_.begin());
  }

 private:
  struct Entry {
    std::string key;
    Value value;
    Instant until;
  };
  using Position = typename std::list<Entry>::iterator;

  static std::size_t weight_of(std::string_view key) {
    constexpr std::size_t kKeyBytesPerEntry = 2048;
    return 1 + key.size() / kKeyBytesPerEntry;
  }

  void erase(Position entry) {
    weight_ -= weight_of(entry->key);
    by_key_.erase(entry->key);
    entries_.erase(entry);
  }

  std::size_t max_weight_;
  std::size_t weight_ = 0;
  std::list<Entry> entries_;  // in the order of their last use
  std::unordered_map<std::string_view, Position> by_key_;
};

}  // namespace kubeloop::apiserver
