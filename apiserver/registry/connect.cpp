// Handles the subresources that connect the client to something outside the API server: log, exec, attach and
// portforward of a pod, which the kubelet of its node serves, and `proxy` of nodes, pods and services. Source:
// ResourceLocation, LogLocation and streamLocation in k8s.io/kubernetes/pkg/registry/core.
#include "apiserver/registry/proxied_links.hpp"
#include "apiserver/registry/verbs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

#include "apiserver/admission/chain.hpp"
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/hub/kubelet_location.hpp"
#include "apiserver/registry/kubelet_query.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// The name in the path of a proxy: NAME, NAME:PORT or SCHEME:NAME:PORT.
struct ProxyName {
  std::string scheme = "http", name, port;
};

Result<ProxyName> read_proxy_name(const std::string& text, const std::string& singular) {
  const auto parts = split(text, ':');
  ProxyName out;
  if (parts.size() == 3 && !parts[0].empty()) out.scheme = parts[0];
  const bool is_valid = parts.size() <= 3 && (out.scheme == "http" || out.scheme == "https");
  out.name = parts.size() == 3 ? parts[1] : parts[0];
  if (parts.size() > 1) out.port = parts.back();
  if (is_valid && !out.name.empty()) return out;
  return failure(api::bad_request(fmt::format("invalid {} request {}", singular, api::go_quoted(text))));
}

// What follows `proxy` in the target of the request, with the query.
std::string proxied_target(const RequestContext& ctx) {
  std::string_view rest = ctx.request.target;
  const int parts = ctx.info.namespace_.empty() ? 5 : 7;
  for (int i = 0; i < parts && !rest.empty(); ++i)
    rest.remove_prefix(std::min(rest.find_first_of("/?", 1), rest.size()));
  return rest.starts_with('/') ? std::string(rest) : "/" + std::string(rest);
}

class Locator {
 public:
  Locator(const HubState& hub, const RequestContext& ctx) : hub_(hub), ctx_(ctx) {}

  // The object whose subresource was asked for.
  Result<StoredObjectPtr> find(const std::string& plural, const std::string& name) const {
    auto endpoint = find_endpoint(api::Schema::builtin(), "", "v1", plural);
    auto object = endpoint ? hub_.objects.get(endpoint->key(ctx_.info.namespace_, name)) : nullptr;
    // As in Kubernetes, the message names the resource of the path, even if it is the node that is missing.
    if (!object) return failure(api::not_found(ctx_.info.resource, name));
    return object;
  }

  // The kubelet of a node, as its status says.
  Result<Location> kubelet(const std::string& node) const {
    auto object = find("nodes", node);
    if (!object) return std::unexpected(object.error());
    return kubelet_of((*object)->object->document());
  }

  Result<Location> pod(const ProxyName& asked) const {
    auto object = find("pods", asked.name);
    if (!object) return std::unexpected(object.error());
    const Json& pod = (*object)->object->document();
    Location out;
    out.scheme = asked.scheme;
    out.port = asked.port;
    for (const Json& container : member(member(pod, "spec"), "containers")) {
      const Json& ports = member(container, "ports");
      if (out.port.empty() && !ports.empty()) out.port = std::to_string(number_at(ports[0], "containerPort"));
    }
    const Json& ips = member(member(pod, "status"), "podIPs");
    out.host = ips.empty() ? "" : text_at(ips[0], "ip");
    if (out.host.empty() || !api::check_endpoint_ip(out.host).empty()) {
      return failure(api::bad_request("address not allowed"));
    }
    return through_kubelet(std::move(out), asked.name);
  }

  // A simulated pod has no socket; the kubelet of its node passes the request on.
  Location through_kubelet(Location out, const std::string& name) const {
    const auto object = find("pods", name);
    const auto node =
        object ? kubelet(text_at(member((*object)->object->document(), "spec"), "nodeName")) : failure(object.error());
    if (!node) return out;
    const std::string address = out.address();
    out.served_at = node->served_at;
    out.pod_route = fmt::format("/podProxy/{}/{}/{}", ctx_.info.namespace_, name,
                                http::url_encode(address.substr(address.rfind(':') + 1)));
    return out;
  }

