// An event of the flow log, which records what the hub does: requests, the stages of each request, commits, deliveries
// to watchers, and notes that components add. Readers in the same process (flow_log.hpp) get the events themselves;
// FlowLines writes them as lines of JSON for all others. Events are cheap to copy, because their strings are shared and
// immutable.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

enum class FlowKind : std::uint8_t { kRequest, kStage, kCommit, kDelivery, kNote, kGap };
inline constexpr std::size_t kFlowKinds = 6;

std::string_view flow_kind_name(FlowKind kind);
std::optional<FlowKind> parse_flow_kind(std::string_view name);

// A set of kinds, for readers that want only some of them. Every reader gets the gaps.
class FlowKinds {
 public:
  static FlowKinds all() { return FlowKinds((1u << kFlowKinds) - 1); }
  static FlowKinds only(FlowKind kind) { return FlowKinds(bit(kind) | bit(FlowKind::kGap)); }
  // Parses "commit,note"; nothing when a name is unknown.
  static std::optional<FlowKinds> parse(std::string_view names);
  bool has(FlowKind kind) const { return (bits_ & bit(kind)) != 0; }

 private:
  static unsigned bit(FlowKind kind) { return 1u << static_cast<unsigned>(kind); }
  explicit FlowKinds(unsigned bits) : bits_(bits) {}
  unsigned bits_;
};

// Whether this actor is one of kubeloop's programs, which includes the steps of a scenario.
bool is_own_actor(std::string_view actor);

// The fields that all events of one request share. Immutable once the request's user is known.
struct FlowRequest {
  FlowRequest(std::string id, std::string actor, std::string verb, std::string object, std::string cause);
  std::string id, actor, verb, object;
  std::string cause;     // a revision, "timer", or ""
  std::uint64_t digest;  // a hash of the fields above
};
using FlowRequestPtr = std::shared_ptr<const FlowRequest>;

// Its line of JSON is {"seq":N,"time":"...","kind":K,...}; empty fields are left out. The fields of each kind:
//   request   id, actor, verb, object, cause; recorded on arrival
//   stage     id, actor, object, stage, duration_us, code; the last stage, "response", covers the whole request
//             and has data {"rule","user","message"}: what authorized it or not, for whom, and why it has failed
//             A 403 adds "groups", and "denied" if it comes from an authorizer
//   commit    id, actor, verb, object, revision, previous, cause; recorded before any delivery of that revision.
//             Its data is the reason that the writer has given (libs/api/reason.hpp)
//             A client that states no cause may get an inferred_cause (hub/cause_inference.hpp)
//   delivery  id, actor (the watcher), object, revision
//   note      actor, cause, data (as posted)
//   gap       data {"from","to"}: the numbers of the events that are lost; it has no time
struct FlowEvent {
  std::uint64_t seq = 0;                      // the log sets it; the first event has 1
  WallTime time{};                            // the log sets it, in whole microseconds
  FlowRequestPtr request;                     // may be null
  std::shared_ptr<const std::string> object;  // null: the request's object
  std::shared_ptr<const std::string> data;    // JSON text; may be null
  const char* stage = "";                     // must live as long as the event, like a literal
  std::uint64_t revision = 0, previous = 0;   // 0: none
  std::uint64_t inferred_cause = 0;           // a revision; 0: none
  std::int64_t duration_us = -1;              // negative: none
  std::int32_t code = 0;
  FlowKind kind = FlowKind::kNote;
  bool is_heartbeat = false;  // a commit that a run in virtual time may skip; not part of the text

  // These fields come from the request. "" when this kind of event does not have them.
  const std::string& id() const;
  const std::string& actor() const;
  const std::string& verb() const;
  const std::string& cause() const;
  const std::string& object_name() const;  // "pods/default/web", followed by "/status" for a subresource
  // A hash of the event without its number.
  std::uint64_t digest() const;
};

// Appends a member of JSON, unless `value` is empty. `name` comes with its punctuation: `,"actor":`.
void append_flow_text(std::string& out, std::string_view name, std::string_view value);

// Writes events as lines of JSON. Caches the formatted time of the last event up to the second, because the next event
// usually has the same.
class FlowLines {
 public:
  void append(std::string& out, const FlowEvent& event);

 private:
  void append_time(std::string& out, WallTime time);

  std::chrono::sys_seconds second_{};
  std::string second_text_;
};

}  // namespace kubeloop::apiserver
