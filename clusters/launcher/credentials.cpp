// Creates the certificates and kubeconfigs of a cluster, and connects to its daemons with them.
#include "clusters/launcher/credentials.hpp"

#include <filesystem>
#include <nlohmann/json.hpp>
#include <vector>

#include "clusters/launcher/cluster_directory.hpp"
#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"
#include "libs/base/crypto/signing.hpp"
#include "libs/base/invariant.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {
namespace {

struct Identity {
  const char* file;
  const char* common_name;
  std::vector<std::string> organizations;
};

const std::vector<Identity>& identities() {
  static const std::vector<Identity> kIdentities = {
      {"admin", "kubernetes-admin", {"system:masters"}},
      {"scheduler", "system:kube-scheduler", {}},
      {"controller-manager", "system:kube-controller-manager", {}},
      {"kubelet-sim", "system:kubeloop:kubelet-sim", {}},
  };
  return kIdentities;
}

Result<void> save_credential(const ClusterDirectory& directory, const std::string& name,
                             const crypto::Credential& credential) {
  auto key = write_file(directory.file("pki/" + name + ".key"), credential.key_pem);
  if (!key) return key;
  return write_file(directory.file("pki/" + name + ".crt"), credential.certificate_pem);
}

Result<crypto::Credential> load_credential(const ClusterDirectory& directory, const std::string& name) {
  auto certificate = read_file(directory.file("pki/" + name + ".crt"));
  if (!certificate) return std::unexpected(certificate.error());
  auto key = read_file(directory.file("pki/" + name + ".key"));
  if (!key) return std::unexpected(key.error());
  crypto::Credential credential;
  credential.certificate_pem = std::move(*certificate);
  credential.key_pem = std::move(*key);
  return credential;
}

Result<api::KubeConfig> config_for(const ClusterDirectory& directory, const std::string& identity,
                                   const std::string& server, bool is_insecure) {
  api::KubeConfig config;
  config.server = server;
  config.cluster_name = config.user_name = config.context_name = "kubeloop-" + directory.name();
  if (is_insecure) return config;
  auto ca = read_file(directory.file("pki/ca.crt"));
  if (!ca) return std::unexpected(ca.error());
  auto credential = load_credential(directory, identity);
  if (!credential) return std::unexpected(credential.error());
  config.ca_pem = std::move(*ca);
  config.client_certificate_pem = std::move(credential->certificate_pem);
  config.client_key_pem = std::move(credential->key_pem);
  // A stored key may be PKCS #8. The files of components keep their bytes, from which their access keys are derived.
  if (identity == "admin") {
    config.client_key_pem = crypto::in_traditional_format(config.client_key_pem).value_or(config.client_key_pem);
  }
  return config;
}

}  // namespace

namespace {

// Users may add OpenID providers to this file, so it is written only once.
Result<void> write_authentication_config(const ClusterDirectory& directory) {
  const auto path = directory.file("pki/authentication.yaml");
  if (std::filesystem::exists(path)) return {};
  return write_file(path, R"(apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{path: /healthz}, {path: /livez}, {path: /readyz}, {path: /version}]
)");
}

// The key that signs the tokens of service accounts.
Result<void> make_token_key(const ClusterDirectory& directory) {
  const auto path = directory.file("pki/sa.key");
  if (std::filesystem::exists(path)) return {};
  auto key = crypto::SigningKey::make();
  if (!key) return std::unexpected(key.error());
  auto pem = key->private_pem();
  if (!pem) return std::unexpected(pem.error());
  return write_file(path, *pem);
}

// With these the hub proves to the servers of APIServices that it may name users.
Result<void> make_front_proxy_credentials(const ClusterDirectory& directory, WallTime now) {
  if (std::filesystem::exists(directory.file("pki/front-proxy-client.crt"))) return {};
  const crypto::Validity validity = cluster_validity(now);
  auto ca = crypto::make_ca("front-proxy-ca", validity);
  if (!ca) return std::unexpected(ca.error());
  if (auto saved = save_credential(directory, "front-proxy-ca", *ca); !saved) return saved;
  auto client = crypto::make_client_certificate(*ca, "front-proxy-client", {}, validity);
  if (!client) return std::unexpected(client.error());
  return save_credential(directory, "front-proxy-client", *client);
}

}  // namespace

crypto::Validity cluster_validity(WallTime now) {
  constexpr Duration kBackdating = std::chrono::days(7);
  return crypto::Validity(now - kBackdating, kBackdating + std::chrono::days(3650));
}

Result<void> make_credentials(const ClusterDirectory& directory, WallTime now) {
  must_hold(!crypto::is_randomness_seeded(), "the keys of a real cluster are not seeded");
  if (auto made = make_token_key(directory); !made) return made;
  if (auto written = write_authentication_config(directory); !written) return written;
  if (auto made = make_front_proxy_credentials(directory, now); !made) return made;
  if (std::filesystem::exists(directory.file("pki/complete"))) return {};
  const crypto::Validity validity = cluster_validity(now);
  auto ca = crypto::make_ca("kubeloop-" + directory.name(), validity);
  if (!ca) return std::unexpected(ca.error());
  if (auto saved = save_credential(directory, "ca", *ca); !saved) return saved;
  const std::vector<std::string> names = {"localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc",
                                          "kubernetes.default.svc.cluster.local"};
  auto server = crypto::make_server_certificate(*ca, "kube-apiserver", names, {"127.0.0.1", "10.96.0.1"}, validity);
  if (!server) return std::unexpected(server.error());
  if (auto saved = save_credential(directory, "apiserver", *server); !saved) return saved;
  for (const auto& identity : identities()) {
    auto client = crypto::make_client_certificate(*ca, identity.common_name, identity.organizations, validity);
    if (!client) return std::unexpected(client.error());
    if (auto saved = save_credential(directory, identity.file, *client); !saved) return saved;
  }
  return write_file(directory.file("pki/complete"), "");
}

