// Faults as plain data: a fault is something that goes wrong in a cluster, with a kind, a target and a duration.
// Scenario steps and seeded plans consist of faults; a Cluster begins and ends them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

enum class FaultArea : std::uint8_t { kNode, kComponent, kApi, kWatch, kDisk };

// The kinds of faults. Each comment says what the kind makes of Fault's `amount`, `count` and `permille`.
enum class FaultKind : std::uint8_t {
  // Nodes.
  kNodeStop,        // the kubelet sends nothing; the containers keep running
  kNodePartition,   // the node receives, but nothing that it sends arrives
  kNodeFlap,        // stops and starts again every `amount`
  kSlowHeartbeats,  // its leases and node status arrive up to `amount` late
  // Components.
  kKill,       // dies now, at write number `count` from now (`is_committed`: which still arrives), or at step `step`
  kFreeze,     // stops running, as after SIGSTOP
  kClockSkew,  // its wall clock is `amount` ahead (behind, when `is_behind`)
  // Requests to the hub; each request of the component is hit with a probability of `permille`.
  kDelay,            // arrives up to `amount` late
  kConflict,         // 409 to a PUT or PATCH
  kTooManyRequests,  // 429 with Retry-After
  kServerError,      // 500
  kLostRequest,      // the request never arrives; the connection breaks
  kLostReply,        // the request is carried out, but its response never arrives
  // Watches of the component.
  kWatchCut,      // breaks at once, or after each line with a probability of `permille`
  kWatchDelay,    // lines arrive up to `amount` late, in order
  kWatchStale,    // lags `count` lines behind, but holds no line longer than `amount`
  kWatchSkip,     // states that are replaced within `amount` are never delivered
  kWatchReorder,  // lines about different objects may swap places within `amount`
  kWatchExpire,   // 410: the component has to list again
  // The hub's disk.
  kDiskFull,  // every write fails
  kPowerCut,  // the hub dies at disk call number `count` from now; `is_committed`: after that call was carried out
  kDiskSlow,  // a group commit takes `amount`
};

struct Fault {
  FaultKind kind = FaultKind::kKill;
  std::string target;   // a node or a component; "" for the disk
  Duration duration{};  // until it ends by itself; zero: until the cluster is healed (a killed component: one second)
  Duration amount{};
  std::uint32_t permille = 1000;
  std::uint64_t count = 0;
  std::uint64_t step = 0;
  bool is_committed = false;
  bool is_behind = false;
  std::string resource;        // api and watch faults hit only requests for this resource; "" = for all
  bool is_of_client = false;   // the target is a scenario's program or another client, and no component
  std::uint64_t at_write = 0;  // of a client: the fault begins at this write from now; 0 = at once
  std::string change;          // `at_write` counts only the writes that make this change; see ClientWrite::change

  bool operator==(const Fault&) const = default;
};

// The defaults of `amount`, and of `count` for kWatchStale.
inline constexpr Duration kUsualFaultDelay = std::chrono::seconds(2);
inline constexpr std::int64_t kUsualStaleEvents = 10;

struct FaultKindInfo {
  FaultKind kind;
  FaultArea area;
  std::string_view name;  // as in scenario files: "slow-heartbeats"
  bool works_in_real_time;
  std::string_view meaning;  // one line for docs and lint
};
// All kinds, in the order of FaultKind.
const std::vector<FaultKindInfo>& fault_kinds();
const FaultKindInfo& info_of(FaultKind kind);
// Returns null when the area has no kind of that name.
const FaultKindInfo* find_fault_kind(FaultArea area, std::string_view name);
std::string_view area_name(FaultArea area);
std::optional<FaultArea> find_area(std::string_view name);

// One line for people: "kubelet-sim loses 20 % of its requests, for 30s".
std::string describe(const Fault& fault);

}  // namespace kubeloop::simulator
