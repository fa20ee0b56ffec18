// Writes the built-in files to the state folder, and removes those that other releases have left there.
#include "kubeloop/built_in_files.hpp"

#include <algorithm>
#include <filesystem>

#include "clusters/launcher/cluster_directory.hpp"
#include "kubeloop/command_features.hpp"

namespace kubeloop::cli {
namespace {

// With a dot, so that no cluster can have such a name.
constexpr std::string_view kBuiltInPrefix = "built-in.";
// Two releases that are used in turn keep each other's files.
constexpr auto kKeptBesideNewer = std::chrono::days(7);

std::filesystem::path built_in_root() {
  return std::filesystem::path(simulator::clusters_root()) / (std::string(kBuiltInPrefix) += built_in_digest());
}

}  // namespace

void remove_unused_folders(std::string_view prefix, const std::string& newest) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path state = simulator::clusters_root();
  if (const auto& labs = command_features().labs; labs && labs->is_any_under_way()) return;
  const auto now = fs::last_write_time(newest, error);
  if (error) return;
  for (const auto& entry : fs::directory_iterator(state, error)) {
    if (!entry.path().filename().string().starts_with(prefix)) continue;
    const auto written = entry.last_write_time(error);
    if (!error && written + kKeptBesideNewer < now) fs::remove_all(entry.path(), error);
  }
}

std::string built_in_folder(std::string_view tree) {
  return built_in_root() / tree;
}

Result<std::string> unpack_built_in(std::string_view tree) {
  std::error_code error;
  const std::filesystem::path root = built_in_root();
  const bool is_first_use = !std::filesystem::exists(root, error);
  for (const auto& file : built_in_files()) {
    if (!file.path.starts_with(tree)) continue;
    const std::filesystem::path path = root / file.path;
    if (simulator::read_file(path) == file.text) continue;
    std::filesystem::create_directories(path.parent_path(), error);
    if (error) {
      return failure(500, "InternalError",
                     root.string() + ": " + error.message() + "; set KUBELOOP_HOME to a writable directory");
    }
    // No fsync: what a crash has damaged is written again next time.
    auto written = simulator::write_file(path, std::string(file.text), 0644, simulator::Durability::kNone);
    if (!written) return failure(written.error());
  }
  if (is_first_use) remove_unused_folders(kBuiltInPrefix, root);
  return built_in_folder(tree);
}

}  // namespace kubeloop::cli
