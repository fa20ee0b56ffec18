// Reads a file of our own, and replaces one so that it is never seen half written.
#pragma once
#include <cstdint>
#include <string>

#include "libs/base/result.hpp"

namespace kubeloop {

enum class Durability : std::uint8_t { kSynced, kNone };

// Replaces the file atomically, and touches no other. A link is followed. A file that exists keeps its mode and its
// owner; a new one gets `mode`, less the umask.
Result<void> write_file(const std::string& path, const std::string& text, int mode = 0600,
                        Durability durability = Durability::kSynced);
Result<std::string> read_file(const std::string& path);

// Makes a file durable, or the entries of a directory: a rename survives a power loss only after this.
Result<void> sync_path(const std::string& path);
// The same for everything below `path`, and for its own entry. It need not exist.
Result<void> sync_tree(const std::string& path);
// Renames, and syncs the directory of `to`.
Result<void> rename_durably(const std::string& from, const std::string& to);
bool path_exists(const std::string& path);
// How the name begins of a file that an interrupted write_file() leaves behind.
inline constexpr const char* kDraftPrefix = ".kubeloop-";

}  // namespace kubeloop
