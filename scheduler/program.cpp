// Reads the flags and the configuration of the scheduler.
#include "scheduler/program.hpp"

#include <fmt/format.h>

#include <memory>

#include "libs/api/flags/real_flags.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/user_file.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::scheduler {
namespace {

constexpr int kSchedulerSecurePort = 10259;

client::Component scheduler_component(const std::shared_ptr<Scheduler>& scheduler, http::Transport& hub,
                                      const std::string& key) {
  client::Component component;
  component.run = [scheduler] { return scheduler->run(); };
  component.stop = [scheduler] { return scheduler->stop(); };
  component.is_ready = [scheduler] { return scheduler->is_ready(); };
  component.metrics = [scheduler] { return scheduler->metrics(); };
  component.handler = [scheduler, &hub, key](http::Request request) {
    return serve_question(scheduler->explainer(), client::ApiClient(hub, {.actor = "scheduler"}), key,
                          std::move(request));
  };
  component.owner = scheduler;
  return component;
}

}  // namespace

client::ParsedProgram parse_program(int argc, char** argv, const std::string& identity) {
  client::ComponentOptions options;
  options.program = "scheduler";
  options.secure_port = kSchedulerSecurePort;
  Configuration config;
  config.election = default_election();
  std::string path, pools_text;
  client::Pace pace;

  CommandLine line("kubeloop's scheduler: assigns pods to nodes");
  line.add("--config", path, "a KubeSchedulerConfiguration (v1); the flags of leader election take precedence");
  line.add("--node-pools", pools_text, "the pools of the node autoscaler, in JSON, as `kubeloop up` sets them");
  client::add_component_flags(line, options);
  client::add_election_flags(line, config.election, config.is_elected, options);
  client::add_drop_in_flags(line, options);
  client::add_pace_flags(line, pace);
  line.add("--pod-max-in-unschedulable-pods-duration", config.queue.max_unschedulable,
           "after this time, a pod is tried again although nothing has changed (5m0s)");
  if (auto code = api::parse_as(api::kRealScheduler, line, argc, argv)) return std::unexpected(*code);
  if (!path.empty()) {
    auto text = read_user_file(path);
    const auto valid = text ? check_configuration(*text, options.release, path) : failure(text.error());
    auto read = valid ? parse_configuration(*text, path) : failure(valid.error());
    if (!read) {
      write_daemon_error(fmt::format("scheduler: {}\n", read.error().message()));
      return std::unexpected(1);
    }
    config = std::move(*read);
    api::parse_as(api::kRealScheduler, line, argc, argv);  // sets the flags again
    if (node_mode() && !config.kubeconfig.empty()) options.kubeconfig = config.kubeconfig;
  }
  config.pace = pace_of(pace, path.empty() ? std::nullopt : std::optional(config.pace));
  client::choose_secure_port(line, options, kSchedulerSecurePort);
  if (auto problem = client::check_election(config.election, config.is_elected); !problem.empty())
    return std::unexpected(line.refuse(problem));

  const auto pools = parse_node_pools_text(pools_text);
  if (!pools) return std::unexpected(line.refuse(pools.error().message()));

  config.election.identity = identity;
  auto make = [config, pools = *pools, kubeconfig = options.kubeconfig](Env env, http::Transport& hub) {
    auto chosen = options_of(config, env.release);
    chosen.node_pools = pools;
    const auto scheduler = std::make_shared<Scheduler>(std::move(env), hub, std::move(chosen));
    return scheduler_component(scheduler, hub, api::access_key(kubeconfig));
  };
  return client::ComponentProgram{std::move(options), std::move(make)};
}

}  // namespace kubeloop::scheduler
