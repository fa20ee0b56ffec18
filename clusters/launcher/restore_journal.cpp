// The file "entries" in the journal has a line for each entry: "+NAME" if it existed, else "-NAME".
#include "clusters/launcher/restore_journal.hpp"

#include <algorithm>
#include <filesystem>

#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

constexpr const char* kOpenJournal = "restoring";
constexpr const char* kJournalDraft = "restoring.draft";
constexpr const char* kJournalList = "/entries";

// "stores/2" is kept as "stores-2", and "../pki" as "pki".
std::string copy_in(const std::string& journal, const std::string& entry) {
  std::string name = entry.substr(entry.find_first_not_of("./"));
  std::ranges::replace(name, '/', '-');
  return journal + "/" + name;
}

// Calls `use` with each entry, and whether it existed.
Result<void> for_each_entry(const std::string& journal,
                            const std::function<Result<void>(const std::string&, bool)>& use) {
  const auto list = read_file(journal + kJournalList);
  if (!list) return failure(list.error());
  for (const auto line : split(*list, '\n')) {
    if (line.size() < 2) continue;
    if (auto used = use(std::string(line.substr(1)), line[0] == '+'); !used) return used;
  }
  return {};
}

Result<void> result_of_error(const std::string& path, const std::error_code& error) {
  return error ? failure(500, "InternalError", path + ": " + error.message()) : Result<void>();
}

}  // namespace

bool RestoreJournal::is_open() const {
  return path_exists(path(kOpenJournal));
}

Result<void> RestoreJournal::open(const std::vector<std::string>& entries) const {
  const std::string draft = path(kJournalDraft);
  std::error_code error;
  fs::remove_all(draft, error);
  if (!error) fs::create_directories(draft, error);
  if (!error) fs::permissions(draft, fs::perms::owner_all, error);
  std::string list;
  for (const auto& entry : entries) {
    const bool exists = path_exists(path(entry));
    list.append(exists ? "+" : "-").append(entry).append("\n");
    if (exists && !error) fs::copy(path(entry), copy_in(draft, entry), fs::copy_options::recursive, error);
  }
  auto done = result_of_error(draft, error);
  if (done) done = write_file(draft + kJournalList, list);
  if (done) done = sync_tree(draft);
  if (done) done = rename_durably(draft, path(kOpenJournal));
  if (!done) fs::remove_all(draft, error);
  return done;
}

Result<void> RestoreJournal::commit() const {
  const std::string last = path(kReplacedFolder), second = last + ".2", third = last + ".3";
  auto done = for_each_entry(path(kOpenJournal), [this](const auto& entry, bool) { return sync_tree(path(entry)); });
  if (done && path_exists(last) && path_exists(second)) {
    std::error_code ignored;  // the rename will fail
    fs::remove_all(third, ignored);
    done = rename_durably(second, third);
  }
  if (done && path_exists(last)) done = rename_durably(last, second);
  return done ? rename_durably(path(kOpenJournal), last) : done;
}

Result<void> RestoreJournal::undo() const {
  if (!is_open()) return {};
  const std::string journal = path(kOpenJournal);
  std::error_code error;
  auto done = for_each_entry(journal, [&](const std::string& entry, bool existed) -> Result<void> {
    if (existed && !path_exists(copy_in(journal, entry))) return {};  // it is back already
    fs::remove_all(path(entry), error);
    return existed && !error ? rename_durably(copy_in(journal, entry), path(entry)) : result_of_error(entry, error);
  });
  if (done) done = rename_durably(journal, path(kJournalDraft));
  if (done) fs::remove_all(path(kJournalDraft), error);
  return done;
}

}  // namespace kubeloop::simulator
