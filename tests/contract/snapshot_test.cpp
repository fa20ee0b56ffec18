// Tests snapshots, from each store into SQLite and back, and what only a shared store can do.
#include "apiserver/system/snapshot.hpp"

#include <filesystem>

#include "apiserver/storage/shared_store.hpp"
#include "tests/contract/store_stages.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::apiserver {
namespace {

Result<SnapshotSummary> save(StoreStage& stage, const std::string& path, const EncryptionConfiguration& keys = {}) {
  return stage.get(save_snapshot(stage.env(), stage.store(), path, keys));
}

Result<SnapshotSummary> restore(StoreStage& stage, const std::string& path, const EncryptionConfiguration& keys = {}) {
  return stage.get(restore_snapshot(stage.env(), stage.store(), path, keys));
}

std::string error_of(const Result<SnapshotSummary>& outcome) {
  return outcome ? "no error" : outcome.error().message();
}

}  // namespace

TEST_CASE("a snapshot carries the objects from one store into another") {
  with_each_store([](StoreStage& stage) {
    const tests::TemporaryFolder folder;
    const std::string first = folder.path() + "/first", second = folder.path() + "/second";
    const auto sqlite = make_sqlite_stage();
    for (int i = 0; i < 100; ++i) sqlite->put("map-" + std::to_string(i), 0, "text");
    sqlite->put("changed", sqlite->put("changed", 0, "before"), "after");
    sqlite->remove("gone", sqlite->put("gone", 0));
    CHECK(save(*sqlite, first).value().objects == 101);
    CHECK(std::filesystem::status(first).permissions() == static_cast<std::filesystem::perms>(0600));
    CHECK(restore(stage, first).value().objects == 101);
    stage.restart();
    CHECK(save(stage, second).value().revision == stage.store().current());
    CHECK(tests::read_text(second) == tests::read_text(first));
    CHECK(tests::read_text(second).contains(R"("text":"after")"));
    CHECK(error_of(restore(stage, first)) == "the store is not empty: it has 101 objects");
  });
}

TEST_CASE("a snapshot that is damaged, or lacks its key, writes nothing") {
  const tests::TemporaryFolder folder;
  const std::string path = folder.path() + "/snapshot";
  const auto from = make_sqlite_stage(), to = make_sqlite_stage();
  from->put("a", 0, "hidden");
  EncryptionConfiguration keys;
  keys.entries.push_back(
      {{"configmaps"}, {{"k8s:enc:aesgcm:v1:k:", crypto::AesKey{crypto::AesMode::kGcm, std::string(16, 'k')}}}});
  CHECK(error_of(save(*from, folder.path() + "/no/folder")).contains("cannot be written: No such file"));
  REQUIRE(save(*from, path, keys));
  const std::string whole = tests::read_text(path);
  CHECK(!whole.contains("hidden"));
  CHECK(error_of(restore(*to, path)).contains(R"(it is encrypted with the aesgcm key "k")"));
  for (const std::size_t size : {std::size_t{20}, std::size_t{40}, whole.size() - 1}) {
    tests::write_text(path, whole.substr(0, size));
    CHECK(error_of(restore(*to, path, keys)) == path + ": is damaged or incomplete: its checksum is wrong");
  }
  tests::write_text(path, "kind: Pod\n");
  CHECK(error_of(restore(*to, path, keys)) == path + ": is not a kubeloop snapshot");
  tests::write_text(path, std::string(16, '\0') + "\xed\xda\x0c\xed");
  CHECK(error_of(restore(*to, path, keys)).starts_with(path + ": is a snapshot of etcd"));
  CHECK(to->store().current() == 0);
  tests::write_text(path, whole);
  CHECK(restore(*to, path, keys).value().objects == 1);
}

TEST_CASE("writes together have one revision, and a guard that does not hold stops them all") {
  const auto stage = make_etcd_stage();
  if (!stage) return;
  SharedStore& store = *stage->store().shared();
  const Revision guarded = stage->put("guard", 0);
  auto commit = [&](Revision guard) {
    return stage->get(store.commit_together({put_map("a", 0), put_map("b", 0)}, {{map_key("guard"), guard}}));
  };
  CHECK(commit(guarded - 1).error().code() == 409);
  CHECK(commit(guarded).value() == guarded + 1);
  CHECK(stage->get(store.latest(stage->env().clock.now() + 1min)).value() == guarded + 1);
  const auto changes = stage->get(store.changes_after(guarded, 1)).value();
  REQUIRE(changes.size() == 2);
  CHECK(changes[1].key == map_key("b"));
  CHECK(changes[1].object->revision() == guarded + 1);
  CHECK(stage->get(store.commit(put_map("large", 0, std::string(1'600'000, 'x')))).error().code() == 413);
}

}  // namespace kubeloop::apiserver
