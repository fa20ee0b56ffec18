// Tests the Ingress controller as clients in a pod see it: certificates, redirects and canaries. Also the warning about
// annotations without effect, and the network commands that need a capability.
#include "libs/api/resource.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/os/shell/shell.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The Services `old` and `new` answer with their names.
class IngressWorld : public KubeletWorld {
 public:
  explicit IngressWorld(const std::string& client_image = "debian:12") {
    run_for(1s);
    give_network();
    for (const std::string name : {"old", "new"}) {
      start(name, "hashicorp/http-echo:1.0", "args", Json::array({"-text=" + name}));
      auto slice = R"({"addressType": "IPv4", "ports": [{"port": 5678}]})"_json;
      slice["metadata"] = {{"name", name}, {"labels", {{"kubernetes.io/service-name", name}}}};
      slice["endpoints"][0]["addresses"][0] = pod(name)["status"]["podIP"];
      create(api::kEndpointSlices, slice);
      auto service = R"({"spec": {"ports": [{"port": 80}]}})"_json;
      service["metadata"]["name"] = name;
      create(api::kServices, service);
    }
    start("client", client_image, "command", Json::array({"sleep", "1d"}));
    client().has_every_program = true;
  }

  // Replaces the Ingress that leads shop.test to the Service of this name. Returns the warning, if there is one.
  std::string ingress(const std::string& name, const api::StringMap& annotations, const Json& tls = nullptr) {
    hub.remove(api::kIngresses.path("default", name));
    auto body = R"({"spec": {"rules": [{"host": "shop.test", "http": {"paths": [{"path": "/", "pathType": "Prefix",
                                        "backend": {"service": {"port": {"number": 80}}}}]}}]}})"_json;
    body["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["name"] = name;
    body["metadata"]["name"] = name;
    for (const auto& [key, value] : annotations)
      body["metadata"]["annotations"]["nginx.ingress.kubernetes.io/" + key] = value;
    if (!tls.is_null()) body["spec"]["tls"] = tls;
    return create(api::kIngresses, body);
  }

  void secret(const std::string& certificate, const std::string& key) {
    hub.remove(api::kSecrets.path("default", "shop"));
    create(api::kSecrets,
           {{"metadata", {{"name", "shop"}}},
            {"data", {{"tls.crt", crypto::base64_encode(certificate)}, {"tls.key", crypto::base64_encode(key)}}}});
  }

  // What it prints, and "exit CODE".
  std::string run(const std::string& script) {
    const Pipe output;
    const auto process = client().spawn(command_body({"sh", "-c", script}));
    process->streams = {std::make_shared<Stream>(), output.writer, output.writer};
    run_until(1min, [&] { return process->exit_code().has_value(); });
    return fmt::format("{}exit {}", output.reader->take().value_or(""), process->exit_code().value_or(-1));
  }
  void expect(const std::string& script, const std::string& part) {
    const auto output = run(script);
    CHECK_MESSAGE(output.contains(part), script, "\nlacks: ", part, "\n", output);
  }

  Container& client() {
    return *sim->runtime().find("node-1", identity_of(*sim->find_pod("default/client")))->latest("c")->inside;
  }

 private:
  std::string create(const api::Resource& kind, const Json& body) {
    const auto answer = hub.post(kind.path("default", ""), body);
    REQUIRE_MESSAGE(answer.code == 201, answer.body);
    run_for(1s);
    return answer.header("Warning");
  }
  void start(const std::string& name, const std::string& image, const char* field, const Json& words) {
    auto body = pod_body(name, image, "node-1");
    body["spec"]["containers"][0][field] = words;
    create_pod(body);
    REQUIRE(run_until(1min, [&] { return has_phase(name, "Running"); }));
  }
};

Json shop_tls() {
  return R"([{"hosts": ["shop.test"], "secretName": "shop"}])"_json;
}

TEST_CASE("a host under spec.tls is redirected to https, unless an annotation says otherwise") {
  IngressWorld world;
  world.ingress("old", {}, shop_tls());
  world.expect("curl -i shop.test/a?b", "308 Permanent Redirect");
  world.expect("curl -i shop.test/a?b", "Location: https://shop.test/a?b");
  CHECK(world.run("curl -kL shop.test") == "old\nexit 0");
  world.ingress("old", {{"ssl-redirect", "false"}}, shop_tls());
  CHECK(world.run("curl shop.test") == "old\nexit 0");
  world.ingress("old", {{"force-ssl-redirect", "true"}});
  world.expect("curl -i shop.test", "308 Permanent Redirect");
}

