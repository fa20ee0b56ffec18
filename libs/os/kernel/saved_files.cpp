// A saved file has its attributes, its text and its entries. An entry is null if all of it is original, or is made on
// demand. A directory is marked "original" if only something further down has changed.
#include "libs/os/kernel/saved_files.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxSavedDepth = kMaxPathBytes / 2;  // no path leads deeper

// Where a file is. An original file that has been moved counts as changed.
struct TreePlace {
  std::uint64_t path = 0;  // a hash
  std::size_t depth = 0;

  TreePlace below(std::string_view name) const {
    return {mixed_hash(path, std::hash<std::string_view>()(name)), depth + 1};
  }
};

bool is_saved_at(const File& file, TreePlace place) {
  return !file.fill && !file.refresh && !file.load && place.depth <= kMaxSavedDepth;
}

// Of its attributes, its text and the names of its entries.
std::uint64_t own_hash(File& file) {
  std::uint64_t sum = mixed_hash(mixed_hash(0, file.version()), file.size());
  for (const std::int64_t part : {std::int64_t{file.mode}, static_cast<std::int64_t>(file.kind), file.user, file.group,
                                  std::int64_t{file.modified.time_since_epoch().count()}}) {
    sum = mixed_hash(sum, static_cast<std::uint64_t>(part));
  }
  for (const auto& [name, entry] : file.entries()) sum = mixed_hash(sum, std::hash<std::string>()(name));
  return sum;
}

void mark_original_at(File& file, TreePlace place) {
  file.original = 1;
  if (file.fill) {
    file.fill = [place, fill = std::move(file.fill)](File& folder) {
      fill(folder);
      mark_original_at(folder, place);
    };
  }
  if (!is_saved_at(file, place)) return;
  file.original = own_hash(file) ^ place.path;
  for (const auto& [name, entry] : file.entries()) mark_original_at(*entry, place.below(name));
}

std::uint64_t changes_at(File& file, TreePlace place, std::size_t& visited) {
  ++visited;
  if (!is_saved_at(file, place)) return 0;
  std::uint64_t sum = own_hash(file) ^ place.path ^ file.original;
  for (const auto& [name, entry] : file.entries()) {
    if (const auto changes = changes_at(*entry, place.below(name), visited)) sum = mixed_hash(sum, changes);
  }
  return sum;
}

class TreeSaver {
 public:
  nlohmann::json save(File& file, TreePlace place, bool may_have_links) {
    if (!is_saved_at(file, place)) return nullptr;
    const bool is_original = (own_hash(file) ^ place.path) == file.original;
    nlohmann::json saved = {{"entries", nlohmann::json::object()}};
    auto& entries = saved["entries"];
    for (const auto& [name, entry] : file.entries()) {
      auto below = save(*entry, place.below(name), entry.use_count() > 1 && !entry->is_folder());
      if (!below.is_null() || !is_original) entries[name] = std::move(below);
    }
    if (is_original) {
      saved["original"] = true;
      return entries.empty() && place.depth > 0 ? nlohmann::json() : std::move(saved);
    }
    if (may_have_links) {
      const auto [inode, is_first] = inodes_.try_emplace(&file, inodes_.size());
      saved["inode"] = inode->second;
      if (!is_first) return saved;
    }
    saved["kind"] = file.kind;
    saved["mode"] = file.mode;
    saved["user"] = file.user;
    saved["group"] = file.group;
    saved["modified"] = file.modified.time_since_epoch().count();
    saved["text"] = file.text();
    if (file.size() > file.text().size()) saved["padding"] = file.size() - file.text().size();
    if (file.run) saved["runs"] = true;
    return saved;
  }

 private:
  std::map<const File*, std::size_t> inodes_;
};

class TreeRestorer {
 public:
  explicit TreeRestorer(const File::Entries& programs) : programs_(programs) {}

  void restore(File& file, const nlohmann::json& saved) {
    const bool is_original = saved.contains("original");
    const auto& entries = saved.at("entries");
    std::erase_if(file.entries(), [&](const auto& entry) {
      const auto found = entries.find(entry.first);
      const bool is_listed = found != entries.end();
      if (!is_listed && (!is_original || entry.second->original == 0)) return true;
      if (!is_listed || found->is_null()) remove_added(*entry.second);
      return false;
    });
    if (!is_original) restore_own(file, saved);
    for (const auto& [name, below] : entries.items()) {
      if (below.is_null()) continue;
      FilePointer& entry = file.entries()[name];
      if (!entry) entry = std::make_shared<File>(File::Kind::kFolder, file.disk(), WallTime::min());
      if (below.contains("inode")) {
        const auto [inode, is_first] = inodes_.try_emplace(below["inode"].get<std::size_t>(), entry);
        entry = inode->second;
        if (!is_first) continue;
      }
      restore(*entry, below);
    }
  }

 private:
  // A command that has run again may have created files that were deleted later.
  static void remove_added(File& file) {
    if (!is_saved_at(file, TreePlace()) || file.original == 0) return;
    std::erase_if(file.entries(), [](const auto& entry) { return entry.second->original == 0; });
    for (const auto& [name, entry] : file.entries()) remove_added(*entry);
  }

  void restore_own(File& file, const nlohmann::json& saved) const {
    file.kind = saved.at("kind");
    file.mode = saved.at("mode");
    file.user = saved.at("user");
    file.group = saved.at("group");
    const auto& text = saved.at("text").get_ref<const std::string&>();
    const WallTime modified(Duration(saved.at("modified").get<std::int64_t>()));
    const std::size_t padding = saved.value("padding", std::size_t{0});
    if (file.modified != modified || file.text() != text || file.size() != text.size() + padding) {
      file.restore_text(text, modified);
      if (padding > 0 && file.disk()) file.pad(padding);
    }
    if (const auto program = programs_.find(text); saved.contains("runs") && program != programs_.end())
      file.run = program->second->run;
  }

  const File::Entries& programs_;
  std::map<std::size_t, FilePointer> inodes_;
};

}  // namespace

void mark_original(File& root) {
  mark_original_at(root, TreePlace());
}

std::uint64_t hash_of_changes(File& root, std::size_t& visited) {
  return changes_at(root, TreePlace(), visited);
}

nlohmann::json saved_file(File& root) {
  return TreeSaver().save(root, TreePlace(), false);
}

void restore_file(File& root, const nlohmann::json& saved, const File::Entries& programs) {
  if (!saved.is_null()) TreeRestorer(programs).restore(root, saved);
}

}  // namespace kubeloop::kubelet_sim
