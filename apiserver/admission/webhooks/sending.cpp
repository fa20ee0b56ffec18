// Finds an endpoint of a Service, chooses the way to it, and words failures as Go's client does.
#include "apiserver/admission/webhooks/sending.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "apiserver/admission/webhooks/dialer.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/hub/kubelet_location.hpp"
#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/storage/object_header.hpp"
#include "libs/api/status.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

Endpoint builtin_endpoint(const char* group, const char* plural) {
  return find_endpoint(api::Schema::builtin(), group, "v1", plural).value_or(Endpoint());
}

StoredObjectPtr pod_with_address(const ObjectMap& objects, const std::string& namespace_, const std::string& name,
                                 const std::string& ip) {
  const auto pods = builtin_endpoint("", "pods");
  if (auto named = objects.get(pods.key(namespace_, name))) return named;
  const auto prefix = pods.prefix(namespace_);
  for (const auto& pod : objects.list(prefix, prefix)) {
    if (header_field(*pod->header, "status.podIP") == ip) return pod;
  }
  return nullptr;
}

// An item of a slice's `endpoints`, and the number of the wanted port there.
struct ReadyEndpoint {
  const Json* item;
  int port;
};

void add_ready_endpoints(const Json& slice, const std::string& port_name, std::vector<ReadyEndpoint>& ready) {
  for (const Json& port : member(slice, "ports")) {
    if (text_at(port, "name") != port_name || !port.contains("port")) continue;
    for (const Json& item : member(slice, "endpoints")) {
      if (member(member(item, "conditions"), "ready") == false || member(item, "addresses").empty()) continue;
      ready.push_back({&item, static_cast<int>(number_at(port, "port"))});
    }
  }
}

Status dial_error(std::string_view address, std::string_view why) {
  return api::service_unavailable(fmt::format("dial tcp {}: {}", address, why));
}

// `error` is from an http::Transport, and has the words of the system or of OpenSSL.
Status in_words_of_go(const Status& error, const std::string& host, const std::string& address) {
  constexpr std::string_view kUntrusted = "tls: failed to verify certificate: ";
  constexpr std::pair<const char*, const char*> kTexts[] = {
      {"Connection refused", "dial tcp {1}: connect: connection refused"},
      {"Network is unreachable", "dial tcp {1}: connect: network is unreachable"},
      {"No route to host", "dial tcp {1}: connect: no route to host"},
      {"Host not found", "dial tcp: lookup {0}: no such host"},
      {"timed out", "dial tcp {1}: i/o timeout"},
      {"Connection reset", "read tcp {1}: read: connection reset by peer"},
      {"the connection was closed", "EOF"},
      {"unexpected eof", "EOF"},
      {"wrong version number", "http: server gave HTTP response to HTTPS client"},
      {"body limit", "http: response body too large"},
      {"malformed response", "net/http: HTTP/1.x transport connection broken: malformed HTTP response"},
      {"certificate verify failed", "{2}x509: certificate signed by unknown authority"}};
  constexpr std::string_view kBeforeReason = " cannot be reached: ";
  std::string_view why = error.message();
  if (const auto at = why.find(kBeforeReason); at != why.npos) why.remove_prefix(at + kBeforeReason.size());
  if (const auto at = why.find("x509: "); at != why.npos) {
    return api::service_unavailable(fmt::format("{}{}", kUntrusted, why.substr(at)));
  }
  for (const auto& [ours, theirs] : kTexts) {
    if (!why.contains(ours)) continue;
    return api::service_unavailable(fmt::format(fmt::runtime(theirs), host, address, kUntrusted));
  }
  return api::service_unavailable(std::string(why));
}

const HandedPort* find_handed_port(const HubOptions& options, const ServiceEndpoint& endpoint) {
  if (!options.webhook_dialer) return nullptr;
  const Header& pod = *endpoint.pod->header;
  for (const HandedPort& port : options.webhook_dialer->options.ports) {
    const bool is_same_port = port.pod_port == endpoint.port && port.namespace_ == pod.namespace_;
    if (is_same_port && port.selector.matches(pod.labels)) return &port;
  }
  return nullptr;
}

// kubelet-sim says in headers whether the pod has answered, how long that took, and whether its
// program has a certificate that we would not have trusted.
awaitable<Result<http::Response>> send_to_simulated_pod(HubPtr hub, ServiceEndpoint endpoint, std::string address,
                                                        http::ClientTls tls, http::Request request) {
  const Header& pod = *endpoint.pod->header;
  const Status refused = dial_error(address, "connect: connection refused");
  const auto node = hub->objects.get(builtin_endpoint("", "nodes").key("", header_field(pod, "spec.nodeName")));
  if (!node || !hub->options.nodes) co_return failure(refused);
  const auto kubelet = kubelet_url(node->object->document());
  if (!kubelet) co_return failure(refused);
  request.target.insert(0, fmt::format("{}/podPort/{}/{}/{}", *kubelet, pod.namespace_, pod.name, endpoint.port));
  request.headers.erase("Kubeloop-Trusts");
  if (!tls.trusts_any_server)
    request.headers.add("Kubeloop-Trusts", tls.server_name + " " + crypto::base64_encode(tls.ca_pem));
  auto answer = co_await hub->options.nodes->send(std::move(request));
  if (!answer || answer->headers.get("Kubeloop-Dial") != "connected") co_return failure(refused);
  if (answer->headers.has("Kubeloop-Untrusted"))
    co_return failure(in_words_of_go(api::plain_error(answer->text()), tls.server_name, address));
  const auto delay = parse_go_duration(answer->headers.get("Kubeloop-Delay"));
  if (delay) co_await sleep_for(hub->env, *delay);
  co_return answer;
}

}  // namespace

