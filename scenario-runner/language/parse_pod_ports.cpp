// Parses `podPorts`, which only a cluster file may have: the ports of pods that the user hands to programs on loopback.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/webhooks/dialer.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxPodPorts = 100;

// In the notation of the API server's flag --pod-ports.
std::string parse_pod_port(Source& source, const nlohmann::json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a pod's port");
  const std::string namespace_ = fields.has("namespace") ? fields.text("namespace") : "default";
  const std::string selector = fields.required_text("selector");
  fields.require("port");
  fields.require("localPort");
  const auto port = fields.integer("port", 1, 65535).value_or(1);
  const auto local_port = fields.integer("localPort", 1, 65535).value_or(1);
  const bool is_tls = !fields.has("tls") || fields.boolean("tls");
  fields.finish();
  std::string text = fmt::format("{}:{}:{}:{}{}", namespace_, selector, port, local_port, is_tls ? "" : ":http");
  if (const auto read = apiserver::parse_handed_ports(text); !read) source.fail(pointer, read.error().message());
  return text;
}

}  // namespace

void parse_pod_ports(Source& source, const nlohmann::json& list, const std::string& pointer, Scenario& scenario) {
  if (!list.is_array() || list.size() > kMaxPodPorts) {
    source.fail("KL103", pointer, fmt::format("\"podPorts\" is a list of at most {}", kMaxPodPorts));
    return;
  }
  std::vector<std::string> ports;
  ports.reserve(list.size());
  for (std::size_t i = 0; i < list.size(); ++i) {
    ports.push_back(parse_pod_port(source, list[i], fmt::format("{}/{}", pointer, i)));
  }
  if (ports.empty()) return;
  scenario.components["apiserver"].flags.push_back({"pod-ports", fmt::format("{}", fmt::join(ports, ";"))});
}

}  // namespace kubeloop::simulator
