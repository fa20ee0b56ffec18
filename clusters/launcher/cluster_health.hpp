// Whether the daemons of a cluster do their work: `up` waits for it, and `status` shows it. Also releases the lease of
// a leader that has died.
#pragma once
#include <boost/asio/io_context.hpp>

#include <string>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/api/views/node.hpp"
#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

// Asks the daemon's /readyz, for at most five seconds. Returns "" when it is ready, otherwise why it is not: "the store
// accepts no writes: disk full".
awaitable<std::string> ask_daemon(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                  ClusterRecord record, std::string name);
// The same, for a server with which there is already a connection.
awaitable<std::string> ask_server(const Env& env, http::Transport& server);
// Whether the message of an error, which may come from a daemon, names that cause.
bool is_disk_full(const std::string& message);

// Finds the reason in the response of /readyz: that of the first failed check.
std::string failed_check(const std::string& body);

// Waits until etcd answers a linearizable read, and all members of ours have a leader. Errors: those of check_running()
// for such a member, 503 if etcd refuses our certificate or we its, 504 with the reason of each member.
awaitable<Result<void>> wait_for_etcd(const Env& env, ClusterDirectory directory, ClusterRecord record);

// `text` is a NodeList. Returns "" if enough nodes are Ready and have lost the not-ready taint that every new node has,
// otherwise how many are, and the name of one that is not.
std::string missing_nodes(const std::string& text, int expected);
// How many Nodes exist; nothing if the API server does not say.
awaitable<std::optional<int>> count_nodes(const Env& env, boost::asio::io_context& context, std::string cluster);
// Without kubelet-sim there are no nodes, and without the controller manager they never become ready.
bool gets_ready_nodes(const ClusterRecord& record);

// What `up` waits for on the nodes. After a restart, a Node is still Ready from before, whatever its kubelet does.
enum class NodeGoal : std::uint8_t {
  kReady,
  kReportedAndReady,  // and each kubelet runs and has registered again
  kReported           // only that those kubelets that run have registered again
};
// How an obstacle begins that waiting seldom removes.
inline constexpr const char* kKubeletDown = "the kubelet does not work on ";

// Returns "" when every daemon is ready, the scheduler and the controller manager have a leader, and all nodes are
// Ready, otherwise what is missing. Ignores daemons that are off. `since` is when the caller began to ask.
awaitable<std::string> find_obstacle(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                     ClusterRecord record, http::Transport& hub, WallTime since, NodeGoal goal);

// Whether the holder of the lease lives and has enough time to renew it again. `own` is the identity of a process that
// is known to run; any other holder must have renewed the lease after `since`.
bool has_leader(const api::LeaseSpec& lease, const std::string& own, WallTime since, WallTime now);

// Releases the lease that the daemon's process holds, so that its successor need not wait until it expires. Does
// nothing when another process holds it. The process must have ended.
awaitable<void> release_lease_of(const Env& env, http::Transport& hub, std::string name, Daemon dead);

inline NodeGoal node_goal(bool is_new, bool may_be_broken) {
  return is_new ? NodeGoal::kReady : may_be_broken ? NodeGoal::kReported : NodeGoal::kReportedAndReady;
}

// Where to look when a daemon of a kubeadm cluster does not run, which `kubeloop up` cannot start.
std::string kubeadm_advice(const ClusterRecord& record);

}  // namespace kubeloop::simulator
