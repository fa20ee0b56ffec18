// What the parts of one running node share: its profile, its identity at the API server, its events and the container
// runtime. Owned by the NodeAgent and destroyed with it.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "kubelet-sim/kubelet/lifecycle/kubelet_features.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "kubelet-sim/kubelet/node/write_slots.hpp"
#include "kubelet-sim/runtime/references.hpp"
#include "kubelet-sim/runtime/runtime.hpp"
#include "kubelet-sim/runtime/timings.hpp"
#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "libs/client/decision_log.hpp"
#include "libs/client/event_recorder.hpp"

namespace kubeloop::kubelet_sim {

inline client::ClientIdentity node_identity(const std::string& node) {
  client::ClientIdentity identity;
  identity.actor = "kubelet-sim/" + node;
  identity.impersonate_user = "system:node:" + node;
  identity.impersonate_groups = {"system:nodes"};
  return identity;
}

struct NodeContext {
  NodeContext(Env e, const NodeProfile& p, const Timings& t, Runtime& r, const ReferencedObjects& o,
              const client::ApiClient& process_client, WriteSlots slots)
      : env(std::move(e)),
        profile(p),
        features(kubelet_features(p.release())),
        timings(t),
        runtime(r),
        objects(o),
        node_files(r.files_of_node(p.name)),
        client(process_client.as(node_identity(p.name))),
        write_slots(std::move(slots)),
        tasks(env, TaskGroup::OnException::kEnd),
        events(env.child("events"), tasks, client, "kubelet", p.name) {
    runtime.set_release(p.name, p.release());
    // Spread the nodes' relists over the period.
    auto spread = std::chrono::duration_cast<std::chrono::milliseconds>(timings.relist).count();
    Rng rng = env.rng.fork("relist");
    relist_origin = env.clock.now();
    if (spread > 0) relist_origin += std::chrono::milliseconds(rng.below(static_cast<std::uint64_t>(spread)));
  }

  // Whether its static pods run without the API server (manifest_pods.hpp).
  bool runs_manifests() const { return profile.role != NodeProfile::Role::kPlain; }
  // As DecisionLog::state().
  void decide(const std::string& key, std::vector<api::Decision> all, client::Cause cause) {
    if (skips_normal_events || (!decisions && all.empty())) return;
    if (!decisions) decisions.emplace(env.child("decisions"), tasks, client);
    decisions->state(key, std::move(all), cause);
  }

  Env env;
  const NodeProfile& profile;
  const KubeletFeatures& features;
  const Timings& timings;
  Runtime& runtime;
  const ReferencedObjects& objects;
  NodeFiles node_files;
  client::ApiClient client;  // acts as system:node:NAME
  WriteSlots write_slots;    // of the whole process
  TaskGroup tasks;
  client::EventRecorder events;
  std::optional<client::DecisionLog> decisions;  // from the first one on
  bool skips_normal_events = false;              // and the notes of steps and decisions
  Instant relist_origin;
  std::function<void(std::string_view what, std::string_view error)> journal;  // may be null
};

}  // namespace kubeloop::kubelet_sim
