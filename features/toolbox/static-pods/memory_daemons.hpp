// The DaemonHost of virtual time: each daemon is a MemoryProcess, and the stores are in memory.
#pragma once
#include <map>

#include "features/toolbox/static-pods/memory_process.hpp"

namespace kubeloop::simulator {

class MemoryDaemons final : public kubelet_sim::DaemonHost {
 public:
  using Started = Result<std::unique_ptr<kubelet_sim::HostProcess>>;

  // `around` must outlive this, and this every HostProcess that it returns.
  explicit MemoryDaemons(DaemonSurroundings& around) : around_(around) {}

  bool runs_api_server() const override { return find(kubelet_sim::Component::kApiServer) != nullptr; }
  Started start(const kubelet_sim::DaemonRequest& request) override;
  Started run_store_tool(const std::string& store, const std::vector<std::string>& arguments,
                         const std::string& input) override;
  Result<std::string> new_store() override;
  std::string newest_store() const override;
  bool has_store(const std::string& store) const override;

  // The oldest such daemon of the control plane that has not been killed; null if there is none.
  const MemoryProcess* find(kubelet_sim::Component component) const;
  // Kills all, and waits until their tasks have ended.
  awaitable<void> stop();

 private:
  struct Running {
    MemoryProcess* process;
    std::string identity;
  };
  class Handle;
  Started launch(std::shared_ptr<MemoryProcess> process, std::string identity);
  int next_number() const { return static_cast<int>(processes_.size()) + 1; }

  DaemonSurroundings& around_;
  std::vector<std::shared_ptr<MemoryProcess>> processes_;  // also those that have ended, of which little is left
  std::map<int, Running> running_;                         // by number: those that have a Handle
};

}  // namespace kubeloop::simulator
