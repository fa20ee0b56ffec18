// Implements `kubeloop repair`: copies the damaged files, reads their rows one by one, and writes a new database.
#include "apiserver/storage/sqlite_repair.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "apiserver/storage/sqlite_disk.hpp"
#include "apiserver/storage/sqlite_format.hpp"
#include "apiserver/storage/sqlite_salvage.hpp"
#include "apiserver/storage/sqlite_state.hpp"
#include "apiserver/storage/sqlite_store.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::apiserver {
namespace {

namespace fs = std::filesystem;

constexpr const char* kDatabase = "/kubeloop.db";
constexpr const char* kRepairedDatabase = "/repaired.db";  // complete, and about to replace it

// Reads everything once. Returns the number of objects, or the first error.
Result<std::size_t> check_database(const std::string& directory) {
  DiskContents contents;
  auto disk = SqliteDisk::open(directory, SqliteDiskOptions(), contents);
  if (!disk) return failure(disk.error());
  auto base = (*disk)->read_base();
  if (!base) return failure(base.error());
  constexpr std::size_t kRows = 10'000;
  constexpr std::size_t kBytes = 64u << 20;
  for (Revision at = base->revision; at < contents.current;) {
    auto changes = (*disk)->read_after(at, contents.current, kRows, kBytes);
    if (!changes) return failure(changes.error());
    if (changes->empty()) break;
    at = changes->back().revision;
  }
  return contents.keys.size();
}

// The rows of a damaged database.
struct Salvage {
  std::map<Revision, Change> rows;
  std::map<Revision, std::string> damaged;  // revision -> key, both as they read, which may be wrong
  std::uint64_t keys = 0;                   // how many existed after the newest of `rows`
  Revision compacted = 0;                   // as the database says; every later revision had a row

  Revision newest() const { return rows.empty() ? 0 : rows.rbegin()->first; }
  void read(SqliteFile& file, Revision head);

