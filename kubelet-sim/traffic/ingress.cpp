// The rules of the built-in Ingress controller, which serves the Ingresses of every class that exists. The most
// specific host wins, and among its rules the longest path. A canary shares the requests of the rule that it repeats.
#include "kubelet-sim/traffic/ingress.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "kubelet-sim/traffic/dns.hpp"
#include "libs/api/ingress_rules.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

enum class HostFit { kNone, kAnyHost, kWildcard, kExact };

HostFit host_fit(std::string_view rule, std::string_view host) {
  if (rule.empty()) return HostFit::kAnyHost;
  if (rule == host) return HostFit::kExact;
  const bool fits = rule.starts_with("*.") && host.contains('.') && host.substr(host.find('.')) == rule.substr(1);
  return fits ? HostFit::kWildcard : HostFit::kNone;
}

bool fits_plain_path(const api::IngressPath& rule, std::string_view path) {
  if (rule.pathType == "Exact") return path == rule.path;
  if (rule.pathType != "Prefix") return path.starts_with(rule.path);
  std::string_view prefix = rule.path;
  if (prefix.ends_with('/')) prefix.remove_suffix(1);
  return path.starts_with(prefix) && (path.size() == prefix.size() || path[prefix.size()] == '/');
}

// The path that the backend gets, or nothing if the rule does not fit.
std::optional<std::string> backend_path(const api::Ingress& ingress, const api::IngressPath& rule,
                                        const std::string& path) {
  auto rewrite = nginx_annotation(ingress, "rewrite-target");
  if (rewrite == rule.path) rewrite.clear();
  if (rewrite.empty() && !nginx_flag(ingress, "use-regex")) {
    return fits_plain_path(rule, path) ? std::optional(path) : std::nullopt;
  }
  const auto expression = RegularExpression::parse_perl("^" + rule.path, true);
  if (!expression) return std::nullopt;
  const auto groups = expression->find(path);
  if (groups.empty()) return std::nullopt;
  std::string result;
  for (std::size_t i = 0; i < rewrite.size(); ++i) {
    if (rewrite[i] != '$' || !is_digit(rewrite[i + 1])) {
      result += rewrite[i];
    } else if (std::size_t n = rewrite[++i] - '0'; n < groups.size() && groups[n].from != std::string::npos) {
      result += path.substr(groups[n].from, groups[n].to - groups[n].from);
    }
  }
  return rewrite.empty() ? path : result;
}

struct IngressMatch {
  const api::Ingress* ingress = nullptr;
  const api::IngressService* service = nullptr;
  const api::IngressRule* host_rule = nullptr;  // null for a default backend, like `path_rule`
  const api::IngressPath* path_rule = nullptr;
  std::string path;
  std::tuple<bool, std::size_t, bool> rank;  // is a path, its length, is exact (a default backend: is for this host)
};

std::vector<const api::Ingress*> served_ingresses(const Cluster& cluster, bool are_canaries) {
  std::vector<const api::Ingress*> found;
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    if (has_existing_class(cluster, *ingress) && nginx_flag(*ingress, "canary") == are_canaries)
      found.push_back(ingress.get());
  }
  return found;
}

std::vector<IngressMatch> ingress_matches(const std::vector<const api::Ingress*>& ingresses, const std::string& host,
                                          const std::string& path) {
  auto best = HostFit::kAnyHost;
  for (const auto* ingress : ingresses) {
    for (const auto& rule : ingress->spec.rules) best = std::max(best, host_fit(rule.host, host));
  }
  std::vector<IngressMatch> matches;
  for (const auto* ingress : ingresses) {
    bool has_host = false;
    for (const auto& rule : ingress->spec.rules) {
      if (host_fit(rule.host, host) != best) continue;
      has_host = true;
      for (const auto& one : rule.http.paths) {
        auto sent = backend_path(*ingress, one, path);
        if (!sent) continue;
        matches.push_back(
            {ingress, &one.backend.service, &rule, &one, *sent, {true, one.path.size(), one.pathType == "Exact"}});
      }
    }
    if (const auto& backend = ingress->spec.defaultBackend;
        backend && (has_host || best == HostFit::kAnyHost || ingress->spec.rules.empty())) {
      matches.push_back({ingress, &backend->service, nullptr, nullptr, path, {false, 0, has_host}});
    }
  }
  return matches;
}

// The backend that a canary has for the same host and path, or null.
const api::IngressService* canary_service(const api::Ingress& canary, const IngressMatch& match) {
  if (!match.path_rule) return canary.spec.defaultBackend ? &canary.spec.defaultBackend->service : nullptr;
  for (const auto& rule : canary.spec.rules) {
    if (rule.host != match.host_rule->host) continue;
    for (const auto& one : rule.http.paths) {
      if (one.path == match.path_rule->path && one.pathType == match.path_rule->pathType) return &one.backend.service;
    }
  }
  return nullptr;
}

