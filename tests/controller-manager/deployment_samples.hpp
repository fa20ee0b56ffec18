// A Deployment and its ReplicaSets, for the tests of its controller's pure functions.
#pragma once
#include <fmt/format.h>

#include "controller-manager/controllers/deployment/set_state.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::controller_manager::deployment_samples {

inline const WallTime kDeploymentNow = *api::parse_time("2026-01-01T01:00:00Z");

inline api::Deployment deployment(std::int64_t replicas, std::string surge = "25%", std::string unavailable = "25%") {
  api::Deployment result;
  result.metadata.name = "web";
  result.metadata.namespace_ = "default";
  result.metadata.uid = "d-uid";
  result.metadata.generation = 1;
  result.spec.replicas = replicas;
  result.spec.revisionHistoryLimit = 10;
  result.spec.progressDeadlineSeconds = 600;
  result.spec.selector.matchLabels["app"] = "web";
  result.spec.strategy.type = "RollingUpdate";
  result.spec.strategy.rollingUpdate.emplace();
  result.spec.strategy.rollingUpdate->maxSurge = std::move(surge);
  result.spec.strategy.rollingUpdate->maxUnavailable = std::move(unavailable);
  result.spec.template_.text = R"({"metadata":{"labels":{"app":"web"}},"spec":{"containers":[]}})";
  return result;
}

inline SetState set_of(std::string name, std::int64_t replicas, std::int64_t available, int age = 0) {
  SetState set;
  set.name = std::move(name);
  set.uid = "uid-" + set.name;
  set.template_ = set.name;
  set.created = fmt::format("2026-01-01T00:{:02}:00Z", 59 - age);
  set.replicas = replicas;
  set.status.replicas = replicas;
  set.status.readyReplicas = set.status.availableReplicas = available;
  set.status.terminatingReplicas = 0;
  return set;
}

}  // namespace kubeloop::controller_manager::deployment_samples
