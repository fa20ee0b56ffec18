// Tests that damaged data is never served: bits are flipped, and files removed or exchanged, in the data folder of a
// stopped API server. Either it then reads exactly what was written, or it reports an error. Also tests the conversion
// of a database of format 1.
#include <doctest/doctest.h>
#include <sqlite3.h>

#include <filesystem>
#include <fstream>
#include <map>

#include "apiserver/storage/sqlite_disk.hpp"
#include "apiserver/storage/sqlite_repair.hpp"
#include "libs/base/rng.hpp"
#include "tests/storage/sample_pods.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::apiserver {
namespace {

namespace fs = std::filesystem;

using Files = std::map<std::string, std::string>;                         // name -> bytes
using Objects = std::map<std::string, std::pair<Revision, std::string>>;  // key -> revision and text

struct Folder {
  Folder() {
    char path[] = "/tmp/kubeloop-damage-XXXXXX";
    name = mkdtemp(path);
  }
  ~Folder() { fs::remove_all(name); }
  Files read() const {
    Files files;
    for (const auto& entry : fs::directory_iterator(name)) {
      std::ifstream in(entry.path(), std::ios::binary);
      files[entry.path().filename()] = std::string(std::istreambuf_iterator<char>(in), {});
    }
    return files;
  }
  void write(const Files& files) const {
    for (const auto& entry : fs::directory_iterator(name)) fs::remove_all(entry.path());
    for (const auto& [file, bytes] : files) std::ofstream(name + "/" + file, std::ios::binary) << bytes;
  }
  std::string name;
};

// A disk, and what was written to it.
struct Writer {
  explicit Writer(const std::string& directory) {
    auto opened = SqliteDisk::open(directory, SqliteDiskOptions(), contents);
    REQUIRE_MESSAGE(opened, opened.error().message());
    disk = std::move(*opened);
  }
  // Writes a group of puts and deletes to random pods.
  void write_group(Rng& rng) {
    std::vector<Change> group;
    std::map<std::string, bool> used;
    for (auto count = 1 + rng.below(6); count > 0; --count) {
      std::string name = fmt::format("pod-{}", rng.below(40));
      if (std::exchange(used[name], true)) continue;
      Revision before = latest[pod_key(name)].first;
      bool is_delete = before != 0 && rng.below(4) == 0;
      std::string filler = rng.word(rng.below(600), "abcdef");
      Write write = is_delete ? delete_pod(name, before, filler) : put_pod(name, before, filler);
      Change change;
      change.revision = ++revision;
      change.key = write.key;
      change.kind = write.kind;
      change.previous = before;
      change.create_revision = before == 0 ? revision : 1;
      change.header = write.header;
      write.object->set_revision(revision);
      change.object = write.object;
      latest[write.key] = {is_delete ? 0 : revision, write.object->text()};
      group.push_back(std::move(change));
    }
    REQUIRE(disk->append(group));
  }
  Objects objects() const {
    Objects out = latest;
    std::erase_if(out, [](const auto& entry) { return entry.second.first == 0; });
    return out;
  }