// Only the first canary of a rule counts, and only while it has an endpoint. Adds a step if it gets the request.
std::optional<Backend> canary_backend(const Cluster& cluster, const IngressMatch& match, const IngressRequest& request,
                                      const Chooser& choose, std::vector<std::string>& steps) {
  for (const auto* canary : served_ingresses(cluster, true)) {
    const auto* service = canary_service(*canary, match);
    if (!service) continue;
    const auto why = why_canary(*canary, request);
    if (why.empty()) break;
    const auto key = canary->metadata.namespace_ + "/" + service->name, name = full_name(canary->metadata);
    const auto backend = ingress_backend(cluster, key, service->port, choose);
    steps.push_back(backend ? fmt::format("the canary Ingress {} sends it to Service {} instead, {}", name, key, why)
                            : fmt::format("the canary Ingress {} is passed over: {}", name, backend.error()));
    return backend ? std::optional(*backend) : std::nullopt;
  }
  return std::nullopt;
}

std::string why_no_ingress_rule(const Cluster& cluster, const std::string& host, const std::string& path) {
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    if (ingress_matches({ingress.get()}, host, path).empty()) continue;
    if (!has_existing_class(cluster, *ingress)) {
      return fmt::format("no controller serves Ingress {}: its IngressClass {} does not exist", key,
                         api::class_of_ingress(ingress->metadata, ingress->spec.ingressClassName));
    }
    if (nginx_flag(*ingress, "canary"))
      return fmt::format("Ingress {} is a canary, and no other Ingress has the same rule", key);
  }
  return fmt::format("no Ingress has a rule for {}{}", host, path);
}

}  // namespace

std::string IngressRequest::host_name() const {
  return to_lower(host.substr(0, host.find(':')));
}

std::expected<Backend, std::string> ingress_backend(const Cluster& cluster, const std::string& key,
                                                    const api::IngressServicePort& wanted, const Chooser& choose) {
  const auto* service = cluster.services.find(key);
  if (!service) return std::unexpected(fmt::format("Service {} does not exist", key));
  if (service->spec.type == "ExternalName") {
    const auto answer = query_cluster_dns(cluster, service->spec.externalName, "A");
    if (answer.addresses().empty()) return std::unexpected(answer.reason);
    return Backend{answer.addresses()[0], static_cast<int>(wanted.number)};
  }
  auto port = find_service_port(*service, wanted.name.empty() ? std::to_string(wanted.number) : wanted.name, "TCP");
  if (!port) return std::unexpected(port.error());
  const auto backends = backends_of(cluster, *service, **port, "", false);
  if (backends.empty()) return std::unexpected(why_no_endpoints(cluster, *service, *port));
  return backends[choose(*service, backends)];
}

bool fits_ingress_host(std::string_view rule, std::string_view host) {
  return host_fit(rule, host) > HostFit::kAnyHost;
}

bool has_existing_class(const Cluster& cluster, const api::Ingress& ingress) {
  const auto name = api::class_of_ingress(ingress.metadata, ingress.spec.ingressClassName);
  return name == api::kBuiltInIngressClass || cluster.ingress_classes.find(name);
}

const api::Ingress* ingress_with_host(const Cluster& cluster, std::string_view host) {
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    for (const auto& rule : ingress->spec.rules) {
      if (fits_ingress_host(rule.host, host)) return ingress.get();
    }
  }
  return nullptr;
}

IngressRoute route_request(const Cluster& cluster, const IngressRequest& request, const Chooser& choose) {
  const auto host = request.host_name(), path = request.path();
  const auto matches = ingress_matches(served_ingresses(cluster, false), host, path);
  if (auto answer = redirect_from_root(cluster, request)) return *answer;
  if (matches.empty()) return {{Outcome::kRejected, why_no_ingress_rule(cluster, host, path)}, 404};
  const auto& match = *std::ranges::max_element(matches, {}, &IngressMatch::rank);
  if (auto answer = answer_by_annotations(*match.ingress, request, is_tls_host(cluster, host))) return *answer;
  const auto service = match.ingress->metadata.namespace_ + "/" + match.service->name;
  const auto rule = match.path_rule ? "rule " + match.host_rule->host + match.path_rule->path : "default backend";
  std::vector<std::string> steps{fmt::format("the {} of Ingress {} sends {} to Service {}{}", rule,
                                             full_name(match.ingress->metadata), path, service,
                                             match.path == path ? "" : " as " + match.path)};
  const auto canary = canary_backend(cluster, match, request, choose, steps);
  const auto backend = canary ? *canary : ingress_backend(cluster, service, match.service->port, choose);
  if (!backend) return {{Outcome::kRejected, backend.error(), steps}, 503};
  auto onward = find_route(cluster, Party::of(ingress_pod()), backend->ip, {backend->port}, choose);
  onward.steps.insert(onward.steps.begin(), steps.begin(), steps.end());
  const int status = onward.is_reached() ? 0 : onward.outcome == Outcome::kRejected ? 502 : 504;
  if (status == 504) onward.reason += " (the client is the Ingress controller, in namespace ingress-nginx)";
  return {std::move(onward), status, match.path + request.target.substr(path.size())};
}

}  // namespace kubeloop::kubelet_sim::traffic
