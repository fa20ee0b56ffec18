// Notices that a tree has changed by a fingerprint of its names, sizes and times, and writes it whole.
#include "kubelet-sim/programs/control-plane/saved_disks.hpp"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "kubelet-sim/runtime/snapshot.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kSavedDiskFormat = 1;

std::uint64_t tree_fingerprint(File& file, int depth = 0) {
  constexpr std::uint64_t kPrime = 0x100000001b3;
  if (!is_kept(file, depth)) return 0;
  std::uint64_t sum = file.text().size();
  for (const std::int64_t part : {std::int64_t{file.mode}, file.user, file.group,
                                  static_cast<std::int64_t>(file.modified.time_since_epoch().count())}) {
    sum = (sum ^ static_cast<std::uint64_t>(part)) * kPrime;
  }
  for (const auto& [name, entry] : file.entries())
    sum = ((sum ^ std::hash<std::string>()(name)) * kPrime ^ tree_fingerprint(*entry, depth + 1)) * kPrime;
  return sum;
}

}  // namespace

Result<bool> SavedDisks::restore(const std::string& name, File& root) {
  const std::string path = folder_ + "/" + name;
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) return false;
  const auto bytes = read_file(path);
  if (!bytes) return failure(bytes.error());
  try {
    const auto saved = nlohmann::json::from_cbor(*bytes);
    if (auto known = api::check_format_mark(saved, path, kSavedDiskFormat); !known) return failure(known.error());
    restore_file(root, saved.at("root"));
  } catch (const nlohmann::json::exception&) {
    return failure(500, "InternalError", path + " is damaged; without it, those files are as new");
  }
  fingerprints_[name] = tree_fingerprint(root);
  return true;
}

Result<std::size_t> SavedDisks::save(const std::string& name, File& root) {
  const std::uint64_t fingerprint = tree_fingerprint(root);
  if (fingerprints_[name] == fingerprint) return 0;
  nlohmann::json saved = {{"format", kSavedDiskFormat}};
  saved["root"] = saved_file(root);
  std::string bytes;
  nlohmann::json::to_cbor(saved, bytes);
  std::error_code ignored;  // writing will fail
  std::filesystem::create_directories(folder_, ignored);
  if (auto written = write_file(folder_ + "/" + name, bytes, 0600, Durability::kNone); !written)
    return failure(written.error());
  fingerprints_[name] = fingerprint;
  return bytes.size();
}

void SavedDisks::keep_only(std::string_view prefix, const std::vector<std::string>& names) {
  std::erase_if(fingerprints_, [&](const auto& one) {
    if (!one.first.starts_with(prefix) || std::ranges::count(names, one.first) > 0) return false;
    std::error_code ignored;
    std::filesystem::remove(folder_ + "/" + one.first, ignored);
    return true;
  });
}

}  // namespace kubeloop::kubelet_sim
