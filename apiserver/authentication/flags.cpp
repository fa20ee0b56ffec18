// Defines the flags for authentication, and turns them into AuthenticationOptions.
#include "apiserver/authentication/flags.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "libs/base/crypto/certificates.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {
namespace {

void add_certificate_flags(CommandLine& line, AuthenticationOptions& options) {
  auto& proxy = options.front_proxy;
  line.add("--client-ca-file", options.client_ca.path, "PEM, the CAs that sign the clients' certificates");
  line.add("--requestheader-client-ca-file", proxy.ca.path, "PEM, the CAs that sign the certificates of front proxies");
  line.add("--requestheader-allowed-names", proxy.allowed_names, "the common names of front proxies (any)")
      .repeatable();
  line.add("--requestheader-username-headers", proxy.username_headers, "usually X-Remote-User").repeatable();
  line.add("--requestheader-uid-headers", proxy.uid_headers, "usually X-Remote-Uid").repeatable();
  line.add("--requestheader-group-headers", proxy.group_headers, "usually X-Remote-Group").repeatable();
  line.add("--requestheader-extra-headers-prefix", proxy.extra_prefixes, "usually X-Remote-Extra-").repeatable();
  line.add("--proxy-client-cert-file", options.proxy_client_certificate.path,
           "PEM, the certificate that this server shows to the servers of APIServices");
  line.add("--proxy-client-key-file", options.proxy_client_key.path, "PEM, the key of that certificate");
}

void add_service_account_flags(CommandLine& line, AuthenticationFlags& flags) {
  auto& accounts = flags.options.service_accounts;
  line.add("--service-account-signing-key-file", flags.signing_key_file,
           "PEM, the RSA or ECDSA key that signs the tokens of service accounts (default: the server makes one)");
  line.add("--service-account-key-file", flags.key_files, "PEM, further keys whose tokens are accepted").repeatable();
  line.add("--service-account-issuer", accounts.issuers, "the first one issues the tokens, all are accepted")
      .repeatable()
      .shows_default();
  line.add("--service-account-jwks-uri", accounts.keys_url, "where others find the public keys (at this server)");
  line.add("--service-account-max-token-expiration", accounts.max_lifetime, "the longest life of a new token");
  line.add("--service-account-extend-token-expiration", accounts.extends_pod_tokens,
           "the tokens of pods last a year (true)");
  line.add("--api-audiences", accounts.audiences, "for whom tokens must be (the issuers)").repeatable();
}

void add_oidc_flags(CommandLine& line, AuthenticationFlags& flags) {
  auto& oidc = flags.oidc;
  const auto file = line.add("--authentication-config", flags.options.configuration.path,
                             "an AuthenticationConfiguration: OpenID providers, paths for anonymous requests");
  auto add = [&](const char* name, auto& target, const char* help) {
    return line.add(name, target, help).excludes(file);
  };
  add("--oidc-issuer-url", oidc.issuer, "the OpenID provider whose ID tokens are accepted").checked(check_provider_url);
  add("--oidc-client-id", flags.oidc_client_id, "for whom these tokens must be");
  add("--oidc-ca-file", flags.oidc_ca_file, "PEM, the CA of the provider's certificate (those of the system)");
  add("--oidc-username-claim", oidc.username_claim, "the claim with the user's name").shows_default();
  add("--oidc-username-prefix", oidc.username_prefix, "- for none (ISSUER#, but none for the claim email)");
  add("--oidc-groups-claim", oidc.groups_claim, "the claim with the user's groups");
  add("--oidc-groups-prefix", oidc.groups_prefix, "put before each group");
  add("--oidc-required-claim", flags.oidc_required_claims, "KEY=VALUE that each token must have").repeatable();
  add("--oidc-signing-algs", oidc.algorithms, "RS, PS or ES with 256, 384 or 512").repeatable().shows_default();
}

void split_at_commas(std::vector<std::string>& values) {
  for (const auto& list : std::exchange(values, {})) {
    for (auto value : split(list, ',')) values.emplace_back(value);
  }
  std::erase(values, "");
}

std::unexpected<Status> unusable_flag(std::string message) {
  return failure(400, "BadRequest", std::move(message));
}

Result<void> read_ca_file(const std::string& path, std::string& pem) {
  if (path.empty()) return {};
  auto text = read_user_file(path);
  if (!text) return failure(text.error());
  if (auto valid = crypto::Authorities::read(*text); !valid)
    return unusable_flag(path + ": " + valid.error().message());
  pem = std::move(*text);
  return {};
}

// Whether two PEM texts have a certificate in common.
bool share_certificate(std::string one, std::string other) {
  std::erase_if(one, is_space);
  std::erase_if(other, is_space);
  constexpr std::string_view kBegin = "BEGINCERTIFICATE-----";
  for (auto at = one.find(kBegin); at != one.npos; at = one.find(kBegin, at + 1)) {
    if (other.contains(one.substr(at, one.find("-----END", at) - at))) return true;
  }
  return false;
}

Result<void> read_proxy_client_flags(AuthenticationOptions& options) {
  if (options.proxy_client_certificate.path.empty() != options.proxy_client_key.path.empty()) {
    return unusable_flag("--proxy-client-cert-file and --proxy-client-key-file must be used together");
  }
  for (auto* file : {&options.proxy_client_certificate, &options.proxy_client_key}) {
    if (file->path.empty()) continue;
    auto text = read_user_file(file->path);
    if (!text) return failure(text.error());
    file->text = std::move(*text);
  }
  return {};
}

Result<void> read_certificate_flags(const AuthenticationFlags&, AuthenticationOptions& options) {
  auto& proxy = options.front_proxy;
  for (auto* list : {&proxy.allowed_names, &proxy.username_headers, &proxy.uid_headers, &proxy.group_headers,
                     &proxy.extra_prefixes}) {
    split_at_commas(*list);
  }
  if (auto read = read_ca_file(options.client_ca.path, options.client_ca.text); !read) return read;
  if (auto read = read_ca_file(proxy.ca.path, proxy.ca.text); !read) return read;
  if (auto read = read_proxy_client_flags(options); !read) return read;
  // Otherwise each client would count as a proxy, and could name any user.
  if (!proxy.allowed_names.empty() || !share_certificate(proxy.ca.text, options.client_ca.text)) return {};
  return unusable_flag("--requestheader-allowed-names is required when front proxies and clients have the same CA");
}

Result<void> read_token_file_flag(const AuthenticationFlags& flags, AuthenticationOptions& options) {
  if (flags.token_file.empty()) return {};
  auto text = read_user_file(flags.token_file);
  if (!text) return failure(text.error());
  auto tokens = parse_token_file(*text, flags.token_file);
  if (!tokens) return failure(tokens.error());
  options.static_tokens = std::move(*tokens);
  return {};
}

Result<void> read_oidc_flags(const AuthenticationFlags& flags, AuthenticationOptions& options) {
  if (flags.oidc.issuer.empty() != flags.oidc_client_id.empty()) {
    return unusable_flag("--oidc-issuer-url and --oidc-client-id must be used together");
  }
  if (flags.oidc.issuer.empty()) return {};
  auto& provider = options.providers.emplace_back(flags.oidc);
  provider.audiences = {flags.oidc_client_id};
  if (provider.username_prefix.empty() && provider.username_claim != "email")
    provider.username_prefix = provider.issuer + "#";
  if (provider.username_prefix == "-") provider.username_prefix.clear();
  split_at_commas(provider.algorithms);
  for (const auto& name : provider.algorithms) {
    if (!crypto::is_signing_algorithm(name)) return unusable_flag("--oidc-signing-algs: " + name + " is not supported");
  }
  for (const auto& claim : flags.oidc_required_claims) {
    const auto equals = claim.find('=');
    if (equals == std::string::npos) return unusable_flag("--oidc-required-claim: " + claim + " is not KEY=VALUE");
    provider.required_claims[claim.substr(0, equals)] = claim.substr(equals + 1);
  }
  return read_ca_file(flags.oidc_ca_file, provider.ca_pem);
}

Result<void> read_configuration_flag(const AuthenticationFlags& flags, AuthenticationOptions& options) {
  options.anonymous.is_enabled = flags.allows_anonymous.value_or(true);
  auto& file = options.configuration;
  if (file.path.empty()) return {};
  auto text = read_user_file(file.path);
  if (!text) return failure(text.error());
  file.text = std::move(*text);
  auto configuration = parse_authentication_configuration(file, options.service_accounts.issuers);
  if (!configuration) return failure(configuration.error());
  if (configuration->anonymous && flags.allows_anonymous.has_value()) {
    return unusable_flag("--anonymous-auth cannot be used when " + file.path + " has the field anonymous");
  }
  options.providers = std::move(configuration->providers);
  options.anonymous = configuration->anonymous.value_or(options.anonymous);
  return {};
}

// The key that the server has made itself, at this start or an earlier one.
Result<crypto::SigningKey> own_signing_key(const std::string& data_dir) {
  if (data_dir.empty()) return crypto::SigningKey::make();
  const auto path = data_dir + "/service-account.key";
  if (auto pem = read_user_file(path)) return crypto::SigningKey::read(*pem);
  auto key = crypto::SigningKey::make();
  if (!key) return key;
  auto pem = key->private_pem();
  if (!pem) return failure(pem.error());
  // A half-written key would keep the server from ever starting again.
  auto draft = path + ".XXXXXX";
  const int file = ::mkostemp(draft.data(), O_CLOEXEC);
  const bool is_written = file >= 0 && ::write(file, pem->data(), pem->size()) == std::ssize(*pem) &&
                          ::fsync(file) == 0 && std::rename(draft.c_str(), path.c_str()) == 0;
  if (file >= 0) ::close(file);
  if (!is_written) return failure(500, "InternalError", path + ": cannot be written");
  return key;
}

Result<void> read_service_account_flags(const AuthenticationFlags& flags, AuthenticationOptions& options) {
  split_at_commas(options.service_accounts.audiences);
  if (options.service_accounts.max_lifetime < 1h)
    return unusable_flag("--service-account-max-token-expiration must be at least 1h");
  auto& keys = options.service_accounts.keys;
  auto paths = flags.key_files;
  if (!flags.signing_key_file.empty()) paths.insert(paths.begin(), flags.signing_key_file);
  for (const auto& path : paths) {
    auto pem = read_user_file(path);
    if (!pem) return failure(pem.error());
    auto found = crypto::SigningKey::read_all(*pem);
    if (!found) return unusable_flag(path + ": " + found.error().message());
    for (const auto& key : *found) {
      if (std::ranges::count(keys, key.id(), &crypto::SigningKey::id) == 0) keys.push_back(key);
    }
  }
  if (!keys.front().sign("")) return unusable_flag(flags.signing_key_file + ": is not a private key");
  return {};
}

}  // namespace

