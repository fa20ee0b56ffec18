// Writes and reads snapshot files. One is a first line that names the format, a record for each object, and the CRC-32
// of all that in eight hexadecimal digits. A record is the key, the resource, the time of expiry, and the encrypted
// header and text, as pack() writes them. In format 2, the number of files and the name and encrypted content of each
// come before the records.
#include "apiserver/system/snapshot.hpp"

#include <fmt/format.h>
#include <zlib.h>
#include <filesystem>

#include <map>

#include "apiserver/registry/stored_addresses.hpp"
#include "apiserver/storage/object_header.hpp"
#include "apiserver/storage/shared_store.hpp"
#include "apiserver/system/etcd_snapshot.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kSnapshotWords = "kubeloop snapshot ", kSnapshotLine = "kubeloop snapshot 2\n";
constexpr std::size_t kChecksumDigits = 8;
constexpr std::size_t kMaxSnapshotBytes = std::size_t{16} << 30;  // twice the largest etcd that is supported
constexpr std::size_t kSnapshotChangesPerRead = 1000;
constexpr std::size_t kRestoringWriters = 64;
constexpr Duration kFirstAnswerLimit = std::chrono::seconds(10);
// etcd does not tell when an event was written, so it gets the default time to live again.
constexpr Duration kUnknownEventTime = std::chrono::hours(1);

struct StoreContents {
  std::map<std::string, Change> objects;
  Revision revision = 0;
};

// Waits for etcd as long as it answers: the first list of a large one takes longer than any fixed limit.
awaitable<Result<void>> wait_for_shared_store(const Env& env, SharedStore& store) {
  for (;;) {
    const auto latest = co_await store.latest(env.clock.now() + kFirstAnswerLimit);
    if (latest) co_return Result<void>();
    if (store.current() == 0 || !store.write_error().empty()) co_return failure(latest.error());
  }
}

awaitable<Result<StoreContents>> read_store(const Env& env, Store& store) {
  if (SharedStore* shared = store.shared()) {
    const auto reached = co_await wait_for_shared_store(env, *shared);
    if (!reached) co_return failure(reached.error());
    if (auto damage = shared->damage("/")) co_return failure(std::move(*damage));
  }
  auto base = co_await store.base();
  if (!base) co_return failure(base.error());
  StoreContents contents;
  contents.revision = base->revision;
  auto take = [&contents](std::vector<Change>& changes) {
    for (Change& change : changes) {
      contents.revision = std::max(contents.revision, change.revision);
      if (change.kind == Change::Kind::kDelete) contents.objects.erase(change.key);
      if (change.kind == Change::Kind::kPut) contents.objects[change.key] = change;
    }
  };
  take(base->changes);
  while (!store.shared() && contents.revision < store.current()) {
    auto changes = co_await store.changes_after(contents.revision, kSnapshotChangesPerRead);
    if (!changes) co_return failure(changes.error());
    take(*changes);
  }
  std::erase_if(contents.objects, [](const auto& entry) {
    const Header& header = *entry.second.header;
    return header.resource == kServerLeases || is_derived_claim(header);
  });
  co_return contents;
}

// After a restore, the new leaders would have to wait until these have expired.
bool is_leader_lease(const Header& header) {
  return header.resource == "leases.coordination.k8s.io" && header.namespace_ == "kube-system" &&
         (header.name == "kube-scheduler" || header.name == "kube-controller-manager");
}

