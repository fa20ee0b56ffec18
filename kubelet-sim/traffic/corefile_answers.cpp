// Answers a query as a pod of CoreDNS does: it finds the server block, and asks one plugin after the other.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/traffic/corefile.hpp"
#include "kubelet-sim/traffic/dns.hpp"
#include "kubelet-sim/traffic/routing.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

constexpr int kMaxDnsHops = 8;  // forwarders and aliases
constexpr std::size_t kMaxRewrittenNameBytes = 253;
constexpr std::string_view kUsualDomain = "cluster.local";

std::string in_zone(const std::string& name, std::string_view from, std::string_view to) {
  if (!name.ends_with(from)) return name;
  auto front = name.substr(0, name.size() - from.size());
  if (from.empty()) front += '.';
  return plain_dns_name(front.append(to));
}

// `name` is like "web.shop.svc.cluster.local".
bool is_namespace_hidden(const KubernetesPlugin& plugin, const std::string& name) {
  if (plugin.namespaces.empty() || !name.ends_with(kUsualDomain)) return false;
  const auto labels = split(name, '.');
  return labels.size() > 3 && std::ranges::count(plugin.namespaces, labels[labels.size() - 4]) == 0;
}

class CorefileQuery {
 public:
  CorefileQuery(const Cluster& cluster, const api::Pod& server, int port, std::string_view type, int hops)
      : cluster_(cluster), server_(server), port_(port), type_(type), hops_(hops) {}

  DnsAnswer ask(const std::string& name) const {
    if (hops_ > kMaxDnsHops) return {DnsStatus::kServerFailure, "the names or the forwarders lead in a circle"};
    const auto* block = cluster_.add_ons.corefile_of(server_)->block_for(name, port_);
    if (!block) return {DnsStatus::kRefused, fmt::format("{} has no server block for {}", subject(), name)};
    const auto asked = rewritten(*block, name);
    auto answer = ask_plugins(*block, asked);
    if (asked != name) answer.reason = fmt::format("{} rewrites {} to {}; {}", subject(), name, asked, answer.reason);
    for (auto& record : answer.records) {
      if (record.name == asked) record.name = name;
    }
    if (block->logs_queries) answer.logged.push_back({full_name(server_.metadata), name, answer.status});
    return answer;
  }

 private:
  std::string subject() const { return "the Corefile of pod " + full_name(server_.metadata); }

  static std::string rewritten(const ServerBlock& block, std::string name) {
    for (const auto& rule : block.rewrites) {
      auto next = rule.apply(name);
      if (!next || next->size() > kMaxRewrittenNameBytes) continue;
      name = std::move(*next);
      if (!rule.goes_on) break;
    }
    return name;
  }

  DnsAnswer ask_plugins(const ServerBlock& block, const std::string& name) const {
    if (auto answer = block.hosts ? ask_hosts(*block.hosts, name) : std::nullopt) return std::move(*answer);
    if (auto answer = block.kubernetes ? ask_kubernetes(*block.kubernetes, name) : std::nullopt)
      return std::move(*answer);
    DnsAnswer answer{DnsStatus::kServerFailure, fmt::format("{} has no plugin that answers for {}", subject(), name)};
    const auto forward = std::ranges::find_if(block.forwards, [&](const ForwardPlugin& one) {
      return zone_of({one.zone}, name) && !zone_of(one.exceptions, name);
    });
    if (forward != block.forwards.end()) answer = ask_upstream(*forward, name);
    if (answer.status == DnsStatus::kFound || answer.is_about_cluster || !is_name_of_service(name)) return answer;
    answer.reason = fmt::format("{} has no plugin kubernetes with the zone {}", subject(), kUsualDomain);
    answer.is_about_cluster = true;
    return answer;
  }

  bool is_name_of_service(const std::string& name) const {
    return name.ends_with(kUsualDomain) && kubernetes_records(cluster_, name, type_).service;
  }

  std::optional<DnsAnswer> ask_hosts(const HostsPlugin& plugin, const std::string& name) const {
    DnsAnswer answer{DnsStatus::kFound, fmt::format("the plugin hosts in {} lists {}", subject(), name)};
    const bool is_own = zone_of(plugin.zones, name) != nullptr;
    for (const auto& [ip, names] : plugin.entries) {
      if (is_own && std::ranges::count(names, name) > 0)
        answer.records.push_back({name, ip.contains(':') ? "AAAA" : "A", ip});
      if (type_ == "PTR" && reverse_name(ip) == name) answer.records.push_back({name, "PTR", names[0]});
    }
    if (!answer.records.empty()) return answer;
    if (!is_own || type_ == "PTR" || zone_of(plugin.fallthrough, name)) return std::nullopt;
    return DnsAnswer{DnsStatus::kServerFailure,
                     fmt::format("the plugin hosts in {} lacks {}, and has no fallthrough", subject(), name)};
  }

