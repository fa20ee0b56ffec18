// The kubelet's ports and settings, and the TLS of simulated servers, as curl and openssl see them.
#include "libs/base/crypto/encoding.hpp"
#include "tests/toolbox/node_shell.hpp"
#include "tests/toolbox/setup_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

std::string with_kubelet_flags(const std::string& flags) {
  return fmt::format("echo 'KUBELET_EXTRA_ARGS={}' > /etc/default/kubelet; systemctl restart kubelet; sleep 1; ",
                     flags);
}

TEST_CASE("the kubelet's ports follow its authentication and authorization") {
  NodeShell node;
  const std::string pods = "curl -sk https://localhost:10250/pods";
  CHECK(node.run("curl -s localhost:10248/healthz; " + pods) == "okUnauthorized");
  CHECK(node.run("curl -s localhost:10255/pods; echo $?; curl -s https://localhost:10250/pods; echo $?") == "7\n60\n");
  CHECK(node.run("curl localhost:10250/pods") == "Client sent an HTTP request to an HTTPS server.\n");
  CHECK(node.run(with_kubelet_flags("--anonymous-auth") + pods) ==
        "Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[pods proxy])\n");
  CHECK(node.run(pods + " -H 'Authorization: Bearer wrong'") == "Unauthorized");
  CHECK(node.run("echo 'A placeholder for kubernetes-super-admin: virtual time' > c; " + pods + " --cert c") ==
        "Unauthorized");
  CHECK(node.run(with_kubelet_flags("--anonymous-auth --authorization-mode=AlwaysAllow") + pods) ==
        Contains("PodList"));
  CHECK(node.run("curl -sk https://localhost:10250/configz | jq -r .kubeletconfig.authorization.mode") ==
        "AlwaysAllow\n");
  CHECK(node.run(with_kubelet_flags("--read-only-port=10255 --healthz-port=0") + "ss -ltn | grep -o ':102..'") ==
        ":10250\n:10255\n");
  CHECK(node.run("curl -s localhost:10255/pods") == Contains("PodList"));
  CHECK(node.run("curl -s localhost:10255/configz") == "404 page not found\n");
  CHECK(node.run(with_kubelet_flags("--healthz-port=10250") + "journalctl -u kubelet -n 3") ==
        Contains("address already in use"));
  CHECK(node.run(with_kubelet_flags("--address=192.168.0.8") + "journalctl -u kubelet -n 3") ==
        Contains("listen tcp 192.168.0.8:10250: bind: cannot assign requested address"));
  node.give_kubeconfig();
  CHECK(node.run(with_kubelet_flags("--port=20250") +
                 "sleep 15; k get node node-1 -o jsonpath={.status.daemonEndpoints.kubeletEndpoint.Port}") == "20250");
}

TEST_CASE("a pod reaches the kubelet with the permissions of its service account") {
  NodeShell node;
  node.give_kubeconfig();
  node.create_pod(node.pod_body("web", "nginx", "node-1"));
  REQUIRE(node.run_until(1min, [&] { return node.has_phase("web", "Running"); }));
  const std::string curl =
      "k exec web -- sh -c 'curl -sk -H \"Authorization: Bearer $(cat "
      "/var/run/secrets/kubernetes.io/serviceaccount/token)\" ";
  const std::string other = curl + "https://" + node.sim->find_node("node-2")->address;
  CHECK(node.run(other + ":10250/metrics'") == Contains("Forbidden (user=system:serviceaccount:default:default"));
  node.run(
      "k create clusterrole m --verb get --resource nodes/metrics; "
      "k create clusterrolebinding m --clusterrole m --serviceaccount default:default");
  CHECK(node.run(other + ":10250/metrics'") == Contains("kubelet_node_name{node=\"node-2\"} 1"));
  CHECK(node.run(other + ":10250/pods'") == Contains("Forbidden"));
  CHECK(node.run(other + ":10248/healthz; echo $?'") == "7\n");
}

TEST_CASE("the kubelet takes the client certificates of its CA") {
  SetupWorld world;
  const std::string curl = "cd /etc/kubernetes/pki; curl -sk https://localhost:10250/healthz ";
  world.expect(curl + "--cert apiserver-kubelet-client.crt --key apiserver-kubelet-client.key",
               "Forbidden (user=kube-apiserver-kubelet-client");
  world.expect(curl + "--cert etcd/peer.crt --key etcd/peer.key", "Unauthorized");
  world.expect("openssl s_client -connect localhost:10250 2>/dev/null | openssl x509 -noout -subject", "controlplane@");
}

TEST_CASE("with serverTLSBootstrap the kubelet has no certificate until its request is signed") {
  NodeShell node;
  const std::string requests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
  const std::string health = "curl -sSk https://localhost:10250/healthz";
  CHECK(node.run(with_kubelet_flags("--rotate-server-certificates") + health) == Contains("alert internal error"));
  CHECK(node.sim->lacks_serving_certificate("node-1"));
  Json request = node.hub.get(requests).json()["items"].at(0);
  CHECK(request["spec"]["signerName"] == "kubernetes.io/kubelet-serving");
  CHECK(request["spec"]["username"] == "system:node:node-1");
  const auto issued = crypto::sign_request(crypto::practice_ca(),
                                           crypto::base64_decode(request["spec"]["request"].get<std::string>()).value(),
                                           {"server auth"}, crypto::Validity(node.hub.loop.wall()), "1");
  Json signing;
  signing["status"]["certificate"] = crypto::base64_encode(issued.value());
  REQUIRE(node.hub.patch(requests + "/" + request["metadata"]["name"].get<std::string>() + "/status", signing).code ==
          200);
  CHECK(node.run("sleep 2; " + health) == "Unauthorized");
  CHECK_FALSE(node.sim->lacks_serving_certificate("node-1"));
  CHECK(node.run("systemctl restart kubelet; sleep 2; " + health) == "Unauthorized");
  CHECK(node.hub.get(requests).json()["items"].size() == 1);
}

