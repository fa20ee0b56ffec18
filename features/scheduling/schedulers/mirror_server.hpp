// A private API server on 127.0.0.1 for a scheduler that is a program of its own. We write its objects past all checks,
// and see what the program writes. It has an event loop of its own, which runs only within these calls: all of them
// block, and meanwhile virtual time stands still.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/api/resource.hpp"
#include "libs/base/kubernetes_release.hpp"
#include "libs/base/result.hpp"
#include "libs/base/signal.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::apiserver {
struct HubOptions;
}

namespace kubeloop::simulator {

// A request of the program that is served only when `release` is notified.
struct HeldWrite {
  std::string path, body;
  std::shared_ptr<Signal> release;
};

class MirrorServer {
 public:
  // For a replay of jobs, it also tracks field managers, and has the time of set_time(). That time replaces each
  // lastTransitionTime that a program takes from its own clock. Events are accepted and dropped: they come at any
  // moment, and would change the UIDs of later objects, by which programs break ties.
  // For the histories of `sched check`, it drops Events too, and admission expects no controller or kubelet.
  enum class Use : std::uint8_t { kPods, kJobs, kHistories };
  static Result<std::unique_ptr<MirrorServer>> open(KubernetesRelease release, Use use = Use::kPods);
  ~MirrorServer();
  MirrorServer(const MirrorServer&) = delete;
  MirrorServer& operator=(const MirrorServer&) = delete;
  MirrorServer(MirrorServer&&) = delete;
  MirrorServer& operator=(MirrorServer&&) = delete;

  // With a token that only this server takes.
  const std::string& kubeconfig() const;
  bool was_asked_for_pods() const;
  // What the program has listed although the release lacks it; see absent_resources.hpp.
  const std::set<std::string>& absent_resources() const;

  // Serves until something has happened, or for `longest`. Returns whether something has.
  bool serve(Duration longest);

  // Null if there is no such object. Valid until the next call.
  const apiserver::Change* find(const std::string& key) const;
  // Whatever the key has now. The revisions in `change` do not matter.
  Result<void> put(const apiserver::Change& change);
  Result<void> erase(const std::string& key);
  // Unlike these, it passes the server's checks, and counts as written by others. An existing object is merged.
  Result<void> apply(const api::Resource& resource, const std::string& namespace_, const std::string& name,
                     const std::string& manifest);
  // It must be later than any real clock.
  void set_time(WallTime now);
  // What others have written since the last call.
  std::vector<apiserver::Change> take_foreign_changes();

  // For coroutines of the caller, which run within serve(). Their writes count as those of others.
  const Env& env() const;
  http::Transport& admin();
  // Gets each request of the program before it is served, with its path and the revision then. It may be null.
  using RequestListener = std::function<void(const http::Request&, const std::string&, apiserver::Revision)>;
  void listen_to_requests(RequestListener listener);

  // From now on, writes wait in held_writes() if their path contains one of these parts.
  void hold_writes(std::set<std::string> parts);
  std::vector<HeldWrite>& held_writes();

 private:
  struct State;
  explicit MirrorServer(std::unique_ptr<State> state);

  std::unique_ptr<State> state_;
};

apiserver::HubOptions mirror_hub_options(MirrorServer::Use use);
// The administrator.
http::Peer mirror_peer();

}  // namespace kubeloop::simulator
