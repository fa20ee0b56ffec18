// Makes the folder of `kubeloop envtest`.
#include "features/operators/envtest/assets.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "clusters/launcher/cluster_directory.hpp"
#include "controller-manager/framework/controller.hpp"
#include "kubelet-sim/runtime/release_mark.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kPartsFile = "kubeloop-with";
constexpr const char* kReportsFile = "kubeloop-reports";

// Skips the link that stands for a missing kubectl.
std::filesystem::path find_kubectl() {
  const char* folders = std::getenv("PATH");
  for (const auto folder : split(folders ? folders : "", ':')) {
    std::error_code error;
    const auto candidate = std::filesystem::absolute(std::filesystem::path(folder) / "kubectl", error);
    if (std::filesystem::exists(candidate.parent_path() / kPartsFile, error)) continue;
    if (std::filesystem::is_regular_file(candidate, error) && access(candidate.c_str(), X_OK) == 0) return candidate;
  }
  return {};
}

// Atomic, because a suite may be starting from this folder.
Result<void> place_link(const std::filesystem::path& link, const std::filesystem::path& target) {
  std::error_code error;
  if (std::filesystem::read_symlink(link, error) == target) return {};
  const std::filesystem::path draft = fmt::format("{}.{}", link.string(), getpid());
  std::filesystem::create_symlink(target, draft, error);
  if (!error) std::filesystem::rename(draft, link, error);
  if (error) return failure(500, "InternalError", link.string() + ": " + error.message());
  return {};
}

std::string default_assets_folder(const AssetsRequest& request) {
  constexpr std::size_t kHashDigits = 12;
  const std::string version = request.release == KubernetesRelease() ? "" : "\n" + request.release.text();
  // With the dot, it is no name of a cluster.
  return clusters_root() + "/.envtest/" +
         crypto::sha256_hex(request.program + "\n" + request.with + version + request.reports).substr(0, kHashDigits);
}

}  // namespace

Result<EnvtestParts> parse_envtest_parts(std::string_view words) {
  EnvtestParts parts;
  for (const auto word : split(words, ',')) {
    if (word == "scheduler") {
      parts.has_scheduler = true;
    } else if (word == "kubelets") {
      parts.has_kubelets = true;
    } else {
      const auto named = controller_manager::parse_controllers(word == "controllers" ? "*" : word);
      if (!named) {
        return failure(400, "BadRequest",
                       fmt::format("\"{}\" is not controllers, scheduler, kubelets or the name of a controller", word));
      }
      parts.controllers.insert(parts.controllers.end(), named->begin(), named->end());
    }
  }
  // Without these, a node would have no addresses for its pods, and keep the taint of a new one.
  if (parts.has_kubelets) parts.controllers.insert(parts.controllers.end(), {"nodeipam", "nodelifecycle"});
  return parts;
}

Result<std::string> make_envtest_assets(const AssetsRequest& request) {
  std::error_code error;
  const std::string wanted = request.folder.empty() ? default_assets_folder(request) : request.folder;
  const auto folder = std::filesystem::absolute(wanted, error).lexically_normal();
  std::filesystem::create_directories(folder, error);
  if (error) return failure(500, "InternalError", folder.string() + ": " + error.message() + "; --dir takes another");
  const auto kubectl = find_kubectl();
  const std::pair<const char*, std::filesystem::path> links[] = {
      {"etcd", request.program},
      {"kube-apiserver", request.program},
      {"kubectl", kubectl.empty() ? std::filesystem::path(request.program) : kubectl}};
  for (const auto& [name, target] : links) {
    const auto status = std::filesystem::symlink_status(folder / name, error);
    if (!std::filesystem::exists(status) || std::filesystem::is_symlink(status)) continue;
    return failure(409, "Conflict", (folder / name).string() + " exists, and is not a link; choose another --dir");
  }
  auto made = write_file(folder / kPartsFile, request.with, 0644, Durability::kNone);
  if (request.reports.empty()) {
    std::filesystem::remove(folder / kReportsFile, error);
  } else if (made) {
    made = write_file(folder / kReportsFile, request.reports, 0644, Durability::kNone);
  }
  if (made) made = kubelet_sim::set_release_of_data(folder, request.release);
  for (const auto& [name, target] : links) {
    if (made && target != folder / name) made = place_link(folder / name, target);
  }
  if (!made) return failure(made.error());
  return folder.string();
}

Result<EnvtestParts> parts_beside(const std::string& link) {
  return parse_envtest_parts(read_file(std::filesystem::path(link).parent_path() / kPartsFile).value_or(""));
}

KubernetesRelease release_beside(const std::string& link) {
  return kubelet_sim::release_of_data(std::filesystem::absolute(link).parent_path());
}

std::string reports_beside(const std::string& link) {
  return read_file(std::filesystem::path(link).parent_path() / kReportsFile).value_or("");
}

}  // namespace kubeloop::simulator