TEST_CASE("evictionHard sets what is allocatable, and when pods are evicted") {
  NodeShell node;
  node.create_pod(node.pod_body("web", "nginx", "node-1"));
  node.run(with_kubelet_flags("--eviction-hard=memory.available<1Gi") + "sleep 30");
  CHECK(node.node()["status"]["allocatable"]["memory"] == "7Gi");
  CHECK(node.has_phase("web", "Running"));
  node.run("echo 'evictionHard: {memory.available: 99%}' >> /var/lib/kubelet/config.yaml; " + with_kubelet_flags("") +
           "sleep 40");
  CHECK(node.condition(node.node(), "MemoryPressure") == "True");
  CHECK(
      node.condition(node.pod("web"), "DisruptionTarget", "message").starts_with("The node was low on resource: mem"));
  CHECK(node.run(with_kubelet_flags("--eviction-hard=memory<1Gi") + "journalctl -u kubelet -n 2") ==
        Contains("unsupported eviction signal memory"));
}

TEST_CASE("etcd takes flags from its variables, unless it has both") {
  SetupWorld world;
  const auto edit = [&world](const std::string& change) {
    world.on("controlplane", "yq -i '.spec.containers[0]" + change + "' /etc/kubernetes/manifests/etcd.yaml; sleep 20");
  };
  edit(R"(.env = [{"name": "ETCD_CIPHER_SUITES", "value": "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256"}])");
  world.expect("openssl s_client -connect 127.0.0.1:2379 -tls1_2", "Cipher is ECDHE-RSA-CHACHA20-POLY1305");
  edit(R"(.command += ["--cipher-suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"])");
  world.expect("cat /var/log/pods/*etcd*/*/*", "conflicting environment variable");
}

TEST_CASE("the TLS versions and ciphers of the control plane and the kubelet") {
  SetupWorld world;
  const auto add_flag = [&](const std::string& program, const std::string& flag) {
    world.on("controlplane",
             fmt::format(R"(sed -i 's/^    - {0}$/&\n    - {1}/' /etc/kubernetes/manifests/{0}.yaml; sleep 20)",
                         program, flag));
  };
  const std::string old_client = "curl -sSk --tls-max 1.2 -o /dev/null https://127.0.0.1:";
  world.expect(old_client + "6443; echo code $?", "code 0");
  add_flag("kube-apiserver", "--tls-min-version=VersionTLS13");
  world.expect(old_client + "6443", "curl: (35) TLS connect error: error:0A00042E:SSL routines::tlsv1 alert protocol");
  world.expect("openssl s_client -connect 127.0.0.1:6443", "Protocol  : TLSv1.3");
  add_flag("etcd", "--cipher-suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
  world.expect("openssl s_client -connect 127.0.0.1:2379 -tls1_2", "Cipher is ECDHE-RSA-AES256-GCM-SHA384");
  world.expect(old_client + "2379 --ciphers 'ECDHE+AES128:!aNULL'", "alert handshake failure");
  world.expect(old_client + "2379 --ciphers NOPE", "(59)");
  add_flag("etcd", "--tls-min-version=VersionTLS13");
  world.expect("cat /var/log/pods/*etcd*/*/*", "unexpected TLS version");
  world.expect(with_kubelet_flags("--tls-min-version=VersionTLS13") + old_client + "10250", "(35)", "node-1");
  world.expect(with_kubelet_flags("--tls-cipher-suites=NOPE") + "journalctl -u kubelet -n 2", "Cipher suite NOPE not",
               "node-1");
}

TEST_CASE("etcd answers only a client with a certificate of its authority") {
  SetupWorld world;
  const auto curl_as = [](const std::string& pair) {
    return fmt::format("curl -sSk --cert {0}.crt --key {0}.key https://127.0.0.1:2379/health; echo code $?",
                       "/etc/kubernetes/pki/" + pair);
  };
  world.expect("curl -sSk https://127.0.0.1:2379/health", "alert certificate required");
  world.expect("wget --no-check-certificate -O- https://127.0.0.1:2379/health", "alert certificate required");
  world.expect(curl_as("apiserver-kubelet-client"), "alert unknown ca");
  world.expect(curl_as("etcd/healthcheck-client"), "code 0");
}

TEST_CASE("nginx offers the TLS versions of the configuration that it has read") {
  NodeShell node;
  node.give_kubeconfig();
  node.create_pod(node.pod_body("web", "nginx", "node-1"));
  REQUIRE(node.run_until(1min, [&] { return node.has_phase("web", "Running"); }));
  const auto in_pod = [&](const std::string& script) { return node.run("k exec web -- sh -c '" + script + "'"); };
  const std::string old_client = "; curl -sk --tls-max 1.2 https://localhost; echo $?";
  CHECK(in_pod("curl -sSk https://localhost:80; true") == Contains("wrong version number"));
  CHECK(in_pod("cd /etc/nginx/conf.d; echo \"server { listen 443 ssl; ssl_protocols TLSv1.2 TLSv1.3; return 200 ok; }\""
               " > tls.conf; nginx -s reload; sed -i s/TLSv1.2// tls.conf" +
               old_client) == "ok0\n");
  CHECK(in_pod("nginx -s reload; curl -sk --tlsv1.3 https://localhost" + old_client) == "ok35\n");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