  // `turn` chooses the endpoint.
  Result<Location> service(const ProxyName& asked, std::size_t turn) const {
    std::string port_name = asked.port;
    int number = 0;
    const char* end = asked.port.data() + asked.port.size();
    if (!asked.port.empty() && std::from_chars(asked.port.data(), end, number).ptr == end) {
      auto object = find("services", asked.name);
      if (!object) return std::unexpected(object.error());
      const Json& ports = member(member((*object)->object->document(), "spec"), "ports");
      auto port = std::ranges::find_if(ports, [&](const Json& one) { return number_at(one, "port") == number; });
      if (port == ports.end()) {
        return failure(api::service_unavailable(
            fmt::format("no service port {} found for service {}", number, api::go_quoted(asked.name))));
      }
      port_name = text_at(*port, "name");
    }
    auto endpoints = find("endpoints", asked.name);
    if (!endpoints) return std::unexpected(endpoints.error());
    for (const Json& subset : member((*endpoints)->object->document(), "subsets")) {
      const Json& addresses = member(subset, "addresses");
      for (const Json& port : member(subset, "ports")) {
        if (addresses.empty() || text_at(port, "name") != port_name) continue;
        Location out;
        out.scheme = asked.scheme;
        const Json& chosen = addresses[turn % addresses.size()];
        out.host = text_at(chosen, "ip");
        out.port = std::to_string(number_at(port, "port"));
        return through_kubelet(std::move(out), text_at(member(chosen, "targetRef"), "name"));
      }
    }
    return failure(api::service_unavailable("no endpoints available for service " + api::go_quoted(asked.name)));
  }

 private:
  const HubState& hub_;
  const RequestContext& ctx_;
};

// The container that the request names, or the only one.
Result<std::string> choose_container(const Json& pod, std::string_view wanted) {
  const auto& name = text_at(member(pod, "metadata"), "name");
  std::vector<std::string> names;
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Json& container : member(member(pod, "spec"), list)) names.push_back(text_at(container, "name"));
  }
  const Json& containers = member(member(pod, "spec"), "containers");
  if (wanted.empty() && containers.size() == 1) return text_at(containers[0], "name");
  if (wanted.empty()) {
    return failure(api::bad_request(fmt::format("a container name must be specified for pod {}, choose one of: [{}]",
                                                name, fmt::join(names, " "))));
  }
  if (std::ranges::find(names, wanted) != names.end()) return std::string(wanted);
  return failure(api::bad_request(fmt::format("container {} is not valid for pod {}", wanted, name)));
}

// Nothing for the log of a pod without a node: it is empty.
Result<std::optional<Location>> locate_on_kubelet(const HubState& hub, const RequestContext& ctx) {
  const auto& kind = ctx.info.subresource;
  const auto query = kubelet_query(ctx.info, ctx.url);
  if (!query) return std::unexpected(query.error());
  Locator locator(hub, ctx);
  auto object = locator.find("pods", ctx.info.name);
  if (!object) return std::unexpected(object.error());
  const Json& pod = (*object)->object->document();
  std::string path = fmt::format("/{}/{}", ctx.info.namespace_, ctx.info.name);
  if (kind != "portforward") {
    auto container = choose_container(pod, ctx.url.get("container"));
    if (!container) return std::unexpected(container.error());
    path += "/" + *container;
  }
  const auto& node = text_at(member(pod, "spec"), "nodeName");
  if (node.empty() && kind == "log") return std::optional<Location>();
  if (node.empty()) {
    return failure(api::bad_request(fmt::format("pod {} does not have a host assigned", ctx.info.name)));
  }
  auto location = locator.kubelet(node);
  if (!location) return std::unexpected(location.error());
  const std::string root = kind == "log" ? "containerLogs" : kind == "portforward" ? "portForward" : kind;
  location->target = "/" + root + path + *query;
  return std::optional<Location>(std::move(*location));
}

Result<std::optional<Location>> locate_proxied(const HubState& hub, const RequestContext& ctx) {
  const auto& resource = ctx.info.resource;
  auto asked = read_proxy_name(ctx.info.name, resource.substr(0, resource.size() - 1));
  if (!asked) return std::unexpected(asked.error());
  Locator locator(hub, ctx);
  auto location = resource == "pods"       ? locator.pod(*asked)
                  : resource == "services" ? locator.service(*asked, Rng(1).fork(ctx.audit_id).next())
                                           : locator.kubelet(asked->name);
  if (!location) return std::unexpected(location.error());
  if (resource == "nodes" && !asked->port.empty() && asked->port != location->port) {
    location->scheme = asked->scheme;
    location->port = asked->port;
  }
  location->target = proxied_target(ctx);
  return std::optional<Location>(std::move(*location));
}

// The kubelet's plain text as an error of the API.
Status log_refusal(int code, std::string text) {
  return code == 400 ? api::bad_request(std::move(text)) : api::plain_error(std::move(text));
}

