// `kubeloop reach`: asks the kubelet of a pod whether the pod can reach a target, and prints the rule that decides.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/api/resource.hpp"
#include "libs/http/url.hpp"
#include "simulator/launcher/credentials.hpp"

namespace kubeloop::cli {
namespace {

awaitable<Result<nlohmann::json>> fetch_document(http::Transport& hub, std::string target) {
  http::Request request("GET", std::move(target));
  auto response = co_await hub.send(std::move(request));
  if (!response) co_return failure(response.error());
  auto body = nlohmann::json::parse(response->text(), nullptr, false);
  if (response->code == 200 && body.is_object()) co_return Result<nlohmann::json>(std::in_place, std::move(body));
  co_return failure(response->code, "", body.is_object() ? body.value("message", "") : response->text());
}

awaitable<int> ask_reach(const Env& env, boost::asio::io_context& context, ReachCommand command, Terminal& terminal) {
  auto hub = simulator::connect_to_cluster(env, context, command.name);
  if (!hub) co_return terminal.fail(hub.error());
  const auto space = http::url_encode(command.namespace_), name = http::url_encode(command.pod);
  // Any node can answer for the imaginary pod.
  const auto path = name == "-" ? "/api/v1/nodes?limit=1" : api::kPods.path(space, name);
  const nlohmann::json::json_pointer field(name == "-" ? "/items/0/metadata/name" : "/spec/nodeName");
  auto found = co_await fetch_document(**hub, path);
  if (!found) co_return terminal.fail(found.error());
  const auto node = found->value(field, "");
  if (node.empty()) co_return terminal.fail(Status(400, "BadRequest", "pod " + command.pod + " has no node yet"));
  const auto question =
      fmt::format("/api/v1/nodes/{}/proxy/reach/{}/{}?to={}", node, space, name, http::url_encode(command.target));
  auto answer = co_await fetch_document(**hub, question);
  if (!answer) co_return terminal.fail(answer.error());
  if (command.output == "json") {
    fmt::print("{}\n", answer->dump());
  } else {
    print_text(answer->value("reason", "") + "\n");
    for (const auto& step : answer->value("steps", std::vector<std::string>())) print_text("  " + step + "\n");
  }
  co_return answer->value("reached", false) ? 0 : 4;
}

}  // namespace

int run_reach(const ReachCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, boost::asio::io_context& context) { return ask_reach(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
