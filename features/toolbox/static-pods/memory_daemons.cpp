// Starts and kills the daemons of MemoryDaemons, and runs its store tool.
#include "features/toolbox/static-pods/memory_daemons.hpp"

#include "features/toolbox/control-plane/daemon_rules.hpp"
#include "features/toolbox/static-pods/memory_stores.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::simulator {
namespace {

// A task too, because its caller is a simulated process with a small stack.
class StoreToolProcess final : public MemoryProcess {
 public:
  StoreToolProcess(DaemonSurroundings& around, kubelet_sim::DaemonRequest request, int number, std::string input)
      : MemoryProcess(around, std::move(request), number), input_(std::move(input)) {}

 private:
  awaitable<int> run() override {
    auto text = around_.stores.use_tool(request().store, request().arguments, std::exchange(input_, {}));
    if (!text) {
      write_daemon_error(printable_line(text.error().message()) + "\n");
      co_return 1;
    }
    memory().output = std::move(*text);
    co_return 0;
  }

  std::string input_;
};

}  // namespace

class MemoryDaemons::Handle final : public kubelet_sim::HostProcess {
 public:
  Handle(MemoryDaemons& host, int number) : host_(host), number_(number), process_(*host.running_.at(number).process) {}
  Handle(const Handle&) = delete;
  // NOLINTNEXTLINE(bugprone-exception-escape): only a lack of memory throws
  ~Handle() override {
    process_.kill();
    host_.running_.erase(number_);
  }

  std::optional<int> exit_code() override { return process_.exit_code(); }
  std::string take_output() override { return std::exchange(process_.memory().output, {}); }
  std::string take_errors() override { return std::exchange(process_.memory().errors, {}); }
  std::string take_written(const std::string& path) override {
    return std::exchange(process_.memory().written[path_on_node(path)], {});
  }

 private:
  MemoryDaemons& host_;
  int number_;
  MemoryProcess& process_;
};

MemoryDaemons::Started MemoryDaemons::start(const kubelet_sim::DaemonRequest& request) {
  if (auto allowed = check_daemon_request(*this, request); !allowed) return failure(allowed.error());
  std::set<std::string> identities;
  for (const auto& [number, one] : running_) identities.insert(one.identity);
  const std::string identity = free_identity(request, identities);
  kubelet_sim::DaemonRequest own = request;
  own.is_of_control_plane &= !asks_for_help(request);
  if (request.component == kubelet_sim::Component::kApiServer)
    return launch(make_api_server_process(around_, std::move(own), next_number()), identity);
  return launch(make_component_process(around_, std::move(own), next_number(), identity), identity);
}

MemoryDaemons::Started MemoryDaemons::run_store_tool(const std::string& store,
                                                     const std::vector<std::string>& arguments,
                                                     const std::string& input) {
  if (!store.empty() && !has_store(store)) return kubelet_sim::missing_store(store);
  kubelet_sim::DaemonRequest request{.arguments = arguments, .store = store, .is_of_control_plane = false};
  return launch(std::make_shared<StoreToolProcess>(around_, std::move(request), next_number(), input), "");
}

MemoryDaemons::Started MemoryDaemons::launch(std::shared_ptr<MemoryProcess> process, std::string identity) {
  if (running_.size() == kubelet_sim::kMaxHostProcesses) return kubelet_sim::too_many_daemons();
  const int number = next_number();
  running_[number] = {process.get(), std::move(identity)};
  processes_.push_back(std::move(process));
  processes_.back()->begin();
  return std::make_unique<Handle>(*this, number);
}

Result<std::string> MemoryDaemons::new_store() {
  return around_.stores.add();
}

std::string MemoryDaemons::newest_store() const {
  return around_.stores.newest();
}

bool MemoryDaemons::has_store(const std::string& store) const {
  return around_.stores.has(store);
}

const MemoryProcess* MemoryDaemons::find(kubelet_sim::Component component) const {
  for (const auto& [number, one] : running_) {
    const auto& request = one.process->request();
    if (request.component == component && request.is_of_control_plane && !one.process->is_killed()) return one.process;
  }
  return nullptr;
}

awaitable<void> MemoryDaemons::stop() {
  const auto all = processes_;
  for (const auto& process : all) process->kill();
  for (const auto& process : all) co_await process->join();
}

}  // namespace kubeloop::simulator
