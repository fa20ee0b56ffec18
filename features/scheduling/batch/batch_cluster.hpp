// Writes the objects of a replay of jobs to its private API server, and keeps the built-in scheduler informed.
#pragma once
#include <nlohmann/json.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "clusters/spec/definitions.hpp"
#include "features/scheduling/regression/recording.hpp"
#include "features/scheduling/rules/held_objects.hpp"
#include "features/scheduling/schedulers/mirror_server.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

class BuiltInPlacer;

class BatchCluster {
 public:
  // `placer` is null if the scheduler is a program. Both must outlive this.
  BatchCluster(MirrorServer& server, BuiltInPlacer* placer) : server_(server), placer_(placer) { set_time({}); }

  // Since the replay began.
  void set_time(Duration now);
  Duration now() const { return now_; }
  std::string timestamp() const;

  // Creates the object, or merges it into an existing one, through the API server's checks.
  Result<void> apply(const nlohmann::json& manifest);
  // These write past the checks. `key` is that of the store; nothing happens if it has no object.
  Result<void> put(const apiserver::Change& change);
  Result<void> edit(const std::string& key, const std::function<void(nlohmann::json&)>& change);
  Result<void> erase(const std::string& key);
  // The object as the store would have it. Its CRD must be known.
  apiserver::Change custom_change(nlohmann::json manifest) const;
  // Null if there is none.
  nlohmann::json read(const std::string& key) const;
  std::vector<apiserver::Change> take_writes() { return server_.take_foreign_changes(); }
  // Takes a change that somebody else has written.
  Result<void> note(const apiserver::Change& change);

  const Definitions& definitions() const { return definitions_; }
  const IllegalBindings& illegal_bindings() const { return illegal_; }

 private:
  void check_binding(const apiserver::Change& change);

  MirrorServer& server_;
  BuiltInPlacer* placer_;
  Definitions definitions_;
  Duration now_{};
  HeldObjects held_;
  IllegalBindings illegal_;
};

// The nodes of spec.cluster.nodes and spec.cluster.nodePools. Each has 1 MiB more memory than the one before: some
// schedulers choose at random among nodes with equal scores, and then no two runs would agree.
std::vector<apiserver::Change> batch_nodes(const Scenario& scenario);

}  // namespace kubeloop::simulator
