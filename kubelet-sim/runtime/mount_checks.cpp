// Compares the mounts of a container with what the tables know about the files and programs of its image.
#include "kubelet-sim/runtime/mount_checks.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/runtime/inputs.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/contents.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string_view programs_folder(const KnownImage& image) {
  return image.programs.contains("busybox") ? "/bin" : "/usr/bin";
}

bool has_system(const KnownImage* image) {
  return image && image->programs.contains("sh") && image->programs.contains("ls");
}

// Nothing if it is not known whether the image has that path.
std::optional<File::Kind> kind_in_image(const KnownImage* image, const std::string& path) {
  if (!image || image->has_every_program) return std::nullopt;
  if (!image->entrypoint.empty() && image->entrypoint[0] == path) return File::Kind::kRegular;
  if (!has_system(image)) return std::nullopt;
  if (std::ranges::count(split(kUsualFolders, ' '), path.substr(1)) > 0 || path == "/tmp") return File::Kind::kFolder;
  if (path == "/bin/sh") return File::Kind::kRegular;
  for (const auto& file : files_of(image)) {
    if (file.path == path && !file.text.starts_with("->")) return File::Kind::kRegular;
    if (file.path != path && is_within(file.path, path)) return File::Kind::kFolder;
  }
  return std::nullopt;
}

// A directory is also made in place of what a real node, or a program that is not simulated, would have had there.
bool is_kind_certain(const api::Volume& volume, const api::VolumeMount& mount, const File& source) {
  if (!source.is_folder() || is_projected(volume)) return true;
  if (!mount.subPath.empty() || !mount.subPathExpr.empty()) return false;
  return !volume.hostPath || volume.hostPath->type.starts_with("Directory");
}

bool is_in_other_volume(const FileSystem& files, const std::string& path) {
  return files.is_in_volume(absolute_path(path, ".."));
}

// The path that the program would have in the image, as far as that is known.
std::string usual_program_path(const KnownImage& image, const std::string& program) {
  const std::string_view name = base_name(program);
  const bool is_tool = has_system(&image) && image.programs.contains(name) && !image.servers.contains(name);
  const bool is_in_bin = program == name || program == "/bin/" + std::string(name);
  if (is_tool && is_in_bin) return fmt::format("{}/{}", programs_folder(image), name);
  return program.starts_with('/') ? program : "";
}

}  // namespace

std::string mount_error(const api::Pod& pod, const api::Container& spec, const Container& inside) {
  for (const auto& mount : spec.volumeMounts) {
    const std::string path = absolute_path("/", mount.mountPath);
    const auto made = inside.files->mounts().find(path);
    if (path == "/" || made == inside.files->mounts().end() || !made->second.root) continue;
    const File& source = *made->second.root;
    const auto volume = std::ranges::find(pod.spec.volumes, mount.name, &api::Volume::name);
    if (volume == pod.spec.volumes.end() || !is_kind_certain(*volume, mount, source)) continue;
    const auto target = is_in_other_volume(*inside.files, path) ? std::nullopt : kind_in_image(inside.image, path);
    if (!target || (*target == File::Kind::kFolder) == source.is_folder()) continue;
    return fmt::format(
        "error mounting \"/var/lib/kubelet/pods/{0}/{1}/{2}\" to rootfs at \"{3}\": mount dst={3}, "
        "flags=MS_BIND|MS_REC: not a directory: Are you trying to mount a directory onto a file (or vice-versa)? Check "
        "if the specified host path exists and is the expected type",
        pod.metadata.uid, mount.subPath.empty() ? "volumes" : "volume-subpaths", mount.name, path);
  }
  return "";
}

std::string hidden_program_error(const Container& inside, const std::string& program) {
  if (!inside.image || inside.image->has_every_program) return "";
  FileSystem& files = *inside.files;
  std::string path = usual_program_path(*inside.image, program);
  // Where the programs are in /usr/bin, /bin is a link to it.
  if (path.starts_with("/usr/bin/") && files.mounts().contains("/bin")) path.erase(0, std::string_view("/usr").size());
  if (path.empty() || !files.is_in_volume(path) || files.find(path)) return "";
  if (!inside.image->has_program(program)) return "";  // an init container that is not simulated may have brought it
  return program.contains('/') ? fmt::format("exec: \"{0}\": stat {0}: no such file or directory", program)
                               : fmt::format("exec: \"{}\": executable file not found in $PATH", program);
}

}  // namespace kubeloop::kubelet_sim
