// A check is one question about a cluster, such as "is pod/default/web Ready?"; this header defines the checks and
// their results as plain data. Scenario steps (wait, assert, always, never, eventually, sustained) and spec.checks use
// the same checks. parse_check.hpp reads them from files, track.hpp evaluates them, check_runner.hpp runs them against
// a live cluster.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "clusters/spec/object_reference.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/language/text_check.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

class CheckExpression;  // expression.hpp

// The expected state of one object and of the events about it. With `count`: how many objects of a kind are in that
// state.
struct Expectation {
  ObjectPath object;                      // has no name when `count` is set; namespace "*" means all namespaces
  std::optional<nlohmann::json> count;    // a number, or operators such as {$gte: 3}
  std::string selector;                   // label selector; only with `count`
  std::string condition;                  // "Ready" or "Ready=False"; "" = any
  std::optional<nlohmann::json> matches;  // partial match, see match.hpp
  // What `kubectl get` shows of the object, by column: {"STATUS": "CrashLoopBackOff"}.
  std::optional<nlohmann::json> shows;
  // Null if there is none. One that is about all selected objects comes alone, with a `count` that always holds.
  std::shared_ptr<const CheckExpression> expression;
  // These fields keep the values that they have when the check begins; only over a span of time.
  std::vector<std::string> unchanged;
  bool is_rolled_out = false;  // as `kubectl rollout status` sees it
  bool is_absent = false;  // the object must not exist
  // There must be events about the object with this reason, whose message contains `event_message`.
  std::string event_reason;
  std::string event_message;
  std::optional<nlohmann::json> event_count;  // number of distinct events; unset = at least one

  bool needs_events() const {
    const auto resource = find_resource(object);
    return !event_reason.empty() || (resource && !object.custom && resource->kind == api::kEvents.kind);
  }
};

// A set of nodes, given by name or by label selector.
struct NodeChoice {
  std::vector<std::string> names;
  std::string selector;
  std::string text;  // for messages: "node-1", "nodes with zone=a"
};

// Where the selected pods run. Pods that have ended do not count.
struct PlacementCheck {
  std::string namespace_, selector;
  std::optional<NodeChoice> on, not_on;
  std::string topology_key;  // pods are spread over the values of this node label; "" = not checked
  std::int64_t max_skew = 1;
  bool is_same_node = false, are_different_nodes = false;
  bool ignores_unscheduled = false;  // for always and never: a pod without a node is no violation
};

struct EventsCheck {
  std::string namespace_, reason, message;
  std::optional<ObjectPath> regarding;
  nlohmann::json count;
};

// One entry of an order: an object is created, is deleted, or reaches a state.
struct OrderEntry {
  enum class What { kHolds, kCreated, kDeleted };
  What what = What::kHolds;
  Expectation expected;
  std::string text;
};
struct OrderCheck {
  std::vector<OrderEntry> entries;
};

// A service always has at least `min_ready` ready endpoints, or a selector that many ready pods.
struct NoDowntimeCheck {
  std::string namespace_, service, selector;
  std::int64_t min_ready = 1;
};

// Traffic for the service reaches a ready pod.
struct ReachableCheck {
  std::string namespace_, service;
};

// How often a component writes.
struct WritesCheck {
  std::string by = "*", verb, resource;  // `by`: the component, "*" = any client; "" = any verb or resource
  nlohmann::json count;
};

// How long pods take from one phase to a later one.
struct LatencyCheck {
  struct Limit {
    std::string name;  // p50, p90, p99, max
    Duration limit{};
    bool is_strict = false;  // "<5s": exactly 5 s is too long
  };
  std::string from, to;  // created, scheduled, pulled, started, ready, terminating, deleted
  std::string namespace_, selector;
  std::vector<Limit> limits;
};

struct LogsCheck {
  bool is_previous = false;          // of the container before the last restart
  std::optional<std::int64_t> tail;  // only the last lines of each pod
  TextCheck text;
};

// Whether a connection would succeed.
struct ReachesCheck {
  std::string to;           // HOST:PORT or a URL
  bool is_blocked = false;  // it must fail
  std::string reason;       // a part of the sentence that says which rule decides
};

