// Defines the specs of the FlowSchemas and PriorityLevelConfigurations that a fresh API server holds.
#include "apiserver/kinds/strategies/system_flow_control.hpp"

#include <array>

namespace kubeloop::apiserver {
namespace {

struct PriorityLevel {
  const char* name;
  int shares, lendable_percent;
  int queues, hand_size;  // no queues: requests are refused instead of waiting
};
constexpr std::array<PriorityLevel, 7> kPriorityLevels{{
    {"catch-all", 5, 0, 0, 0},
    {"global-default", 20, 50, 128, 6},
    {"leader-election", 10, 0, 16, 4},
    {"node-high", 40, 25, 64, 6},
    {"system", 30, 33, 64, 6},
    {"workload-high", 40, 50, 128, 6},
    {"workload-low", 100, 90, 128, 6},
}};
constexpr const char* kUnlimited = "exempt";  // the level without limits

constexpr const char* kEverybody = R"([{"kind":"Group","group":{"name":"system:unauthenticated"}},)"
                                   R"({"kind":"Group","group":{"name":"system:authenticated"}}])";
constexpr const char* kMasters = R"([{"kind":"Group","group":{"name":"system:masters"}}])";
constexpr const char* kNodes = R"([{"kind":"Group","group":{"name":"system:nodes"}}])";
constexpr const char* kServiceAccounts = R"([{"kind":"Group","group":{"name":"system:serviceaccounts"}}])";
constexpr const char* kControllerManager = R"([{"kind":"User","user":{"name":"system:kube-controller-manager"}}])";
constexpr const char* kScheduler = R"([{"kind":"User","user":{"name":"system:kube-scheduler"}}])";
constexpr const char* kSystemAccounts =
    R"([{"kind":"ServiceAccount","serviceAccount":{"namespace":"kube-system","name":"*"}}])";
constexpr const char* kCandidates =
    R"([{"kind":"User","user":{"name":"system:kube-controller-manager"}},)"
    R"({"kind":"User","user":{"name":"system:kube-scheduler"}},)"
    R"({"kind":"ServiceAccount","serviceAccount":{"namespace":"kube-system","name":"*"}}])";

constexpr const char* kEverything =
    R"({"resourceRules":[{"verbs":["*"],"apiGroups":["*"],"resources":["*"],"clusterScope":true,"namespaces":["*"]}],)"
    R"("nonResourceRules":[{"verbs":["*"],"nonResourceURLs":["*"]}]})";
constexpr const char* kHealth =
    R"({"nonResourceRules":[{"verbs":["get"],"nonResourceURLs":["/healthz","/readyz","/livez"]}]})";
constexpr const char* kLeases =
    R"({"resourceRules":[{"verbs":["get","create","update"],"apiGroups":["coordination.k8s.io"],)"
    R"("resources":["leases"],"namespaces":["*"]}]})";
constexpr const char* kHeartbeats =
    R"({"resourceRules":[{"verbs":["*"],"apiGroups":[""],"resources":["nodes","nodes/status"],"clusterScope":true,)"
    R"("namespaces":["*"]},)"
    R"({"verbs":["*"],"apiGroups":["coordination.k8s.io"],"resources":["leases"],"namespaces":["*"]}]})";

struct FlowSchema {
  const char* name;
  const char* level;
  int precedence;
  const char* flows;  // how its requests are divided; "": not at all
  const char *subjects, *rules;
};
constexpr std::array<FlowSchema, 11> kFlowSchemas{{
    {"catch-all", "catch-all", 10000, "ByUser", kEverybody, kEverything},
    {"exempt", kUnlimited, 1, "", kMasters, kEverything},
    {"global-default", "global-default", 9900, "ByUser", kEverybody, kEverything},
    {"kube-controller-manager", "workload-high", 800, "ByNamespace", kControllerManager, kEverything},
    {"kube-scheduler", "workload-high", 800, "ByNamespace", kScheduler, kEverything},
    {"kube-system-service-accounts", "workload-high", 900, "ByNamespace", kSystemAccounts, kEverything},
    {"probes", kUnlimited, 2, "", kEverybody, kHealth},
    {"service-accounts", "workload-low", 9000, "ByUser", kServiceAccounts, kEverything},
    {"system-leader-election", "leader-election", 100, "ByUser", kCandidates, kLeases},
    {"system-node-high", "node-high", 400, "ByUser", kNodes, kHeartbeats},
    {"system-nodes", "system", 500, "ByUser", kNodes, kEverything},
}};

}  // namespace

std::vector<NamedSpec> system_priority_levels() {
  std::vector<NamedSpec> all;
  const Json no_shares{{"nominalConcurrencyShares", 0}, {"lendablePercent", 0}};
  all.push_back({kUnlimited, Json{{"type", "Exempt"}, {"exempt", no_shares}}});
  for (const auto& level : kPriorityLevels) {
    Json response{{"type", level.queues == 0 ? "Reject" : "Queue"}};
    if (level.queues > 0) {
      response["queuing"] = Json{{"queues", level.queues}, {"handSize", level.hand_size}, {"queueLengthLimit", 50}};
    }
    Json limited{{"nominalConcurrencyShares", level.shares}, {"lendablePercent", level.lendable_percent}};
    limited["limitResponse"] = std::move(response);
    all.push_back({level.name, Json{{"type", "Limited"}, {"limited", std::move(limited)}}});
  }
  return all;
}

std::vector<NamedSpec> system_flow_schemas() {
  std::vector<NamedSpec> all;
  for (const auto& schema : kFlowSchemas) {
    Json spec;
    spec["priorityLevelConfiguration"]["name"] = schema.level;
    spec["matchingPrecedence"] = schema.precedence;
    if (*schema.flows != 0) spec["distinguisherMethod"]["type"] = schema.flows;
    Json rule = Json::parse(schema.rules);
    rule["subjects"] = Json::parse(schema.subjects);
    spec["rules"].push_back(std::move(rule));
    all.push_back({schema.name, std::move(spec)});
  }
  return all;
}

}  // namespace kubeloop::apiserver