  DiskContents contents;
  std::unique_ptr<SqliteDisk> disk;
  Revision revision = 0;
  Objects latest;  // revision 0: deleted
};

// All objects of the data folder, as an API server loads them at its start.
Result<Objects> load(const std::string& directory) {
  DiskContents contents;
  auto disk = SqliteDisk::open(directory, SqliteDiskOptions(), contents);
  if (!disk) return failure(disk.error());
  auto base = (*disk)->read_base();
  if (!base) return failure(base.error());
  auto changes = (*disk)->read_after(base->revision, contents.current, SIZE_MAX, SIZE_MAX);
  if (!changes) return failure(changes.error());
  Objects out;
  for (const auto* list : {&base->changes, &*changes}) {
    for (const auto& change : *list) {
      out[change.key] = {change.revision, change.object->text()};
      if (change.kind == Change::Kind::kDelete) out.erase(change.key);
    }
  }
  return out;
}

std::size_t count_differences(const Objects& a, const Objects& b) {
  std::size_t count = 0;
  for (const auto& [key, value] : a) count += !b.contains(key) || b.at(key) != value;
  for (const auto& [key, value] : b) count += !a.contains(key);
  return count;
}

struct Sample {
  Files files;
  Objects objects;
};

// The folder after a normal stop, or as a killed process leaves it: with most data in the write-ahead log.
Sample make_sample(std::uint64_t seed, bool is_killed) {
  Folder folder;
  Rng rng(seed);
  Sample sample;
  {
    Writer writer(folder.name);
    for (int i = 0; i < 60; ++i) {
      writer.write_group(rng);
      if (i == 40 && seed % 2 == 0) REQUIRE(writer.disk->compact_step(writer.revision - rng.below(20), 1000));
    }
    sample.objects = writer.objects();
    if (is_killed) sample.files = folder.read();
  }
  if (!is_killed) sample.files = folder.read();
  return sample;
}

TEST_CASE("a flipped bit in the data folder is harmless or reported") {
  const int flips = effort(25, 500);
  int reported = 0;
  std::size_t most_lost = 0, total_lost = 0;
  Folder folder;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const Sample sample = make_sample(seed, seed > 2);
    folder.write(sample.files);
    auto whole = load(folder.name);
    REQUIRE_MESSAGE(whole, whole.error().message());
    REQUIRE(*whole == sample.objects);
    std::size_t total = 0;
    for (const auto& [name, bytes] : sample.files) total += bytes.size();
    Rng rng(seed);
    for (int i = 0; i < flips; ++i) {
      Files files = sample.files;
      std::size_t at = rng.below(total);
      auto file = files.begin();
      for (; at >= file->second.size(); ++file) at -= file->second.size();
      file->second[at] = static_cast<char>(file->second[at] ^ (1 << rng.below(8)));
      folder.write(files);
      auto loaded = load(folder.name);
      INFO("seed ", seed, ", byte ", at, " of ", file->first);
      if (loaded) {
        CHECK(*loaded == sample.objects);
      } else {
        ++reported;
        CHECK(loaded.error().message().find("kubeloop.db") != std::string::npos);
        CHECK(loaded.error().message().find('\n') == std::string::npos);
        auto repaired = repair_database(folder.name);
        REQUIRE_MESSAGE(repaired, repaired.error().message());
        auto again = load(folder.name);
        REQUIRE_MESSAGE(again, again.error().message());
        CHECK(again->size() == repaired->objects);
        auto lost = count_differences(*again, sample.objects);
        CHECK_MESSAGE((lost == 0 || !repaired->losses.empty()), lost, " differ without a message");
        most_lost = std::max(most_lost, lost);
        total_lost += lost;
      }
    }
  }
  MESSAGE(reported, " of ", 4 * flips, " flips were reported, the others hit nothing that is used");
  MESSAGE("after the repairs, ", total_lost, " objects were lost or older, at most ", most_lost, " by one flip");
  CHECK(reported > 0);
  CHECK(most_lost < 60);  // one page of the database
}

TEST_CASE("a data folder from which something is missing is refused") {
  const Sample sample = make_sample(7, true);
  Folder folder;
  Files files = sample.files;
  std::string reason;
  SUBCASE("the database") {
    files.erase("kubeloop.db");
    files.erase("kubeloop.db-wal");
    reason = "it is missing or empty, but had revision ";
  }
  SUBCASE("the content of the database") {
    files["kubeloop.db"].clear();
    files.erase("kubeloop.db-wal");
    reason = "it is missing or empty, but had revision ";
  }
  SUBCASE("the write-ahead log") {
    files.erase("kubeloop.db-wal");
    reason = "it is missing or empty, but had revision ";  // nothing had been moved into the database yet
  }
  SUBCASE("the end of the write-ahead log") {
    files["kubeloop.db-wal"].resize(files["kubeloop.db-wal"].size() - 4096);
    reason = "it ends at revision ";
  }
  folder.write(files);
  auto loaded = load(folder.name);
  REQUIRE(!loaded);
  CHECK_MESSAGE(loaded.error().message().find("is damaged: " + reason) != std::string::npos, loaded.error().message());
}

TEST_CASE("a database of format 1 is converted, and has the same objects") {
  const Sample sample = make_sample(6, false);
  Folder folder;
  folder.write(sample.files);
  sqlite3* db = nullptr;
  REQUIRE(sqlite3_open((folder.name + "/kubeloop.db").c_str(), &db) == SQLITE_OK);
  const char* old =
      "ALTER TABLE log DROP COLUMN keys; ALTER TABLE log DROP COLUMN checksum;"
      "DELETE FROM meta WHERE name='keys'; PRAGMA user_version=1";
  CHECK(sqlite3_exec(db, old, nullptr, nullptr, nullptr) == SQLITE_OK);
  sqlite3_close(db);
  for (int start = 0; start < 2; ++start) {
    auto loaded = load(folder.name);
    REQUIRE_MESSAGE(loaded, loaded.error().message());
    CHECK(*loaded == sample.objects);
  }
}

TEST_CASE("without its head file, a database is read as it is") {
  Sample sample = make_sample(8, false);
  Folder folder;
  sample.files.erase("head");
  folder.write(sample.files);
  auto loaded = load(folder.name);
  REQUIRE(loaded);
  CHECK(*loaded == sample.objects);
}

}  // namespace
}  // namespace kubeloop::apiserver
