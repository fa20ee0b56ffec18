// `snapshot save`, `status` and `restore`. Only the store tool knows what is in a snapshot; a restored data folder has
// its bytes as they are, and etcd makes a store of them when it starts there.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/control-plane/etcdctl_call.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::etcdctl {
namespace {

struct SnapshotFile {
  std::string bytes;
  std::vector<std::uint64_t> status;  // hash, revision, keys, bytes
};

std::expected<SnapshotFile, std::string> read_snapshot_file(const Call& call, std::string_view verb) {
  if (!call.is_etcdutl) {
    call.shell.write(2, fmt::format("Deprecated: Use `etcdutl snapshot {0}` instead.\nkubeloop: etcd 3.6 has `snapshot "
                                    "{0}` only in etcdutl; its etcdctl refuses it.\n\n",
                                    verb));
  }
  const std::string& path = call.operands[0];
  const auto stream = call.shell.open(path);
  if (!stream) return std::unexpected(fmt::format("open {}: {}", path, to_lower(stream.error())));
  SnapshotFile file;
  file.bytes = call.shell.read_all(**stream);
  const auto status = call_store_tool(call.shell, "", {"status"}, file.bytes);
  if (!status) return std::unexpected(status.error());
  file.status = numbers_in(*status, 4);
  return file;
}

// Returns an error message, or "".
std::string write_private_file(Shell& shell, const std::string& path, std::string bytes) {
  const auto file = shell.create(path, File::Kind::kRegular);
  if (!file) return fmt::format("open {}: {}", path, to_lower(file.error()));
  if ((*file)->kind != File::Kind::kRegular) return fmt::format("open {}: not a regular file", path);
  (*file)->mode = 0600;
  const bool fits = (*file)->set_text(std::move(bytes), shell.process().wall());
  return fits ? "" : fmt::format("write {}: {}", path, to_lower(kNoSpace));
}

// Returns an error message, or "".
std::string make_private_folder(Shell& shell, const std::string& path) {
  if (shell.has_folder(path)) return "";
  const auto made = shell.make_folders(path);
  if (!made) return fmt::format("mkdir {}: {}", path, to_lower(made.error()));
  if (const auto folder = shell.find_file(path)) folder->mode = 0700;
  return "";
}

void log_snapshot_step(const Call& call, std::string_view message) {
  call.shell.write(
      2, fmt::format(R"({{"level":"info","ts":"{}","msg":"{}","path":{}}})"
                     "\n",
                     api::format_micro_time(call.shell.process().wall()), message, json_string(call.operands[0])));
}

bool is_in_initial_cluster(const std::string& name, const std::string& cluster) {
  return std::ranges::any_of(split(cluster, ','), [&](std::string_view one) { return one.starts_with(name + "="); });
}

}  // namespace

int save_snapshot(Call& call) {
  if (const Words all = call.endpoints(); all.size() > 1) {
    return call.fail(
        fmt::format("snapshot must be requested to one selected node, not multiple [{}]", fmt::join(all, " ")),
        kInterrupted);
  }
  const auto member = call.connect();
  if (!member) return member.error();
  auto bytes = call_store_tool(call.shell, member->store, {"save"});
  if (!bytes) return call.fail(bytes.error(), kInterrupted);
  const std::string& path = call.operands[0];
  if (const auto problem = write_private_file(call.shell, path, std::move(*bytes)); !problem.empty())
    return call.fail(fmt::format("could not open {} ({})", path, problem), kInterrupted);
  log_snapshot_step(call, "saved");
  call.shell.print(fmt::format("Snapshot saved at {}\n", path));
  return 0;
}

int show_snapshot(Call& call) {
  if (call.format() == "fields" || call.format() == "protobuf") return call.refuse_format();
  const auto file = read_snapshot_file(call, "status");
  if (!file) return call.fail(file.error());
  const auto& status = file->status;
  if (call.format() == "json") {
    call.shell.print(fmt::format("{{\"hash\":{},\"revision\":{},\"totalKey\":{},\"totalSize\":{}}}\n", status[0],
                                 status[1], status[2], status[3]));
    return 0;
  }
  const Words heading{"HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"};
  const Words row{fmt::format("{:x}", status[0]), std::to_string(status[1]), std::to_string(status[2]),
                  size_text(status[3])};
  call.print_rows({heading, row});
  return 0;
}

int restore_snapshot(Call& call) {
  Shell& shell = call.shell;
  const std::string name = call.value("name", "default");
  if (call.flags.contains("initial-cluster") && !is_in_initial_cluster(name, call.value("initial-cluster")))
    return call.fail(fmt::format("couldn't find local name \"{}\" in the initial cluster configuration", name));
  if (call.flags.contains("bump-revision") || call.is_on("mark-compacted"))
    return call.fail("kubeloop: --bump-revision and --mark-compacted are not simulated; restart the clients instead");
  if (call.value("initial-cluster").contains(','))
    return call.fail("kubeloop: an --initial-cluster of several members is not simulated");
  const std::string folder = call.value("data-dir").empty() ? name + ".etcd" : call.value("data-dir");
  if (shell.find_file(folder) && (!shell.has_folder(folder) || !shell.names_in(folder).empty()))
    return call.fail(fmt::format("data-dir \"{}\" not empty or could not be read", folder));
  auto file = read_snapshot_file(call, "restore");
  if (!file) return call.fail(file.error());
  log_snapshot_step(call, "restoring snapshot");
  const std::string wal = call.value("wal-dir").empty() ? folder + "/member/wal" : call.value("wal-dir");
  for (const auto& path : {folder, folder + "/member", folder + "/member/snap", wal}) {
    if (const auto problem = make_private_folder(shell, path); !problem.empty()) return call.fail(problem);
  }
  const auto problem = write_private_file(shell, folder + "/member/snap/db", std::move(file->bytes));
  if (!problem.empty()) return call.fail(problem);
  log_snapshot_step(call, "restored snapshot");
  return 0;
}

}  // namespace kubeloop::kubelet_sim::etcdctl
