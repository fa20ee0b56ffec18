// The texts of failed probes and hooks, by what they do: a command, an HTTP request, a connection.
#include "kubelet-sim/kubelet/lifecycle/handlers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace kubeloop::kubelet_sim {
namespace {

// A port may be given by its name.
std::string port_number(const std::string& port, const api::Container& container) {
  auto named = std::ranges::find(container.ports, port, &api::ContainerPort::name);
  return named == container.ports.end() ? port : std::to_string(named->containerPort);
}

std::string http_error(const api::HttpGetAction& get, const api::Container& container, const std::string& ip,
                       const ProbeReply& reply) {
  bool has_status = reply.kind == ProbeReply::Kind::kFails && reply.http_error.empty();
  if (has_status) return fmt::format("HTTP probe failed with statuscode: {}", reply.code);
  std::string host = (get.host.empty() ? ip : get.host) + ":" + port_number(get.port, container);
  std::string scheme = get.scheme == "HTTPS" ? "https" : "http";
  std::string path = get.path.starts_with('/') ? get.path : "/" + get.path;
  std::string why = reply.kind == ProbeReply::Kind::kHangs
                        ? "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
                    : reply.kind == ProbeReply::Kind::kFails
                        ? reply.http_error
                        : fmt::format("dial tcp {}: connect: connection refused", host);
  return fmt::format("Get \"{}\": {}", reply.url.empty() ? scheme + "://" + host + path : reply.url, why);
}

}  // namespace

std::string post_start_error(const api::Pod& pod, const api::Container& container, const std::string& ip,
                             const ProbeReply& reply) {
  const auto& hook = *container.lifecycle->postStart;
  std::string where = fmt::format("for Container \"{}\" in Pod \"{}_{}({})\" failed", container.name, pod.metadata.name,
                                  pod.metadata.namespace_, pod.metadata.uid);
  if (hook.httpGet) {
    return fmt::format("HTTP lifecycle hook ({}) {} - error: {}, message: \"\"", hook.httpGet->path, where,
                       http_error(*hook.httpGet, container, ip, reply));
  }
  std::vector<std::string> command;
  if (hook.exec) command = hook.exec->command;
  return fmt::format("Exec lifecycle hook ([{}]) {} - error: command '{}' exited with {}: {}, message: {:?}",
                     fmt::join(command, " "), where, fmt::join(command, " "), reply.code, reply.output, reply.output);
}

std::string probe_error(const api::Probe& probe, const api::Container& container, const std::string& ip,
                        const ProbeReply& reply) {
  if (probe.httpGet) return http_error(*probe.httpGet, container, ip, reply);
  if (probe.tcpSocket) {
    return fmt::format("dial tcp {}:{}: {}", probe.tcpSocket->host.empty() ? ip : probe.tcpSocket->host,
                       port_number(probe.tcpSocket->port, container),
                       reply.kind == ProbeReply::Kind::kHangs ? "i/o timeout" : "connect: connection refused");
  }
  if (probe.grpc) {
    if (reply.kind == ProbeReply::Kind::kFails) return "service unhealthy (responded with \"NOT_SERVING\")";
    return fmt::format("timeout: failed to connect service \"{}:{}\" within {}s: context deadline exceeded", ip,
                       probe.grpc->port, probe.timeoutSeconds);
  }
  if (reply.kind == ProbeReply::Kind::kHangs && probe.exec) {
    return fmt::format("command timed out: \"{}\" timed out after {}s", fmt::join(probe.exec->command, " "),
                       probe.timeoutSeconds);
  }
  return reply.output;
}

}  // namespace kubeloop::kubelet_sim
