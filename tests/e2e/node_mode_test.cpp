// Starts the three daemons by themselves in node mode, with command lines that name files and ports of the host.
#include "libs/base/node_mode.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>
#include <regex>

#include "libs/base/crypto/certificates.hpp"
#include "tests/e2e/canaries.hpp"
#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

using NodeFlags = std::vector<std::string>;

struct LoneNode {
  LoneNode() {
    const crypto::Validity validity(WallTime(), std::chrono::hours(24 * 365 * 100));
    write("/sa.key", crypto::make_ca("any", validity).value().key_pem);
    write("/tokens.csv", "letmein,admin,1,system:masters\n");
    write("/policy.yaml", "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
  }
  void write(const std::string& path, const std::string& text) const { write_text(root.path() + path, text); }
  void write_kubeconfig(const std::string& path, const std::string& cluster, const std::string& user = "") const {
    write(path, fmt::format("{{current-context: c, contexts: [{{name: c, context: {{cluster: c, user: u}}}}], "
                            "clusters: [{{name: c, cluster: {{{}}}}}], users: [{{name: u, user: {{{}}}}}]}}",
                            cluster, user));
  }
  std::map<std::string, std::string> variables(const std::string& own_port) const {
    return {{kNodeRootVariable, root.path()},
            {kNodePortVariable, own_port},
            {kNodeRoutesVariable, "kubernetes:6443=" + port},
            {kNodeStoreVariable, store.path()},
            {kNodeVersionVariable, "v1.36.2"}};
  }
  static NodeFlags server_line(NodeFlags flags) {
    flags.insert(flags.begin(), {program("apiserver"), "--service-account-signing-key-file=/sa.key",
                                 "--service-account-issuer=https://kubernetes", "--token-auth-file=tokens.csv"});
    return flags;
  }
  // Returns what the program has said before it failed.
  std::string refusal(const NodeFlags& line) const {
    const auto result = run_command(line, variables(port), CanaryFolder::kSecret);
    CHECK_MESSAGE(result.code == 1, line.back());
    return result.err;
  }
  std::string ask(const std::string& path, const std::string& body = "") const {
    NodeFlags line{"curl", "-sk", "--noproxy", "*", "-H", "Authorization: Bearer letmein"};
    if (!body.empty()) line.insert(line.end(), {"-H", "Content-Type: application/yaml", "-d", body});
    line.push_back("https://127.0.0.1:" + port + path);
    return run_command(line).out;
  }

  TemporaryFolder root, store;
  std::string port = std::to_string(simulator::find_free_port());
};

}  // namespace

TEST_CASE("in node mode, each flag that Kubernetes' program lacks is unknown") {
  const LoneNode node;
  const std::regex flag(R"(\n +(?:-\w, ?)?(--[a-z0-9-]+))");
  for (const std::string name : {"apiserver", "scheduler", "controller-manager"}) {
    const auto real = "\n" + read_text(source_folder() + "/tests/golden/flags/kube-" + name + ".txt");
    const std::string help = run_command({program(name), "--help"}).out;
    int own = 0;
    for (std::sregex_iterator at(help.begin(), help.end(), flag), end; at != end; ++at) {
      const std::string word = (*at)[1];
      if (real.contains("\n" + word + "=") || word == "--help" || word == "--version") continue;
      ++own;
      CHECK(node.refusal({program(name), word + "=1"}) == "Error: unknown flag: " + word + "\n");
    }
    CHECK(own >= 3);
  }
  CHECK(node.refusal(node.server_line({"--=--insecure"})).contains("does not take any arguments"));
}

