// A Disk that encrypts rows on their way to another Disk. A stored value is the provider's prefix and the encrypted
// object, as in Kubernetes. The header has the object's labels, so it is encrypted too: the stored header has only the
// resource, and the encrypted header in place of the uid.
#include <fmt/core.h>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/object_header.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

Result<void> encrypt_row(const EncryptionProvider& provider, Change& row) {
  if (!provider.key) return {};
  const api::StoredText& plain = *row.object->stored();
  const auto value = provider.key->encrypt(plain.json, row.key);
  const auto header = provider.key->encrypt(encode_header(*row.header, plain), row.key);
  if (!value || !header) return failure(500, "InternalError", row.key + " cannot be encrypted");
  auto cover = std::make_shared<Header>();
  cover->resource = row.header->resource;
  cover->uid = *header;
  row.header = std::move(cover);
  auto text = std::make_shared<api::StoredText>();
  text->json = provider.prefix + *value;
  row.object = std::make_shared<const api::Object>(std::move(text), row.revision);
  return {};
}

// Changes nothing and returns false unless this provider has written the row.
bool decrypt_with(const EncryptionProvider& provider, Change& row) {
  const std::string_view stored = row.object->stored()->json;
  if (!provider.key) return !stored.starts_with(kEncryptedPrefix);
  if (!stored.starts_with(provider.prefix)) return false;
  auto value = provider.key->decrypt(stored.substr(provider.prefix.size()), row.key);
  auto header = decode_header(provider.key->decrypt(row.header->uid, row.key).value_or(""));
  if (!value || !header || header->header.resource != row.header->resource) return false;
  api::StoredText text{std::move(*value), header->revision_at, header->metadata_at};
  row.object = std::make_shared<const api::Object>(std::make_shared<api::StoredText>(std::move(text)), row.revision);
  row.header = std::make_shared<const Header>(std::move(header->header));
  return true;
}

Status missing_provider(const Change& row) {
  const std::string_view stored = row.object->stored()->json;
  std::string needs = "is not encrypted, so --encryption-provider-config must list the provider identity";
  if (stored.starts_with(kEncryptedPrefix)) {
    const auto parts = split(stored.substr(0, 256), ':');  // k8s, enc, the provider, v1, the name of the key
    needs = fmt::format(R"(is encrypted with the {} key "{}", so --encryption-provider-config must list that key, )"
                        "with its original secret,",
                        parts[2], parts.size() > 4 ? parts[4] : "");
  }
  return Status(500, "InternalError",
                fmt::format("{} {} for {}; no data was changed", row.key, needs, row.header->resource));
}

// Returns whether the row is stale.
Result<bool> decrypt_row(const EncryptionConfiguration& keys, Change& row) {
  const auto providers = keys.providers_of(row.header->resource);
  for (const auto* provider : providers) {
    if (decrypt_with(*provider, row)) return provider != providers.front();
  }
  return failure(missing_provider(row));
}

class EncryptedDisk final : public Disk {
 public:
  EncryptedDisk(std::unique_ptr<Disk> disk, EncryptionConfiguration keys)
      : disk_(std::move(disk)), keys_(std::move(keys)) {}

  Result<bool> append(std::span<const Change> group) override {
    std::vector<Change> rows(group.begin(), group.end());
    for (Change& row : rows) {
      auto done = encrypt_row(*keys_.providers_of(row.header->resource).front(), row);
      if (!done) return failure(done.error());
    }
    return disk_->append(rows);
  }
  Result<Change> read(Revision revision) override {
    return decrypted(disk_->read(revision), [](Change& row) { return std::span(&row, 1); });
  }
  Result<std::vector<Change>> read_after(Revision after, Revision last, std::size_t rows, std::size_t bytes) override {
    return decrypted(disk_->read_after(after, last, rows, bytes), [](auto& all) { return std::span(all); });
  }
  Result<Base> read_base() override {
    return decrypted(disk_->read_base(), [](Base& base) { return std::span(base.changes); });
  }
  Result<void> checkpoint() override { return disk_->checkpoint(); }
  Result<void> recover(Revision current) override { return disk_->recover(current); }
  Result<bool> compact_step(Revision target, std::size_t rows) override { return disk_->compact_step(target, rows); }

 private:
  template <class T>
  Result<T> decrypted(Result<T> read, auto rows_of) const {
    if (!read) return read;
    for (Change& row : rows_of(*read)) {
      if (auto done = decrypt_row(keys_, row); !done) return failure(done.error());
    }
    return read;
  }

  std::unique_ptr<Disk> disk_;
  EncryptionConfiguration keys_;
};

}  // namespace

Result<StaleRows> find_stale_rows(Disk& disk, const DiskContents& contents, const EncryptionConfiguration& keys) {
  constexpr std::size_t kRows = 10'000, kBytes = 16u << 20;
  std::set<Revision> current;
  for (const auto& key : contents.keys) current.insert(key.revision);
  StaleRows stale;
  for (Revision after = 0;;) {
    auto rows = disk.read_after(after, contents.current, kRows, kBytes);
    if (!rows) return failure(rows.error());
    if (rows->empty()) return stale;
    after = rows->back().revision;
    for (Change& row : *rows) {
      const auto is_stale = decrypt_row(keys, row);
      if (!current.contains(row.revision)) {
        stale.has_superseded |= is_stale.value_or(true);
      } else if (!is_stale) {
        return failure(is_stale.error());
      } else if (*is_stale) {
        stale.current.insert(row.revision);
      }
    }
  }
}

std::unique_ptr<Disk> make_encrypted_disk(std::unique_ptr<Disk> disk, EncryptionConfiguration keys) {
  return std::make_unique<EncryptedDisk>(std::move(disk), std::move(keys));
}

}  // namespace kubeloop::apiserver