// What a client reads when nobody answers at the location.
Status unreachable(const RequestContext& ctx, const Location& location, const std::string& why) {
  const auto& kind = ctx.info.subresource;
  if (kind == "proxy") return api::service_unavailable("error trying to reach service: " + why);
  if (kind == "log") return api::plain_error(fmt::format("Get {}: {}", api::go_quoted(location.url()), why));
  return api::plain_error("error dialing backend: " + why);
}

// The part of the request's path that ends with `proxy`.
std::string proxy_prefix(const RequestContext& ctx) {
  return fmt::format("/api/v1/namespaces/{}/{}/{}/proxy", ctx.info.namespace_, ctx.info.resource, ctx.info.name);
}

// Relative links work only below a slash.
std::optional<http::Response> redirect_to_slash(const RequestContext& ctx) {
  const auto& [method, target] = std::tie(ctx.request.method, ctx.request.target);
  const std::size_t query = std::min(target.find('?'), target.size());
  if ((method != "GET" && method != "HEAD") || ctx.url.path != proxy_prefix(ctx)) return std::nullopt;
  http::Response moved(301, "text/plain", "");
  moved.headers.add("Location", target.substr(0, query) + "/" + target.substr(query));
  return moved;
}

http::Response answer_of_pod(RequestContext& ctx, const Location& location, http::Response answer) {
  if (answer.headers.get("Kubeloop-Dial") != "connected") {
    return status_response(
        ctx, unreachable(ctx, location, fmt::format("dial tcp {}: {}", location.address(), answer.text())));
  }
  answer.headers.erase("Kubeloop-Dial");
  const std::string prefix = proxy_prefix(ctx);
  if (answer.headers.has("Location"))
    answer.headers.set("Location", proxied_link(answer.headers.get("Location"), prefix));
  if (answer.headers.get("Content-Type").starts_with("text/html"))
    answer.body = http::Body(with_proxied_links(answer.text(), prefix));
  // The pod has chosen the format, so answer_format.hpp must find nothing to convert.
  ctx.request.headers.erase("Accept");
  ctx.request.headers.erase("Upgrade");
  return answer;
}

}  // namespace

awaitable<http::Response> connect(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  const bool is_proxy = ctx->info.subresource == "proxy", is_log = ctx->info.subresource == "log";
  if (!is_proxy && !is_log && ctx->info.verb != "create") {  // a WebSocket begins with GET
    auto allowed = co_await require_create(*hub->serving.authorizer, *ctx);
    if (!allowed) co_return status_response(*ctx, allowed.error());
  }
  if (!is_log) {
    auto admitted = co_await admit_connect(hub, ctx, endpoint);
    if (!admitted) co_return status_response(*ctx, admitted.error());
  }
  auto found = is_proxy ? locate_proxied(*hub, *ctx) : locate_on_kubelet(*hub, *ctx);
  if (!found) co_return status_response(*ctx, found.error());
  if (!*found) co_return http::Response(204, "text/plain", "");
  const Location& location = **found;
  if (auto moved = is_proxy ? redirect_to_slash(*ctx) : std::nullopt) co_return std::move(*moved);
  if (!is_proxy && !is_log && !ctx->request.headers.has("Upgrade")) {
    co_return status_response(*ctx, api::bad_request("Upgrade request required"));
  }
  std::string why = fmt::format("dial tcp {}: connect: connection refused", location.address());
  if (hub->options.nodes != nullptr) {
    http::Request forwarded(ctx->request.method, location.real_url());
    forwarded.headers = ctx->request.headers;
    forwarded.headers.erase("Host");
    // One process is the kubelet of many nodes.
    if (ctx->info.resource == "nodes") {
      forwarded.headers.set("Kubeloop-Node", read_proxy_name(ctx->info.name, "node")->name);
    }
    if (is_log) forwarded.headers.erase("Upgrade");  // that WebSocket ends here, see answer_format.hpp
    remove_credentials(forwarded.headers, hub->serving.authentication->options().front_proxy);
    forwarded.body = ctx->request.body;
    auto answer = co_await hub->options.nodes->send(std::move(forwarded));
    if (answer && !location.pod_route.empty() && !location.served_at.empty())
      co_return answer_of_pod(*ctx, location, std::move(*answer));
    // A simulated node whose kubelet is silent answers 503 in its place.
    bool is_silent = !is_proxy && answer && answer->code == 503;
    if (is_log && !is_silent && answer && answer->code >= 400) {
      co_return status_response(*ctx, log_refusal(answer->code, answer->text()));
    }
    if (answer && !is_silent) co_return std::move(*answer);
    if (!answer && !answer.error().message().empty()) why = answer.error().message();
  }
  co_return status_response(*ctx, unreachable(*ctx, location, why));
}

}  // namespace kubeloop::apiserver
