// What a command finds on the disk of its container: what it has written itself, what the container's own command has
// written, what comes with volumes, and what every system has.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "kubelet-sim/shell/shell.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kTokens = "/var/run/secrets";  // admission adds this volume

constexpr std::string_view kSystemFolders =
    "bin dev etc home lib lib64 media mnt opt proc root run sbin srv sys tmp usr var";

bool is_within(std::string_view path, std::string_view folder) {
  while (folder.size() > 1 && folder.ends_with('/')) folder.remove_suffix(1);
  return folder == "/" || path == folder || (path.starts_with(folder) && path[folder.size()] == '/');
}

const api::VolumeMount* mount_of(const api::Container& container, std::string_view path) {
  for (const auto& mount : container.volumeMounts) {
    if (!mount.mountPath.starts_with(kTokens) && is_within(path, mount.mountPath)) return &mount;
  }
  return nullptr;
}

// Whether the volume is empty when the container starts: an emptyDir that no other container of the pod uses.
bool is_new_volume(const api::Pod* pod, const api::Container& container, const std::string& name) {
  if (!pod) return false;
  auto volume = std::ranges::find(pod->spec.volumes, name, &api::Volume::name);
  if (volume == pod->spec.volumes.end() || volume->configMap || volume->secret || volume->persistentVolumeClaim ||
      volume->projected) {
    return false;
  }
  auto uses = [&](const api::Container& one) {
    return one.name != container.name &&
           std::ranges::find(one.volumeMounts, name, &api::VolumeMount::name) != one.volumeMounts.end();
  };
  return !std::ranges::any_of(pod->spec.containers, uses) && !std::ranges::any_of(pod->spec.initContainers, uses);
}

std::string release_text(const KnownImage& image) {
  if (image.programs.contains("apk")) return "NAME=\"Alpine Linux\"\nID=alpine\nPRETTY_NAME=\"Alpine Linux v3.22\"\n";
  if (image.programs.contains("microdnf")) return "NAME=\"Fedora Linux\"\nID=fedora\n";
  if (image.name == "ubuntu") return "PRETTY_NAME=\"Ubuntu 24.04.3 LTS\"\nNAME=\"Ubuntu\"\nID=ubuntu\nID_LIKE=debian\n";
  return "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nNAME=\"Debian GNU/Linux\"\nVERSION_ID=\"12\"\nID=debian\n";
}

// The text of files that are the same in all containers. Nothing for others.
std::optional<std::string> usual_text(const Surroundings& around, std::string_view path, const std::string& host) {
  std::string space = around.pod ? around.pod->metadata.namespace_ : "default";
  if (path == "/var/run/secrets/kubernetes.io/serviceaccount/namespace" && around.pod) return space;
  if (path == "/etc/hostname") return host + "\n";
  if (path == "/etc/hosts") {
    std::string address = around.pod && !around.pod->status.podIP.empty() ? around.pod->status.podIP : "10.244.0.2";
    return fmt::format(
        "# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
        "fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n{}\t{}\n",
        address, host);
  }
  if (path == "/etc/resolv.conf") {
    return fmt::format(
        "search {}.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n", space);
  }
  if (path == "/etc/passwd") return "root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n";
  if (path == "/etc/os-release" && around.image && around.image->name != "busybox") return release_text(*around.image);
  return std::nullopt;
}

}  // namespace

std::string Shell::absolute(std::string_view path) const {
  if (path == "/" || path.empty()) return "/";
  std::vector<std::string_view> parts;
  std::string whole = path.starts_with('/') ? std::string(path) : scope_.folder + "/" + std::string(path);
  for (auto part : split(whole, '/')) {
    if (part == ".." && !parts.empty()) parts.pop_back();
    if (!part.empty() && part != "." && part != "..") parts.push_back(part);
  }
  std::string result;
  constexpr std::size_t kMaxLength = 1000;
  for (auto part : parts) {
    if (result.size() + part.size() < kMaxLength) result.append("/").append(part);
  }
  return result.empty() ? "/" : result;
}

