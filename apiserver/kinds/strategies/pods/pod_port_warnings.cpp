// Finds ports of a pod that conflict with each other, or whose name is taken.
#include <fmt/format.h>

#include <map>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {
namespace {

// Pods may have many thousands of ports, and each of them may conflict with all the others. An answer has room for
// fewer warnings than this, and one port is compared with at most as many others.
constexpr std::size_t kMostPortWarnings = 100;

struct HostPort {
  std::string path;  // of the port in the spec
  std::int64_t number = 0;
  std::string ip;
};

// How two ports with the same containerPort and protocol conflict; "" when they do not.
const char* port_conflict(const HostPort& port, const HostPort& other) {
  if (port.number == other.number && port.ip == other.ip) return "duplicate";
  if (port.number == 0 || other.number == 0) return "overlapping";
  return port.number == other.number && port.ip.empty() != other.ip.empty() ? "dangerously ambiguous" : "";
}

void warn_of_unused_ip(const Json& port, const std::string& at, Warnings& out) {
  auto ip = text_at(port, "hostIP");
  if (ip.empty() || number_at(port, "hostPort") != 0) return;
  out.push_back(
      fmt::format("{}: hostIP set without hostPort: {{Name:{} HostPort:0 ContainerPort:{} Protocol:{} HostIP:{}}}", at,
                  text_at(port, "name"), number_at(port, "containerPort"), text_at(port, "protocol"), ip));
}

void warn_of_port_numbers(const api::FieldValue& spec, Warnings& out) {
  std::map<std::pair<std::int64_t, std::string>, std::vector<HostPort>> by_number;
  visit_containers(spec, [&](const api::FieldValue& container) {
    const Json& ports = member(*container.value, "ports");
    for (std::size_t i = 0; i < ports.size() && out.size() < kMostPortWarnings; ++i) {
      HostPort port{indexed(container.path("ports"), i), number_at(ports[i], "hostPort"), text_at(ports[i], "hostIP")};
      warn_of_unused_ip(ports[i], port.path, out);
      auto& same = by_number[{number_at(ports[i], "containerPort"), text_at(ports[i], "protocol")}];
      for (const auto& other : same) {
        const std::string_view how = port_conflict(port, other);
        if (!how.empty()) out.push_back(fmt::format("{}: {} port definition with {}", port.path, how, other.path));
      }
      if (same.size() < kMostPortWarnings) same.push_back(std::move(port));
    }
  });
}

void warn_of_port_names(const api::FieldValue& spec, Warnings& out) {
  std::map<std::string, std::string> paths;
  visit_containers(spec, [&](const api::FieldValue& container) {
    const Json& ports = member(*container.value, "ports");
    for (std::size_t i = 0; i < ports.size() && out.size() < kMostPortWarnings; ++i) {
      const auto& name = text_at(ports[i], "name");
      if (name.empty()) continue;
      const auto path = indexed(container.path("ports"), i);
      const auto [first, is_new] = paths.emplace(name, path);
      if (is_new) continue;
      out.push_back(
          fmt::format("{}: duplicate port name {} with {}, services and probes that select ports by name will use {}",
                      path, api::go_quoted(name), first->second, first->second));
    }
  });
}

}  // namespace

void warn_of_ports(const api::FieldValue& spec, Warnings& out) {
  warn_of_port_numbers(spec, out);
  warn_of_port_names(spec, out);
}

}  // namespace kubeloop::apiserver
