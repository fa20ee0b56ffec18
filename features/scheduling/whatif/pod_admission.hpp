// Makes new pods like those of the real cluster. It learns from the pods of a dump what admission adds to the pods of
// each workload, and how long they take to become Ready. During a play it is called as a mutating webhook, so no
// template changes, and no rollout starts. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/whatif/pod_changes.hpp"
#include "features/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {

class PodAdmission {
 public:
  PodAdmission() = default;
  // `dump` must be settled. Hands its running pods to our scheduler, and resumes the queued Jobs of `releases`.
  PodAdmission(Dump& dump, std::vector<Release>& releases, const WhatIfQuestion& question);

  // Whether admit() could change any pod.
  [[nodiscard]] bool is_needed() const { return is_needed_; }
  // For "not tested".
  [[nodiscard]] const std::set<std::string>& notes() const { return notes_; }
  [[nodiscard]] const NoteScopes& scoped_notes() const { return scoped_notes_; }
  // `workload` is like "Deployment shop/web".
  [[nodiscard]] bool knows_start_of(const std::string& workload) const;

  [[nodiscard]] nlohmann::json admit(nlohmann::json pod) const;

 private:
  struct Workload {
    std::optional<AdmittedChanges> changes;  // that all its pods have; nothing if no pod could be compared
    std::int64_t probe_delay = 0;
    std::vector<std::int64_t> ready_after;  // of each pod that shows it
    std::int64_t start_seconds = 0;
    std::string queue;
  };

  [[nodiscard]] std::string workload_of(const nlohmann::json& pod) const;
  [[nodiscard]] const AdmittedChanges& changes_for(const std::string& workload) const;
  void learn_owner(const nlohmann::json& owner);
  void learn_node(const nlohmann::json& node);
  void learn_pod(const nlohmann::json& pod, const nlohmann::json* owner);
  void learn_namespaces();
  void learn_release(Release& release, bool has_limit_range);
  void tolerate(nlohmann::json& spec, bool is_queued) const;

  std::map<std::string, Workload> workloads_;     // by "Deployment shop/web"
  std::map<std::string, std::string> parents_;    // of each ReplicaSet: its Deployment, or itself
  std::map<std::string, AdmittedChanges> namespaces_;  // what all their workloads have got
  std::vector<std::string> profiles_;
  std::set<std::string> taint_keys_;  // of all nodes, with the effect NoSchedule
  bool tolerates_extended_resources_ = false;
  bool is_needed_ = false;
  std::set<std::string> notes_;
  NoteScopes scoped_notes_;
};

}  // namespace kubeloop::simulator
