// Reads an AuthenticationConfiguration (apiserver.config.k8s.io): OpenID providers, and the paths for anonymous
// requests. Refuses unknown fields: to ignore a rule would let in whom it should keep out.
#include <fmt/format.h>

#include "apiserver/authentication/claim_expressions.hpp"
#include "apiserver/authentication/options.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/http/absolute_url.hpp"

namespace kubeloop::apiserver {
namespace {

// All fields, each with a value of its type.
constexpr const char* kAuthenticationFields = R"({
  "apiVersion": "", "kind": "",
  "anonymous": {"enabled": true, "conditions": [{"path": ""}]},
  "jwt": [{
    "issuer": {"url": "", "discoveryURL": "", "certificateAuthority": "", "audiences": [""], "audienceMatchPolicy": ""},
    "claimValidationRules": [{"claim": "", "requiredValue": "", "expression": "", "message": ""}],
    "claimMappings": {
      "username": {"claim": "", "prefix": "", "expression": ""},
      "groups": {"claim": "", "prefix": "", "expression": ""},
      "uid": {"claim": "", "expression": ""},
      "extra": [{"key": "", "valueExpression": ""}]},
    "userValidationRules": [{"expression": "", "message": ""}]}]})";

// Remembers the first error.
class AuthenticationReader {
 public:
  explicit AuthenticationReader(std::vector<std::string> own_issuers) : taken_issuers_(std::move(own_issuers)) {}

  const std::string& error() const { return error_; }

  AuthenticationConfiguration read(const Json& document) {
    constexpr std::size_t kMaxProviders = 64;
    const std::string &version = text_at(document, "apiVersion"), v1 = "apiserver.config.k8s.io/v1";
    require(text_at(document, "kind") == "AuthenticationConfiguration", "kind", "must be AuthenticationConfiguration");
    require(version == v1 || version == v1 + "beta1" || version == v1 + "alpha1", "apiVersion", "must be " + v1);
    check_fields(document, Json::parse(kAuthenticationFields), "");
    require(member(document, "jwt").size() <= kMaxProviders, "jwt",
            fmt::format("must have at most {} items", kMaxProviders));
    AuthenticationConfiguration configuration;
    if (!error_.empty()) return configuration;
    for (const Json& jwt : member(document, "jwt")) {
      const auto path = fmt::format("jwt[{}].", configuration.providers.size());
      auto& provider = configuration.providers.emplace_back();
      read_issuer(member(jwt, "issuer"), path + "issuer.", provider);
      read_claims(jwt, path, provider);
    }
    if (const Json& given = member(document, "anonymous"); !given.is_null()) {
      AnonymousOptions anonymous{member(given, "enabled") == true};
      for (const Json& condition : member(given, "conditions")) anonymous.paths.push_back(text_at(condition, "path"));
      require(anonymous.is_enabled || anonymous.paths.empty(), "anonymous.conditions",
              "enabled should be set to true when conditions are defined");
      configuration.anonymous = anonymous;
    }
    return configuration;
  }

 private:
  bool require(bool is_right, const std::string& path, const std::string& message) {
    if (!is_right && error_.empty()) error_ = path + ": " + message;
    return is_right;
  }

  void check_fields(const Json& value, const Json& model, const std::string& path) {
    if (value.is_null()) return;
    if (!require(value.type() == model.type(), path, fmt::format("must be of type {}", model.type_name()))) return;
    if (!value.is_structured()) return;
    for (const auto& item : value.items()) {
      const auto& key = item.key();
      if (value.is_array()) {
        check_fields(item.value(), model[0], path + "[" + key + "]");
      } else if (auto inner = path.empty() ? key : path + "." + key;
                 require(model.contains(key), inner, "unknown field")) {
        check_fields(item.value(), model[key], inner);
      }
    }
  }

  std::string read_url(const Json& issuer, const std::string& path, const char* name) {
    const auto problem = check_provider_url(text_at(issuer, name));
    require(problem.empty(), path + name, problem);
    return text_at(issuer, name);
  }

