// Saves and restores trees of simulated files. Only what differs from the original files of an image or a node is
// saved, so the tree into which it is restored must have those.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim {

// Declares that the tree is now as each new one of its kind is. That includes what `fill` adds later.
void mark_original(File& root);

// `sum` must be a constant or a hash: two small numbers could cancel each other.
inline std::uint64_t mixed_hash(std::uint64_t sum, std::uint64_t part) {
  sum = (sum ^ part) * 0x9e3779b97f4a7c15U;
  return (sum ^ sum >> 32U) + 1;
}

// A hash of what has changed since mark_original(); 0 if nothing has. Adds the number of files to `visited`.
std::uint64_t hash_of_changes(File& root, std::size_t& visited);

// Null for a tree that is made on demand. Strings in the result need not be UTF-8.
nlohmann::json saved_file(File& root);
// Changes the files in place, since processes may have them open. A copy of a program of nodes gets its function from
// `programs`. Throws if `saved` is damaged.
void restore_file(File& root, const nlohmann::json& saved, const File::Entries& programs = {});

}  // namespace kubeloop::kubelet_sim
