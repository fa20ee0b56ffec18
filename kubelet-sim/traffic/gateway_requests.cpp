// Leads a request through a Gateway: its listener, the rule of an HTTPRoute that takes precedence, that rule's filters,
// and one of its backends. Source: the specification of the Gateway API, v1.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "kubelet-sim/traffic/gateway.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

constexpr const char* kGatewayProxyAddress = "10.255.255.5";
constexpr std::int64_t kMaxBackendWeight = 1'000'000;

bool fits_match_value(const std::string& type, const std::string& wanted, std::string_view given) {
  if (type != "RegularExpression") return wanted == given;
  const auto expression = RegularExpression::parse_go("^(?:" + wanted + ")$");
  return expression && expression->matches(std::string(given));
}

std::string_view without_final_slash(std::string_view path) {
  return path.ends_with('/') ? path.substr(0, path.size() - 1) : path;
}

bool fits_match_path(const api::PathMatch& match, std::string_view path) {
  if (match.type != "PathPrefix") return fits_match_value(match.type, match.value, path);
  const auto prefix = without_final_slash(match.value);
  return path.starts_with(prefix) && (path.size() == prefix.size() || path[prefix.size()] == '/');
}

std::string path_of_request(const http::Request& request) {
  return request.target.substr(0, request.target.find('?'));
}

bool fits_http_match(const api::HttpMatch& match, const http::Request& request) {
  if (!fits_match_path(match.path, path_of_request(request))) return false;
  if (!match.method.empty() && match.method != request.method) return false;
  for (const auto& [type, name, value] : match.headers) {
    if (!request.headers.has(name) || !fits_match_value(type, value, request.headers.get(name))) return false;
  }
  const auto url = http::parse_url(request.target);
  return std::ranges::all_of(match.queryParams, [&](const api::ValueMatch& one) {
    return url.has(one.name) && fits_match_value(one.type, one.value, url.get(one.name));
  });
}

// Whether a hostname is the host itself, and its length. Nothing if none of them fits.
using HostRank = std::pair<bool, std::size_t>;
std::optional<HostRank> rank_of_hostnames(const std::vector<std::string>& patterns, const std::string& host) {
  std::optional<HostRank> best;
  for (const auto& pattern : patterns) {
    const HostRank rank(pattern == host, pattern.size());
    if (api::fits_gateway_host(pattern, host) && (!best || rank > *best)) best = rank;
  }
  return best;
}

struct ChosenRule {
  const api::HttpRoute* route = nullptr;
  const api::HttpRule* rule = nullptr;
  const api::HttpMatch* match = nullptr;
  // The host; an exact path, then a pattern, then the length of a prefix; a method; headers; query parameters.
  std::tuple<HostRank, int, std::size_t, bool, std::size_t, std::size_t> rank;
};

// Of equal matches, the first of the oldest route.
ChosenRule choose_rule(const std::vector<const api::HttpRoute*>& routes, const api::GatewayListener& listener,
                       const std::string& host, const http::Request& request) {
  static const std::vector<api::HttpMatch> kEveryRequest(1);
  ChosenRule best;
  for (const auto* route : routes) {
    const auto& hostnames = route->spec.hostnames;
    const auto host_rank = rank_of_hostnames(hostnames.empty() ? std::vector{listener.hostname} : hostnames, host);
    if (!host_rank) continue;
    // What counts is the hostname that the route and the listener have in common.
    const auto shared_rank = std::max(*host_rank, HostRank(listener.hostname == host, listener.hostname.size()));
    for (const auto& rule : route->spec.rules) {
      for (const auto& match : rule.matches.empty() ? kEveryRequest : rule.matches) {
        if (!fits_http_match(match, request)) continue;
        const int path_rank = match.path.type == "Exact" ? 2 : match.path.type == "PathPrefix" ? 0 : 1;
        const ChosenRule one{route,
                             &rule,
                             &match,
                             {shared_rank, path_rank, match.path.value.size(), !match.method.empty(),
                              match.headers.size(), match.queryParams.size()}};
        if (!best.route || one.rank > best.rank) best = one;
      }
    }
  }
  return best;
}

// Path and query.
std::string changed_target(const std::string& target, const api::PathChange& change, const api::PathMatch& match) {
  const auto path = target.substr(0, target.find('?')), query = target.substr(path.size());
  if (change.type == "ReplaceFullPath") return change.replaceFullPath + query;
  if (change.type != "ReplacePrefixMatch" || match.type != "PathPrefix") return target;
  const auto rest = path.substr(std::min(without_final_slash(match.value).size(), path.size()));
  const auto whole = std::string(without_final_slash(change.replacePrefixMatch)) + rest;
  return (whole.empty() ? "/" : whole) + query;
}

