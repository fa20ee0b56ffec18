// `kubeloop reach`: asks the kubelet of a pod whether the pod can reach a target, and prints the rule that decides.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "clusters/launcher/credentials.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/questions/answers.hpp"
#include "scenario-runner/views/questions/workload.hpp"

namespace kubeloop::cli {
namespace {

awaitable<int> ask_reach(const Env& env, boost::asio::io_context& context, ReachCommand command, Terminal& terminal) {
  auto hub = simulator::connect_to_cluster(env, context, command.name);
  if (!hub) co_return terminal.fail(hub.error());
  const auto pod = co_await simulator::find_client_pod(**hub, command.pod, command.namespace_);
  if (!pod) co_return terminal.fail(pod.error());
  if (!pod->note.empty()) terminal.line("note: " + pod->note);
  auto answer = co_await simulator::ask_kubelet_for_reach(**hub, pod->namespace_, pod->name, command.target);
  if (!answer) co_return terminal.fail(answer.error());
  if (command.output == "json") {
    fmt::print("{}\n", answer->dump());
  } else {
    print_text(simulator::reach_text(*answer));
  }
  // "shop/web" and "svc/web" look like the names of a Service.
  const auto parts = split(command.target, '/');
  if (parts.size() == 2 && !parts[1].empty() && command.target.find_first_of(":.?") == std::string::npos)
    terminal.line(fmt::format("note: /{} was read as a URL path; name a Service as SERVICE.NAMESPACE:PORT", parts[1]));
  co_return answer->value("reached", false) ? 0 : 4;
}

}  // namespace

int run_reach(const ReachCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, boost::asio::io_context& context) { return ask_reach(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
