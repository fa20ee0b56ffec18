// Turns a probe into a command of curl, nc or crictl, which reach a pod from its node as the kubelet does.
#include "lab-runner/liveness_probes.hpp"

#include <fmt/format.h>

#include <set>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::lab {
namespace {

using api::member_of;
using nlohmann::json;

// A node that lacks the tool, or whose crictl cannot find the container, says nothing about the probe.
constexpr const char* kNetworkProbeScript = R"(command -v "$0" || exit 0; "$0" "$@" || exit 1)";
constexpr const char* kExecProbeScript = R"(crictl inspect "$0" || exit 0; crictl exec "$0" "$@" || exit 1)";

json liveness_action(const json& pod, const json& container) {
  const json& probe = member_of(container, "livenessProbe");
  return json::array({simulator::namespace_of(pod), member_of(probe, "exec"), member_of(probe, "httpGet"),
                      member_of(probe, "tcpSocket")});
}

std::string probed_port(const json& action, const json& container) {
  const json& port = member_of(action, "port");
  for (const json& declared : member_of(container, "ports")) {
    if (member_of(declared, "name") == port) return member_of(declared, "containerPort").dump();
  }
  return port.is_string() ? "" : port.dump();
}

std::vector<std::string> exec_probe_command(const json& action, const json& pod, const json& container) {
  // The kubelet replaces $(NAME) with a variable of the container, and crictl does not.
  for (const json& variable : member_of(container, "env")) {
    if (action.dump().contains("$(" + api::text_at(variable, "name") + ")")) return {};
  }
  for (const json& status : member_of(member_of(pod, "status"), "containerStatuses")) {
    if (member_of(status, "name") != member_of(container, "name")) continue;
    const std::string id = api::text_at(status, "containerID");
    std::vector<std::string> command = {"bash", "-c", kExecProbeScript, id.substr(id.rfind('/') + 1)};
    for (const json& word : member_of(action, "command")) command.push_back(word);
    return command;
  }
  return {};
}

// Empty if it cannot be tried.
std::vector<std::string> liveness_command(const json& pod, const json& container) {
  const json& probe = member_of(container, "livenessProbe");
  if (probe.contains("exec")) return exec_probe_command(probe["exec"], pod, container);
  const bool is_http = probe.contains("httpGet");
  const json& action = member_of(probe, is_http ? "httpGet" : "tcpSocket");
  if (action.is_null()) return {};
  const std::string host = action.value("host", simulator::text_at(pod, {"status", "podIP"}));
  const std::string port = probed_port(action, container), path = api::text_at(action, "path");
  if (port.empty()) return {};  // the kubelet ignores a probe with an unknown port name
  if (!is_http) return {"bash", "-c", kNetworkProbeScript, "nc", "-z", "-w", "5", host, port};
  std::vector<std::string> command = {"bash", "-c", kNetworkProbeScript, "curl", "-fsk", "-m", "5", "-o", "/dev/null"};
  for (const json& header : member_of(action, "httpHeaders"))
    command.insert(command.end(), {"-H", api::text_at(header, "name") + ": " + api::text_at(header, "value")});
  command.push_back(fmt::format("{}://{}:{}{}{}", api::text_at(action, "scheme") == "HTTPS" ? "https" : "http",
                                host.contains(':') ? "[" + host + "]" : host, port, path.starts_with('/') ? "" : "/",
                                path));
  return command;
}

}  // namespace

std::vector<NewProbe> new_liveness_probes(const simulator::ClusterView& start, const simulator::ClusterView& now) {
  std::set<json> known;
  for (const auto& [key, pod] : start.objects("pods")) {
    for (const json& container : member_of(member_of(pod, "spec"), "containers"))
      known.insert(liveness_action(pod, container));
  }
  std::vector<NewProbe> found;
  for (const auto& [key, pod] : now.objects("pods")) {
    if (!simulator::is_ready_pod(pod) || simulator::is_terminating(pod)) continue;
    for (const json& container : member_of(member_of(pod, "spec"), "containers")) {
      auto command = liveness_command(pod, container);
      if (command.empty() || known.contains(liveness_action(pod, container))) continue;
      if (found.size() == kMaxTriedProbes) return found;
      found.push_back({simulator::text_at(pod, {"spec", "nodeName"}), std::move(command),
                       fmt::format("the container {} of Pod {} would fail its liveness probe",
                                   api::text_at(container, "name"), key)});
    }
  }
  return found;
}

}  // namespace kubeloop::lab