  void read_issuer(const Json& issuer, const std::string& path, OidcOptions& provider) {
    provider.issuer = read_url(issuer, path, "url");
    require(std::ranges::count(taken_issuers_, provider.issuer) == 0, path + "url",
            "must differ from the other issuers, also from those of service accounts");
    taken_issuers_.push_back(provider.issuer);
    if (!text_at(issuer, "discoveryURL").empty()) provider.discovery_url = read_url(issuer, path, "discoveryURL");
    require(provider.discovery_url != provider.issuer, path + "discoveryURL", "must be different from url");
    provider.ca_pem = text_at(issuer, "certificateAuthority");
    require(provider.ca_pem.empty() || crypto::Authorities::read(provider.ca_pem), path + "certificateAuthority",
            "must be PEM-encoded certificates");
    for (const Json& audience : member(issuer, "audiences")) {
      if (!require(audience.is_string() && audience != "", path + "audiences", "an audience must not be empty")) return;
      provider.audiences.push_back(audience.get<std::string>());
    }
    require(!provider.audiences.empty(), path + "audiences", "at least one is required");
    const auto& policy = text_at(issuer, "audienceMatchPolicy");
    require(policy == "MatchAny" || (policy.empty() && provider.audiences.size() == 1), path + "audienceMatchPolicy",
            "must be MatchAny; it may be omitted for a single audience");
  }

  void read_claims(const Json& jwt, const std::string& path, OidcOptions& provider) {
    for (const Json& rule : member(jwt, "claimValidationRules")) {
      const auto& claim = text_at(rule, "claim");
      if (!text_at(rule, "expression").empty()) continue;
      require(!claim.empty() && provider.required_claims.emplace(claim, text_at(rule, "requiredValue")).second,
              path + "claimValidationRules", "each rule must have an expression, or name a claim of its own");
    }
    const Json& mappings = member(jwt, "claimMappings");
    auto read_mapping = [&](const char* name, std::string& claim, std::string& prefix) {
      const Json& mapping = member(mappings, name);
      claim = text_at(mapping, "claim");
      prefix = text_at(mapping, "prefix");
      require(claim.empty() || member(mapping, "prefix").is_string(), path + "claimMappings." + name + ".prefix",
              "is required when claim is set; it may be \"\"");
    };
    read_mapping("username", provider.username_claim, provider.username_prefix);
    require(!provider.username_claim.empty() || !text_at(member(mappings, "username"), "expression").empty(),
            path + "claimMappings.username", "claim or expression is required");
    read_mapping("groups", provider.groups_claim, provider.groups_prefix);
    provider.uid_claim = text_at(member(mappings, "uid"), "claim");
    auto expressions = read_claim_expressions(jwt);
    if (expressions) {
      provider.expressions = std::move(*expressions);
    } else if (error_.empty()) {
      error_ = path + expressions.error().message();
    }
  }

  std::vector<std::string> taken_issuers_;
  std::string error_;
};

}  // namespace

std::string check_provider_url(const std::string& url) {
  const auto server = http::parse_absolute_url(url);
  if (!server || !server->is_tls || server->host.empty()) return "must be an https URL";
  const bool is_plain = url.find_first_of("?# \r\n") == std::string::npos && !server->user_and_password;
  return is_plain ? "" : "must not contain a user, a query, a fragment or spaces";
}

Result<AuthenticationConfiguration> parse_authentication_configuration(const ReloadedFile& file,
                                                                       const std::vector<std::string>& own_issuers) {
  auto documents = api::parse_yaml(file.text, file.path);
  if (!documents) return failure(documents.error());
  if (documents->size() != 1) return failure(400, "BadRequest", file.path + ": must have exactly one document");
  AuthenticationReader reader(own_issuers);
  auto configuration = reader.read(documents->front().value);
  if (!reader.error().empty()) return failure(400, "BadRequest", file.path + ": " + reader.error());
  return configuration;
}

}  // namespace kubeloop::apiserver