std::vector<StoredObjectPtr> slices_of_service(const ObjectMap& objects, const ServiceAddress& service) {
  const auto prefix = builtin_endpoint("discovery.k8s.io", "endpointslices").prefix(service.namespace_);
  auto slices = objects.list(prefix, prefix);
  std::erase_if(
      slices, [&](const auto& one) { return one->header->labels.find("kubernetes.io/service-name") != service.name; });
  return slices;
}

Result<ServiceEndpoint> resolve_service(const ObjectMap& objects, const ServiceAddress& service, Rng& rng) {
  const auto name = api::go_quoted(service.name);
  const auto stored = objects.get(builtin_endpoint("", "services").key(service.namespace_, service.name));
  if (!stored) return failure(api::service_unavailable(fmt::format("service {} not found", name)));
  const Json& spec = member(stored->object->document(), "spec");
  if (text_at(spec, "type") == "ExternalName") {
    return failure(api::service_unavailable("unsupported service type \"ExternalName\""));
  }
  const Json& ports = member(spec, "ports");
  const auto port = std::ranges::find_if(ports, [&](const Json& one) { return member(one, "port") == service.port; });
  if (port == ports.end()) {
    return failure(
        api::service_unavailable(fmt::format("no service port {} found for service {}", service.port, name)));
  }
  const std::string port_name = text_at(*port, "name");
  std::vector<ReadyEndpoint> ready;
  for (const auto& slice : slices_of_service(objects, service)) {
    add_ready_endpoints(slice->object->document(), port_name, ready);
  }
  if (ready.empty()) return failure(api::service_unavailable("no endpoints available for service " + name));
  const ReadyEndpoint& chosen = ready[rng.below(ready.size())];
  ServiceEndpoint endpoint;
  endpoint.ip = member(*chosen.item, "addresses").front().get<std::string>();
  endpoint.port = chosen.port;
  const auto& pod = text_at(member(*chosen.item, "targetRef"), "name");
  endpoint.pod = pod_with_address(objects, service.namespace_, pod, endpoint.ip);
  return endpoint;
}

bool is_handed_to_program(const HubState& hub, const ServiceAddress& service) {
  if (!hub.options.webhook_dialer || hub.options.webhook_dialer->options.ports.empty()) return false;
  Rng any(0);
  const auto endpoint = resolve_service(hub.objects, service, any);
  return endpoint && endpoint->pod && find_handed_port(hub.options, *endpoint) != nullptr;
}

awaitable<Result<http::Response>> send_to_service(HubPtr hub, ServiceAddress service, http::ClientTls tls,
                                                  http::Request request) {
  auto endpoint = resolve_service(hub->objects, service, hub->names);
  if (!endpoint) co_return failure(endpoint.error());
  const auto address = fmt::format("{}:{}", endpoint->ip, endpoint->port);
  if (!endpoint->pod) co_return failure(dial_error(address, "connect: connection refused"));
  const HandedPort* handed = find_handed_port(hub->options, *endpoint);
  tls.server_name = service.host();
  if (!handed) co_return co_await send_to_simulated_pod(hub, *endpoint, address, tls, std::move(request));
  const auto client = hub->options.webhook_dialer->open_local(*handed, tls);
  if (!client) co_return failure(client.error());
  request.headers.set("Host", fmt::format("{}:{}", service.host(), service.port));
  auto answer = co_await (*client)->send(std::move(request));
  if (answer) co_return answer;
  co_return failure(in_words_of_go(answer.error(), service.host(), fmt::format("127.0.0.1:{}", handed->local_port)));
}

awaitable<Result<http::Response>> send_to_url(HubPtr hub, http::AbsoluteUrl url, http::ClientTls tls,
                                              http::Request request) {
  const auto dialer = hub->options.webhook_dialer;
  if (!dialer || !dialer->options.calls_urls) {
    co_return failure(dial_error(url.address(), "this cluster calls no url; it reaches a webhook only by its service"));
  }
  const auto client = dialer->open_url(url, tls);
  if (!client) co_return failure(client.error());
  auto answer = co_await (*client)->send(std::move(request));
  if (answer) co_return answer;
  co_return failure(in_words_of_go(answer.error(), url.host, url.address()));
}

}  // namespace kubeloop::apiserver