Result<void> write_component_configs(const ClusterDirectory& directory, const std::string& server, bool is_insecure) {
  for (const auto& identity : identities()) {
    auto config = config_for(directory, identity.file, server, is_insecure);
    if (!config) return std::unexpected(config.error());
    auto written = write_file(directory.file(std::string("credentials/") + identity.file + ".conf"),
                              api::write_kubeconfig(*config));
    if (!written) return written;
  }
  return {};
}

Result<std::string> admin_kubeconfig(const ClusterDirectory& directory, const std::string& server, bool is_insecure) {
  auto config = config_for(directory, "admin", server, is_insecure);
  if (!config) return std::unexpected(config.error());
  return api::write_kubeconfig(*config);
}

Result<std::unique_ptr<http::Transport>> connect_to_hub(const Env& env, boost::asio::io_context& context,
                                                        const std::string& kubeconfig_path) {
  auto config = api::load_kubeconfig(kubeconfig_path);
  if (!config) return std::unexpected(config.error());
  return api::connect_hub(context, env.child("transport"), *config);
}

Result<std::unique_ptr<http::Transport>> connect_to_apiserver(const Env& env, boost::asio::io_context& context,
                                                              const ClusterDirectory& directory, std::string url) {
  auto config = api::load_kubeconfig(directory.file("credentials/admin.conf"));
  if (!config) return std::unexpected(config.error());
  config->server = std::move(url);
  return api::connect_hub(context, env.child("transport"), *config);
}

Result<ClusterDirectory> directory_of_server(const std::string& name) {
  return name.starts_with(kByContext) ? ClusterDirectory::at(name, "/dev/null") : ClusterDirectory::of(name);
}

Result<std::unique_ptr<http::Transport>> connect_to_cluster(const Env& env, boost::asio::io_context& context,
                                                            const std::string& name) {
  if (name.starts_with(kByContext)) {
    const auto files = kubeconfig_files("");
    const auto config = files ? load_context(*files, name.substr(kByContext.size())) : failure(files.error());
    if (!config) return failure(config.error());
    return api::connect_hub(context, env.child("transport"), *config);
  }
  auto directory = ClusterDirectory::of(name);
  if (!directory) return std::unexpected(directory.error());
  auto record = directory->read();
  if (!record) return std::unexpected(record.error());
  return connect_to_hub(env, context, directory->file("credentials/admin.conf"));
}

Result<std::unique_ptr<http::Transport>> connect_to_daemon(const Env& env, boost::asio::io_context& context, int port) {
  api::KubeConfig config;
  config.server = "http://127.0.0.1:" + std::to_string(port);
  return api::connect_hub(context, env.child("transport"), config);
}

std::string node_control_path(const ClusterDirectory& directory, int port, const std::string& node) {
  const std::string key = api::access_key(directory.file("credentials/kubelet-sim.conf"), port);
  return "/" + key + "/kubeloop/v1/nodes/" + http::url_encode(node);
}

awaitable<Result<std::string>> ask_scheduler_of(const Env& env, boost::asio::io_context& context,
                                                const ClusterDirectory& directory, http::Request request) {
  if (directory.name().starts_with(kByContext))
    co_return failure(503, "ServiceUnavailable", "only a cluster of `kubeloop up` has the scheduler's decisions");
  auto record = directory.read();
  if (!record) co_return failure(record.error());
  if (record->off.contains("scheduler")) {
    co_return failure(503, "ServiceUnavailable",
                      "this cluster runs without kubeloop's scheduler: pods wait for another one");
  }
  const Daemon& daemon = record->daemons["scheduler"];
  if (record->is_kubeadm && !is_alive(daemon.process))
    co_return failure(503, "ServiceUnavailable", "the scheduler does not run. " + kubeadm_advice(*record));
  if (state_of(daemon.process) != ProcessState::kRunning) {
    co_return failure(503, "ServiceUnavailable",
                      "the scheduler is not running, so no pods are scheduled; see `kubeloop status`, and start it "
                      "with `kubeloop up`");
  }
  auto transport = connect_to_daemon(env, context, daemon.port);
  if (!transport) co_return failure(transport.error());
  request.headers.add("Authorization", "Bearer " + api::access_key(directory.file("credentials/scheduler.conf")));
  auto response = co_await (*transport)->send(std::move(request));
  if (!response) co_return failure(response.error());
  if (response->code != 200) co_return failure(response->code, "", response->text());
  co_return response->text();
}

awaitable<Result<std::string>> ask_kubelets(const Env& env, boost::asio::io_context& context,
                                            ClusterDirectory directory, int port, http::Request request) {
  auto transport = connect_to_daemon(env, context, port);
  if (!transport) co_return failure(transport.error());
  const std::string key = api::access_key(directory.file("credentials/kubelet-sim.conf"), port);
  request.target.insert(0, "/" + key + "/kubeloop/v1/");
  const Instant deadline = env.clock.now() + kSavingLimit;
  auto sending = (*transport)->send(std::move(request));
  const auto response = co_await with_deadline(env, kSavingLimit, std::move(sending));
  if (!response || env.clock.now() >= deadline) co_return failure(504, "Timeout", "kubelet-sim is not responding");
  if (!*response) co_return failure(503, kNotListening, response->error().message());
  if ((*response)->code == 200) co_return (*response)->text();
  const auto body = nlohmann::json::parse((*response)->text(), nullptr, false);
  co_return failure((*response)->code, "", body.is_object() ? body.value("message", "") : (*response)->text());
}

}  // namespace kubeloop::simulator
