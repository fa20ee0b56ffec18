// The objects with which a cluster begins, as plain data. They come from an imported cluster, which a feature reads.
#pragma once
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "clusters/spec/cluster_spec.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {
struct KindInfo;
}  // namespace kubeloop::api

namespace kubeloop::simulator {

// Marks the pods of DaemonSets and static pods, which are never scheduled again.
inline constexpr const char* kPinnedAnnotation = "kubeloop.dev/pinned";
// "Job/backup": the pod's controller, if that does not run here. The stand-in controller replaces such a pod.
// On a PDB: its owner, if that is a custom object.
inline constexpr const char* kStandInAnnotation = "kubeloop.dev/stand-in-for";

// What state.json says besides its objects.
struct StateHeader {
  int format = 0;  // 0: a dump as kubectl has written it
  bool is_redacted = false;
  std::set<std::string> kept_annotations;  // besides those that are always kept
  std::vector<std::string> gaps;           // what the dump has lacked, as "not tested" says it
  // Reading raises it to that of the newest node. To choose another, set it before the dump is settled.
  KubernetesRelease release;
};

struct TimedChange {
  Duration after;  // since the beginning
  apiserver::Change change;
};
struct StartState {
  StateHeader header;
  std::vector<apiserver::Change> objects;
  WallTime taken_at{};                // no time in the objects is later
  std::vector<TimedChange> timeline;  // in order
  bool is_one_by_one = false;         // pods are rescheduled, each before the next one arrives
};
struct StateOptions {
  std::set<std::string> rescheduled;  // the pods of these schedulers begin without a node
  // If set, it gets the objects in the place of StartState::objects, and without what only kubelets and controllers
  // need. `key` is that of the store.
  std::function<void(const api::KindInfo& kind, std::string key, nlohmann::json object)> take;
  std::uint64_t uid_seed = 1;
  bool has_webhooks = false;  // the caller has completed their configurations, and answers their calls
  // Of the cluster that gets the state. load_start_state() refuses one that lacks fields of the objects.
  KubernetesRelease release = kNewestRelease;
};

// Reads the file of `cluster.state`. Until a feature has set it, `load` fails with 501.
struct StateReader {
  Result<StartState> (*load)(const StateFile& file, const StateOptions& options);
  // Cheap. A header without a format if the file has none.
  StateHeader (*peek_header)(const StateFile& file);
};
StateReader& state_reader();

// The release of a cluster: the one that the spec names, else that of its state, else the default.
KubernetesRelease release_of(const ClusterSpec& spec);

// Writes the database with which a new API server starts. 409 when the folder has data already.
Result<void> write_database(const std::vector<apiserver::Change>& objects, const std::string& folder);

}  // namespace kubeloop::simulator
