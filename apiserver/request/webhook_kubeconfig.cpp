// Reads the keys of a webhook's kubeconfig that the connections between our own components have no use for.
#include "apiserver/request/webhook_kubeconfig.hpp"

#include <filesystem>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::apiserver {
namespace {

// `kind` is "user" or "cluster". Null if there is none of this name.
nlohmann::json kubeconfig_entry(const nlohmann::json& document, const std::string& kind, const std::string& name) {
  for (const nlohmann::json& entry : api::member_of(document, kind + "s")) {
    if (api::text_at(entry, "name") == name) return api::member_of(entry, kind);
  }
  return {};
}

void add_impersonation(const nlohmann::json& user, http::Headers& headers) {
  if (api::text_at(user, "as").empty()) return;
  const auto add_all = [&headers](const std::string& name, const nlohmann::json& values) {
    for (const nlohmann::json& value : values) {
      if (value.is_string()) headers.add(name, value.get<std::string>());
    }
  };
  add_all("Impersonate-User", api::member_of(user, "as"));
  add_all("Impersonate-Uid", api::member_of(user, "as-uid"));
  add_all("Impersonate-Group", api::member_of(user, "as-groups"));
  for (const auto& [key, values] : api::member_of(user, "as-user-extra").items()) {
    add_all("Impersonate-Extra-" + http::url_encode(key), values);
  }
}

Result<void> read_webhook_user(const nlohmann::json& user, const std::filesystem::path& folder,
                               WebhookKubeconfig& out) {
  add_impersonation(user, out.headers);
  // As in client-go, credentials are sent only over TLS.
  if (to_lower(out.config.server).starts_with("http://")) {
    out.config.token.clear();
    return {};
  }
  for (const char* key : {"username", "password", "tokenFile"}) {
    if (api::member_of(user, key).is_null() || api::member_of(user, key).is_string()) continue;
    return failure(400, "BadRequest", std::string(key) + " must be a string");
  }
  if (const auto& file = api::text_at(user, "tokenFile"); !file.empty()) {
    out.token_file = (folder / file).string();
    auto token = read_bearer_token(out.token_file);
    if (!token && out.config.token.empty()) return failure(token.error());
    if (token) out.config.token = std::move(*token);
  }
  if (const auto& name = api::text_at(user, "username"); !name.empty()) {
    if (!out.config.token.empty()) {
      return failure(400, "BadRequest", "username/password or bearer token may be set, but not both");
    }
    out.headers.add("Authorization", "Basic " + crypto::base64_encode(name + ":" + api::text_at(user, "password")));
  }
  for (const char* key : {"exec", "auth-provider"}) {
    if (!api::member_of(user, key).is_null()) out.ignored_key = key;
  }
  return {};
}

// HOST:PORT alone means https if the file has any setting for TLS.
void add_scheme(api::KubeConfig& config) {
  if (config.server.contains('/')) return;
  const bool has_tls = !config.ca_pem.empty() || !config.client_certificate_pem.empty() || config.skips_tls_verify;
  config.server.insert(0, has_tls ? "https://" : "http://");
}

}  // namespace

Result<std::string> read_bearer_token(const std::string& path) {
  const auto text = read_user_file(path);
  if (!text) return failure(text.error());
  const auto token = trim(*text);
  if (token.empty()) return failure(400, "BadRequest", path + ": has no token");
  return std::string(token);
}

Result<WebhookKubeconfig> load_webhook_kubeconfig(const std::string& path) {
  const auto text = read_user_file(path);
  if (!text) return failure(text.error());
  const auto folder = std::filesystem::absolute(node_mode() ? path_on_node(path) : path).parent_path();
  auto config = api::parse_kubeconfig(*text, path, folder.string());
  if (!config) return failure(config.error());
  const nlohmann::json document = api::parse_yaml(*text, path).value().front().value;
  WebhookKubeconfig out;
  out.config = std::move(*config);
  add_scheme(out.config);
  const nlohmann::json cluster = kubeconfig_entry(document, "cluster", out.config.cluster_name);
  out.proxy_url = api::text_at(cluster, "proxy-url");
  const auto read = read_webhook_user(kubeconfig_entry(document, "user", out.config.user_name), folder, out);
  if (!read) return failure(400, "BadRequest", path + ": " + read.error().message());
  return out;
}

}  // namespace kubeloop::apiserver
