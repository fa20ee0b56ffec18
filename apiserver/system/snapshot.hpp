// Saves the objects of a store in one file, and writes such a file into an empty store of any kind. A snapshot has
// objects, not history: after a restore they have their uids and content, but new revisions. It leaves out what the hub
// derives by itself on a shared store (server leases, the IPAddresses of services, the node ports in use).
// The functions block while they read or write the file, so they are for commands, not for a running hub.
#pragma once
#include <string>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

struct SnapshotSummary {
  std::size_t objects = 0;
  Revision revision = 0;  // of the store that was read or written
};

// Saves the state at one revision, which includes every write that was finished before the call. Other servers may go
// on writing to a shared store. Objects are encrypted as `keys` says. The file has the mode 0600, and replaces `path`
// only when it is complete. Fails when etcd does not answer within seconds, or has a value that cannot be decoded.
awaitable<Result<SnapshotSummary>> save_snapshot(const Env& env, Store& store, std::string path,
                                                 EncryptionConfiguration keys);

// Writes nothing unless the whole file is intact, `keys` decrypt it, and the store has no objects (409 otherwise). No
// API server may use the store meanwhile. An error of the store itself can leave a part of the objects in it.
awaitable<Result<SnapshotSummary>> restore_snapshot(const Env& env, Store& store, std::string path,
                                                    EncryptionConfiguration keys);

// ---- The steps of both, for a snapshot that also has files. Files may hold Secrets, and are encrypted like those.
using SnapshotFiles = std::map<std::string, std::string>;
struct PackedObjects {
  std::string bytes;
  SnapshotSummary summary;
};
struct SnapshotContents {
  std::vector<Write> objects;
  std::optional<SnapshotFiles> files;  // nothing in format 1
};

awaitable<Result<PackedObjects>> pack_objects(const Env& env, Store& store, EncryptionConfiguration keys);
Result<void> write_snapshot(const std::string& path, std::string_view objects, const SnapshotFiles& files,
                            const EncryptionConfiguration& keys);
Result<SnapshotContents> read_snapshot(const std::string& path, const EncryptionConfiguration& keys);
// The objects of one revision, decrypted, in the order of their keys.
awaitable<Result<std::vector<api::ObjectPtr>>> read_objects(const Env& env, Store& store);
// 409 if the store has objects.
awaitable<Result<void>> check_empty(const Env& env, Store& store);
awaitable<Result<SnapshotSummary>> restore_objects(const Env& env, Store& store, std::vector<Write> objects);

}  // namespace kubeloop::apiserver
