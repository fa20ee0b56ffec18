// Implements Codec: finds the resource of a key, encrypts and decrypts, and leaves the formats to values.hpp.
#include "apiserver/storage/etcd/codec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <mutex>

#include "apiserver/kinds/conversions.hpp"
#include "apiserver/storage/etcd/values.hpp"
#include "apiserver/storage/shared_store.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

constexpr std::string_view kHubRoot = "/registry/";
// The only keys that differ below the root. The hub's are those of its SQLite files.
constexpr std::string_view kApiServicesInHub = "apiservices/";
constexpr std::string_view kApiServicesInEtcd = "apiregistration.k8s.io/apiservices/";

// What a key says of its object.
struct KeyParts {
  const api::KindInfo* kind = nullptr;  // null: a custom object, or the node ports
  std::string resource;                 // as in Header
  std::string_view namespace_, name;
};

// "/registry/" for "registry", "/registry" and "/registry/".
std::string root_of(std::string_view prefix) {
  std::string root = "/";
  for (const auto part : split(prefix, '/')) {
    if (!part.empty()) root.append(part).append("/");
  }
  return root;
}

// Takes "NAMESPACE/NAME" or "NAME".
bool take_names(std::string_view rest, KeyParts& place) {
  const auto slash = rest.find('/');
  if (slash != std::string_view::npos) place.namespace_ = rest.substr(0, slash);
  place.name = rest.substr(slash + 1);
  return slash != 0 && !place.name.empty() && !place.name.contains('/');
}

// The resource as an EncryptionConfiguration names it. kube-apiserver does not encrypt its own records.
std::string_view encrypted_as(const KeyParts& place) {
  return place.resource == kServerLeases || place.resource == kRanges ? std::string_view() : place.resource;
}

Status wrong_names(const Header& header) {
  const auto found = concatenated({header.namespace_, before_any("/", header.namespace_), header.name});
  return Status(500, "InternalError", fmt::format("the object in it is named \"{}\"", printable_line(found)));
}

Result<Content> decode_plain(const KeyParts& place, std::string_view value, Revision revision) {
  Result<Value> decoded;
  if (place.resource == kRanges) {
    decoded = decode_node_ports(value);
  } else {
    decoded = place.kind != nullptr ? decode_built_in(*place.kind, value) : decode_custom(place.resource, value);
  }
  if (!decoded) return failure(std::move(decoded.error()));
  if (encrypted_as(place).empty()) {
    auto header = std::make_shared<Header>();
    header->resource = place.resource;
    header->name = place.name;
    decoded->header = std::move(header);
  }
  const Header& header = *decoded->header;
  if (header.name != place.name || header.namespace_ != place.namespace_) return failure(wrong_names(header));
  return Content{std::move(decoded->header), std::make_shared<const api::Object>(std::move(decoded->text), revision)};
}

}  // namespace

struct Codec::Kinds {
  explicit Kinds(const api::Schema& schema) {
    for (const auto& kind : schema.kinds()) {
      // Only stored kinds can be watched.
      const bool is_stored = std::ranges::count(kind->verbs, "watch") > 0 && find_conversion(*kind) == nullptr;
      if (is_stored) by_prefix.emplace(kind->storage_prefix, kind.get());
    }
    by_prefix.emplace(kServerLeases, schema.find_kind("", "v1", "Endpoints"));
  }

  static const Kinds& of(KubernetesRelease release) {
    static std::mutex mutex;
    static std::map<KubernetesRelease, Kinds> known;
    const std::lock_guard lock(mutex);
    return known.try_emplace(release, *api::Schema::of(release)).first->second;
  }

  std::optional<KeyParts> find(std::string_view key) const {
    KeyParts place;
    if (key == kNodePortsKey) {
      place.resource = kRanges;
      place.name = key.substr(key.rfind('/') + 1);
      return place;
    }
    const std::string_view path = key.substr(kHubRoot.size());
    const auto first = path.find('/');
    if (first == std::string_view::npos) return std::nullopt;
    const auto second = path.find('/', first + 1);
    auto known = by_prefix.find(path.substr(0, first));
    if (known == by_prefix.end() && second != std::string_view::npos) known = by_prefix.find(path.substr(0, second));
    if (known != by_prefix.end()) {
      const bool is_lease = known->first == kServerLeases;
      place.kind = known->second;
      place.resource = is_lease ? kServerLeases : place.kind->full_name;
      if (!take_names(path.substr(known->first.size() + 1), place)) return std::nullopt;
      if (place.namespace_.empty() == (place.kind->is_namespaced && !is_lease)) return std::nullopt;
      return place;
    }
    // The group of a custom kind has a dot.
    const auto group = path.substr(0, first);
    if (!group.contains('.') || second == std::string_view::npos) return std::nullopt;
    place.resource = concatenated({path.substr(first + 1, second - first - 1), ".", group});
    const auto is_built_in = [&](const auto& entry) { return entry.second->full_name == place.resource; };
    if (std::ranges::any_of(by_prefix, is_built_in) || !take_names(path.substr(second + 1), place)) return std::nullopt;
    return place;
  }

  std::map<std::string, const api::KindInfo*, std::less<>> by_prefix;
};

Codec::Codec(std::string_view prefix, EncryptionConfiguration encryption, KubernetesRelease release)
    : root_(root_of(prefix)), encryption_(std::move(encryption)), kinds_(Kinds::of(release)) {}

Codec::~Codec() = default;

std::string Codec::etcd_key(std::string_view key) const {
  key.remove_prefix(kHubRoot.size());
  if (!key.starts_with(kApiServicesInHub)) return concatenated({root_, key});
  return concatenated({root_, kApiServicesInEtcd, key.substr(kApiServicesInHub.size())});
}

std::optional<std::string> Codec::hub_key(std::string_view etcd_key) const {
  if (!etcd_key.starts_with(root_)) return std::nullopt;
  etcd_key.remove_prefix(root_.size());
  if (etcd_key.starts_with(kApiServicesInHub)) return std::nullopt;
  if (etcd_key.starts_with(kApiServicesInEtcd)) {
    etcd_key.remove_prefix(kApiServicesInEtcd.size() - kApiServicesInHub.size());
  }
  std::string key = concatenated({kHubRoot, etcd_key});
  if (!kinds_.find(key)) return std::nullopt;
  return key;
}

Result<std::string> Codec::encode(std::string_view key, const api::StoredText& text) const {
  const auto place = kinds_.find(key);
  if (!place) return failure(500, "InternalError", fmt::format("{} has no place in etcd", key));
  if (place->resource == kRanges) return encode_node_ports(text);
  auto plain = place->kind != nullptr ? encode_built_in(*place->kind, text) : encode_custom(text);
  if (!plain || encryption_.entries.empty() || encrypted_as(*place).empty()) return plain;
  return encryption_.seal(place->resource, std::move(*plain), etcd_key(key));
}

Result<Content> Codec::decode(std::string_view key, std::string_view value, Revision revision) const {
  const auto place = kinds_.find(key);
  if (!place) return failure(500, "InternalError", "its kind is unknown");
  const bool is_plain = encryption_.entries.empty() || encrypted_as(*place).empty();
  if (is_plain && !value.starts_with(kEncryptedPrefix)) return decode_plain(*place, value, revision);
  const auto opened = encryption_.unseal(place->resource, value, etcd_key(key));
  if (!opened) return failure(opened.error());
  auto content = decode_plain(*place, opened->plain, revision);
  if (content) content->is_stale = opened->is_stale;
  return content;
}

}  // namespace kubeloop::apiserver::etcd_driver