std::string snapshot_checksum(std::string_view bytes) {
  return fmt::format("{:08x}", crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

Result<void> append_record(std::string& out, const Change& change, const EncryptionConfiguration& keys, WallTime now) {
  const api::StoredText& text = *change.object->stored();
  std::string plain;
  pack(plain, encode_header(*change.header, text));
  pack(plain, text.json);
  const auto sealed = keys.seal(change.header->resource, std::move(plain), change.key);
  if (!sealed) return failure(sealed.error());
  std::int64_t expires_at_ms = change.expires_at_ms;
  if (expires_at_ms == 0 && change.header->resource == "events") {
    expires_at_ms = (now + kUnknownEventTime).time_since_epoch() / 1ms;
  }
  pack(out, change.key);
  pack(out, change.header->resource);
  pack(out, static_cast<std::uint64_t>(expires_at_ms));
  pack(out, *sealed);
  return {};
}

Result<Write> read_record(Unpacker& reader, const EncryptionConfiguration& keys) {
  Write write;
  write.key = reader.text();
  const std::string_view resource = reader.text();
  write.expires_at_ms = static_cast<std::int64_t>(reader.number());
  const auto opened = keys.unseal(resource, reader.text(), write.key);
  if (!opened) {
    return failure(400, "BadRequest", fmt::format("{}: {}", printable_line(write.key), opened.error().message()));
  }
  Unpacker parts(opened->plain);
  auto header = decode_header(parts.text());
  const std::string_view json = parts.text();
  const bool has_places = header && header->metadata_at < header->revision_at && header->revision_at < json.size();
  if (!reader.is_good() || !has_places || !write.key.starts_with("/registry/")) {
    return failure(400, "BadRequest", fmt::format("the record of {} is malformed", printable_line(write.key)));
  }
  const api::StoredText text{std::string(json), header->revision_at, header->metadata_at};
  write.object = std::make_shared<api::Object>(std::make_shared<const api::StoredText>(text), 0);
  write.header = std::make_shared<const Header>(std::move(header->header));
  return write;
}

struct Restore {
  std::vector<Write> writes;
  std::size_t next = 0;
  Result<void> outcome;
};

awaitable<void> restore_some(Store* store, std::shared_ptr<Restore> restore) {
  while (restore->outcome && restore->next < restore->writes.size()) {
    Write write = std::move(restore->writes[restore->next++]);
    const std::string key = write.key;
    const auto written = co_await store->commit(std::move(write));
    if (written) continue;
    const auto& error = written.error();
    restore->outcome =
        failure(error.code(), error.reason(), fmt::format("{}: {}", printable_line(key), error.message()));
  }
}

}  // namespace

awaitable<Result<PackedObjects>> pack_objects(const Env& env, Store& store, EncryptionConfiguration keys) {
  const auto contents = co_await read_store(env, store);
  if (!contents) co_return failure(contents.error());
  PackedObjects packed{"", {0, contents->revision}};
  for (const auto& [key, change] : contents->objects) {
    if (is_leader_lease(*change.header)) continue;
    ++packed.summary.objects;
    const auto added = append_record(packed.bytes, change, keys, env.clock.wall());
    if (!added) co_return failure(added.error());
  }
  co_return packed;
}

Result<void> write_snapshot(const std::string& path, std::string_view objects, const SnapshotFiles& files,
                            const EncryptionConfiguration& keys) {
  std::string bytes(kSnapshotLine);
  pack(bytes, files.size());
  for (const auto& [name, content] : files) {
    std::string plain;
    pack(plain, content);
    const auto sealed = keys.seal("secrets", std::move(plain), name);
    if (!sealed) return failure(sealed.error());
    pack(bytes, name);
    pack(bytes, *sealed);
  }
  bytes += objects;
  bytes += snapshot_checksum(bytes);
  namespace fs = std::filesystem;
  std::error_code absent;
  if (path_exists(path) && !fs::is_regular_file(path, absent))
    return failure(500, "InternalError", path + ": cannot be written: it is not a regular file");
  fs::permissions(path, fs::perms::owner_read | fs::perms::owner_write, absent);  // the new file inherits them
  auto written = write_file(path, bytes);
  if (!written) written.error().message().insert(path.size(), ": cannot be written");
  return written ? sync_path(fs::path(path).parent_path()) : written;
}

Result<SnapshotContents> read_snapshot(const std::string& path, const EncryptionConfiguration& keys) {
  const auto refuse = [&path](const std::string& why) { return failure(400, "BadRequest", path + ": " + why); };
  const auto file = read_user_bytes(path, {.max_bytes = kMaxSnapshotBytes, .pipes = Pipes::kReadOnce});
  if (!file) return failure(file.error());
  std::string_view bytes = *file;
  if (is_etcd_snapshot(bytes)) return refuse(kEtcdSnapshotAdvice);
  if (!bytes.starts_with(kSnapshotWords)) return refuse("is not a kubeloop snapshot");
  const int format = leading_number(bytes.substr(kSnapshotWords.size()), 0);
  if (format < 1) return refuse("is not a kubeloop snapshot");
  if (format > 2) return refuse(fmt::format("has format {}, and this kubeloop reads up to format 2", format));
  const bool has_checksum = bytes.size() >= kSnapshotLine.size() + kChecksumDigits;
  if (has_checksum) bytes.remove_suffix(kChecksumDigits);
  if (!has_checksum || !file->ends_with(snapshot_checksum(bytes)))
    return refuse("is damaged or incomplete: its checksum is wrong");
  SnapshotContents snapshot;
  Unpacker reader(bytes.substr(kSnapshotLine.size()));
  SnapshotFiles files;
  for (auto left = format == 2 ? reader.number() : 0; left > 0; --left) {
    const std::string name(reader.text());
    const auto opened = keys.unseal("secrets", reader.text(), name);
    if (!reader.is_good()) return refuse("its files are malformed");
    if (!opened) return refuse(fmt::format("{}: {}", printable_line(name), opened.error().message()));
    files[name] = Unpacker(opened->plain).text();
  }
  if (format == 2) snapshot.files = std::move(files);
  while (!reader.rest().empty()) {
    auto write = read_record(reader, keys);
    if (!write) return refuse(write.error().message());
    snapshot.objects.push_back(std::move(*write));
  }
  return snapshot;
}

awaitable<Result<std::vector<api::ObjectPtr>>> read_objects(const Env& env, Store& store) {
  const auto contents = co_await read_store(env, store);
  if (!contents) co_return failure(contents.error());
  std::vector<api::ObjectPtr> objects;
  objects.reserve(contents->objects.size());
  for (const auto& [key, change] : contents->objects) objects.push_back(change.object);
  co_return objects;
}

awaitable<Result<void>> check_empty(const Env& env, Store& store) {
  const auto contents = co_await read_store(env, store);
  if (!contents) co_return failure(contents.error());
  if (contents->objects.empty()) co_return Result<void>();
  co_return failure(409, "Conflict",
                    fmt::format("the store is not empty: it has {} objects", contents->objects.size()));
}

awaitable<Result<SnapshotSummary>> restore_objects(const Env& env, Store& store, std::vector<Write> objects) {
  const auto is_empty = co_await check_empty(env, store);
  if (!is_empty) co_return failure(is_empty.error());
  const std::int64_t now_ms = env.clock.wall().time_since_epoch() / 1ms;
  std::erase_if(objects, [&](const Write& write) { return write.expires_at_ms != 0 && write.expires_at_ms <= now_ms; });
  auto restore = std::make_shared<Restore>();
  restore->writes = std::move(objects);
  TaskGroup writers(env);
  for (std::size_t i = 0; i < kRestoringWriters; ++i) writers.spawn("restore", restore_some(&store, restore));
  co_await writers.join();
  if (!restore->outcome) co_return failure(restore->outcome.error());
  co_return SnapshotSummary{restore->writes.size(), store.current()};
}

awaitable<Result<SnapshotSummary>> save_snapshot(const Env& env, Store& store, std::string path,
                                                 EncryptionConfiguration keys) {
  const auto packed = co_await pack_objects(env, store, keys);
  if (!packed) co_return failure(packed.error());
  if (auto written = write_snapshot(path, packed->bytes, {}, keys); !written) co_return failure(written.error());
  co_return packed->summary;
}

awaitable<Result<SnapshotSummary>> restore_snapshot(const Env& env, Store& store, std::string path,
                                                    EncryptionConfiguration keys) {
  auto snapshot = read_snapshot(path, keys);
  if (!snapshot) co_return failure(snapshot.error());
  co_return co_await restore_objects(env, store, std::move(snapshot->objects));
}

}  // namespace kubeloop::apiserver
