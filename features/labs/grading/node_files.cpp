// Lists a node's files as lines of "FACT PATH", and compares two such lists.
#include "features/labs/grading/node_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::string_view kRecordedFiles = "/var/lib/misc/kubeloop-files", kBetweenLists = "== now ==\n";
constexpr std::string_view kListFiles = R"({
  set -- /etc /opt /usr/local /usr/lib/systemd /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env
  find "$@" -type f -exec sha256sum {} +
  find "$@" /usr/bin ! -type d -exec stat -c '%a:%u:%g:%s %n' {} +
  echo "`kubelet --version` /usr/bin/kubelet's version"
  true
} 2> /dev/null)";

using FactsByPath = std::map<std::string, std::string, std::less<>>;

FactsByPath facts_of_files(std::string_view list) {
  FactsByPath files;
  for (const std::string_view line : split(list, '\n')) {
    const auto slash = line.find('/');
    if (slash != std::string_view::npos) files[std::string(line.substr(slash))] += line.substr(0, slash);
  }
  return files;
}

bool has_file_in(const FactsByPath& files, const std::string& folder) {
  const auto next = files.lower_bound(folder + "/");
  return next != files.end() && next->first.starts_with(folder + "/");
}

// Whether a program may load a new file of this name. No program knows a new directory, unless it is for drop-ins.
bool may_be_loaded(const std::string& path, const FactsByPath& before) {
  const std::string folder = path.substr(0, path.rfind('/')), above = folder.substr(0, folder.rfind('/'));
  if (folder == "/etc/kubernetes/manifests") return !path.starts_with(folder + "/.");
  if (folder.ends_with(".d")) return has_file_in(before, above);
  return path.ends_with(".conf") && has_file_in(before, folder) && folder != "/opt";
}

// "config.yaml.bak" beside "config.yaml", or the same content elsewhere.
bool is_backup_copy(const std::string& path, std::string_view facts, const FactsByPath& before) {
  constexpr std::size_t kDigestLength = 64;
  constexpr std::string_view kDigestOfNothing = "e3b0c44298fc1c14";
  for (const std::string_view end : {".bak", ".orig", ".old", ".backup", ".save", "~"}) {
    if (path.ends_with(end) && before.contains(path.substr(0, path.size() - end.size())))
      return !path.starts_with("/etc/kubernetes/manifests/");
  }
  if (facts.size() < kDigestLength || facts.starts_with(kDigestOfNothing) || may_be_loaded(path, before)) return false;
  const std::string_view digest = facts.substr(0, kDigestLength);
  return std::ranges::any_of(before, [digest](const auto& one) { return one.second.starts_with(digest); });
}

// It changes nothing by itself, unless it hides another.
bool is_new_program(const std::string& path, const FactsByPath& before) {
  return path.contains("/bin/") && !before.contains("/usr/bin" + path.substr(path.rfind('/')));
}

bool is_learners_note(const std::string& path, const FactsByPath& before) {
  return (path.ends_with(".txt") || path.ends_with(".log") || path.ends_with(".out")) && !may_be_loaded(path, before);
}

}  // namespace

std::string script_to_record_files() {
  return fmt::format("mkdir -p /var/lib/misc && {} > {}", kListFiles, kRecordedFiles);
}

std::string script_to_compare_files() {
  return fmt::format("cat {} && printf %s '{}' && {}", kRecordedFiles, kBetweenLists, kListFiles);
}

std::string node_files_problem(const NodeFilesCheck& check, const std::string& node, std::string_view output) {
  const auto middle = output.find(kBetweenLists);
  if (middle == std::string_view::npos) return fmt::format("on {}, {} was deleted", node, kRecordedFiles);
  const auto before = facts_of_files(output.substr(0, middle)), now = facts_of_files(output.substr(middle));
  const auto is_allowed = [&check](const std::string& path) {
    return std::ranges::any_of(check.allowed, [&path](const std::string& one) {
      return path == one + "'s version" || (path + "/").starts_with(one.ends_with('/') ? one : one + "/");
    });
  };
  for (const auto& [path, facts] : before) {
    const auto found = now.find(path);
    if (is_allowed(path) || (found != now.end() && found->second == facts)) continue;
    return fmt::format("on {}, {} was {}", node, path, found == now.end() ? "deleted" : "changed");
  }
  for (const auto& [path, facts] : now) {
    if (before.contains(path) || is_allowed(path) || is_new_program(path, before)) continue;
    if (is_backup_copy(path, facts, before) || is_learners_note(path, before)) continue;
    return fmt::format("on {}, {} was added", node, path);
  }
  return "";
}

}  // namespace kubeloop::lab