 private:
  // Reads the rows after `after` until the first one that SQLite cannot reach. True at the end of the table.
  bool read_after(SqliteStatement& select, Revision& after);
};

bool Salvage::read_after(SqliteStatement& select, Revision& after) {
  select.bind(1, after);
  for (;;) {
    auto has_row = select.step();
    if (!has_row || !*has_row) return select.reset(), has_row.has_value();
    if (auto change = read_row(select)) {
      after = std::max(after, change->revision);
      if (change->revision > newest()) keys = static_cast<std::uint64_t>(select.number(6));
      rows.emplace(change->revision, std::move(*change));
    } else {
      damaged.emplace(static_cast<Revision>(select.number(0)), std::string(select.bytes(1)));
    }
  }
}

void Salvage::read(SqliteFile& file, Revision head) {
  auto select = file.prepare(fmt::format("SELECT {} FROM log WHERE revision>? ORDER BY revision", kRowColumns));
  if (!select) return;
  if (auto number = file.number("SELECT value FROM meta WHERE name='compacted'")) {
    compacted = static_cast<Revision>(*number);
  }
  // Without a head file, at least that many revisions are looked for beyond a damaged page.
  constexpr Revision kBeyond = 10'000;
  for (Revision after = 0; !read_after(*select, after) && after < std::max(head, newest() + kBeyond);) ++after;
}

// Copies the database to `work` and reads it there, more and more forcibly until there are rows.
Salvage salvage_copy(const std::string& originals, const std::string& work, const std::string& empty, Revision head) {
  Salvage out;
  for (int attempt = 0; attempt < 2 && out.rows.empty(); ++attempt) {
    for (const char* part : {"", "-wal"}) {
      const std::string name = std::string(kDatabase) + part;
      if (fs::exists(originals + name))
        fs::copy_file(originals + name, work + name, fs::copy_options::overwrite_existing);
    }
    accept_damaged_log(work + kDatabase + "-wal");
    if (attempt > 0) replace_first_page(work + kDatabase, empty + kDatabase);
    auto file = SqliteFile::open(work + kDatabase, "");
    if (file) out.read(**file, head);
  }
  return out;
}

void find_missing_rows(const Salvage& salvage, Revision head, std::vector<std::string>& losses) {
  constexpr const char* kMissing = "revisions {} to {} cannot be read: their objects are older than they were, or lost";
  Revision next = salvage.compacted + 1;
  for (auto it = salvage.rows.lower_bound(next); it != salvage.rows.end(); next = it->first + 1, ++it) {
    if (it->first > next) losses.push_back(fmt::format(kMissing, next, it->first - 1));
  }
  if (next <= head) losses.push_back(fmt::format(kMissing, next, head));
}

// The newest readable state of each key, and the losses.
std::map<std::string, const Change*> newest_states(const Salvage& salvage, Revision head,
                                                   std::vector<std::string>& losses) {
  std::map<std::string, const Change*> states;
  for (const auto& [revision, change] : salvage.rows) states[change.key] = &change;
  std::size_t named = 0;
  for (const auto& [revision, key] : salvage.damaged) {
    auto it = states.find(key);
    if (it == states.end()) {
      ++named;
      losses.push_back(fmt::format("{} is lost: revision {} is damaged", key, revision));
    } else if (it->second->revision < revision) {
      losses.push_back(
          fmt::format("{}: revision {} is damaged, revision {} is kept", key, revision, it->second->revision));
    }
  }
  find_missing_rows(salvage, head, losses);
  std::erase_if(states, [](const auto& entry) { return entry.second->kind == Change::Kind::kDelete; });
  if (states.size() + named < salvage.keys) {
    losses.push_back(
        fmt::format("{} objects are lost whose names cannot be read", salvage.keys - states.size() - named));
  }
  return states;
}

// DIRECTORY/damaged-1, or the next number that is free.
std::string free_folder(const std::string& directory) {
  int number = 1;
  while (fs::exists(fmt::format("{}/damaged-{}", directory, number))) ++number;
  return fmt::format("{}/damaged-{}", directory, number);
}

Result<RepairReport> rebuild(const std::string& directory) {
  RepairReport report;
  report.was_damaged = true;
  report.originals = free_folder(directory);
  const std::string work = directory + "/repair", empty = work + "/empty";
  fs::remove_all(work);
  fs::create_directories(report.originals);
  fs::create_directories(empty);
  for (const auto& folder : {report.originals, work}) fs::permissions(folder, fs::perms::owner_all);
  for (const char* name : {"/kubeloop.db", "/kubeloop.db-wal", "/head"}) {
    if (fs::exists(directory + name)) fs::copy_file(directory + name, report.originals + name);
  }
  SqliteHead noted(directory, "");
  const Revision head = noted.read();
  if (auto made = write_database(empty, std::map<std::string, const Change*>(), 0); !made) return failure(made.error());
  const Salvage salvage = salvage_copy(report.originals, work, empty, head);
  auto states = newest_states(salvage, head, report.losses);
  report.objects = states.size();
  const std::string repaired = work + "/new";
  fs::create_directories(repaired);
  const Revision revision = std::max(head, salvage.newest()) + 1;
  if (auto written = write_database(repaired, states, revision); !written) return failure(written.error());
  auto done = sync_tree(report.originals);
  if (done) done = rename_durably(repaired + kDatabase, directory + kRepairedDatabase);
  if (done) done = finish_repair(directory);
  if (!done) return failure(done.error());
  noted.write(revision);
  fs::remove_all(work);
  return report;
}

}  // namespace

Result<RepairReport> repair_database(const std::string& directory) {
  if (!fs::exists(directory + kDatabase) && !fs::exists(directory + "/head")) {
    return failure(404, "NotFound", fmt::format("{} has no data of an API server", directory));
  }
  auto lock = DirectoryLock::take(directory);
  if (!lock) return failure(lock.error());
  if (auto finished = finish_repair(directory); !finished) return failure(finished.error());
  auto sound = check_database(directory);
  if (sound) {
    RepairReport report;
    report.objects = *sound;
    return report;
  }
  if (sound.error().reason() != kDamaged) return failure(sound.error());
  try {
    return rebuild(directory);
  } catch (const fs::filesystem_error& error) {
    return failure(500, "InternalError", error.what());
  }
}

Result<void> finish_repair(const std::string& directory) {
  if (!path_exists(directory + kRepairedDatabase)) return {};
  // The old log goes first: SQLite would apply it to the new database.
  std::error_code error;
  fs::remove(directory + "/kubeloop.db-wal", error);
  if (error) return failure(500, "InternalError", directory + ": " + error.message());
  return rename_durably(directory + kRepairedDatabase, directory + kDatabase);
}

}  // namespace kubeloop::apiserver
