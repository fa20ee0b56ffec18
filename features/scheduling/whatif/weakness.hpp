// What a simulated change does to one workload, Service or PDB, why it happens, and whether it counts against the
// change. Plain data; weakness.cpp has the words for each cause.
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace kubeloop::simulator {

enum class LossCause : std::uint8_t {
  kUnknown,
  // Why all pods went at once:
  kOneReplica,
  kOneNode,
  kOneZone,
  kAllNodesGo,
  kRolloutStrategy,
  kPreempted,
  kNoDaemonNode,
  // Why a pod does not come back:
  kZonalDisk,
  kLocalDisk,
  kAttachedDisk,
  kNoRoom,
  kNoRoomWithinRules,
  kSpreadRule,
  kAntiAffinity,
  kNoMatchingNode,
  kRejected,
  kNoController,
  kStaysTerminating,
  kNotEvicted,
  kCannotStart,
  // Others:
  kNoSelectedPod,
  kBelowBudget,
  kBudgetAllowsNothing,
  kBudgetWaits,
  kLostSpread,
};

// What is known of why a workload or a Service has lost pods.
struct LossStory {
  LossCause of_dip = LossCause::kUnknown;   // why it had no Ready pod
  LossCause of_rest = LossCause::kUnknown;  // why pods are missing at the end
  std::string detail{};                     // of the latter, such as the scheduler's message
  std::string changes{};                    // "the release changes its replicas from 3 to 1"
  double noticed = -1;                      // the second at which its failed node was tainted, if so
  double evicted = -1;                      // and at which its pod was then evicted
  // The release rolls it out without changing its replicas or placement, and those are the cause. So any restart of
  // its pods could have had this result.
  bool is_old_risk = false;
  std::set<std::string> lost_spread{};   // "node", "zone": the release removes the last rule that spreads it over those
  std::vector<std::string> workloads{};  // of a Service with an unchanged selector: those behind it that lose pods
};

struct NamedCause {
  std::string title;  // "one replica"; "" if it is not known
  std::string text, field, remedy;
  bool operator==(const NamedCause&) const = default;
};
NamedCause cause_in_words(LossCause cause);

enum class Standing : std::uint8_t {
  kFails,
  kWarning,    // it looks like a mistake, but may be meant
  kTolerated,  // no limit forbids it
  kAccepted,   // by the user's file
  kAsBefore,   // the cluster has it without the change too
};

// What a weakness measures, beside the metrics of --fail-if.
inline constexpr const char* kDrainMetric = "drain";
inline constexpr const char* kSpreadMetric = "spread";
inline constexpr const char* kReferenceMetric = "reference";
inline constexpr const char* kLeftOutMetric = "left-out";

struct Weakness {
  Standing standing = Standing::kFails;
  std::string object;  // "Deployment shop/web"; may be empty
  std::string metric;  // "" if it can be neither accepted nor compared
  double value = 0;
  std::string text;       // "Deployment shop/web is down for 5m48s"
  std::string problem{};  // how WhatIfAnswer::problems says it; several weaknesses can share one
  std::string limit{};    // that it exceeds
  NamedCause cause{};
  std::string detail{};
  std::string time{};             // what its downtime is spent on
  std::string changes{};          // as in LossStory
  std::optional<double> before{};  // the worst value without the change, if that is not zero
  bool is_compared = false;        // with the cluster before the change
  bool is_repetition = false;      // of a Service whose workload has the same weakness
};

// An entry of the user's file.
struct AcceptedWeakness {
  std::string object;
  std::string when;  // "change", or the kind of a single failure: "zone outage", "node drain"
  std::string metric;
  double worst = 0;  // infinite for a time that does not end
  std::string reason{};
  bool operator==(const AcceptedWeakness&) const = default;

  [[nodiscard]] bool is_about_same(const AcceptedWeakness& other) const {
    return object == other.object && when == other.when && metric == other.metric;
  }
};

// "5m48s", "forever" or "2".
std::string metric_value_text(const std::string& metric, double value);

}  // namespace kubeloop::simulator
