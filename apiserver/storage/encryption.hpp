// Encryption at rest. An EncryptionConfiguration says with which keys each resource is written and read, and the
// encrypted disk applies it to the rows of the database. Everything above the disk sees plain objects; everything below
// it, such as `kubeloop repair`, needs no keys.
#pragma once
#include <optional>
#include <set>

#include "apiserver/storage/disk.hpp"
#include "libs/base/crypto/aes.hpp"

namespace kubeloop::apiserver {

inline constexpr std::string_view kEncryptedPrefix = "k8s:enc:";

struct EncryptionProvider {
  std::string prefix;                 // of the stored value: "k8s:enc:aesgcm:v1:NAME:"
  std::optional<crypto::AesKey> key;  // none for the provider identity, which stores plain text
};

struct EncryptionConfiguration {
  struct Entry {
    std::vector<std::string> resources;         // "secrets", "deployments.apps", "*.apps", "*.", "*.*"
    std::vector<EncryptionProvider> providers;  // one for each key
  };
  std::vector<Entry> entries;

  // Never empty. The first one writes, all of them read. `resource` is plural[.group].
  std::vector<const EncryptionProvider*> providers_of(std::string_view resource) const;

  // One value as kube-apiserver stores it under `key`. With aesgcm, it can be decrypted only with the same `key`.
  Result<std::string> seal(std::string_view resource, std::string plain, std::string_view key) const;
  struct Unsealed {
    std::string plain;
    bool is_stale = false;  // not written by the first provider
  };
  // The error says which provider is missing.
  Result<Unsealed> unseal(std::string_view resource, std::string_view value, std::string_view key) const;
};

// Errors begin with `name` and the line, and never show a key.
Result<EncryptionConfiguration> parse_encryption_configuration(std::string_view text, const std::string& name);

// A row is stale unless the first provider of its resource has written it.
struct StaleRows {
  std::set<Revision> current;  // the latest rows of objects that exist
  bool has_superseded = false;
};
// Reads all rows. Fails if an object that exists cannot be decrypted.
Result<StaleRows> find_stale_rows(Disk& disk, const DiskContents& contents, const EncryptionConfiguration& keys);

std::unique_ptr<Disk> make_encrypted_disk(std::unique_ptr<Disk> disk, EncryptionConfiguration keys);

}  // namespace kubeloop::apiserver