class GatewayPassage {
 public:
  GatewayPassage(const Cluster& cluster, const GatewayRequest& asked, const Chooser& choose)
      : cluster_(cluster), objects_(*cluster.gateway_api), asked_(asked), choose_(choose) {
    result_.request = asked.request;
    const auto authority = asked.request.headers.get("Host");
    host_ = to_lower(authority.substr(0, authority.find(':')));
  }

  GatewayRoute run() {
    gateway_ = api::GatewayObjects::find(objects_.gateways, asked_.gateway);
    const auto* listener = gateway_ ? listener_for_host(cluster_, *gateway_, asked_.port, host_) : nullptr;
    if (!listener)
      return refuse(404,
                    fmt::format("Gateway {} has no listener for {} on port {}", asked_.gateway, host_, asked_.port));
    result_.is_https = listener->protocol == "HTTPS";
    chosen_ = choose_rule(api::routes_of_listener(objects_, *gateway_, *listener), *listener, host_, asked_.request);
    if (!chosen_.route) return refuse(404, why_no_rule(*listener));
    rule_name_ = fmt::format("rule {} of HTTPRoute {}", chosen_.rule - chosen_.route->spec.rules.data() + 1,
                             full_name(chosen_.route->metadata));
    if (!apply_filters(chosen_.rule->filters)) return std::move(result_);
    const auto* backend = choose_backend();
    if (!backend) return refuse(500, rule_name_ + " has no backend with a weight");
    if (const auto problem = api::check_backend(objects_, *chosen_.route, backend->reference()))
      return refuse(500, fmt::format("{} has an invalid backend: {}", rule_name_, problem.message));
    if (!apply_filters(backend->filters)) return std::move(result_);
    return send_to(*backend);
  }

 private:
  GatewayRoute refuse(int status, std::string reason) {
    result_.route = {Outcome::kRejected, std::move(reason)};
    result_.status = status;
    return result_;
  }

  std::string why_no_rule(const api::GatewayListener& listener) const {
    for (const auto& [key, route] : objects_.routes) {
      if (!choose_rule({route.get()}, listener, host_, asked_.request).route) continue;
      for (const auto& parent : route->spec.parentRefs) {
        if (api::parent_gateway(objects_, *route, parent) != gateway_) continue;
        if (const auto problem = api::attach_route(objects_, *route, parent, *gateway_).problem)
          return fmt::format("HTTPRoute {} is not accepted: {}", key, problem.message);
      }
    }
    return fmt::format("no HTTPRoute on listener {} of Gateway {} has a rule for {}{}", listener.name, asked_.gateway,
                       host_, path_of_request(asked_.request));
  }

  // False if one of them has answered.
  bool apply_filters(const std::vector<api::HttpFilter>& filters) {
    auto& request = result_.request;
    for (const auto& filter : filters) {
      if (filter.type == "RequestHeaderModifier") {
        change_headers(request.headers, filter.requestHeaderModifier);
      } else if (filter.type == "ResponseHeaderModifier") {
        result_.response_changes.push_back(filter.responseHeaderModifier);
      } else if (filter.type == "URLRewrite") {
        if (!filter.urlRewrite.hostname.empty()) request.headers.set("Host", filter.urlRewrite.hostname);
        request.target = changed_target(asked_.request.target, filter.urlRewrite.path, chosen_.match->path);
      } else if (filter.type == "RequestMirror") {
        add_mirror(filter.requestMirror);
      } else if (filter.type == "RequestRedirect") {
        redirect(filter.requestRedirect);
      } else {
        refuse(500, fmt::format("{} has the filter {}, which is not simulated", rule_name_, filter.type));
        return false;
      }
    }
    return result_.status == 0;
  }

  void redirect(const api::UrlChange& change) {
    const std::string scheme = !change.scheme.empty() ? change.scheme : result_.is_https ? "https" : "http";
    const std::int64_t usual = scheme == "https" ? 443 : 80;
    const std::int64_t port = change.port != 0 ? change.port : change.scheme.empty() ? asked_.port : usual;
    result_.location = fmt::format("{}://{}{}{}", scheme, change.hostname.empty() ? host_ : change.hostname,
                                   port == usual ? "" : fmt::format(":{}", port),
                                   changed_target(asked_.request.target, change.path, chosen_.match->path));
    const int status = change.statusCode / 100 == 3 ? static_cast<int>(change.statusCode) : 302;
    refuse(status, fmt::format("{} redirects to {} with {}", rule_name_, result_.location, status));
  }

