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

}  // namespace kubeloop