// What the container's own command or `kubectl exec` has done with it until now, or null.
const FileChange* Shell::change_by_main(const std::string& path) const {
  return around_.main ? around_.main->file_at(path, around_.main_time + now_) : nullptr;
}

bool Shell::has_added_file(std::string_view given) const {
  using State = VirtualFiles::State;
  std::string path = absolute(given);
  if (State state = files_.state(path, now_); state != State::kUntouched) return state != State::kRemoved;
  if (const auto* change = change_by_main(path)) return change->exists;
  // It comes later, so it is not there yet.
  if (around_.main && std::ranges::find(around_.main->files, path, &FileChange::path) != around_.main->files.end()) {
    return false;
  }
  if (around_.mounted && around_.mounted->contains(path)) return true;
  if (path.starts_with(kTokens)) return true;
  const auto& container = *around_.container;
  if (const auto* mount = mount_of(container, path)) return !is_new_volume(around_.pod, container, mount->name);
  // Nobody knows in which folder the image starts: it may be that of a volume.
  if (!given.starts_with('/') && scope_.folder == "/" && !container.volumeMounts.empty()) return true;
  if (around_.image ? !around_.image->has_every_program : container.image.empty()) return false;
  // Anything may be in an unknown image, but not in a folder that the script has made.
  std::string folder = path.substr(0, path.rfind('/'));
  return folder.empty() || files_.state(folder, now_) != State::kFolder;
}

bool Shell::has_file(std::string_view given) const {
  if (given.empty()) return false;
  std::string path = absolute(given);
  if (has_added_file(given) || has_folder(given)) return true;
  if (files_.state(path, now_) != VirtualFiles::State::kUntouched || change_by_main(path)) return false;
  if (usual_text(around_, path, "").has_value()) return true;
  if (!around_.image) return path.starts_with("/bin/") || path.starts_with("/dev/");
  if (around_.main && std::ranges::find(around_.main->files, path, &FileChange::path) != around_.main->files.end()) {
    return false;
  }
  static constexpr std::array<std::string_view, 9> kFilled = {"/etc/",  "/usr/", "/bin/", "/sbin/",   "/lib",
                                                              "/proc/", "/sys/", "/dev/", "/var/lib/"};
  return around_.image->has_program(path) ||
         std::ranges::any_of(kFilled, [&](auto folder) { return (path + "/").starts_with(folder); });
}

bool Shell::has_folder(std::string_view given) const {
  using State = VirtualFiles::State;
  if (given.empty()) return false;
  std::string path = absolute(given);
  if (path == "/" || path == scope_.folder || path == around_.folder) return true;
  if (State state = files_.state(path, now_); state != State::kUntouched) return state == State::kFolder;
  if (const auto* change = change_by_main(path)) return change->exists && change->is_folder;
  for (const auto& name : files_.names_in(path)) {
    if (files_.state((path == "/" ? "" : path) + "/" + name, now_) != State::kRemoved) return true;
  }
  if (std::ranges::any_of(around_.container->volumeMounts,
                          [&](const auto& one) { return is_within(one.mountPath, path); }))
    return true;
  if (path.rfind('/') == 0) {
    auto all = split(kSystemFolders, ' ');
    return std::ranges::find(all, path.substr(1)) != all.end();
  }
  static constexpr std::array<std::string_view, 8> kFolders = {"/var/log", "/var/run", "/var/lib",   "/var/tmp",
                                                               "/usr/bin", "/usr/lib", "/usr/share", "/usr/local"};
  return std::ranges::find(kFolders, path) != kFolders.end();
}

std::string Shell::text_of_file(std::string_view given) const {
  std::string path = absolute(given), text;
  const auto* change = change_by_main(path);
  if (files_.state(path, now_) != VirtualFiles::State::kUntouched) {
    text = files_.text(path, now_);
  } else if (change) {
    text = change->text;
  } else if (path.starts_with("/dev/")) {
    text = endless_text(path);
  } else if (around_.mounted && around_.mounted->contains(path)) {
    text = around_.mounted->at(path);
  } else {
    text = usual_text(around_, path, variable("HOSTNAME")).value_or("");
  }
  read_ += text.size();
  return text;
}