  void add_mirror(const api::RequestMirror& mirror) {
    const auto share = mirror.fraction.value_or(api::MirrorFraction{mirror.percent, 100});
    if (!asked_.draw || share.denominator <= 0 || api::check_backend(objects_, *chosen_.route, mirror.backendRef))
      return;
    if (static_cast<std::int64_t>(asked_.draw(static_cast<std::uint64_t>(share.denominator))) >= share.numerator)
      return;
    if (auto way = way_to(mirror.backendRef); way && way->is_reached()) result_.mirrors.push_back(std::move(*way));
  }

  const api::HttpBackend* choose_backend() {
    auto weight_of = [](const api::HttpBackend& one) {
      return static_cast<std::uint64_t>(std::clamp<std::int64_t>(one.weight, 0, kMaxBackendWeight));
    };
    std::vector<const api::HttpBackend*> weighted;
    for (const auto& backend : chosen_.rule->backendRefs) {
      if (weight_of(backend) > 0) weighted.push_back(&backend);
      total_weight_ += weight_of(backend);
    }
    result_.backends = weighted.size();
    if (weighted.empty()) return nullptr;
    if (!asked_.draw) return weighted[asked_.backend % weighted.size()];
    auto lot = asked_.draw(total_weight_);
    for (const auto* backend : weighted) {
      if (lot < weight_of(*backend)) return backend;
      lot -= weight_of(*backend);
    }
    return weighted.back();
  }

  std::string key_of(const api::BackendReference& backend) const {
    return api::referenced_key(chosen_.route->metadata, backend.namespace_, backend.name);
  }

  // The error says why the Service has no endpoint.
  std::expected<Route, std::string> way_to(const api::BackendReference& backend) const {
    const auto endpoint = ingress_backend(cluster_, key_of(backend), {"", backend.port}, choose_);
    if (!endpoint) return std::unexpected(endpoint.error());
    const auto proxy = gateway_pod(*gateway_, kGatewayProxyAddress);
    auto way = find_route(cluster_, Party::of(proxy), endpoint->ip, {endpoint->port}, choose_);
    // A proxy that led to a proxy could be made to run in a circle, and one that led to itself to a pod that is gone.
    if (way.receiver == Receiver::kGateway || way.receiver == Receiver::kIngress || way.server.pod == &proxy)
      return std::unexpected("Service " + key_of(backend) + " leads to another proxy, which is not simulated");
    return way;
  }

  GatewayRoute send_to(const api::HttpBackend& backend) {
    const auto path = path_of_request(asked_.request), sent = path_of_request(result_.request);
    const auto step = fmt::format(
        "{} sends {} to Service {}{}{}", rule_name_, path, key_of(backend.reference()),
        sent == path ? "" : " as " + sent,
        result_.backends == 1 ? "" : fmt::format(", which has the weight {} of {}", backend.weight, total_weight_));
    if (auto way = way_to(backend.reference())) {
      result_.status = way->is_reached() ? 0 : way->outcome == Outcome::kRejected ? 502 : 504;
      if (result_.status == 504)
        way->reason += " (the client is the Gateway's proxy, in namespace " + gateway_->metadata.namespace_ + ")";
      result_.route = std::move(*way);
    } else {
      refuse(503, way.error());
    }
    result_.route.steps.insert(result_.route.steps.begin(), step);
    return std::move(result_);
  }

  const Cluster& cluster_;
  const api::GatewayObjects& objects_;
  const GatewayRequest& asked_;
  const Chooser& choose_;
  std::string host_, rule_name_;
  const api::Gateway* gateway_ = nullptr;
  ChosenRule chosen_;
  std::uint64_t total_weight_ = 0;
  GatewayRoute result_;
};

std::string on_one_line(const std::string& text) {
  return text.substr(0, text.find_first_of("\r\n"));
}

}  // namespace

GatewayRoute route_through_gateway(const Cluster& cluster, const GatewayRequest& asked, const Chooser& choose) {
  return GatewayPassage(cluster, asked, choose).run();
}

void change_headers(http::Headers& headers, const api::HeaderChanges& changes) {
  for (const auto& [name, value] : changes.set) headers.set(on_one_line(name), on_one_line(value));
  for (const auto& [name, value] : changes.add) {
    const auto before = headers.has(name) ? std::string(headers.get(name)) + "," : "";
    headers.set(on_one_line(name), before + on_one_line(value));
  }
  for (const auto& name : changes.remove) headers.erase(name);
}

}  // namespace kubeloop::kubelet_sim::traffic
