// Finds where a cluster's record was written, and rewrites the paths in it.
#include "clusters/launcher/moved_state.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <ranges>

namespace kubeloop::simulator {
namespace {

// The directory of the cluster as the daemon was told it; "" if its command line does not say.
std::string directory_given_to(const Daemon& daemon) {
  for (const std::string& word : daemon.argv) {
    const bool is_credential = word.starts_with("--kubeconfig=") || word.starts_with("--kubelet-key-file=");
    const auto start = word.find('=') + 1;
    const auto end = word.rfind("/credentials/");
    if (is_credential && end != std::string::npos) return word.substr(start, end - start);
  }
  return "";
}

std::string recorded_directory(const ClusterRecord& record) {
  if (record.is_data_ours) return std::filesystem::path(record.data_dir).parent_path();
  for (const Daemon& daemon : record.daemons | std::views::values) {
    if (std::string given = directory_given_to(daemon); !given.empty()) return given;
  }
  return "";
}

bool is_elsewhere(const std::string& recorded, const ClusterDirectory& directory) {
  std::error_code missing;
  return !recorded.empty() && !std::filesystem::equivalent(recorded, directory.path(), missing);
}

struct DirectoryMove {
  std::string from;
  std::string to;

  // A user's file beside the cluster's directory counts only if it has come along.
  void apply_to_path(std::string& path) const {
    const std::string old_root = from.substr(0, from.rfind('/') + 1);
    if (path == from || path.starts_with(from + "/")) {
      path.replace(0, from.size(), to);
    } else if (!old_root.empty() && path.starts_with(old_root)) {
      const std::string moved = to.substr(0, to.rfind('/') + 1) + path.substr(old_root.size());
      if (path_exists(moved)) path = moved;
    }
  }

  void apply_to_flags(std::vector<std::string>& flags) const {
    for (std::string& flag : flags) {
      const auto equals = flag.find('=');
      if (equals == std::string::npos) continue;
      std::string value = flag.substr(equals + 1);
      apply_to_path(value);
      flag.replace(equals + 1, std::string::npos, value);
    }
  }
};

}  // namespace

void adapt_to_directory(ClusterRecord& record, const ClusterDirectory& directory) {
  const DirectoryMove move{recorded_directory(record), directory.path()};
  if (move.from == move.to || !is_elsewhere(move.from, directory)) return;
  const bool is_copy = path_exists(move.from + "/cluster.json");
  const std::string original_data = record.data_dir;
  record.name = directory.name();
  for (std::string* path :
       {&record.data_dir, &record.etcd.ca_file, &record.etcd.certificate_file, &record.etcd.key_file})
    move.apply_to_path(*path);
  for (auto& flags : record.flags | std::views::values) move.apply_to_flags(flags);
  if (!is_copy) return;  // its daemons may still run with the old paths; each gets new ones when it starts again
  if (record.data_dir == original_data) record.data_dir = directory.file("data");  // where the user may copy it
  for (Daemon& daemon : record.daemons | std::views::values) {
    daemon.process = {};
    move.apply_to_flags(daemon.argv);
  }
  record.kubeconfig_files.clear();
}

Result<void> check_data_is_reachable(const ClusterRecord& record, const ClusterDirectory& directory) {
  for (const Daemon& daemon : record.daemons | std::views::values) {
    const std::string given = directory_given_to(daemon);
    if (!given.starts_with('/') || !is_alive(daemon.process) || !is_elsewhere(given, directory)) continue;
    return failure(409, "Conflict",
                   fmt::format("cluster \"{0}\" was moved from {1} while it ran; move it back, and run `kubeloop stop "
                               "--name {0}` before you move it",
                               record.name, given));
  }
  const bool has_run = !path_exists(directory.file(kUnfinishedMark));
  if (record.is_data_ours || !has_run || path_exists(record.data_dir)) return {};
  if (record.data_dir == directory.file("data")) {
    return failure(409, "Conflict",
                   fmt::format("cluster \"{}\" is a copy without the --data-dir of its original; stop the original, "
                               "and copy that directory to {}",
                               record.name, record.data_dir));
  }
  return failure(409, "Conflict",
                 fmt::format("the data of cluster \"{0}\" is missing: {1} does not exist. If you have moved it, run "
                             "`kubeloop down --name {0}`, and then `kubeloop up --name {0} --data-dir NEW-PATH`",
                             record.name, record.data_dir));
}

std::string in_present_state_directory(const std::string& path) {
  for (const char* prefix : {"/built-in.", "/archive."}) {
    const auto at = path.rfind(prefix);
    if (at == std::string::npos) continue;
    const std::string present = clusters_root() + path.substr(at);
    if (path_exists(present)) return std::filesystem::absolute(present);
  }
  return path;
}

}  // namespace kubeloop::simulator