TEST_CASE("https shows the certificate of the Secret if that fits, and clients check it") {
  IngressWorld world;
  const crypto::Validity valid(world.hub.env.clock.wall() - 1h);
  const auto authority = crypto::make_ca("own", valid).value(), stranger = crypto::make_ca("other", valid).value();
  const auto right = crypto::make_server_certificate(authority, "shop", {"shop.test"}, {}, valid).value();
  world.run(fmt::format("echo '{}' >/own; echo '{}' >/other; echo x >/text", authority.certificate_pem,
                        stranger.certificate_pem));
  world.ingress("old", {}, shop_tls());
  world.expect("curl https://shop.test", "(60) SSL certificate problem: self-signed certificate");
  world.expect("curl --cacert /own https://shop.test", "Secret default/shop does not exist\nexit 60");
  world.expect("curl -kv https://shop.test", "subject: O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate");

  world.secret(right.certificate_pem, right.key_pem);
  CHECK(world.run("curl --cacert /own https://shop.test") == "old\nexit 0");
  CHECK(world.run("CURL_CA_BUNDLE=/own curl https://shop.test") == "old\nexit 0");
  world.expect("curl -kv https://shop.test", "*  subject: CN=shop\n*  issuer: CN=own\n");
  world.expect("curl --cacert /other https://shop.test", "unable to get local issuer certificate");
  world.expect("curl --cacert /text https://shop.test", "exit 77");
  world.expect("curl --cacert /own -H 'Host: shop.test' https://node-1", "fake certificate for node-1");
  CHECK(world.run("wget -qO- https://shop.test") == "exit 5");
  CHECK(world.run("wget -qO- --no-check-certificate https://shop.test") == "old\nexit 0");
  CHECK(world.run("wget -qO- --ca-certificate /own https://shop.test") == "old\nexit 0");

  const auto misnamed = crypto::make_server_certificate(authority, "shop", {"shpo.test"}, {}, valid).value();
  world.secret(misnamed.certificate_pem, misnamed.key_pem);
  world.expect("curl --cacert /own https://shop.test", "is not for that name\nexit 60");
  world.secret(right.certificate_pem, misnamed.key_pem);
  world.expect("curl --cacert /own https://shop.test", "with its key in tls.key\nexit 60");
  const crypto::Validity past(valid.not_before, 1min);
  const auto expired = crypto::make_server_certificate(authority, "shop", {"shop.test"}, {}, past).value();
  world.secret(expired.certificate_pem, expired.key_pem);
  world.expect("curl --cacert /own https://shop.test", "certificate has expired");
}

TEST_CASE("a canary goes by the header, then by the cookie, then by its weight") {
  IngressWorld world;
  world.ingress("old", {});
  auto answer = [&](const std::string& options) { return world.run("curl shop.test " + options).substr(0, 3); };
  world.ingress("new", {{"canary", "true"}, {"canary-by-header", "X-Try"}, {"canary-by-cookie", "try"}});
  CHECK(answer("") == "old");
  CHECK(answer("-H 'x-try: always' -b try=never") == "new");
  CHECK(answer("-H 'X-Try: never' -b try=always") == "old");
  CHECK(answer("-H 'X-Try: maybe' -b 'a=b; try=always'") == "new");
  world.ingress("new", {{"canary", "true"}, {"canary-by-header", "X-Try"}, {"canary-by-header-value", "yes"}});
  CHECK(answer("-H 'X-Try: yes'") == "new");
  CHECK(answer("-H 'X-Try: always'") == "old");
  world.ingress("new", {{"canary", "true"}, {"canary-by-header", "X-Try"}, {"canary-by-header-pattern", "^v[23]$"}});
  CHECK(answer("-H 'X-Try: v3'") == "new");
  CHECK(answer("-H 'X-Try: v4'") == "old");
  world.ingress(
      "new",
      {{"canary", "true"}, {"canary-by-cookie", "try"}, {"canary-weight", "250"}, {"canary-weight-total", "1000"}});
  const int share = std::stoi(world.run("for i in $(seq 200); do curl shop.test; done | grep -c new"));
  CHECK(share > 30);
  CHECK(share < 70);
  world.expect("for i in $(seq 40); do curl -b try=never shop.test; done | grep -c old", "40\n");
}

TEST_CASE("an annotation of ingress-nginx that has no effect gets a warning") {
  IngressWorld world;
  CHECK(world.ingress("old", {{"rewrite-target", "/"}}).empty());
  CHECK(world.ingress("old", {{"limit-rps", "5"}}).contains("[nginx.ingress.kubernetes.io/limit-rps]: has no effect"));
}

TEST_CASE("the ping of busybox needs NET_RAW") {
  IngressWorld world("busybox:1.36");
  world.expect("ping -c1 localhost", "exit 0");
  world.client().credentials.capabilities &= ~capabilities_named("NET_RAW").value();
  world.expect("ping -c1 localhost", "ping: permission denied (are you root?)\nexit 1");
}

TEST_CASE("with NET_ADMIN, a change of the network is a guess") {
  IngressWorld world;
  CHECK(world.run("ip route add 10.0.0.0/8 dev eth0") == "RTNETLINK answers: Operation not permitted\nexit 2");
  world.client().credentials.capabilities = kAllCapabilities;
  CHECK(world.run("ip route add 10.0.0.0/8 dev eth0") == "exit 0");
  CHECK(std::ranges::count(world.client().guesses, "ip route add is assumed to succeed, and changes nothing") == 1);
}

TEST_CASE("the pod of an installed ingress-nginx follows the Ingresses") {
  IngressWorld world;
  world.create_pod(world.pod_body("own", "registry.k8s.io/ingress-nginx/controller:v1.13.0", "node-1"));
  world.run_for(1min);
  const std::string ip = world.pod("own")["status"]["podIP"].get<std::string>();
  const std::string curl = fmt::format("curl --resolve shop.test:80:{0} --resolve shop.test:443:{0} ", ip);
  world.expect(curl + "-i shop.test", "404 Not Found");
  world.ingress("old", {}, shop_tls());
  world.expect(curl + "-i shop.test", "308 Permanent Redirect");
  world.expect(curl + "https://shop.test", "(60) SSL certificate problem");
  CHECK(world.run(curl + "-k https://shop.test") == "old\nexit 0");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
