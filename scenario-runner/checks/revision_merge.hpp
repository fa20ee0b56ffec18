// Merges the watch events of several kinds into one sequence, ordered by revision. An event is released once the flow
// log has reported all commits up to it and their events on followed kinds have arrived. Where the flow log has a gap,
// events are held for kSettle and released in the order known by then. An announced event that does not arrive within
// kGiveUp is skipped, and is_order_certain() becomes false. Pure: the time is a parameter.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

struct MergedEvent {
  std::string plural;
  std::uint64_t revision = 0;
  bool is_snapshot = false;  // `objects` is the complete list of the kind at this revision
  bool is_deletion = false;
  std::vector<nlohmann::json> objects;  // exactly one unless it is a snapshot
  Instant arrived{};

  MergedEvent() = default;
};

class RevisionMerge {
 public:
  static constexpr Duration kSettle = std::chrono::milliseconds(200);
  static constexpr Duration kGiveUp = std::chrono::seconds(5);

  // From now on waits for the events of this kind. Its first snapshot covers all commits up to its revision.
  void follow(const std::string& plural);
  void set_connected(const std::string& plural, bool is_connected);
  // Adds an event that has arrived; events of one kind in the order of their stream.
  void push(MergedEvent event);
  // Adds a commit from the flow log, of any kind, in the log's order.
  void commit(const std::string& plural, std::uint64_t revision);
  // Commits may be missing between the last one and the next.
  void note_log_gap();

  // The next event, if it may be released at `now`.
  std::optional<MergedEvent> pop(Instant now);
  // When to call pop() again even if nothing else arrives; nullopt = no need.
  std::optional<Instant> wake_at() const;
  // Whether everything up to `revision` has been released, as far as the flow log knows.
  bool has_passed(std::uint64_t revision) const;
  bool is_order_certain() const { return is_order_certain_; }

 private:
  struct Stream {
    std::deque<MergedEvent> arrived;
    std::set<std::uint64_t> expected;  // in the flow log, but not yet arrived
    std::uint64_t seen = 0;
    bool is_connected = false;
  };

  const MergedEvent* find_first() const;
  // How long to hold the event after its arrival.
  Duration hold_time(const MergedEvent& event) const;
  bool is_known(std::uint64_t revision) const;

  std::map<std::string, Stream> streams_;
  std::uint64_t log_at_ = 0;                 // the last commit in the flow log
  std::uint64_t gap_from_ = 0, gap_to_ = 0;  // the flow log does not cover (from, to]
  bool is_gap_open_ = false;                 // the end of the gap is not known yet
  bool is_order_certain_ = true;
};

}  // namespace kubeloop::simulator
