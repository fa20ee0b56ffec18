// A daemon of a kubeadm cluster as tasks in virtual time. They all run on an executor that puts the thread into the
// daemon's node mode (libs/base/node_mode.hpp), so whatever it reads or prints is in memory. The object must outlive
// every task that it has begun, so its owner keeps it until the cluster is destroyed.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "kubelet-sim/runtime/daemon_host.hpp"
#include "libs/base/launch.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::apiserver {
class FlowLog;
}

namespace kubeloop::simulator {

class ApiPort;
class MemoryStores;
class SimLoop;

// What all daemons of one cluster share.
struct DaemonSurroundings {
  SimLoop& loop;
  Env env;
  std::shared_ptr<ApiPort> port;
  MemoryStores& stores;
  http::Transport& kubelets;  // see HubOptions::nodes
  Duration latency;           // between a component and the API server, in one direction
  std::function<void(const std::string&)> on_defect;
  std::uint64_t flow_events = 0;  // of the API servers that have ended
  std::string history_hash;       // of their flow logs
};

class MemoryProcess {
 public:
  // `number` gives it random numbers of its own. `around` must outlive it.
  MemoryProcess(DaemonSurroundings& around, kubelet_sim::DaemonRequest request, int number);
  virtual ~MemoryProcess();
  MemoryProcess(const MemoryProcess&) = delete;

  // It starts in a later turn of the loop.
  void begin();
  // As SIGKILL: from now on nothing of it reaches others.
  void kill();
  awaitable<void> join() { return life_.join(); }

  bool is_killed() const { return is_killed_; }
  std::optional<int> exit_code() const { return exit_code_; }
  const kubelet_sim::DaemonRequest& request() const { return request_; }  // without its files
  NodeMemory& memory() { return memory_; }

  virtual bool is_ready() const { return false; }
  // These are null unless it runs, and is such a daemon.
  virtual std::shared_ptr<apiserver::FlowLog> flow_log() const { return nullptr; }
  virtual void* component() const { return nullptr; }  // client::Component::owner

 protected:
  // The program's main(). It is cancelled when the process is killed.
  virtual awaitable<int> run() = 0;
  // Closes its connections and files at once. May be called several times, and before run().
  virtual void disconnect() {}
  // Afterwards: joins its tasks, and frees what it can.
  virtual awaitable<void> clean_up() { co_return; }

  // As main() gets it; valid as long as this object.
  std::vector<char*> argument_pointers();
  // Until this is called, the log discards everything.
  void open_log(int verbosity);
  // Logs the error, and returns the exit code.
  int fail(const Status& error) const;

  DaemonSurroundings& around_;
  Env env_;

 private:
  awaitable<void> live();

  kubelet_sim::DaemonRequest request_;
  std::string program_;
  NodeMemory memory_;
  NodeMode mode_;
  std::shared_ptr<CancelGate> gate_ = std::make_shared<CancelGate>();
  TaskGroup life_;
  std::optional<int> exit_code_;
  bool is_killed_ = false;
};

// api_server_process.cpp
std::shared_ptr<MemoryProcess> make_api_server_process(DaemonSurroundings& around, kubelet_sim::DaemonRequest request,
                                                       int number);
// component_process.cpp: a scheduler or a controller manager, with that identity in leader election.
std::shared_ptr<MemoryProcess> make_component_process(DaemonSurroundings& around, kubelet_sim::DaemonRequest request,
                                                      int number, std::string identity);

}  // namespace kubeloop::simulator
