// Reads an EncryptionConfiguration (apiserver.config.k8s.io/v1), and finds the providers of a resource. Pure.
#include "apiserver/request/config_file.hpp"
#include "apiserver/storage/encryption.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kExampleEncryption = R"({
  "apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
  "resources": [{"resources": [""], "providers": [{
    "aesgcm": {"keys": [{"name": "", "secret": ""}]}, "aescbc": {"keys": [{"name": "", "secret": ""}]},
    "identity": {}, "secretbox": null, "kms": null}]}]})";

bool encrypts_resource(std::string_view pattern, std::string_view resource) {
  if (!pattern.starts_with("*.")) return pattern == resource;
  const auto dot = resource.find('.');
  return pattern == "*.*" || pattern.substr(2) == (dot == resource.npos ? "" : resource.substr(dot + 1));
}

Result<void> read_provider(const ConfigFile& file, const nlohmann::json& value, const std::string& at,
                           std::vector<EncryptionProvider>& providers) {
  const std::string type = value.size() == 1 ? value.begin().key() : "";
  if (type == "identity") {
    providers.emplace_back();
    return {};
  }
  if (type != "aesgcm" && type != "aescbc") return file.error(at, "a provider must be one of aesgcm, aescbc, identity");
  const auto& keys = api::member_of(value[type], "keys");
  if (keys.empty()) return file.error(at, type + " needs at least one key");
  for (const auto& [index, entry] : keys.items()) {
    const std::string name = entry.value("name", ""), key_at = fmt::format("{}/{}/keys/{}", at, type, index);
    if (name.empty()) return file.error(key_at, "the key needs a name");
    const crypto::AesKey key{type == "aesgcm" ? crypto::AesMode::kGcm : crypto::AesMode::kCbc,
                             crypto::base64_decode(entry.value("secret", "")).value_or("")};
    if (!key.is_valid()) return file.error(key_at + "/secret", "the secret must be 16, 24 or 32 bytes in base64");
    providers.push_back({fmt::format("{}{}:v1:{}:", kEncryptedPrefix, type, name), key});
  }
  return {};
}

// Why an entry that follows `earlier` cannot name this resource, or "".
std::string encrypted_resource_problem(const EncryptionConfiguration& earlier, const std::string& resource) {
  const bool is_wildcard = resource == "*.*" || (resource.starts_with("*.") && resource.rfind('*') == 0);
  if (resource.empty() || resource != to_lower(resource) || (resource.contains('*') && !is_wildcard)) {
    return "write resources like secrets, deployments.apps, *.apps, *. or *.*";
  }
  for (const auto& entry : earlier.entries) {
    for (const auto& pattern : entry.resources) {
      if (pattern.starts_with('*') && encrypts_resource(pattern, resource)) {
        return fmt::format("{} is masked by the earlier entry for {}", resource, pattern);
      }
    }
  }
  return "";
}

}  // namespace

std::vector<const EncryptionProvider*> EncryptionConfiguration::providers_of(std::string_view resource) const {
  static const EncryptionProvider kIdentity;
  std::vector<const EncryptionProvider*> found;
  auto matches = [&](const std::string& pattern) { return encrypts_resource(pattern, resource); };
  for (const auto& entry : entries) {
    if (std::ranges::none_of(entry.resources, matches)) continue;
    for (const auto& provider : entry.providers) found.push_back(&provider);
  }
  if (found.empty()) found.push_back(&kIdentity);
  return found;
}

Result<EncryptionConfiguration> parse_encryption_configuration(std::string_view text, const std::string& name) {
  const auto file = ConfigFile::parse(text, name, kExampleEncryption);
  if (!file) return failure(file.error());
  EncryptionConfiguration out;
  for (const auto& value : api::member_of(file->value(), "resources")) {
    const auto at = fmt::format("/resources/{}", out.entries.size());
    EncryptionConfiguration::Entry entry;
    entry.resources = value.value("resources", entry.resources);
    for (const auto& resource : entry.resources) {
      if (auto problem = encrypted_resource_problem(out, resource); !problem.empty()) return file->error(at, problem);
    }
    for (const auto& [index, provider] : api::member_of(value, "providers").items()) {
      auto read = read_provider(*file, provider, at + "/providers/" + index, entry.providers);
      if (!read) return failure(read.error());
    }
    if (entry.resources.empty() || entry.providers.empty())
      return file->error(at, "resources or providers are missing");
    out.entries.push_back(std::move(entry));
  }
  if (out.entries.empty()) return file->error("/resources", "at least one resource is required");
  return out;
}

}  // namespace kubeloop::apiserver
