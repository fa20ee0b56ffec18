// The main() of the scheduler: reads the flags and the configuration, and runs the Scheduler.
#include <memory>

#include "libs/api/flags/real_flags.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/user_file.hpp"
#include "libs/client/component_main.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/scheduler.hpp"

using namespace kubeloop;

constexpr int kSecurePort = 10259;

int main(int argc, char** argv) {
  if (!enter_node_mode_if_asked()) return 1;
  client::ComponentOptions options;
  options.program = "scheduler";
  options.secure_port = kSecurePort;
  scheduler::Configuration config;
  config.election = scheduler::default_election();
  std::string path;

  CommandLine line("kubeloop's scheduler: assigns pods to nodes");
  line.add("--config", path, "a KubeSchedulerConfiguration (v1); the flags of leader election take precedence");
  client::add_component_flags(line, options);
  client::add_election_flags(line, config.election, config.is_elected, options);
  client::add_drop_in_flags(line, options);
  line.add("--pod-max-in-unschedulable-pods-duration", config.queue.max_unschedulable,
           "after this time, a pod is tried again although nothing has changed (5m0s)");
  if (auto code = api::parse_as(api::kRealScheduler, line, argc, argv)) return *code;
  if (!path.empty()) {
    auto text = read_user_file(path);
    auto read = text ? scheduler::parse_configuration(*text, path) : failure(text.error());
    if (!read) {
      fmt::print(stderr, "scheduler: {}\n", read.error().message);
      return 1;
    }
    config = std::move(*read);
    api::parse_as(api::kRealScheduler, line, argc, argv);  // sets the flags again
    if (node_mode() && !config.kubeconfig.empty()) options.kubeconfig = config.kubeconfig;
  }
  client::choose_secure_port(line, options, kSecurePort);
  if (auto problem = client::check_election(config.election, config.is_elected); !problem.empty())
    return line.refuse(problem);

  config.election.identity = client::process_identity();
  return client::run_component(options, [&](Env env, http::Transport& hub) {
    auto scheduler = std::make_shared<scheduler::Scheduler>(std::move(env), hub, scheduler::options_of(config));
    client::Component component;
    component.run = [scheduler] { return scheduler->run(); };
    component.stop = [scheduler] { return scheduler->stop(); };
    component.is_ready = [scheduler] { return scheduler->is_ready(); };
    component.metrics = [scheduler] { return scheduler->metrics(); };
    component.handler = [scheduler, &hub, key = api::access_key(options.kubeconfig)](http::Request request) {
      return serve_question(scheduler->explainer(), client::ApiClient(hub, {.actor = "scheduler"}), key,
                            std::move(request));
    };
    component.owner = scheduler;
    return component;
  });
}
