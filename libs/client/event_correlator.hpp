// Decides what happens to an event that a component wants to record: create it, increase the count of an earlier one,
// aggregate many similar ones, or drop it as spam. Pure: the time is a parameter. Follows client-go's
// tools/record/events_cache.go.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "libs/api/views/core.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::client {

struct EventFacts {
  api::ObjectReference about;
  std::string type, reason, message;
};

struct EventVerdict {
  bool is_dropped = false;
  bool is_repeat = false;  // PATCH the event `name` instead of creating it
  std::string name;
  std::string message;
  std::int64_t count = 1;
  WallTime first;
};

class EventCorrelator {
 public:
  // `name` is used if this becomes a new event.
  EventVerdict observe(const EventFacts& facts, WallTime now, const std::string& name);
  // Only counts the event against the limit for its object, and returns whether it would be dropped.
  bool would_drop(const api::ObjectReference& about, std::string_view type, WallTime now);

 private:
  // Texts are remembered by their hashes: thousands of kubelets may share a process.
  using Hash = std::uint64_t;
  struct Written {
    std::string name;
    std::int64_t count = 0;
    WallTime first;
    std::uint64_t touched = 0;
  };
  struct Similar {
    std::vector<Hash> messages;  // the oldest first
    WallTime last;
    std::uint64_t touched = 0;
  };
  struct Bucket {
    double tokens = 0;
    WallTime last;
    std::uint64_t touched = 0;
  };

  bool is_spam(Hash object, WallTime now);
  // Whether this event is folded into the one that represents all similar events.
  bool is_aggregated(Hash group, Hash message, WallTime now);

  std::map<Hash, Written> written_;
  std::map<Hash, Similar> similar_;
  std::map<Hash, Bucket> buckets_;
  std::uint64_t clock_ = 0;  // counts observations, to find the least recently used entries
};

}  // namespace kubeloop::client