// A question that only a kubelet can answer: see ask_containers.hpp.
struct ContainerCheck {
  std::string namespace_;
  std::string pod, selector;  // at most one; ReachesCheck needs none, and then asks for an imaginary pod
  std::string container;      // "" = the one that kubectl would choose
  std::variant<ReachesCheck, LogsCheck, CommandCheck> asks;
};

// Whether a user may do each of these verbs with each of these resources (`can`), or none with any (`cannot`).
struct AccessCheck {
  bool is_allowed = true;
  std::string user;
  std::vector<std::string> groups, verbs;
  std::vector<std::string> resources;  // "pods/log", "deployments", or a path such as "/metrics"
  std::string namespace_, name;        // "": all
  std::string outside;                 // instead of `namespace_`: ask in each namespace but this one
};

// The control loops of clients other than kubeloop have none of these problems.
struct ControlLoopsCheck {
  std::string actor;                 // "": all
  std::vector<std::string> without;  // of kLoopProblemNames
  std::optional<Duration> patience{};  // how long it waits for what the cluster itself has due
};

struct Check {
  std::string say;   // the author's own failure message; may be empty
  std::string text;  // generated description: "pod/default/web is Ready"
  std::variant<Expectation, PlacementCheck, EventsCheck, OrderCheck, NoDowntimeCheck, ReachableCheck, WritesCheck,
               LatencyCheck, ContainerCheck, AccessCheck, ControlLoopsCheck>
      what;

  // Whether the answer can change while no object does, so that the check must be repeated from time to time.
  bool is_sampled() const {
    return std::holds_alternative<ContainerCheck>(what) || std::holds_alternative<AccessCheck>(what) ||
           std::holds_alternative<ControlLoopsCheck>(what);
  }

  // Whether injected faults can make the check fail although the cluster behaves correctly: it measures quality
  // (latency, number of writes, downtime), or it needs events, which Kubernetes records on a best-effort basis only.
  bool is_affected_by_faults() const {
    auto* expected = std::get_if<Expectation>(&what);
    return std::holds_alternative<NoDowntimeCheck>(what) || std::holds_alternative<WritesCheck>(what) ||
           std::holds_alternative<LatencyCheck>(what) || std::holds_alternative<EventsCheck>(what) ||
           (expected && expected->needs_events());
  }
};

// One entry of spec.checks: judged at the end of a run, and by `kubeloop check`.
struct NamedCheck {
  std::string name;
  Check check;
  int line = 0;
  std::optional<double> points;
  std::optional<Duration> within;     // must hold by then; unset = now
  std::optional<Duration> sustained;  // must hold for this long without interruption
};

// The result of a NamedCheck.
struct CheckOutcome {
  std::string name;
  std::string text;     // Check::text
  int line = 0;         // in the scenario or check file
  std::string problem;  // why it failed, one sentence; "" = passed
  std::optional<double> points;
  WallTime started{}, ended{};
  bool is_undecided = false;  // `problem` says why it cannot be judged

  bool is_passed() const { return problem.empty(); }
  [[nodiscard]] Verdict verdict() const {
    if (is_passed()) return Verdict::kPassed;
    return is_undecided ? Verdict::kCannotTell : Verdict::kAssertion;
  }
  bool operator==(const CheckOutcome&) const = default;
};

// The objects whose kinds the check names.
std::vector<ObjectPath*> objects_named_by(Check& check);

// "pod/default/web is Ready", "3 pods in default with app=web are Ready". Never contains values of Secrets.
std::string describe(const Expectation& expected);
// "jane can get, list pods in dev".
std::string describe(const AccessCheck& check);
// Describes what is checked, without the author's `say`.
std::string describe(const Check& check);

// "ok   NAME: TEXT" or "FAIL NAME: PROBLEM", followed by the points if the check has any.
std::string to_line(const CheckOutcome& outcome);
// "5 of 6 checks hold, 40 of 50 points".
std::string summary(const std::vector<CheckOutcome>& outcomes);
nlohmann::ordered_json to_json(const CheckOutcome& outcome);

// The text of a check: the log of pod default/web contains "ready".
std::string describe(const ContainerCheck& check);
// "pod default/web", "container app of the pods with app=web in default"
std::string chosen_text(const ContainerCheck& check);
// "the previous log of OWNER"
std::string log_name(const LogsCheck& logs, const std::string& owner);

}  // namespace kubeloop::simulator