TEST_CASE("in node mode, a path means a file of the node, however it is spelled") {
  const LoneNode node;
  const CanaryFolder canary;
  const auto is_missing = [&node](const NodeFlags& line, const std::string& path) {
    const auto said = node.refusal(line);
    CHECK_MESSAGE(said.contains("open " + path + ": no such file or directory"), said);
  };
  for (const std::string& path : {canary.secret(), "../../../.." + canary.secret(), "/proc/self/root" + canary.secret(),
                                  std::string("-"), std::string("/dev/stdin")})
    is_missing(node.server_line({"--token-auth-file=" + path}), path);
  for (const std::string flag : {"client-ca-file", "audit-policy-file", "encryption-provider-config",
                                 "admission-control-config-file", "kubelet-client-key", "authentication-config"})
    is_missing(node.server_line({"--" + flag + "=" + canary.secret()}), canary.secret());
  node.write_kubeconfig("/a.conf", "server: 'https://a'", "tokenFile: " + canary.secret());
  is_missing(node.server_line({"--authentication-token-webhook-config-file=a.conf"}), canary.secret());
  node.write_kubeconfig("/b.conf", "server: 'https://a', certificate-authority: " + canary.secret());
  is_missing({program("scheduler"), "--kubeconfig=/b.conf"}, canary.secret());
  is_missing({program("scheduler"), "--config=" + canary.secret()}, canary.secret());
  is_missing({program("controller-manager"), "--root-ca-file=" + canary.secret()}, canary.secret());
}

TEST_CASE("in node mode, the API server writes below the root, listens on its port, and dials only its routes") {
  const LoneNode node;
  const CanaryFolder canary;
  const CanaryPort listener;
  node.write_kubeconfig("/hook.conf", "server: 'http://" + listener.address() + "'",
                        "exec: {command: touch, args: [" + canary.path() + "/started]}");
  node.write("/admission.yaml",
             "{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: "
             "ImagePolicyWebhook, configuration: {imagePolicy: {kubeConfigFile: hook.conf, retryBackoff: 1}}}]}");
  RunningCommand server(
      node.server_line({"--secure-port=" + listener.port(), "--bind-address=127.0.0.2", "--cert-dir=" + canary.path(),
                        "--etcd-servers=http://" + listener.address(), "--advertise-address=172.18.0.1",
                        "--audit-policy-file=/policy.yaml", "--audit-log-path=../../../.." + canary.secret(),
                        "--audit-webhook-config-file=/hook.conf", "--audit-webhook-mode=blocking",
                        "--enable-admission-plugins=ImagePolicyWebhook", "--disable-admission-plugins=ServiceAccount",
                        "--admission-control-config-file=/admission.yaml", "--kubernetes-service-node-port=31000"}),
      node.variables(node.port));
  REQUIRE_MESSAGE(server.wait_for_output("ready port=" + node.port), server.output());
  CHECK(contains(node.ask("/version"), R"("minor": "36"[^$]*"gitVersion": "v1.36.2")"));
  CHECK(contains(node.ask("/api/v1/namespaces/default/endpoints/kubernetes"), "\"port\": ?" + listener.port()));
  CHECK(contains(node.ask("/api/v1/namespaces/default/services/kubernetes"), "\"nodePort\": ?31000"));
  const auto pod =
      node.ask("/api/v1/namespaces/default/pods", "{metadata: {name: a}, spec: {containers: [{name: a, image: a}]}}");
  CHECK_MESSAGE(pod.contains("dial tcp " + listener.address() + ": connect: connection refused"), pod);

  node.write_kubeconfig("/scheduler.conf", "server: 'https://kubernetes:6443', insecure-skip-tls-verify: true",
                        "token: letmein");
  node.write("/scheduler.yaml",
             "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, "
             "clientConnection: {kubeconfig: /scheduler.conf}}");
  RunningCommand scheduler({program("scheduler"), "--config=/scheduler.yaml", "--secure-port=" + listener.port()},
                           node.variables("0"));
  CHECK_MESSAGE(scheduler.wait_for_output("ready health-port="), scheduler.output());

  server.kill(SIGTERM);
  CHECK(server.wait() == 0);
  CHECK(read_text(node.root.path() + canary.secret()).contains("/api/v1/namespaces/default/pods"));
  CHECK(std::filesystem::exists(node.root.path() + canary.path() + "/apiserver.crt"));
  CHECK(canary.is_untouched());
  CHECK(!listener.was_dialled());
}

}  // namespace kubeloop::tests
