// Finds the container behind a port of a pod, and lets it answer.
#include "kubelet-sim/kubelet/webhooks/pod_port.hpp"

#include <algorithm>

#include "kubelet-sim/kubelet/webhooks/rules.hpp"
#include "kubelet-sim/runtime/pod_runtime.hpp"
#include "kubelet-sim/runtime/unsimulated.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The one that declares the port; else the first that has rules, else the first.
const api::Container* container_at_port(const Runtime& runtime, const api::Pod& pod, const std::string& port) {
  const auto& containers = pod.spec.containers;
  for (const auto& container : containers) {
    auto is_wanted = [&](const api::ContainerPort& declared) { return std::to_string(declared.containerPort) == port; };
    if (std::ranges::any_of(container.ports, is_wanted)) return &container;
  }
  for (const auto& container : containers) {
    if (!runtime.behaviour(pod, container).webhook.empty()) return &container;
  }
  return containers.empty() ? nullptr : &containers.front();
}

// Null if it does not run.
Container* running_inside(const KubeletSim& sim, const api::Pod& pod, const api::Container& container) {
  const PodRuntime* state = sim.runtime().find(pod.spec.nodeName, identity_of(pod));
  const ContainerRecord* record = state ? state->latest(container.name) : nullptr;
  return record != nullptr && record->is_running(sim.env().clock.now()) ? record->inside.get() : nullptr;
}

// As the server of an APIService, a container serves each version, but no resource in it.
http::Response answer_as_api_server(const std::string& path) {
  const auto parts = http::parse_url(path).segments;
  if (parts.size() != 3 || parts[0] != "apis") return http::Response(404, "text/plain", "404 page not found\n");
  const nlohmann::json list{{"kind", "APIResourceList"},
                            {"apiVersion", "v1"},
                            {"groupVersion", parts[1] + "/" + parts[2]},
                            {"resources", nlohmann::json::array()}};
  return http::Response(200, "application/json", api::json_text(list) + "\n");
}

http::Response answer_as_webhook(const std::string& behaviour, const std::string& path, const http::Request& request) {
  if (request.method != "POST") return answer_as_api_server(path);
  const auto rules = parse_webhook_rules(behaviour);
  if (!rules) return http::Response(500, "text/plain", "kubeloop.dev/webhook: " + rules.error().message());
  const auto review = api::parse_json(request.body);
  if (!review) return http::Response(500, "text/plain", review.error().message());
  const auto answer = answer_review(*rules, path, *review);
  if (!answer) {
    return http::Response(answer.error().code(), "text/plain", "kubeloop.dev/webhook: " + answer.error().message());
  }
  http::Response response(200, "application/json", api::json_text(answer->review));
  if (answer->delay > Duration::zero()) {
    response.headers.add("Kubeloop-Delay", std::to_string(answer->delay / 1ms) + "ms");
  }
  return response;
}

}  // namespace

bool has_own_answers(const KubeletSim& sim, const PodTarget& to) {
  const auto* listener = to.network ? to.network->listener_for(to.port, "", sim.env().clock.now()) : nullptr;
  if (!listener || !listener->serves_api) return false;
  const api::Container* container = container_at_port(sim.runtime(), *to.pod, std::to_string(to.port));
  return container && sim.runtime().behaviour(*to.pod, *container).webhook.empty();
}

http::Response serve_pod_port(const KubeletSim& sim, const PodTarget& to, const http::Request& request) {
  const api::Container* container =
      to.pod ? container_at_port(sim.runtime(), *to.pod, std::to_string(to.port)) : nullptr;
  Container* inside = container ? running_inside(sim, *to.pod, *container) : nullptr;
  if (!inside) return {502, "text/plain", "no container is running there\n"};
  const std::string rules = sim.runtime().behaviour(*to.pod, *container).webhook;
  if (rules.empty()) {
    const std::size_t known = inside->guesses.size();
    inside->guess(request.method == "POST" ? kWebhookGuess
                                           : "as the server of an APIService, it is assumed to have no resources");
    if (inside->guesses.size() > known)
      sim.runtime().announce_change(*sim.runtime().find(to.pod->spec.nodeName, identity_of(*to.pod)));
  }
  auto response = answer_as_webhook(rules, http::parse_url(to.target).path, request);
  response.headers.add("Kubeloop-Dial", "connected");
  return response;
}

}  // namespace kubeloop::kubelet_sim