void add_authentication_flags(CommandLine& line, AuthenticationFlags& flags) {
  auto& options = flags.options;
  add_certificate_flags(line, options);
  line.add("--token-auth-file", flags.token_file, "CSV, with lines of token,user,uid,\"group,group\"");
  add_service_account_flags(line, flags);
  line.add("--enable-bootstrap-token-auth", options.accepts_bootstrap_tokens,
           "accept the bootstrap tokens in kube-system");
  add_oidc_flags(line, flags);
  line.add("--authentication-token-webhook-config-file", flags.webhook_file,
           "a kubeconfig for the server that reviews all other tokens");
  line.add("--authentication-token-webhook-version", options.webhook_version, "of its TokenReviews")
      .one_of({"v1", "v1beta1"})
      .shows_default();
  auto take_ttl = [&options](const std::string& text) { options.webhook_cache_ttl = *parse_go_duration(text); };
  line.add_reader("--authentication-token-webhook-cache-ttl", take_ttl, "how long its answers count (2m0s)")
      .checked([](const std::string& text) { return parse_go_duration(text) ? "" : "must be a duration such as 50s"; });
  auto take_anonymous = [&flags](const std::string& text) { flags.allows_anonymous = text != "false"; };
  line.add_reader("--anonymous-auth", take_anonymous, "false: 401 for requests without credentials (true)")
      .value_may_be_missing()
      .one_of({"true", "false"});
}

Result<std::shared_ptr<AuthenticationOptions>> read_authentication_flags(const AuthenticationFlags& flags,
                                                                         const std::string& data_dir, const Env& env) {
  auto options = std::make_shared<AuthenticationOptions>(flags.options);
  if (flags.signing_key_file.empty()) {
    auto key = own_signing_key(data_dir);
    if (!key) return failure(key.error());
    options->service_accounts.keys = {*key};
  }
  for (auto read : {read_certificate_flags, read_token_file_flag, read_service_account_flags, read_oidc_flags,
                    read_configuration_flag}) {
    if (auto done = read(flags, *options); !done) return failure(done.error());
  }
  options->open_server = [&env](const api::KubeConfig& config) {
    return OutsideServer::open(env.child("oidc"), config);
  };
  if (flags.webhook_file.empty()) return options;
  auto webhook = OutsideServer::open(env.child("token-webhook"), flags.webhook_file);
  if (!webhook) return failure(webhook.error());
  options->webhook = *webhook;
  return options;
}

}  // namespace kubeloop::apiserver
