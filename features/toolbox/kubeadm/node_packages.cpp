// Reads apt's sources and lists, and installs and removes packages with their programs. Also adds the programs of
// node_programs.hpp to a node.
#include "features/toolbox/kubeadm/node_packages.hpp"

#include <fmt/format.h>

#include "features/toolbox/catalogue/catalogue.hpp"
#include "features/toolbox/console/programs.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::string_view kRepositoryMark = "pkgs.k8s.io/core:/stable:/v1.";
constexpr const char* kSourcesFolder = "/etc/apt/sources.list.d";
constexpr std::size_t kMaxSources = 20;

constexpr std::pair<NodeProgram*, std::string_view> kSetupPrograms[] = {{run_kubeadm, "kubeadm"},
                                                                        {run_apt, "apt apt-get apt-cache"},
                                                                        {run_apt_mark, "apt-mark"},
                                                                        {run_dpkg, "dpkg dpkg-query"}};

Words programs_of(const std::string& package) {
  Words programs;
  if (const auto* known = find_known_package(package)) {
    for (const auto program : split(known->programs, ' ')) programs.emplace_back(program);
  }
  if (const auto* entry = stand_ins::find_package(package)) programs = entry->packages.at(package);
  std::erase(programs, "");
  return programs;
}

}  // namespace

void add_setup_programs(File& folder, Machine& machine) {
  folder.add("openssl", File::Kind::kProgram)->run = std::bind_front(run_openssl, std::ref(machine));
  if (machine.node.role == NodeProfile::Role::kPlain || machine.system->kernel.control_plane == nullptr) return;
  for (const auto& [run, names] : kSetupPrograms) {
    for (const auto name : split(names, ' '))
      folder.add(name, File::Kind::kProgram)->run = std::bind_front(run, std::ref(machine));
  }
  const auto installed = read_installed_packages(*machine.system->files);
  for (const auto& known : known_packages()) {
    if (installed.empty() || installed.contains(known.name)) continue;
    for (const auto& program : programs_of(std::string(known.name))) folder.entries().erase(program);
  }
}

bool is_setup_program(std::string_view name) {
  const auto has_it = [name](const auto& row) { return std::ranges::count(split(row.second, ' '), name) > 0; };
  return name == "openssl" || std::ranges::any_of(kSetupPrograms, has_it);
}

std::string repository_url(int minor_number) {
  return fmt::format("https://{}{}/deb", kRepositoryMark, minor_number);
}

bool is_older_version(const std::string& left, const std::string& right) {
  return Release::parse(left) < Release::parse(right);
}

NodePackages::NodePackages(Machine& machine, Shell& shell)
    : disk(*machine.system->files, shell.process().wall()),
      installed(read_installed_packages(*machine.system->files)),
      machine_(machine),
      shell_(shell) {}

std::set<int> NodePackages::sources() const {
  Words paths = {"/etc/apt/sources.list"};
  for (const auto& name : disk.names_in(kSourcesFolder)) {
    if (paths.size() < kMaxSources && (name.ends_with(".list") || name.ends_with(".sources")))
      paths.push_back(fmt::format("{}/{}", kSourcesFolder, name));
  }
  std::set<int> minors;
  for (const auto& path : paths) {
    const std::string text = read_node_config(*machine_.system->files, path).value_or("");
    shell_.scan(text.size());
    for (const auto line : split(text, '\n')) {
      const auto at = line.find(kRepositoryMark);
      if (at < line.find('#') && minors.size() < kMaxSources)
        minors.insert(static_cast<int>(whole_number(line.substr(at + kRepositoryMark.size(), 3))));
    }
  }
  return minors;
}

void NodePackages::keep_lists(const std::set<int>& minors) {
  for (const auto& name : disk.names_in(kPackageLists)) {
    if (name.starts_with("pkgs.k8s.io_")) disk.remove(fmt::format("{}/{}", kPackageLists, name));
  }
  for (const int minor_number : minors) disk.write(package_list_path(minor_number), "");
}

Words NodePackages::offered(const std::string& name) const {
  const auto* known = find_known_package(name);
  if (known == nullptr) return {};
  if (!known->version.empty()) return {std::string(known->version)};
  Words versions;
  for (const int minor_number : sources()) {
    const Words more = versions_in_repository(*known, minor_number);
    if (disk.has(package_list_path(minor_number))) versions.insert(versions.begin(), more.begin(), more.end());
  }
  return versions;
}

std::string NodePackages::version_of(const std::string& name) const {
  const auto found = installed.find(name);
  return found == installed.end() ? "" : found->second.version;
}

std::string NodePackages::candidate(const std::string& name) const {
  const Words versions = offered(name);
  return versions.empty() || is_older_version(versions[0], version_of(name)) ? version_of(name) : versions[0];
}

void NodePackages::install(const std::string& name, const std::string& version) {
  const std::string before = version_of(name);
  shell_.print(fmt::format("Unpacking {0} ({1}) {2}...\nSetting up {0} ({1}) ...\n", name, version,
                           before.empty() ? "" : "over (" + before + ") "));
  installed[name] = {version};
  save();
  const auto folder = disk.make_folder("/usr/bin");
  File fresh(File::Kind::kFolder, folder->disk(), disk.now);
  add_node_programs(fresh, machine_);
  const File::Entries& programs = fresh.add("/usr/bin", File::Kind::kFolder)->entries();
  for (const auto& program : programs_of(name)) {
    if (programs.contains(program)) folder->entries()[program] = programs.at(program);
  }
}

void NodePackages::remove(const std::string& name) {
  shell_.print(fmt::format("Removing {} ({}) ...\n", name, version_of(name)));
  installed.erase(name);
  save();
  for (const auto& program : programs_of(name)) disk.remove("/usr/bin/" + program);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
