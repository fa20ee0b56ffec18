// Translates between the hub's keys and objects and the keys and values that kube-apiserver has in etcd: protobuf for
// built-in kinds, JSON for definitions, APIServices and custom objects, each in its storage version and encrypted as
// configured. docs/reference/etcd.md has the details. Thread-safe.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/store.hpp"
#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::apiserver::etcd_driver {

// What a value holds.
struct Content {
  std::shared_ptr<const Header> header;
  api::ObjectPtr object;
  bool is_stale = false;  // a new value would be encrypted otherwise
};

class Codec {
 public:
  // `prefix` is that of --etcd-prefix, with or without slashes around it. It knows the kinds of `release`.
  Codec(std::string_view prefix, EncryptionConfiguration encryption, KubernetesRelease release = {});
  ~Codec();

  // All our keys in etcd begin with it: "/registry/".
  const std::string& root() const { return root_; }
  std::string etcd_key(std::string_view key) const;
  // The hub's key. Nothing for a key outside of the root, or of a kind that we do not know.
  std::optional<std::string> hub_key(std::string_view etcd_key) const;

  // `key` is the hub's in both. An error is 500, and says what is wrong.
  Result<std::string> encode(std::string_view key, const api::StoredText& text) const;
  // The header of a custom object has no selectable fields, as if an older schema had written it.
  Result<Content> decode(std::string_view key, std::string_view value, Revision revision) const;

 private:
  struct Kinds;
  std::string root_;
  EncryptionConfiguration encryption_;
  const Kinds& kinds_;
};

}  // namespace kubeloop::apiserver::etcd_driver
