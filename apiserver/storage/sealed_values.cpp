// Encrypts and decrypts single values, in the form that kube-apiserver has in etcd.
#include <fmt/core.h>

#include "apiserver/storage/encryption.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

Result<std::string> EncryptionConfiguration::seal(std::string_view resource, std::string plain,
                                                  std::string_view key) const {
  const EncryptionProvider& provider = *providers_of(resource).front();
  if (!provider.key) return plain;
  const auto sealed = provider.key->encrypt(plain, key);
  if (!sealed) return failure(500, "InternalError", fmt::format("{} cannot be encrypted", key));
  return provider.prefix + *sealed;
}

Result<EncryptionConfiguration::Unsealed> EncryptionConfiguration::unseal(std::string_view resource,
                                                                          std::string_view value,
                                                                          std::string_view key) const {
  const bool is_encrypted = value.starts_with(kEncryptedPrefix);
  const auto providers = providers_of(resource);
  for (const auto* provider : providers) {
    std::optional<std::string> plain;
    if (!provider->key && !is_encrypted) plain = value;
    if (provider->key && value.starts_with(provider->prefix)) {
      plain = provider->key->decrypt(value.substr(provider->prefix.size()), key);
    }
    if (plain) return Unsealed{std::move(*plain), provider != providers.front()};
  }
  if (!is_encrypted) {
    return failure(500, "InternalError",
                   "it is not encrypted, so --encryption-provider-config must list the provider identity");
  }
  constexpr std::size_t kLongestPrefix = 100;
  const auto parts = split(value.substr(0, kLongestPrefix), ':');  // k8s, enc, the provider, v1, the name of the key
  return failure(500, "InternalError",
                 fmt::format(R"(it is encrypted with the {} key "{}", so --encryption-provider-config must list that )"
                             "key, with its original secret",
                             printable_line(parts[2]), printable_line(parts.size() > 4 ? parts[4] : "")));
}

}  // namespace kubeloop::apiserver
