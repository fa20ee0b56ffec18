// Knows where the resources of the common operators name their Secret and its keys.
#include "scenario-runner/language/assumed_secrets.hpp"

#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/api/names.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/catalogue.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Paths begin below `spec`. Lists of paths and keys are separated by spaces.
struct SecretDeclarer {
  std::string_view group;
  std::string_view kind;
  std::string_view name;  // without this field, the Secret has the name of the resource
  std::string_view fixed_keys;
  std::string_view key_fields;   // maps, or lists whose elements have a secretKey
  std::string_view open_fields;  // each adds keys that the resource does not list
};
constexpr SecretDeclarer kSecretDeclarers[] = {
    {"external-secrets.io", "ExternalSecret", "target.name", "", "data target.template.data",
     "dataFrom target.template.templateFrom"},
    {"cert-manager.io", "Certificate", "secretName", "tls.crt tls.key ca.crt", "", "keystores additionalOutputFormats"},
    {"bitnami.com", "SealedSecret", "", "", "encryptedData template.data", "data"},
};

const json& declarer_field(const json& manifest, std::string_view path) {
  return api::json_at(api::member_of(manifest, "spec"), path);
}

// `member` is "secret" or "configMap".
void collect_data_uses(const json& value, const std::string& member, const kubelet_sim::KnownImage* image,
                       std::vector<SecretUse>& uses) {
  if (!value.is_structured()) return;
  if (value.contains("envFrom")) image = kubelet_sim::find_known_image(api::text_at(value, "image"));
  for (const json& inner : value) collect_data_uses(inner, member, image, uses);
  for (const std::string_view suffix : {"", "Ref", "KeyRef"}) {
    const json& reference = api::member_of(value, concatenated({member, suffix}));
    if (!reference.is_object()) continue;
    SecretUse use{api::text_at(reference, reference.contains("secretName") ? "secretName" : "name")};
    use.is_optional = api::member_of(reference, "optional") == true;
    if (reference.contains("key")) use.keys.push_back(api::text_at(reference, "key"));
    for (const json& item : api::member_of(reference, "items")) use.keys.push_back(api::text_at(item, "key"));
    if (suffix == "Ref" && image != nullptr) {
      for (const auto& need : image->needs) {
        if (need.kind == kubelet_sim::ServerNeed::Kind::kVariable) use.keys.emplace_back(need.names.front());
      }
    }
    uses.push_back(std::move(use));
  }
}

json placeholder_data(bool is_secret, AssumedSecret assumed, const std::vector<json>& manifests) {
  std::vector<SecretUse> uses;
  for (const json& manifest : manifests) {
    if (assumed.has_unknown_keys) collect_data_uses(manifest, is_secret ? "secret" : "configMap", nullptr, uses);
  }
  for (const SecretUse& use : uses) {
    if (use.name == assumed.name) assumed.keys.insert(use.keys.begin(), use.keys.end());
  }
  std::erase_if(assumed.keys, [](const std::string& key) { return !api::check_config_key(key).empty(); });
  json object = {{"apiVersion", "v1"}, {"kind", is_secret ? "Secret" : "ConfigMap"}};
  object["metadata"] = {{"name", assumed.name}, {"namespace", assumed.namespace_}};
  object["metadata"]["annotations"][kAssumedSecretAnnotation] =
      assumed.has_unknown_keys ? kAssumedKeysAndValues : kAssumedValues;
  for (const auto& key : assumed.keys)
    object["data"][key] = is_secret ? crypto::base64_encode(kAssumedSecretValue) : kAssumedSecretValue;
  return object;
}

}  // namespace

std::vector<SecretUse> secret_uses(const json& value) {
  std::vector<SecretUse> uses;
  collect_data_uses(value, "secret", nullptr, uses);
  return uses;
}

std::optional<AssumedSecret> declared_secret(const json& manifest) {
  for (const SecretDeclarer& declarer : kSecretDeclarers) {
    if (api::text_at(manifest, "kind") != declarer.kind) continue;
    if (!api::text_at(manifest, "apiVersion").starts_with(concatenated({declarer.group, "/"}))) continue;
    if (const json& policy = declarer_field(manifest, "target.creationPolicy"); policy == "None" || policy == "Merge")
      continue;
    AssumedSecret secret{text_at(manifest, {"metadata", "name"}), text_at(manifest, {"metadata", "namespace"})};
    if (const json& name = declarer_field(manifest, declarer.name); name.is_string()) name.get_to(secret.name);
    if (secret.namespace_.empty()) secret.namespace_ = "default";
    for (const auto key : split(declarer.fixed_keys, ' ')) secret.keys.emplace(key);
    for (const auto path : split(declarer.key_fields, ' ')) {
      const json& field = declarer_field(manifest, path);
      for (const auto& item : field.items())
        secret.keys.insert(field.is_object() ? item.key() : api::text_at(item.value(), "secretKey"));
    }
    for (const auto path : split(declarer.open_fields, ' '))
      secret.has_unknown_keys = secret.has_unknown_keys || !declarer_field(manifest, path).empty();
    return secret;
  }
  return std::nullopt;
}

json placeholder_secret(AssumedSecret secret, const std::vector<json>& manifests) {
  return placeholder_data(true, std::move(secret), manifests);
}

json placeholder_config_map(AssumedSecret assumed, const std::vector<json>& manifests) {
  return placeholder_data(false, std::move(assumed), manifests);
}

}  // namespace kubeloop::simulator
