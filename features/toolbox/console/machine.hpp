// The operating system of one simulated node: its files, the services kubelet and containerd, their journal, and the
// processes of those who log in. It exists from the first look at the node's files on, and from then on it decides
// whether the node's kubelet works, and which static pods it has. Its only idle timer is for a certificate.
#pragma once
#include <array>
#include <deque>
#include <functional>
#include <memory>
#include <string>

#include "features/toolbox/console/node_files.hpp"
#include "features/toolbox/console/service_setup.hpp"
#include "kubelet-sim/node_machine.hpp"

namespace kubeloop::kubelet_sim {

struct SystemService {
  enum class State { kActive, kInactive, kStarting };  // kStarting: also between two failed attempts

  std::string name;
  UnitFiles unit;  // as of the last daemon-reload
  State state = State::kActive;
  WallTime since{};
  Instant starts_at{};      // of the next attempt
  Words command;            // of the last attempt
  int pid = 0;              // of the last attempt
  std::string exit_status;  // of the last attempt if it has failed: "1/FAILURE"
  ProcessPointer process;   // stands for it in `ps`; null unless it is active

  bool is_active() const { return state == State::kActive; }
  std::string title() const { return name + ".service - " + unit_setting(unit, "Description"); }
};

struct JournalEntry {
  std::uint64_t number = 0;  // counts from 1
  WallTime at{};
  std::string service;
  std::string writer;  // "systemd[1]"
  std::string text;
  bool is_error = false;
};

// One that `docker` or `podman` has made. The kubelet does not know it.
struct LocalContainer {
  std::string id;
  std::string name;
  std::string image;
  std::string image_id;
  std::string user;
  Words command;
  std::map<int, int> ports;  // its own, by those of the node
  bool has_input = false;
  bool has_terminal = false;
  bool is_temporary = false;  // it is removed when it ends
  WallTime created{};
  WallTime changed{};  // when it has started or ended
  std::shared_ptr<Container> inside;
};

// How kubectl reaches the pods of a cluster that another process simulates. Both assume that the user may do so.
struct DistantPods {
  // Joins the streams of the shell with those of `target`, which is "POD_PATH/exec?..." or "POD_PATH/attach?...".
  // Returns the exit code.
  std::function<int(Shell& shell, const std::string& target, bool has_input, bool has_terminal)> join;
  // The connection ends at once if nobody listens there.
  std::function<Connection(const std::string& pod_path, std::int64_t port)> connect;
};

class Machine final : public Waiter, public NodeMachine, public std::enable_shared_from_this<Machine> {
 public:
  // The arguments are those of NodeMachines::make.
  Machine(const NodeProfile& node, Runtime& runtime, std::function<void()> on_change);
  ~Machine() override;
  // Adds the node's files and programs, and starts the services as if that had happened at `at`. With `install`, which
  // changes the files first, only the enabled services start, and they may fail. So it is with a `saved` machine, whose
  // files are not installed again; but if that has its services, they go on as they were.
  void boot(WallTime at, std::optional<WallTime> kubelet_stopped_at, void (*add_programs)(File& root, Machine&),
            const std::function<void()>& install, const nlohmann::json& saved);
  void power_off() override;
  // ---- saved_machine.cpp
  nlohmann::json saved(bool with_services) const override;
  std::uint64_t hash_of_state(bool with_services, std::size_t& visited) const override;
  std::uint64_t last_journal_number() const override { return journal.empty() ? 0 : journal.back().number; }

  // ---- For the node's kubelet.
  void start_kubelet() override { start(kubelet()); }
  void stop_kubelet() override { stop(kubelet()); }
  int kubelet_pid() const override { return services[1].pid; }
  bool does_kubelet_work() const override;
  bool does_kubelet_run() const override;
  const KubeletSetup& setup() const { return setup_; }
  // What the installed kubelet would run with if it started now with that command line, or its error.
  std::expected<KubeletSetup, std::string> next_kubelet_setup(const Words& command) const;
  NodeProfile as_set_up(NodeProfile machine) const override;
  bool has_network_plugin() override;
  api::StringMap manifests() override;
  void copy_manifests(const api::StringMap& files) override;
  void set_downloaded_manifest(std::string text);
  void use_client_certificate(std::string pem);
  void log_kubelet_error(std::string_view what, std::string_view error) override;

  // ---- For the console. Starting and stopping take effect with the next turn of the event loop.
  void start(SystemService& service);
  void stop(SystemService& service);
  void log(const SystemService& service, std::string writer, std::string_view text, bool is_error = false);
  SystemService& containerd() { return services[0]; }
  SystemService& kubelet() { return services[1]; }
  std::vector<std::shared_ptr<LocalContainer>>& local_containers() { return local_containers_; }  // oldest first

  std::function<Machine*(const std::string& name_or_address)> find_machine;  // among all nodes; null: there is none
  KubeletServer* kubelet_server = nullptr;                                   // must be set before boot()
  std::optional<DistantPods> distant_pods;                                   // nothing: its nodes have the pods
  Runtime& runtime;
  std::array<SystemService, 2> services;
  std::map<std::string, SystemService> other_services;  // other_units.hpp
  std::deque<JournalEntry> journal;                     // the newest entries
  WaitList journal_changed;

 private:
  FilePointer watch(const std::string& path);  // and the folders above it
  KubeletSurroundings surroundings() const;
  void wake() override;  // a manifest has changed
  void settle_at(Instant at);
  void settle();
  void check_certificates();
  void restore(const nlohmann::json& saved);
  void resume_services(const nlohmann::json& saved);
  void use_setup(KubeletSetup setup);
  void try_start(SystemService& service);
  void start_containerd();
  void activate(SystemService& service);
  void fail(SystemService& service, const std::string& exit_status);
  void set_state(SystemService& service, SystemService::State state);

  Clock& clock_;
  std::function<void()> on_change_;
  KubeletSetup setup_;
  std::string kubelet_package_;  // its version when the kubelet started
  bool does_containerd_serve_cri_ = true;
  // A node of an earlier release does not get them, since a lab in progress may forbid new files.
  bool has_security_files_ = true;
  bool has_first_rule_matching_ = true;  // nor does its falco.yaml change
  api::StringMap copied_manifests_;
  std::string downloaded_manifest_;
  std::optional<TimerId> timer_;
  Instant timer_at_{};
  std::vector<std::shared_ptr<LocalContainer>> local_containers_;
};

// Every NodeMachine is a Machine. Null stays null.
inline Machine* as_machine(NodeMachine* machine) {
  return static_cast<Machine*>(machine);
}

}  // namespace kubeloop::kubelet_sim
