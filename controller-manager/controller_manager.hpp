// Runs the controllers over one set of informers; with leader election, only while it holds the lease. It keeps no
// state that cannot be rebuilt from the API server, so it may be killed between any two writes. `transport` must
// outlive it.
#pragma once
#include <memory>
#include <string>

#include "controller-manager/framework/options.hpp"
#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::controller_manager {

class ControllerManager {
 public:
  ControllerManager(Env env, http::Transport& transport, Options options);
  ~ControllerManager();

  // Runs the informers and all enabled controllers until stop(). Call once. Throws when an essential task has failed,
  // and client::LeadershipLost when the lease is lost; nothing is written after that.
  awaitable<void> run();
  // Cancels and joins all tasks, then releases the lease. May be called at any time, even without run().
  awaitable<void> stop();
  // True when all informers have synced, and always on a standby, whose informers start only when it becomes the
  // leader.
  bool is_ready() const;
  bool is_leading() const;
  // Work queue metrics under Kubernetes' names, in Prometheus text format.
  std::string metrics() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::controller_manager
