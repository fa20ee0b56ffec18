// Makes the credentials of a lab in virtual time, and sends requests with those of a kubeconfig.
#include "features/labs/virtual-time/lab_credentials.hpp"

#include <fmt/format.h>

#include "libs/api/codec/yaml.hpp"
#include "libs/api/container_requests.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/crypto/key_proof.hpp"
#include "libs/base/text.hpp"
#include "libs/http/http_transport.hpp"

namespace kubeloop::lab {
namespace {

// The simulated kubectl knows this form, and names the user in place of a proof.
constexpr const char* kAdminPlaceholder = "A placeholder for kubernetes-admin: virtual time needs no certificate.\n";

std::string virtual_server(std::string_view host) {
  return fmt::format("https://{}:{}", host, kVirtualApiPort);
}

class LearnerLink final : public http::Transport {
 public:
  explicit LearnerLink(http::Transport& admin) : admin_(admin) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    const std::string admin_mark = concatenated({api::kPlaceholderCertificate, " kubernetes-admin "});
    if (request.headers.get(api::kContainerCertificate).starts_with(admin_mark)) {
      request.target.erase(0, api::kContainerPrefix.size());
      request.headers.erase(api::kContainerCertificate);
      request.headers.erase(api::kContainerAuthorization);
    }
    return admin_.send(std::move(request));
  }

 private:
  http::Transport& admin_;
};

class SignedInLink final : public http::Transport {
 public:
  SignedInLink(http::Transport& admin, api::KubeConfig config) : admin_(admin), config_(std::move(config)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (!config_.client_certificate_pem.empty()) {
      const auto proof = crypto::make_key_proof({config_.client_certificate_pem, config_.client_key_pem},
                                                request.method + " " + request.target);
      if (!proof) co_return failure(proof.error());
      request.headers.set(api::kContainerCertificate, *proof);
    }
    if (!config_.token.empty()) request.headers.set(api::kContainerAuthorization, "Bearer " + config_.token);
    request.target.insert(0, api::kContainerPrefix);
    co_return co_await admin_.send(std::move(request));
  }

 private:
  http::Transport& admin_;
  api::KubeConfig config_;
};

// Replaces each path in the "cluster" or "user" entries by the content of that file on the machine, since the parser
// would look for it on the host. Returns the errors by the names of the entries.
std::map<std::string, Status> embed_files(const LearnerMachine& machine, const std::string& folder,
                                          nlohmann::json& config, const std::string& kind) {
  std::map<std::string, Status> errors;
  for (auto& entry : config[kind + "s"]) {
    if (!entry.is_object() || !entry[kind].is_object()) continue;
    auto& body = entry[kind];
    for (const std::string key : {"certificate-authority", "client-certificate", "client-key"}) {
      const std::string path = simulator::text_at(body, {key});
      body.erase(key);
      if (path.empty() || !simulator::text_at(body, {key + "-data"}).empty()) continue;
      const auto text = machine.read_file(kubelet_sim::absolute_path(folder, path));
      if (!text) errors.emplace(simulator::text_at(entry, {"name"}), text.error());
      body[key + "-data"] = crypto::base64_encode(text.value_or(""));
    }
  }
  return errors;
}

Result<api::KubeConfig> read_kubeconfig_on(const LearnerMachine& machine, const std::string& path) {
  const auto text = machine.read_file(path);
  auto documents = text ? api::parse_yaml(*text, path) : failure(text.error());
  if (!documents) return failure(documents.error());
  if (documents->size() != 1 || !documents->front().value.is_object())
    return failure(400, "BadRequest", path + ": it is not a kubeconfig");
  nlohmann::json& document = documents->front().value;
  const std::string folder = kubelet_sim::absolute_path(path, "..");
  const auto of_clusters = embed_files(machine, folder, document, "cluster");
  const auto of_users = embed_files(machine, folder, document, "user");
  auto config = api::parse_kubeconfig(api::to_yaml(document), path, folder);
  if (config && of_clusters.contains(config->cluster_name)) return failure(of_clusters.at(config->cluster_name));
  if (config && of_users.contains(config->user_name)) return failure(of_users.at(config->user_name));
  return config;
}

}  // namespace

Result<std::shared_ptr<const apiserver::AuthenticationOptions>> lab_authentication() {
  const auto pem = crypto::make_private_key("P-256");
  auto key = pem ? crypto::SigningKey::read(*pem) : failure(pem.error());
  if (!key) return failure(key.error());
  auto options = std::make_shared<apiserver::AuthenticationOptions>();
  options->client_ca.text = crypto::practice_ca().certificate_pem;
  options->service_accounts.keys.push_back(std::move(*key));
  options->accepts_bootstrap_tokens = true;
  options->anonymous.paths = {"/healthz", "/livez", "/readyz", "/version"};
  return options;
}

std::string virtual_kubeconfig(const std::string& cluster, const std::string& ca_pem) {
  api::KubeConfig config;
  config.server = virtual_server("127.0.0.1");
  config.ca_pem = ca_pem;
  config.client_certificate_pem = config.client_key_pem = kAdminPlaceholder;
  config.cluster_name = config.user_name = config.context_name = "kubeloop-" + cluster;
  return api::write_kubeconfig(config);
}

std::unique_ptr<http::Transport> make_learner_link(http::Transport& admin) {
  return std::make_unique<LearnerLink>(admin);
}

Result<std::unique_ptr<http::Transport>> sign_in_from(const LearnerMachine& machine, const std::string& path,
                                                      http::Transport& admin, const std::string& ca_pem) {
  auto config = read_kubeconfig_on(machine, path);
  if (!config) return failure(config.error());
  const std::string_view server = trim(config->server, "/");
  if (server != virtual_server("127.0.0.1") && server != virtual_server("localhost"))
    return failure(400, "BadRequest", "its server " + config->server + " is not the cluster of this lab");
  if (const auto usable = api::transport_options(*config); !usable) return failure(usable.error());
  if (!config->skips_tls_verify && !config->ca_pem.contains(trim(ca_pem)))
    return failure(400, "BadRequest", "it does not trust the CA of the cluster");
  if (config->client_certificate_pem == kAdminPlaceholder) return make_learner_link(admin);
  return std::make_unique<SignedInLink>(admin, std::move(*config));
}

}  // namespace kubeloop::lab
