// The rules of the built-in Ingress controller, which serves the Ingresses of every class. The most specific host wins,
// and among its rules the longest path. Of the annotations of ingress-nginx it knows rewrite-target and use-regex.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "kubelet-sim/shell/patterns.hpp"
#include "kubelet-sim/traffic/dns.hpp"
#include "kubelet-sim/traffic/routing.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

enum class HostFit { kNone, kAnyHost, kWildcard, kExact };

HostFit host_fit(std::string_view rule, std::string_view host) {
  if (rule.empty()) return HostFit::kAnyHost;
  if (rule == host) return HostFit::kExact;
  const bool fits = rule.starts_with("*.") && host.contains('.') && host.substr(host.find('.')) == rule.substr(1);
  return fits ? HostFit::kWildcard : HostFit::kNone;
}

std::string nginx_annotation(const api::Ingress& ingress, const std::string& name) {
  auto it = ingress.metadata.annotations.find("nginx.ingress.kubernetes.io/" + name);
  return it == ingress.metadata.annotations.end() ? "" : it->second;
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
  if (rewrite.empty() && nginx_annotation(ingress, "use-regex") != "true") {
    return fits_plain_path(rule, path) ? std::optional(path) : std::nullopt;
  }
  const auto expression = RegularExpression::parse("^" + rule.path, true, true);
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
  std::string rule, path;
  std::tuple<bool, std::size_t, bool> rank;  // is a path, its length, is exact (a default backend: is for this host)
};

std::vector<IngressMatch> ingress_matches(const Cluster& cluster, const std::string& host, const std::string& path) {
  auto best = HostFit::kAnyHost;
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    for (const auto& rule : ingress->spec.rules) best = std::max(best, host_fit(rule.host, host));
  }
  std::vector<IngressMatch> matches;
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    bool has_host = false;
    for (const auto& rule : ingress->spec.rules) {
      if (host_fit(rule.host, host) != best) continue;
      has_host = true;
      for (const auto& one : rule.http.paths) {
        auto sent = backend_path(*ingress, one, path);
        if (!sent) continue;
        matches.push_back({ingress.get(),
                           &one.backend.service,
                           fmt::format("rule {}{}", rule.host, one.path),
                           *sent,
                           {true, one.path.size(), one.pathType == "Exact"}});
      }
    }
    if (const auto& backend = ingress->spec.defaultBackend;
        backend && (has_host || best == HostFit::kAnyHost || ingress->spec.rules.empty())) {
      matches.push_back({ingress.get(), &backend->service, "default backend", path, {false, 0, has_host}});
    }
  }
  return matches;
}

// The controller sends to the endpoints itself, so a headless Service works too.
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

}  // namespace

const api::Ingress* ingress_with_host(const Cluster& cluster, std::string_view host) {
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    for (const auto& rule : ingress->spec.rules) {
      if (host_fit(rule.host, host) > HostFit::kAnyHost) return ingress.get();
    }
  }
  return nullptr;
}

IngressRoute route_request(const Cluster& cluster, std::string_view host, const std::string& target,
                           const Chooser& choose) {
  const auto name = to_lower(host.substr(0, host.find(':'))), path = target.substr(0, target.find('?'));
  const auto matches = ingress_matches(cluster, name, path);
  if (matches.empty()) return {{Outcome::kRejected, fmt::format("no Ingress has a rule for {}{}", name, path)}, 404};
  const auto& match = *std::ranges::max_element(matches, {}, &IngressMatch::rank);
  const auto service = match.ingress->metadata.namespace_ + "/" + match.service->name;
  const auto step =
      fmt::format("the {} of Ingress {} sends {} to Service {}{}", match.rule, full_name(match.ingress->metadata), path,
                  service, match.path == path ? "" : " as " + match.path);
  const auto backend = ingress_backend(cluster, service, match.service->port, choose);
  if (!backend) return {{Outcome::kRejected, backend.error(), {step}}, 503};
  auto onward = find_route(cluster, Party::of(ingress_pod()), backend->ip, {backend->port}, choose);
  onward.steps.insert(onward.steps.begin(), step);
  const int status = onward.is_reached() ? 0 : onward.outcome == Outcome::kRejected ? 502 : 504;
  if (status == 504) onward.reason += " (the client is the Ingress controller, in namespace ingress-nginx)";
  return {std::move(onward), status, match.path + target.substr(path.size())};
}

}  // namespace kubeloop::kubelet_sim::traffic
