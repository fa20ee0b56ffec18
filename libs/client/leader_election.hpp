// Leader election: one candidate for one Lease. It acquires the lease, renews it while it can, and releases it at a
// clean stop. The decisions are in leader_election_plan.hpp. Owned by the component, which may act only between
// acquire() and the end of hold().
// LeaderFence blocks the component's writes from the moment at which another candidate could hold the lease.
#pragma once
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>

#include "libs/api/heartbeats.hpp"
#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "libs/client/leader_election_plan.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::client {

struct LeaderElectionOptions {
  LeaderElectionTiming timing;
  std::string lease_namespace = "kube-system";
  std::string lease_name;    // "kube-scheduler"
  std::string event_source;  // the component's name in events about the lease
  // Must be unique for every start of every candidate (make_identity).
  std::string identity;
  std::shared_ptr<api::Heartbeats> heartbeats;  // may be null
};

// Returns "<host>_<uuid>"; the uuid is drawn from `rng`.
std::string make_identity(const std::string& host, Rng rng);

// Ends a component that has lost its lease: it must not continue to act.
class LeadershipLost : public std::runtime_error {
 public:
  LeadershipLost() : std::runtime_error("leaderelection lost") {}
};

class LeaderElector {
 public:
  // Requests use the transport of `client` and its actor with "/leader-election" appended. Fault point: before-renew.
  LeaderElector(Env env, const ApiClient& client, LeaderElectionOptions options);
  ~LeaderElector();  // requires stop(), or an executor that never runs again

  // Returns when this candidate is the leader. Until then it checks the lease every one to 2.2 retry periods.
  awaitable<void> acquire();
  // Renews the lease every retry period. When it is lost, or at the latest at the renew deadline, fails `acting` with
  // LeadershipLost and returns.
  awaitable<void> hold(TaskGroup& acting);
  // Releases the lease if it is held, records an event about it, and ends the elector's own tasks. Takes at most three
  // seconds. Call it when nothing acts any more.
  awaitable<void> stop();
  // Releases the lease if this identity holds it, for the process that had this identity and is known to have ended.
  // Returns false when another one holds it. Takes at most four seconds. Call stop() afterwards.
  awaitable<bool> release_for_dead();

  // False from the moment at which another candidate could hold the lease, judged by this process's clock.
  bool is_leading() const;
  const std::string& identity() const;
  // The metrics leader_election_master_status and leader_election_slowpath_total as Prometheus text.
  std::string metrics() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

// A Transport that refuses writes while the component is not the leader. It checks the clock at every request instead
// of using a timer, so a process that was frozen until its lease expired sends nothing when it wakes up. Owned by the
// component; the elector's own requests bypass it.
class LeaderFence final : public http::Transport {
 public:
  // `hub` must outlive the fence. `is_leading` is called for every request that is not a GET.
  LeaderFence(http::Transport& hub, std::function<bool()> is_leading);

  // GET requests always pass. Other requests pass while `is_leading` returns true; otherwise they fail with 503
  // ServiceUnavailable and are not sent.
  awaitable<Result<http::Response>> send(http::Request request) override;
  bool is_gathering() const override { return hub_.is_gathering(); }

 private:
  http::Transport& hub_;
  std::function<bool()> is_leading_;
};

}  // namespace kubeloop::client
