// Asks a container's timeline at every moment at which the answer to a probe can change.
#include "kubelet-sim/runtime/behaviour.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "kubelet-sim/shell/timeline.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class ProbeReplies {
 public:
  // `main`: what the container's own command does. All must outlive this.
  ProbeReplies(const Surroundings& around, const Timeline& main);
  ProbeScript to(const api::Probe& probe) const;

 private:
  ProbeReply reply_at(const api::Probe& probe, Duration at, const std::vector<Listener>& listeners) const;
  ProbeReply reply_to_command(const api::Probe& probe, Duration at) const;
  ProbeScript script_of(const api::Probe& probe, const std::vector<Listener>& listeners) const;
  std::int64_t port_number(const std::string& port) const;

  Surroundings around_;
  const Timeline& main_;
};

ProbeReplies::ProbeReplies(const Surroundings& around, const Timeline& main) : around_(around), main_(main) {
  around_.main = &main_;
}

std::int64_t ProbeReplies::port_number(const std::string& port) const {
  const auto& ports = around_.container->ports;
  auto named = std::ranges::find(ports, port, &api::ContainerPort::name);
  if (named != ports.end()) return named->containerPort;
  std::int64_t number = -1;
  std::from_chars(port.data(), port.data() + port.size(), number);
  return number;
}

ProbeReply ProbeReplies::reply_to_command(const api::Probe& probe, Duration at) const {
  Surroundings around = around_;
  around.main_time = at;
  Timeline played = play_command(probe.exec->command, around);
  ProbeReply reply;
  reply.output.clear();
  if (!played.start_error.empty()) {
    reply.kind = ProbeReply::Kind::kErrors;
    std::string error = played.start_error.substr(played.start_error.find("exec: \""));
    std::string id = Rng(1).fork(around_.pod->metadata.uid).fork(around_.container->name).word(64, "0123456789abcdef");
    reply.output = fmt::format(
        "rpc error: code = Unknown desc = failed to exec in container: failed to start exec \"{}\": OCI runtime exec "
        "failed: exec failed: unable to start container process: {}",
        id, error);
  } else if (!played.ends_at ||
             *played.ends_at >= std::chrono::seconds(std::max<std::int64_t>(probe.timeoutSeconds, 1))) {
    reply.kind = ProbeReply::Kind::kHangs;
  } else if (played.exit_code != 0) {
    reply.kind = ProbeReply::Kind::kFails;
    for (const auto& lines : played.printed) reply.output += lines.text;
  } else {
    return ProbeReply();
  }
  return reply;
}

ProbeReply ProbeReplies::reply_at(const api::Probe& probe, Duration at, const std::vector<Listener>& listeners) const {
  if (probe.exec) return reply_to_command(probe, at);
  ProbeReply reply;
  std::int64_t port = probe.httpGet ? port_number(probe.httpGet->port)
                      : probe.grpc  ? probe.grpc->port
                                    : port_number(probe.tcpSocket->port);
  if (port < 0) {
    reply.kind = ProbeReply::Kind::kErrors;
    const auto& name = probe.httpGet ? probe.httpGet->port : probe.tcpSocket->port;
    reply.output = fmt::format("strconv.Atoi: parsing \"{}\": invalid syntax", name);
    return reply;
  }
  int status = http_status(listeners, port, probe.httpGet ? probe.httpGet->path : "/", at);
  if (status == 0) {
    reply.kind = ProbeReply::Kind::kRefuses;
  } else if (probe.httpGet && status == 1) {
    reply.kind = ProbeReply::Kind::kFails;
    reply.http_error = "EOF";
  } else if (probe.httpGet && probe.httpGet->scheme == "HTTPS" && (port == 80 || port == 8080)) {
    reply.kind = ProbeReply::Kind::kFails;
    reply.http_error = "http: server gave HTTP response to HTTPS client";
  } else if (probe.httpGet && status >= 400) {
    reply.kind = ProbeReply::Kind::kFails;
    reply.code = status;
  }
  return reply;
}

ProbeScript ProbeReplies::script_of(const api::Probe& probe, const std::vector<Listener>& listeners) const {
  std::set<Duration> changes = {Duration(0)};
  for (const auto& listener : listeners) {
    changes.insert(listener.from);
    if (listener.sick_from != Duration::max()) changes.insert(listener.sick_from);
  }
  ProbeScript script;
  if (probe.exec) {
    for (const auto& file : main_.files) changes.insert(file.at);
    for (const auto& file : main_.files_by_others) changes.insert(file.at);
    if (!main_.files.empty() && main_.cycle > Duration(0)) {
      // The first round may begin in another state than the later ones: begin to repeat with the second.
      for (const auto& file : main_.files) {
        if (file.at >= main_.cycle_from) changes.insert(file.at + main_.cycle);
      }
      changes.insert(main_.cycle_from + main_.cycle);
      script.cycle_from = main_.cycle_from + main_.cycle;
      script.cycle = main_.cycle;
    }
  }
  for (auto it = changes.begin(); it != changes.end(); ++it) {
    ProbeReply reply = reply_at(probe, *it, listeners);
    if (reply.kind == ProbeReply::Kind::kOk) continue;
    Duration to = std::next(it) == changes.end() ? Duration::max() : *std::next(it);
    if (!script.spans.empty() && script.spans.back().to == *it && script.spans.back().reply == reply) {
      script.spans.back().to = to;
    } else {
      script.spans.push_back({*it, to, std::move(reply)});
    }
  }
  return script;
}

ProbeScript ProbeReplies::to(const api::Probe& probe) const {
  // Another host is not this container.
  if (probe.httpGet && !probe.httpGet->host.empty()) return ProbeScript();
  if (probe.tcpSocket && !probe.tcpSocket->host.empty()) return ProbeScript();
  if (!probe.exec && !probe.httpGet && !probe.tcpSocket && !probe.grpc) return ProbeScript();
  ProbeScript script = script_of(probe, main_.listeners);
  if (probe.exec || script.always_succeeds() || around_.pod->spec.containers.size() < 2) return script;
  // Another container of the pod may listen on that port.
  std::vector<Listener> all = main_.listeners;
  std::ranges::move(listeners_beside(*around_.pod, *around_.container, false), std::back_inserter(all));
  return script_of(probe, all);
}

}  // namespace

ProbeScript replies_to(const api::Probe& probe, const Surroundings& around, const Timeline& main) {
  return ProbeReplies(around, main).to(probe);
}

}  // namespace kubeloop::kubelet_sim
