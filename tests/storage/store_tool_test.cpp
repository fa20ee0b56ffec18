// Tests the store tool on a store that stays open, as a hub's does: ranges of keys, snapshots, and restoring them.
#include "apiserver/system/store_tool.hpp"

#include <doctest/doctest.h>

#include <atomic>
#include <thread>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/sqlite_disk.hpp"
#include "apiserver/storage/sqlite_state.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "tests/storage/sample_pods.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::apiserver {
namespace {

struct StoreWithTool {
  explicit StoreWithTool(EncryptionConfiguration keys = {}) {
    DiskContents contents;
    disk =
        make_encrypted_disk(SqliteDisk::open(folder.path(), {.synchronous = "OFF"}, contents).value(), std::move(keys));
  }
  void write(const Write& write) {
    Change change{++revision, write.key, write.kind, revision, write.expected, write.header, write.object};
    if (disk->append(std::span(&change, 1)).value()) disk->checkpoint().value();
  }
  std::string run(const std::vector<std::string>& arguments) const {
    return use_store_tool(folder.path(), arguments, "").value();
  }
  std::vector<std::string> keys(std::vector<std::string> range) const {
    range.insert(range.begin(), "keys");
    const std::string listed = run(range);
    Unpacker reader(listed);
    CHECK(reader.number() == revision);
    std::vector<std::string> found;
    for (; !reader.rest().empty(); reader.number(), reader.number(), reader.text()) found.emplace_back(reader.text());
    return found;
  }

  tests::TemporaryFolder folder;
  std::unique_ptr<Disk> disk;
  Revision revision = 0;
};

}  // namespace

TEST_CASE("the store tool lists the keys that exist, one or a range") {
  StoreWithTool store;
  for (const char* name : {"b", "a", "ab", "c"}) store.write(put_pod(name, 0));
  store.write(delete_pod("c", 4));
  CHECK(store.run({"revision"}) == "5\n");
  CHECK(store.keys({pod_key("a")}) == std::vector{pod_key("a")});
  CHECK(store.keys({pod_key("c")}).empty());
  CHECK(store.keys({pod_key("a"), pod_key("b")}) == std::vector{pod_key("a"), pod_key("ab")});
  CHECK(store.keys({pod_key("aa"), ""}) == std::vector{pod_key("ab"), pod_key("b")});
}

TEST_CASE("a restored store has the snapshot's objects, above the given revision and without history") {
  StoreWithTool store;
  store.write(put_pod("before", 0, "old"));
  store.write(put_pod("before", 1, "new"));
  const std::string snapshot = store.run({"save"});
  store.write(put_pod("after", 0));
  CHECK(snapshot.starts_with("kubeloop snapshot"));
  CHECK(use_store_tool("", {"status"}, snapshot).value().ends_with(" 2 1 " + std::to_string(snapshot.size()) + "\n"));

  const tests::TemporaryFolder restored;
  CHECK(use_store_tool(restored.path(), {"revision"}, "").value() == "0\n");
  REQUIRE(use_store_tool(restored.path(), {"restore", "900"}, snapshot));
  CHECK(use_store_tool(restored.path(), {"restore"}, snapshot).error().message() == "the store is not empty");
  DiskContents contents;
  const auto disk = SqliteDisk::open(restored.path(), {}, contents).value();
  CHECK(contents.compacted > 900);
  CHECK(contents.current == contents.compacted);
  const auto rows = disk->read_base().value().changes;
  REQUIRE(rows.size() == 1);
  CHECK(rows[0].key == pod_key("before"));
  CHECK(rows[0].revision > 900);
  CHECK(text_of(*rows[0].object).contains("\"new\""));
}

TEST_CASE("a store that is restored from nothing is empty, and above the given revision") {
  const tests::TemporaryFolder restored;
  REQUIRE(use_store_tool(restored.path(), {"restore", "900"}, ""));
  const SqliteState state = read_sqlite_state(restored.path()).value();
  CHECK(state.revision > 900);
  CHECK(state.rows.empty());
}

TEST_CASE("the store tool shows and saves encrypted values as they are") {
  const auto keys = parse_encryption_configuration(
      "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [pods], "
      "providers: [{aescbc: {keys: [{name: one, secret: c2VjcmV0IGlzIHNlY3VyZQ==}]}}]}]}",
      "keys");
  StoreWithTool store(keys.value());
  store.write(put_pod("a", 0, "confidential"));
  CHECK(store.run({"get", pod_key("a")}).contains("k8s:enc:aescbc:v1:one:"));
  const std::string snapshot = store.run({"save"});
  CHECK(!snapshot.contains("confidential"));
  const tests::TemporaryFolder restored;
  REQUIRE(use_store_tool(restored.path(), {"restore"}, snapshot));
  DiskContents contents;
  const auto disk = make_encrypted_disk(SqliteDisk::open(restored.path(), {}, contents).value(), *keys);
  CHECK(text_of(*disk->read_base().value().changes.at(0).object).contains("confidential"));
}

TEST_CASE("a damaged or forged snapshot restores nothing") {
  StoreWithTool store;
  store.write(put_pod("a", 0));
  const std::string snapshot = store.run({"save"});
  std::string changed = snapshot;
  changed[changed.size() / 2] ^= 1;
  const std::string cut = snapshot.substr(0, snapshot.size() - 40);
  const tests::TemporaryFolder restored;
  for (const std::string& bytes : {std::string("text"), changed, cut, cut + crypto::sha256(cut)})
    CHECK(!use_store_tool(restored.path(), {"restore"}, bytes));
  CHECK(!use_store_tool(restored.path(), {"restore", "-1"}, snapshot));
  CHECK(!has_database(restored.path()));
  CHECK(use_store_tool(restored.path(), {}, "").error().message().starts_with("usage: "));
}

TEST_CASE("the state of a store that is being written is that of one revision") {
  constexpr Revision kWrites = 1500;  // for several checkpoints
  StoreWithTool store;
  std::atomic<Revision> written = 0;
  const std::jthread writer([&] {
    for (; written < kWrites; ++written) {
      store.write(put_pod(std::to_string(written), 0));
      std::this_thread::sleep_for(200us);
    }
  });
  for (Revision before = 0; before < kWrites;) {
    before = written;
    const auto state = read_sqlite_state(store.folder.path());
    REQUIRE_MESSAGE(state, state.error().message());
    CHECK(state->revision >= before);
    CHECK(state->rows.size() == state->revision);
  }
}

}  // namespace kubeloop::apiserver
