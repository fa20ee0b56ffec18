// Reads the configuration files of an API server.
#include "apiserver/server/server_setup.hpp"

#include "apiserver/admission/options.hpp"
#include "apiserver/hub/feature_gates.hpp"
#include "apiserver/system/newer_fields.hpp"
#include "apiserver/system/snapshot.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {
namespace {

// Anonymous requests for all paths, together with AlwaysAllow, would let everybody do everything.
void restrict_anonymous(const ServerProgramOptions& options, AnonymousOptions& anonymous, const Log& log) {
  if (options.hub.is_insecure || !options.authorization.options.has(AuthorizationMode::kAlwaysAllow)) return;
  if (!anonymous.is_enabled || !anonymous.paths.empty()) return;
  anonymous.is_enabled = false;
  log.warning("anonymous requests are turned off, because the authorization mode is AlwaysAllow");
}

Result<void> configure_admission(const Env& env, const std::string& path, HubOptions& hub) {
  if (auto read = read_admission_configuration(path, hub); !read) return read;
  const auto& images = hub.admission->image_policy;
  if (!images) return {};
  auto server = OutsideServer::open(env.child("image-policy"), images->kubeconfig_path);
  if (!server) return failure(server.error());
  images->server = std::move(*server);
  return {};
}

}  // namespace

Result<EncryptionConfiguration> read_encryption_file(const ServerProgramOptions& options) {
  if (options.encryption_file.empty()) return EncryptionConfiguration();
  const auto text = read_user_file(options.encryption_file);
  if (!text) return failure(text.error());
  return parse_encryption_configuration(*text, options.encryption_file);
}

Result<HubOptions> open_hub_options(const ServerProgramOptions& options, const Env& env) {
  HubOptions hub = options.hub;
  const std::string key_directory = options.store == "memory" ? "" : options.data_dir;
  auto authentication = read_authentication_flags(options.authentication, key_directory, env);
  if (!authentication) return failure(authentication.error());
  restrict_anonymous(options, (*authentication)->anonymous, env.log);
  hub.authentication = std::move(*authentication);
  auto authorization = options.authorization.open(env.child("authorization"));
  if (!authorization) return failure(authorization.error());
  hub.authorization = std::move(*authorization);
  if (auto admission = configure_admission(env, options.admission_file, hub); !admission)
    return failure(admission.error());
  auto auditor = options.audit.open(env.child("audit"));
  if (!auditor) return failure(auditor.error());
  hub.auditor = std::move(*auditor);
  return hub;
}

void apply_schema_flags(const ServerProgramOptions& options, Hub& hub) {
  const SchemaFlags schema{options.feature_gates, options.drop_in.runtime_config, !options.is_without_metrics_api,
                           options.drop_in.allows_privileged, options.release};
  if (schema != SchemaFlags{.release = options.release}) hub.set_schema(schema_with_flags(schema).value());
}

awaitable<Result<void>> check_store_fits_release(const Env& env, Store& store, const ServerProgramOptions& options) {
  if (!node_mode() || options.release == kNewestRelease) co_return Result<void>();
  const auto objects = co_await read_objects(env, store);
  if (!objects) co_return Result<void>();  // the hub says why
  auto fits = check_objects_fit(*objects, options.release, options.feature_gates);
  if (!fits) fits.error().message() += "; no data was changed. Go back to the newer image, and remove them first";
  co_return fits;
}

Result<std::optional<http::ServerTls>> read_server_tls(const ServerProgramOptions& options, WallTime now) {
  if (options.tls_cert_file.empty() && options.drop_in.cert_dir.empty()) return std::optional<http::ServerTls>();
  http::ServerTls tls;
  tls.asks_for_certificate = options.authentication.uses_certificates();
  tls.requires_tls_1_3 = options.tls_min_version == "VersionTLS13";
  tls.cipher_suites = options.tls_cipher_suites;
  if (options.tls_cert_file.empty()) {
    auto own = credential_of_cert_dir(options, now);
    if (!own) return failure(own.error());
    tls.certificate_pem = std::move(own->certificate_pem);
    tls.key_pem = std::move(own->key_pem);
    return std::optional<http::ServerTls>(std::move(tls));
  }
  for (auto [path, text] : {std::pair(&options.tls_cert_file, &tls.certificate_pem),
                            std::pair(&options.tls_private_key_file, &tls.key_pem)}) {
    auto content = read_user_file(*path);
    if (!content) return std::unexpected(content.error());
    *text = std::move(*content);
  }
  return std::optional<http::ServerTls>(std::move(tls));
}

}  // namespace kubeloop::apiserver
