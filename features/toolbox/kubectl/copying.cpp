// kubectl cp. The API server decides on an exec of tar, which the image must have, and a process of the container then
// reads or writes the files with that container's permissions.
#include <fmt/format.h>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/kubectl/record_sizes.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr std::size_t kMaxCopiedBytes = 32 << 20;  // all files are in memory at once

struct CopiedFile {
  std::string below;  // "" for the source itself, else "/NAME..."
  File::Kind kind = File::Kind::kRegular;
  int mode = 0;
  std::string text;
};
using CopiedFiles = std::vector<CopiedFile>;

CopiedFiles read_copied_files(Shell& shell, std::string path) {
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  if (!shell.find_file(path, false)) give_up(fmt::format("{}: no such file or directory", path));
  CopiedFiles files;
  std::size_t bytes = 0;
  const auto add = [&](const std::string& own, File& file, int /*depth*/) {
    CopiedFile copied{own == path ? "" : "/" + own.substr(path.size()), file.kind, file.mode};
    if (file.kind == File::Kind::kProgram) give_up(fmt::format("kubeloop: the content of {} is not simulated", own));
    if (file.kind == File::Kind::kLink) copied.text = file.text();
    if (file.kind == File::Kind::kRegular) copied.text = read_file(shell, shell.absolute(own));
    bytes += kBytesOfRecord + own.size() + copied.text.size();
    if (bytes > kMaxCopiedBytes) give_up(fmt::format("kubeloop: cp copies at most {} MiB", kMaxCopiedBytes >> 20));
    files.push_back(std::move(copied));
    return true;
  };
  if (!walk_files(shell, "kubectl", path, add)) give_up(fmt::format("{}: not all files can be read", path));
  return files;
}

// The real kubectl makes no links and keeps no modes on its own side.
void write_copied_files(Shell& shell, const std::string& destination, const CopiedFiles& files, bool is_in_pod) {
  for (const auto& file : files) {
    shell.take_step();
    const std::string path = shell.absolute(destination + file.below);
    const auto check = [&](const auto& result) {
      if (!result) give_up(fmt::format("open {}: {}", path, result.error()));
    };
    if (!is_in_pod) check(shell.make_folders(absolute_path(path, "..")));
    if (file.kind == File::Kind::kFolder) {
      check(shell.make_folders(path));
    } else if (file.kind == File::Kind::kLink && is_in_pod) {
      const auto link = shell.create(path, file.kind);
      check(link);
      (*link)->set_text(file.text, shell.process().wall());
    } else if (file.kind == File::Kind::kRegular) {
      if (!shell.write_file(path, file.text)) give_up("cannot write " + path);
      if (const auto written = shell.find_file(path); written && is_in_pod) written->mode = file.mode;
    } else {
      shell.fail(fmt::format("warning: skipping {}, which is no regular file", path));
    }
  }
}

// `place` is "[NAMESPACE/]POD:PATH". `work` may outlive the caller.
void as_tar_in_pod(Invocation& run, const std::string& place, const Words& command, std::function<void(Shell&)> work) {
  constexpr int kTarErrorCode = 2;
  const std::string name = place.substr(0, place.find(':'));
  const auto slash = name.find('/');
  Target pod = run.target_in_namespace(run.kinds_named("pods").at(0), name.substr(slash + 1));
  if (slash != name.npos) pod.namespace_ = name.substr(0, slash);
  pod.manifest = run.api.get(pod.path());
  const int code =
      run_in_container(run.shell, enter_for_command(run, pod, command), [work = std::move(work)](Process& process) {
        Shell inside(process, "tar");
        const auto refusal = refusal_of([&] { work(inside); });
        return refusal ? inside.fail("tar: " + refusal->message, kTarErrorCode) : 0;
      });
  if (code != 0) throw Refusal{fmt::format("command terminated with exit code {}", code)};
}

}  // namespace

void copy_files(Invocation& run, const Words& words) {
  require_node(run);
  if (run.machine->distant_pods) {
    give_up(
        "kubeloop: cp is not simulated on this machine; use `kubectl exec POD -- cat PATH > FILE`, or "
        "`kubectl exec -i POD -- tee PATH < FILE`");
  }
  if (words.size() != 2) give_up("source and destination are required");
  const std::string &source = words[0], &destination = words[1];
  if (source.contains(':') == destination.contains(':')) {
    give_up(source.contains(':') ? "one of src or dest must be a local file specification"
                                 : "one of src or dest must be a remote file specification");
  }
  const std::string& place = source.contains(':') ? source : destination;
  const std::string remote = place.substr(place.find(':') + 1);
  if (remote.empty() || source.empty() || destination.empty()) give_up("filepath can not be empty");
  const auto files = std::make_shared<CopiedFiles>();
  if (source.contains(':')) {
    as_tar_in_pod(run, place, {"tar", "cf", "-", remote},
                  [files, remote](Shell& inside) { *files = read_copied_files(inside, remote); });
    return write_copied_files(run.shell, destination, *files, false);
  }
  if (!run.shell.find_file(source, false)) give_up(source + " doesn't exist in local filesystem");
  *files = read_copied_files(run.shell, source);
  const std::string name(base_name(run.shell.absolute(source)));
  as_tar_in_pod(run, place, {"tar", "-xmf", "-"}, [files, remote, name](Shell& inside) {
    write_copied_files(inside, inside.has_folder(remote) ? path_below(remote, name) : remote, *files, true);
  });
}

}  // namespace kubeloop::kubelet_sim::kubectl
