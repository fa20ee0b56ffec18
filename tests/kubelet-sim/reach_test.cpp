// Tests the model of the network: who can reach whom (the table in tests/golden/reach.yaml), DNS records, how
// connections spread over endpoints, and the variables that a pod gets for Services.
#include "kubelet-sim/traffic/reach.hpp"

#include "kubelet-sim/traffic/dns.hpp"
#include "kubelet-sim/traffic/routing.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/resource.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

const std::vector<api::YamlDocument>& reach_table() {
  static const auto table =
      api::parse_yaml(tests::read_text(source_folder() + "/tests/golden/reach.yaml"), "reach.yaml");
  REQUIRE_MESSAGE(table, table.error().message());
  return *table;
}

std::string in_default(const std::string& name) {
  return name.contains('/') ? name : "default/" + name;
}

void default_protocols(Json& value) {
  if (!value.is_structured()) return;
  for (auto& member : value) default_protocols(member);
  if (!value.contains("ports")) return;
  for (auto& port : value["ports"]) port.emplace("protocol", "TCP");
}

// The cluster of the table, with the objects of `more`.
class TableCluster {
 public:
  explicit TableCluster(const Json& more = Json::object()) : all_(reach_table()[0].value) {
    all_.merge_patch(more);
    default_protocols(all_);
    for (auto& [name, labels] : all_["namespaces"].items()) {
      labels["kubernetes.io/metadata.name"] = name;
      add(namespaces_, name, {{"labels", labels}});
    }
    for (auto& [name, ip] : all_["nodes"].items()) {
      add(nodes_, name, Json::object()).status.addresses.push_back({"InternalIP", ip});
    }
    for (auto& [name, spec] : all_["pods"].items()) add_pod(in_default(name), spec);
    for (auto& [name, spec] : all_["services"].items()) add_service(in_default(name), spec);
    for (auto& [name, spec] : all_["policies"].items()) add(policies_, in_default(name), spec);
    for (auto& [name, spec] : all_["ingresses"].items()) add(ingresses_, in_default(name), spec);
    for (auto& [name, spec] : all_["ingressClasses"].items()) add(classes_, name, spec);
    cluster.open_ports = [this](const api::Pod& pod) { return open_[full_name(pod.metadata)]; };
  }

 private:
  template <class T>
  static T& add(std::map<std::string, std::shared_ptr<const T>>& objects, const std::string& key, const Json& spec) {
    auto object = std::make_shared<T>(api::view_of<T>({{"metadata", spec}, {"spec", spec}}));
    object->metadata.name = split(key, '/').back();
    if (key.contains('/')) object->metadata.namespace_ = split(key, '/').front();
    objects[key] = object;
    return *object;
  }

  void add_pod(const std::string& key, Json spec) {
    spec.emplace("nodeName", "node-1");
    spec.emplace("dnsPolicy", "ClusterFirst");
    auto& pod = add(pods_, key, spec);
    const auto state = spec.value("state", "");
    pod.status.podIP = spec["ip"];
    pod.status.hostIP = all_["nodes"][pod.spec.nodeName].get<std::string>();
    pod.status.phase = state == "ended" ? "Succeeded" : "Running";
    pod.status.conditions.push_back({"Ready", state == "unready" ? "False" : "True"});
    if (state == "terminating") pod.metadata.deletionTimestamp = "2026-01-01T00:00:00Z";
    for (const auto& port : spec["listens"]) {
      const auto text = port.is_string() ? port.get<std::string>() : port.dump();
      open_[key].push_back({{std::stoi(text), text.ends_with("UDP") ? "UDP" : "TCP"}, text.ends_with("local")});
    }
  }

  void add_service(const std::string& key, Json spec) {
    for (auto& port : spec["ports"]) port.emplace("targetPort", port["port"]);
    const auto& service = add(services_, key, spec);
    auto& slice = add(slices_, key, {{"labels", {{"kubernetes.io/service-name", service.metadata.name}}}});
    slice.addressType = "IPv4";
    for (const auto& port : service.spec.ports) {
      slice.ports.push_back(
          {port.name, port.protocol, "", port.targetPort == "http" ? 8080 : parse_port_number(port.targetPort)});
    }
    for (std::string name : spec["endpoints"]) {
      auto& endpoint = slice.endpoints.emplace_back();
      const auto* pod = cluster.pods.find(in_default(name));
      endpoint.addresses = {pod ? pod->status.podIP : name};
      if (!pod) continue;
      const bool serves = pod->status.conditions[0].status == "True", ends = !pod->metadata.deletionTimestamp.empty();
      endpoint.conditions = {serves && !ends, serves, ends};
      endpoint.nodeName = pod->spec.nodeName;
      if (pod->spec.subdomain == service.metadata.name) endpoint.hostname = pod->spec.hostname;
      if (spec.contains("trafficDistribution")) endpoint.hints.forNodes.push_back({pod->spec.nodeName});
    }
  }

  Json all_;
  Table<api::Pod>::Objects pods_;
  Table<api::Node>::Objects nodes_;
  Table<api::Namespace>::Objects namespaces_;
  Table<Service>::Objects services_;
  Table<api::EndpointSlice>::Objects slices_;
  Table<api::NetworkPolicy>::Objects policies_;
  Table<api::Ingress>::Objects ingresses_;
  Table<api::IngressClass>::Objects classes_;
  Table<api::DataObject>::Objects secrets_;
  std::map<std::string, std::vector<OpenPort>> open_;

