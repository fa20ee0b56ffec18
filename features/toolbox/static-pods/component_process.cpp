// The programs scheduler and controller-manager in virtual time: the same flags and files, and the kubeconfig's
// credentials at an ApiPort. As in any node mode, one that has lost its Lease rejoins the election.
#include "controller-manager/program.hpp"
#include "features/toolbox/static-pods/api_port.hpp"
#include "features/toolbox/static-pods/memory_process.hpp"
#include "scheduler/program.hpp"

namespace kubeloop::simulator {
namespace {

class ComponentProcess final : public MemoryProcess {
 public:
  ComponentProcess(DaemonSurroundings& around, kubelet_sim::DaemonRequest request, int number, std::string identity)
      : MemoryProcess(around, std::move(request), number), identity_(std::move(identity)) {}

  bool is_ready() const override { return component_.is_ready && component_.is_ready(); }
  void* component() const override { return component_.owner.get(); }

 private:
  awaitable<int> run() override {
    const bool is_scheduler = request().component == kubelet_sim::Component::kScheduler;
    const auto parse = is_scheduler ? scheduler::parse_program : controller_manager::parse_program;
    auto arguments = argument_pointers();
    const auto program = parse(static_cast<int>(arguments.size()), arguments.data(), identity_);
    if (!program) co_return program.error();
    open_log(program->options.verbosity);
    env_.release = program->options.release;
    const auto config = client::load_component_kubeconfig(program->options);
    if (!config) co_return fail(config.error());
    auto link = around_.port->connect({program->options.program, *config, request().api_addresses, around_.latency});
    if (!link) co_return fail(link.error());
    link_ = std::move(*link);
    for (int term = 1;; ++term) {
      Env env(env_.executor, env_.clock, env_.rng.fork(std::to_string(term)), env_.log, env_.faults, env_.release);
      component_ = program->make(std::move(env), *link_);
      env_.log.info("starting, API server {}", config->server);
      try {
        co_await component_.run();
        co_return 1;
      } catch (const client::LeadershipLost& lost) {
        env_.log.error("stopping: {}", lost.what());
      }
      co_await component_.stop();
      env_.log.info("starting again, to rejoin the election");
    }
  }

  void disconnect() override {
    if (link_) link_->cut();
  }

  awaitable<void> clean_up() override {
    if (component_.stop) co_await component_.stop();
    component_ = client::Component();
  }

  std::string identity_;
  std::unique_ptr<http::CuttableTransport> link_;
  client::Component component_;
};

}  // namespace

std::shared_ptr<MemoryProcess> make_component_process(DaemonSurroundings& around, kubelet_sim::DaemonRequest request,
                                                      int number, std::string identity) {
  return std::make_shared<ComponentProcess>(around, std::move(request), number, std::move(identity));
}

}  // namespace kubeloop::simulator