  std::optional<DnsAnswer> ask_kubernetes(const KubernetesPlugin& plugin, const std::string& name) const {
    const auto* zone = zone_of(plugin.zones, name);
    if (!zone) return std::nullopt;
    const bool is_reverse = name.ends_with(".arpa");
    const auto usual = is_reverse ? name : in_zone(name, *zone, kUsualDomain);
    auto answer = kubernetes_records(cluster_, usual, type_);
    if (!plugin.has_pod_records && usual.ends_with(".pod.cluster.local"))
      answer = {DnsStatus::kNoSuchName, subject() + " lacks `pods insecure`"};
    if (is_namespace_hidden(plugin, usual))
      answer = {DnsStatus::kNoSuchName, subject() + " does not list that namespace under `namespaces`"};
    if (answer.status == DnsStatus::kNoSuchName && zone_of(plugin.fallthrough, name)) return std::nullopt;
    const auto& domain =
        is_reverse ? *std::ranges::find_if(plugin.zones, [](const auto& one) { return !one.ends_with(".arpa"); })
                   : *zone;
    for (auto& record : answer.records) {
      record.name = name;
      if (record.type != "CNAME") record.data = in_zone(record.data, kUsualDomain, domain);
    }
    if (usual != name) answer.reason = fmt::format("{} stands for {}; {}", name, usual, answer.reason);
    if (answer.records.empty() || answer.records[0].type != "CNAME" || type_ == "CNAME") return answer;
    const auto next = CorefileQuery(cluster_, server_, port_, type_, hops_ + 1).ask(answer.records[0].data);
    answer.status = next.status;
    answer.reason = hops_ == 0 ? answer.reason + ", and " + next.reason : next.reason;
    answer.records.insert(answer.records.end(), next.records.begin(), next.records.end());
    return answer;
  }

  DnsAnswer ask_upstream(const ForwardPlugin& plugin, const std::string& name) const {
    std::string obstacle;
    for (const auto& server : plugin.servers) {
      const auto colon = server.rfind(':');
      const Port port{parse_port_number(server.substr(colon + 1)).value_or(53), "UDP"};
      const auto way = route_to_name_server(cluster_, Party::of(server_), server.substr(0, colon), port);
      if (way.is_reached() && way.receiver == Receiver::kInternet) return query_public_dns(cluster_, name, type_);
      if (way.is_reached())
        return CorefileQuery(cluster_, *way.server.pod, way.port.number, type_, hops_ + 1).ask(name);
      if (obstacle.empty()) obstacle = fmt::format("{} forwards {} to {}: {}", subject(), name, server, way.reason);
    }
    return {DnsStatus::kServerFailure, obstacle};
  }

  const Cluster& cluster_;
  const api::Pod& server_;
  int port_;
  std::string_view type_;
  int hops_;
};

}  // namespace

Route route_to_name_server(const Cluster& cluster, const Party& client, const std::string& ip, const Port& port) {
  auto way = find_route(cluster, client, ip, port, [](const auto&, const auto&) { return 0; });
  if (!way.is_reached() || way.receiver == Receiver::kInternet || !cluster.depends_on_add_ons()) return way;
  const auto* corefile = way.server.pod ? cluster.add_ons.corefile_of(*way.server.pod) : nullptr;
  if (corefile && std::ranges::count(corefile->blocks, way.port.number, &ServerBlock::port) > 0) return way;
  way.outcome = Outcome::kRejected;
  way.reason = fmt::format("no CoreDNS listens on port {} in {}", way.port.text(), way.server.text());
  return way;
}

DnsAnswer query_name_server(const Cluster& cluster, const Route& way, std::string_view name, std::string_view type) {
  if (way.receiver == Receiver::kInternet) return query_public_dns(cluster, name, type);
  if (!cluster.depends_on_add_ons()) return query_cluster_dns(cluster, name, type);
  const CorefileQuery query(cluster, *way.server.pod, way.port.number, type, 0);
  return of_record_type(query.ask(plain_dns_name(name)), type);
}

}  // namespace kubeloop::kubelet_sim::traffic