 public:
  Cluster cluster{pods_, nodes_, namespaces_, services_, slices_, policies_, ingresses_, classes_, secrets_};
};

Json ask_model(const Cluster& cluster, std::string_view from, std::string_view target) {
  const http::Request request("GET", "/reach/" + in_default(std::string(from)) + "?to=" + http::url_encode(target));
  return Json::parse(serve_reach(cluster, request).text());
}

TEST_CASE("every row of the table has its answer, and the rule that decides") {
  int rows = 0;
  for (const auto& document : reach_table()) {
    const TableCluster world(document.value);
    const auto text = document.value.value("rows", "");
    for (auto row : split(text, '\n')) {
      if (row.empty()) continue;
      ++rows;
      const auto words = split(row, ' ');
      const auto answer = ask_model(world.cluster, words[0], words[1]);
      const auto wanted = row.substr(row.find(": ") + 2);
      const auto step = wanted.find(" // ");
      INFO(std::string(row), "\n", answer.dump());
      CHECK(answer.value("reached", false) == (words[3] == "reached:"));
      CHECK(answer.value("reason", "").contains(wanted.substr(0, step)));
      if (step != wanted.npos) CHECK(answer.at("steps").dump().contains(wanted.substr(step + 4)));
    }
  }
  CHECK(rows >= 100);
}

TEST_CASE("a malformed target and an unknown pod are errors, not refusals") {
  const TableCluster world;
  for (auto target : {"", ":80", "web:0", "web:65536", "http://"})
    CHECK(ask_model(world.cluster, "client", target)["code"] == 400);
  CHECK(ask_model(world.cluster, "nobody", "web:80")["code"] == 404);
  CHECK(ask_model(world.cluster, "client", "\xff..:80")["reached"] == false);
}

TEST_CASE("DNS has SRV and PTR records") {
  const TableCluster world;
  auto data = [&](const std::string& name, const char* type) {
    std::string text;
    for (const auto& record : query_cluster_dns(world.cluster, name, type).records) text += record.data + ";";
    return text;
  };
  CHECK(data("_http._tcp.web.default.svc.cluster.local", "SRV") == "0 100 80 web.default.svc.cluster.local;");
  CHECK(data("_http._udp.web.default.svc.cluster.local", "SRV") == "");
  CHECK(data("db.default.svc.cluster.local", "SRV") ==
        "0 50 5432 db-0.db.default.svc.cluster.local;0 50 5432 db-1.db.default.svc.cluster.local;");
  CHECK(data(reverse_name("10.96.1.1"), "PTR") == "web.default.svc.cluster.local;");
  CHECK(data(reverse_name("10.128.2.2"), "PTR") == "10-128-2-2.web.default.svc.cluster.local;");
  CHECK(data(reverse_name("10.128.1.2"), "PTR") == "");
  CHECK(data("web.default.svc.cluster.local", "AAAA") == "");
}

TEST_CASE("connections spread over the endpoints, unless a session lasts") {
  auto servers = [](const char* affinity, Duration pause) {
    const TableCluster world(Json{{"services", {{"db-read", {{"sessionAffinity", affinity}}}}}});
    const auto client = Party::of(*world.cluster.pods.find("default/client"));
    Balancer balancer(Rng(1));
    std::set<std::string> seen;
    for (int i = 0; i < 40; ++i) {
      seen.insert(
          find_route(world.cluster, client, "10.96.1.2", {5432}, balancer.chooser(client.ip, Instant(i * pause)))
              .server.ip);
    }
    return seen.size();
  };
  CHECK(servers("None", 1s) == 2);
  CHECK(servers("ClientIP", 2h) == 1);
  CHECK(servers("ClientIP", 4h) == 2);
}

TEST_CASE("a pod gets variables for the Services of its namespace that have an address") {
  const TableCluster world;
  auto pod = *world.cluster.pods.find("default/client");
  auto variables = service_variables(world.cluster, pod);
  CHECK(variables["DB_READ_SERVICE_HOST"] == "10.96.1.2");
  CHECK(variables["WEB_PORT"] == "tcp://10.96.1.1:80");
  CHECK(variables["WEB_SERVICE_PORT_METRICS"] == "9090");
  CHECK(variables["WEB_PORT_53_UDP_PROTO"] == "udp");
  CHECK(!variables.contains("DB_SERVICE_HOST"));
  CHECK(!variables.contains("CART_SERVICE_HOST"));
  pod.spec.enableServiceLinks = false;
  variables = service_variables(world.cluster, pod);
  CHECK(variables.size() == 8);
  CHECK(variables["KUBERNETES_SERVICE_PORT_HTTPS"] == "443");
}

TEST_CASE("the answers follow the objects of the API server") {
  KubeletWorld world;
  auto reason = [&] {
    world.run_for(30s);
    return ask_model(world.sim->cluster(), "-", "10.128.1.2:80").value("reason", "");
  };
  CHECK(reason() == "refused: no pod, Service or node has the address 10.128.1.2");
  world.give_network();
  world.create_pod(world.pod_body("web", "nginx", "node-1"));
  CHECK(reason() == "reached: pod default/web answers on port 80");
  world.hub.post(api::kNetworkPolicies.path("default", ""), R"({"metadata":{"name":"deny"},"spec":{}})"_json);
  CHECK(reason() == "refused: NetworkPolicy default/deny lets nothing in");
  world.hub.remove(api::kPods.path("default", "web"));
  CHECK(reason() == "refused: no pod, Service or node has the address 10.128.1.2");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::traffic
