// Answers the API server's requests to run a command in a container, /exec/NAMESPACE/POD/CONTAINER?command=..., and to
// attach to the one that runs there, /attach/NAMESPACE/POD/CONTAINER, with a connection that is upgraded. Follows the
// kubelet's server (v1.35). `kubeloop ssh` runs a command on the node itself in the same way.
#include <fmt/format.h>

#include "kubelet-sim/kubelet/requests/session.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "kubelet-sim/node_machine.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/http/query_switch.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

http::Response refusal(int code, std::string text) {
  return http::Response(code, "text/plain; charset=utf-8", std::move(text));
}

ChannelRequest channels_in(const http::Url& url) {
  ChannelRequest wanted;
  wanted.has_input = http::is_switched_on(url, "input");
  wanted.has_output = http::is_switched_on(url, "output");
  wanted.has_errors = http::is_switched_on(url, "error");
  wanted.has_terminal = http::is_switched_on(url, "tty");
  return wanted;
}

Words command_in(const http::Url& url) {
  Words command;
  for (const auto& [parameter, value] : url.query) {
    if (parameter == "command") command.push_back(value);
  }
  return command;
}

}  // namespace

http::Response serve_command(KubeletSim& sim, const http::Request& request) {
  auto url = http::parse_url(request.target);
  if (url.segments.size() != 4) return refusal(404, "no such path: " + url.path + "\n");
  const std::string key = url.segments[1] + "/" + url.segments[2];
  const auto& name = url.segments[3];
  auto pod = sim.find_pod(key);
  if (!pod) return refusal(404, "pod does not exist");
  if (!sim.is_node_running(pod->spec.nodeName)) return refusal(503, "the kubelet is silent");
  if (sim.lacks_serving_certificate(pod->spec.nodeName))
    return refusal(500, "error dialing backend: remote error: tls: internal error");
  const auto* runtime = sim.runtime().find(pod->spec.nodeName, identity_of(*pod));
  const auto* record = runtime ? runtime->latest(name) : nullptr;
  const auto* container = find_container(*pod, name);
  if (!record || !container || !record->is_running(sim.env().clock.now())) {
    return refusal(500, fmt::format("container not found (\"{}\")", name));
  }
  const bool is_attach = url.segments[0] == "attach";
  const auto wanted = channels_in(url);
  const Words command = command_in(url);
  if (!wanted.has_input && !wanted.has_output && (!wanted.has_errors || wanted.has_terminal)) {
    return refusal(400, "you must specify at least 1 of stdin, stdout, stderr");
  }
  if (!is_attach && command.empty()) return refusal(400, "you must specify at least 1 command");
  http::Response response;
  auto channels = open_channels(request.headers, wanted, response);
  if (!channels) return response;
  auto session = is_attach ? UserSession::attach(record->inside, wanted, container->stdinOnce)
                           : UserSession::exec(record->inside, command, wanted);
  response.body = exec_stream(sim.env(), std::move(channels), std::move(session));
  return response;
}

http::Response serve_console(KubeletSim& sim, const std::string& node, const http::Request& request) {
  if (!node_machines().make) {
    const Status lack = missing_feature("the console of a node", "toolbox").error();
    return http::status_response(lack.code(), lack.reason(), lack.message());
  }
  const auto url = http::parse_url(request.target);
  const auto system = sim.system_of(node);
  if (!system) {
    constexpr std::size_t kMaxListed = 5;
    const auto names = sim.node_names();
    std::string text = fmt::format("there is no simulated node \"{}\"", node);
    for (std::size_t i = 0; i < std::min(names.size(), kMaxListed); ++i)
      text += (i == 0 ? "; the nodes are " : ", ") + names[i];
    if (names.size() > kMaxListed) text += fmt::format(" and {} more", names.size() - kMaxListed);
    return http::status_response(404, "NotFound", text);
  }
  if (!url.has("command")) return refusal(400, "you must specify at least 1 command");
  auto wanted = channels_in(url);
  wanted.is_console = true;
  wanted.has_editor = http::is_switched_on(url, "editor");
  http::Response response;
  if (auto channels = open_channels(request.headers, wanted, response)) {
    response.body =
        exec_stream(sim.env(), std::move(channels), UserSession::exec(system, command_in(url), wanted));
  }
  return response;
}

}  // namespace kubeloop::kubelet_sim
