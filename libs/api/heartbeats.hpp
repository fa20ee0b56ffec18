// The heartbeats of a cluster in virtual time: renewals of Leases, and status reports of Nodes that change nothing but
// a time. Their senders only note them here, and the API server writes the last one when somebody looks
// (docs/decisions/0018-skipped-heartbeats.md). Real processes have none.
#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::api {

class Heartbeats;

enum class HeartbeatKind : std::uint8_t { kLease, kNode };

// The heartbeats of one object.
class Heartbeat {
 public:
  Heartbeat(const Heartbeats& all, HeartbeatKind kind) : all_(all), kind_(kind) {}

  // For its sender, around each one that it sends. One with news also changes more than the time.
  void note_sending(bool has_news = false);
  void note_success(Duration round_trip);
  // Notes the one that is due, and returns true, if sending it could do nothing but succeed.
  bool skip(WallTime now);
  [[nodiscard]] bool can_skip() const;
  // Notes that the sender will skip a heartbeat every `period` until other work runs. `changes` is the current value
  // of Clock::changes(), which such work increases.
  void note_steady(std::uint64_t changes, Duration period) { steady_ = {changes, period}; }
  // The object as the API server has last written it, once; else "".
  std::string take_settled_object() { return std::exchange(settled_object_, ""); }
  [[nodiscard]] Duration round_trip() const { return round_trip_; }

  // For a monitor: when a watch would have brought the last one that was skipped, and the timestamp that the API server
  // has last written, which is no news.
  [[nodiscard]] WallTime last_arrival() const { return last_arrival_; }
  // Whether the skipped heartbeats are less than `gap` apart, and no other work has run since note_steady().
  [[nodiscard]] bool is_steady(std::uint64_t changes, Duration gap) const {
    return steady_.first == changes && steady_.second < gap;
  }
  [[nodiscard]] const std::string& settled_time() const { return settled_time_; }

  // For the API server. After an interruption, the next one is sent.
  [[nodiscard]] bool is_on_its_way() const { return is_on_its_way_; }  // one without news
  void interrupt() { state_ = State::kUnproven; }
  [[nodiscard]] const std::optional<WallTime>& owed() const { return owed_; }
  void note_settling(std::string time) { settled_time_ = std::move(time); }
  void note_settled(WallTime owed, std::string object);
  void note_deletion();

 private:
  // It is proven when the last one that was sent has succeeded, and nothing has interrupted it since it left.
  enum class State : std::uint8_t { kUnproven, kSending, kProven };

  const Heartbeats& all_;
  HeartbeatKind kind_;
  State state_ = State::kUnproven;
  std::uint64_t interruptions_ = 0;  // of all, when it was sent
  bool is_on_its_way_ = false;
  Duration round_trip_{};
  std::optional<WallTime> owed_;
  WallTime last_arrival_{};
  std::pair<std::uint64_t, Duration> steady_{0, Duration::max()};
  std::string settled_time_, settled_object_;
};

class Heartbeats : public std::enable_shared_from_this<Heartbeats> {
 public:
  struct Name {
    HeartbeatKind kind;
    std::string namespace_, name;
    auto operator<=>(const Name&) const = default;
  };
  using Entry = std::pair<const Name, Heartbeat>;
  // While it exists, the heartbeats that it is about are sent.
  using Hold = std::shared_ptr<void>;

  // They stay at their addresses.
  Heartbeat& of_lease(const std::string& namespace_, const std::string& name);
  Heartbeat& of_node(const std::string& name);
  // An empty name, or an empty name and namespace, selects all.
  std::vector<Entry*> select(const Name& wanted);

  [[nodiscard]] Hold hold(HeartbeatKind kind);
  [[nodiscard]] Hold hold_all();
  [[nodiscard]] bool is_held(HeartbeatKind kind) const { return holds_.at(std::to_underlying(kind)) > 0; }
  void interrupt_all() { ++interruptions_; }
  [[nodiscard]] std::uint64_t interruptions() const { return interruptions_; }

  // The owner promises that no result depends on them. Then the API server neither settles, holds nor interrupts them.
  bool are_ignored = false;

 private:
  Heartbeat& entry(const Name& name);

  std::map<Name, Heartbeat> entries_;
  std::array<int, 2> holds_{};
  std::uint64_t interruptions_ = 0;
};

}  // namespace kubeloop::api