Words Shell::names_in(std::string_view given) const {
  std::string folder = absolute(given), prefix = folder == "/" ? folder : folder + "/";
  Words names = files_.names_in(folder);
  std::erase_if(names, [&](const std::string& name) {
    return files_.state(prefix + name, now_) == VirtualFiles::State::kRemoved;
  });
  auto add = [&](std::string_view path) {
    if (path.size() <= prefix.size() || !path.starts_with(prefix)) return;
    std::string name(path.substr(prefix.size(), path.find('/', prefix.size()) - prefix.size()));
    if (files_.state(prefix + name, now_) == VirtualFiles::State::kUntouched) names.push_back(std::move(name));
  };
  if (around_.main) {
    for (const auto* changes : {&around_.main->files, &around_.main->files_by_others}) {
      for (const auto& change : *changes) {
        const auto* now = change_by_main(change.path);
        if (now && now->exists) add(change.path);
      }
    }
  }
  if (around_.mounted) {
    for (const auto& [path, text] : *around_.mounted) add(path);
  }
  for (const auto& mount : around_.container->volumeMounts) add(mount.mountPath);
  if (folder == "/" && around_.image) {
    for (auto name : split(kSystemFolders, ' ')) add("/" + std::string(name));
  }
  if (folder == "/etc") {
    for (auto path : {"/etc/hostname", "/etc/hosts", "/etc/passwd", "/etc/resolv.conf"}) add(path);
  }
  std::ranges::sort(names);
  names.erase(std::ranges::unique(names).begin(), names.end());
  return names;
}

bool Shell::is_text_known(std::string_view given) const {
  std::string path = absolute(given);
  return files_.state(path, now_) != VirtualFiles::State::kUntouched || change_by_main(path) ||
         (around_.mounted && around_.mounted->contains(path)) || usual_text(around_, path, "").has_value();
}

bool Shell::is_executable(std::string_view path) const {
  return executables_.contains(absolute(path)) || !is_text_known(path);
}

void Shell::set_executable(std::string_view path, bool is_executable) {
  if (is_executable) {
    executables_.insert(absolute(path));
  } else {
    executables_.erase(absolute(path));
  }
}

std::string Shell::reason_against_writing(std::string_view given) const {
  std::string path = absolute(given), folder = path.substr(0, path.rfind('/'));
  if (has_folder(path)) return "Is a directory";
  if (!folder.empty() && !has_folder(folder) && !has_file(folder)) return "No such file or directory";
  if (!folder.empty() && files_.state(folder, now_) == VirtualFiles::State::kFile) return "Not a directory";
  const auto& security = around_.container->securityContext;
  bool is_fixed = security && security->readOnlyRootFilesystem.value_or(false) && path != "/dev/termination-log";
  return is_fixed && !mount_of(*around_.container, path) ? "Read-only file system" : "";
}

void Shell::write_file(std::string_view path, std::string text) {
  use_memory(text.size());
  if (is_live()) files_.write(absolute(path), now_, std::move(text), job_);
}

void Shell::append_file(std::string_view given, std::string_view text) {
  std::string path = absolute(given);
  if (files_.state(path, now_) != VirtualFiles::State::kFile) write_file(path, text_of_file(path));
  if (is_live() && !text.empty()) files_.append(path, now_, text, job_);
}

void Shell::remove_file(std::string_view given) {
  std::string path = absolute(given), prefix = path == "/" ? path : path + "/";
  if (!is_live()) return;
  for (const auto& name : files_.names_in(path)) {
    if (files_.state(prefix + name, now_) != VirtualFiles::State::kRemoved) remove_file(prefix + name);
  }
  files_.remove(path, now_, job_);
  executables_.erase(path);
}

void Shell::make_folder(std::string_view path) {
  if (is_live()) files_.make_folder(absolute(path), now_, job_);
}

}  // namespace kubeloop::kubelet_sim
