// Plays the kubelets of the recordings in tests/golden/controllers. A pod's annotations say what it does: `ready` after
// so many seconds or "never"; `stop`, the seconds that it takes to end; `run`, a JSON object that says `after` how many
// seconds its container exits, and the code: `exit` (one, or one for each attempt) or `index` (by completion index).
#pragma once
#include <map>
#include <set>
#include <string>

#include "libs/api/views/pod.hpp"
#include "tests/controller-manager/hub_world.hpp"

namespace kubeloop::controller_manager {

class ScriptedKubelets {
 public:
  using Pod = std::shared_ptr<const api::Pod>;

  explicit ScriptedKubelets(HubWorld& world) : world_(world) {}

  // Call these for every watch event.
  void on_node(const api::ObjectMeta& node, bool is_gone);
  void on_pod(const Pod& pod, bool is_gone);

  // A silent kubelet neither renews its lease nor reports on its pods.
  void silence(const std::string& node) { silent_.insert(node); }
  void speak(const std::string& node);
  void set_ready(const Pod& pod, bool is_ready);
  // `number` is the pod's place among the pods of its owner.
  void end_container(const Pod& pod, int exit_code, std::size_t number = 0, std::size_t restarts = 0);

 private:
  using json = nlohmann::json;

  void after(double seconds, std::function<void()> action);
  void send(awaitable<Result<std::string>> request);
  awaitable<void> keep_alive(api::ObjectMeta node);
  bool is_running(const api::Pod& pod) const;
  void start(const Pod& pod, std::size_t number, std::size_t restarts);
  void stop(const Pod& pod);
  void report(const api::Pod& pod, bool is_ready, json status, json state = json(), std::size_t restarts = 0);
  void report_exit(const api::Pod& pod, int exit_code, std::size_t restarts);
  std::string now() const { return api::format_time(world_.loop.wall()); }

  HubWorld& world_;
  std::set<std::string> nodes_, silent_;
  std::map<std::string, Pod> pods_;            // by uid
  std::set<std::string> started_, ending_;     // uids
  std::map<std::string, std::size_t> starts_;  // by uid of the owner
  int addresses_ = 0;
};

}  // namespace kubeloop::controller_manager
