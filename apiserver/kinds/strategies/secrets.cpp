// The strategy of Secrets: stringData is merged into data, some types require certain keys, the data may have at most 1
// MiB, and it cannot change once `immutable` is set. Source: ValidateSecret and ValidateSecretUpdate of Kubernetes.
#include <array>

#include "apiserver/kinds/strategies/kinds.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

constexpr std::size_t kMaxSecretBytes = 1024 * 1024;
constexpr const char* kServiceAccountName = "kubernetes.io/service-account.name";

void set_secret_defaults(Json& object) {
  auto given = object.find("stringData");
  if (given != object.end()) {
    for (const auto& [key, value] : given->items()) {
      if (value.is_string()) object["data"][key] = crypto::base64_encode(value.get_ref<const std::string&>());
    }
    object.erase("stringData");
  }
  if (text_at(object, "type").empty()) object["type"] = "Opaque";
}

std::string path_of(std::string_view key) {
  return "data[" + std::string(key) + "]";
}

std::string content(const Json& encoded) {
  auto decoded = encoded.is_string() ? crypto::base64_decode(encoded.get_ref<const std::string&>()) : std::string();
  return decoded ? *decoded : std::string();
}

void require(const Json& data, std::string_view key, FieldErrors& errors) {
  if (!data.contains(key)) errors.push_back(field::required(path_of(key)));
}

// Registry credentials must be a JSON object. Errors do not show their content.
void validate_docker_config(const Json& data, std::string_view key, FieldErrors& errors) {
  if (!data.contains(key)) return errors.push_back(field::required(path_of(key)));
  auto text = content(data.at(std::string(key)));
  auto parsed = api::parse_json(text);
  std::string problem;
  if (text.empty()) {
    problem = "unexpected end of JSON input";
  } else if (!parsed) {
    problem = parsed.error().message();
  } else if (!parsed->is_object() && !parsed->is_null()) {
    std::string name = parsed->is_boolean() ? "bool" : parsed->type_name();
    problem = "json: cannot unmarshal " + name + " into Go value of type map[string]interface {}";
  }
  if (!problem.empty()) errors.push_back(field::invalid(path_of(key), "<secret contents redacted>", problem));
}

void validate_secret_by_type(const Json& object, const Json& data, FieldErrors& errors) {
  auto type = text_at(object, "type");
  if (type == "kubernetes.io/service-account-token") {
    const auto& annotations = member(member(object, "metadata"), "annotations");
    if (text_at(annotations, kServiceAccountName).empty()) {
      errors.push_back(field::required(std::string("metadata.annotations[") + kServiceAccountName + "]"));
    }
  } else if (type == "kubernetes.io/dockercfg") {
    validate_docker_config(data, ".dockercfg", errors);
  } else if (type == "kubernetes.io/dockerconfigjson") {
    validate_docker_config(data, ".dockerconfigjson", errors);
  } else if (type == "kubernetes.io/basic-auth") {
    if (data.contains("username") || data.contains("password")) return;
    require(data, "username", errors);
    require(data, "password", errors);
  } else if (type == "kubernetes.io/ssh-auth") {
    if (text_at(data, "ssh-privatekey").empty()) errors.push_back(field::required(path_of("ssh-privatekey")));
  } else if (type == "kubernetes.io/tls") {
    require(data, "tls.crt", errors);
    require(data, "tls.key", errors);
  }
}

void validate_secret(const Json& object, FieldErrors& errors) {
  static const Json kEmpty = Json::object();
  const auto& given = member(object, "data");
  const auto& data = given.is_object() ? given : kEmpty;
  std::size_t bytes = 0;
  for (const auto& [key, value] : data.items()) {
    bytes += content(value).size();
  }
  if (bytes > kMaxSecretBytes) errors.push_back(field::too_long("data", kMaxSecretBytes));
  validate_secret_by_type(object, data, errors);
}

// Warns about a certificate or key without a PEM block, with the message of Go's TLS package.
std::vector<std::string> warn_of_tls_data(const Json& object) {
  if (text_at(object, "type") != "kubernetes.io/tls") return {};
  const auto& data = member(object, "data");
  for (const auto& [key, what] : {std::pair{"tls.crt", "certificate"}, std::pair{"tls.key", "key"}}) {
    if (content(member(data, key)).contains("-----BEGIN ")) continue;
    return {std::string("tls: failed to find any PEM data in ") + what + " input"};
  }
  return {};
}

}  // namespace

const Strategy& secret_strategy() {
  static const Strategy kStrategy{
      .resource = "secrets",
      .rechecks_metadata = true,
      .set_defaults = set_secret_defaults,
      .validate = validate_secret,
      .warnings_on_create = warn_of_tls_data,
      .warnings_on_update = warn_of_tls_data,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
