// The programs dpkg and dpkg-query. A simulated .deb file is text: the lines "Package:" and "Version:", and then any
// files, each after a line "==> PATH".
#include <fmt/format.h>

#include "features/toolbox/kubeadm/node_packages.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::size_t kMaxInstalledPackages = 500, kMaxPackageFieldBytes = 100;

void install_archive(Shell& shell, NodePackages& packages, const std::string& path) {
  if (!shell.find_file(path)) give_up(fmt::format("cannot access archive '{}': No such file or directory", path));
  const std::string text = shell.text_of_file(path);
  if (text.size() > kMaxNodeConfigBytes) give_up("kubeloop: a package may have at most 256 KiB");
  std::string name, version;
  std::vector<std::pair<std::string, std::string>> files;
  for (const auto line : split(text, '\n')) {
    if (line.starts_with("==> /")) {
      files.emplace_back(absolute_path("/", line.substr(4)), "");
    } else if (!files.empty()) {
      files.back().second.append(line).append("\n");
    } else if (line.starts_with("Package: ") || line.starts_with("Version: ")) {
      (line[0] == 'P' ? name : version) = line.substr(line.find(' ') + 1, kMaxPackageFieldBytes);
    }
  }
  if (name.empty() || version.empty()) give_up(fmt::format("'{}' is not a Debian format archive", path));
  if (packages.installed.size() >= kMaxInstalledPackages) give_up("kubeloop: a node may have at most 500 packages");
  for (const auto& [file, content] : files) packages.disk.write(file, content, content.starts_with("#!") ? 0755 : 0644);
  packages.install(name, version);
}

// All without patterns.
InstalledPackages matching_packages(Shell& shell, const NodePackages& packages, const Words& patterns) {
  if (patterns.empty()) return packages.installed;
  InstalledPackages found;
  for (const auto& pattern : patterns) {
    bool is_matched = false;
    for (const auto& entry : packages.installed) {
      if (!matches_pattern(pattern, entry.first, &shell.process())) continue;
      found.insert(entry);
      is_matched = true;
    }
    if (!is_matched) give_up("no packages found matching " + pattern);
  }
  return found;
}

std::string package_table(const InstalledPackages& packages) {
  std::vector<Words> rows = {{"||/", "Name", "Version", "Architecture", "Description"}};
  for (const auto& [name, package] : packages) {
    const auto* known = find_known_package(name);
    rows.push_back({package.is_held ? "hi" : "ii", name, package.version, "amd64",
                    known ? std::string(known->description) : name});
  }
  return aligned_rows(rows);
}

std::string in_query_format(const std::string& format, const std::string& name, const InstalledPackage& package) {
  const std::string wish = package.is_held ? "hold" : "install";
  const std::pair<const char*, std::string> fields[] = {{"${Package}", name},
                                                        {"${binary:Package}", name},
                                                        {"${Version}", package.version},
                                                        {"${Architecture}", "amd64"},
                                                        {"${Status}", wish + " ok installed"}};
  std::string text = with_escapes(format, true).text;
  for (const auto& [field, value] : fields) text = replace_all(text, field, value);
  return text;
}

void run_dpkg_action(Shell& shell, NodePackages& packages, const CommandLine& options) {
  const Words& names = options.operands;
  if (options.has("print-architecture")) return shell.print("amd64\n");
  if (options.has("i") && !names.empty()) {
    for (const auto& path : names) install_archive(shell, packages, path);
    return;
  }
  if (options.has("l")) return shell.print(package_table(matching_packages(shell, packages, names)));
  const bool removes = (options.has("r") || options.has("P")) && !names.empty();
  if (!removes && !options.has("s") && !options.has("W") && !options.has("get-selections"))
    give_up("kubeloop: simulated are -i, -l, -r, -P, -s, -W, --get-selections and --print-architecture");
  for (const auto& name : names) {
    if (options.has("s") && !packages.installed.contains(name))
      give_up(fmt::format("package '{}' is not installed and no information is available", name));
  }
  for (const auto& [name, package] : matching_packages(shell, packages, names)) {
    if (removes) {
      packages.remove(name);
    } else if (options.has("s")) {
      shell.print(package_status_text(name, package) + "\n");
    } else if (options.has("W")) {
      const std::string format = options.value("f", "${Package}\\t${Version}\\n");
      shell.print(in_query_format(format.substr(format.starts_with('=') ? 1 : 0), name, package));
    } else {
      shell.print(fmt::format("{:40}{}\n", name, package.is_held ? "hold" : "install"));
    }
  }
}

}  // namespace

int run_dpkg(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const auto refusal = kubectl::refusal_of([&] {
    NodePackages packages(machine, shell);
    run_dpkg_action(shell, packages, options);
  });
  return refusal ? shell.fail(fmt::format("{}: error: {}", base_name(line[0]), refusal->message)) : 0;
}

}  // namespace kubeloop::kubelet_sim::kubeadm
