// apparmor_parser, aa-enforce, aa-complain and aa-status. The loaded profiles are files below /sys/kernel/security,
// where containers find them (libs/os/kernel/confinement.hpp).
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/console/tools.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/confinement.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxProfilesInPolicy = 32;  // each keeps a copy of the file

// `mode` is "enforce" or "complain"; "" removes the profile. Returns whether it was loaded before.
bool set_profile_mode(Shell& shell, const std::string& name, std::string_view mode) {
  const std::string before = shell.text_of_file(kAppArmorProfiles);
  std::string loaded;
  for (const auto row : split(before, '\n')) {
    if (!row.empty() && !row.starts_with(name + " (")) loaded.append(row) += '\n';
  }
  shell.write_file(kAppArmorProfiles, mode.empty() ? loaded : fmt::format("{}{} ({})\n", loaded, name, mode));
  return loaded.size() < before.size();
}

void load_profile(Shell& shell, const AppArmorProfile& profile, const std::string& policy, bool complains) {
  const std::string path = apparmor_policy_path(profile.name);
  [[maybe_unused]] auto made = shell.make_folders(absolute_path(path, ".."));
  shell.write_file(path, policy);
  set_profile_mode(shell, profile.name, complains ? "complain" : "enforce");
  if (profile.not_simulated.empty()) return;
  shell.fail(fmt::format("kubeloop: only file rules are simulated. In the profile {}, these have no effect: {}",
                         profile.name, fmt::join(profile.not_simulated, ", ")));
}

// Calls `use` for each profile of the files, or of the input, with the text of its file. Returns the exit code.
int for_each_profile(Shell& shell, const Words& line, const Words& files,
                     const std::function<int(const AppArmorProfile&, const std::string&)>& use) {
  int status = 0;
  for (const auto& file : files.empty() ? Words{"-"} : files) {
    status |= for_each_input(shell, line, files.empty() ? Words() : Words{file}, [&](Stream& stream) {
      const std::string policy = shell.read_all(stream);
      shell.scan(policy.size() * 100);
      const auto profiles = parse_apparmor_policy(policy);
      if (!profiles) {
        status |= shell.fail(fmt::format("AppArmor parser error for {0} in profile {0} {1}", file, profiles.error()));
      } else if (profiles->empty() || profiles->size() > kMaxProfilesInPolicy) {
        status |= shell.fail(fmt::format("kubeloop: {} must have 1 to {} profiles", file, kMaxProfilesInPolicy));
      } else {
        for (const auto& profile : *profiles) status |= use(profile, policy);
      }
    });
  }
  return status;
}

// The first line of a profile, with or without the flag "complain". Other lines stay as they are.
std::string line_in_mode(std::string_view line, bool complains) {
  const std::size_t body = line.find(" {");
  if (body == std::string_view::npos || (!trim(line).starts_with("profile ") && !trim(line).starts_with('/')))
    return std::string(line);
  const std::string_view head = line.substr(0, body);
  std::string listed(head.contains('(') ? trim(head.substr(head.find('(')), "() ") : "");
  std::ranges::replace(listed, ' ', ',');
  auto flags = split(listed, ',');
  std::erase_if(flags, [](std::string_view flag) { return flag.empty() || flag == "complain" || flag == "enforce"; });
  if (complains) flags.emplace_back("complain");
  const std::string_view name = head.substr(0, std::min(head.find(" flags"), head.find(" (")));
  const std::string written = flags.empty() ? "" : fmt::format(" flags=({})", fmt::join(flags, ", "));
  return concatenated({name, written, line.substr(body)});
}

int refuse_without_root(Shell& shell, const Words& line) {
  return shell.fail(line[0] + ": Permission denied. You need policy admin privileges to manage profiles.");
}

}  // namespace

int run_apparmor_parser(Machine& /*machine*/, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool only_reads = options.has('N') || options.has('Q');
  if (!only_reads && !is_root(shell)) return refuse_without_root(shell, line);
  return for_each_profile(
      shell, line, options.operands, [&](const AppArmorProfile& profile, const std::string& policy) {
        if (options.has('N')) shell.print(profile.name + "\n");
        if (only_reads) return 0;
        const bool is_loaded = ("\n" + shell.text_of_file(kAppArmorProfiles)).contains("\n" + profile.name + " (");
        if (is_loaded && !options.has('R') && !options.has('r')) {
          return shell.fail(
              fmt::format("apparmor_parser: Unable to add {:?}.  Profile already exists; use -r", profile.name));
        }
        if (!options.has('R')) {
          load_profile(shell, profile, policy, profile.complains || options.has('C'));
          return 0;
        }
        // Whether it was loaded is told by the list of profiles.
        [[maybe_unused]] auto removed = shell.remove_file(absolute_path(apparmor_policy_path(profile.name), ".."));
        if (set_profile_mode(shell, profile.name, "")) return 0;
        return shell.fail(
            fmt::format("apparmor_parser: Unable to remove \"{}\".  Profile doesn't exist", profile.name));
      });
}

int run_apparmor_mode(Machine& /*machine*/, Shell& shell, const Words& line) {
  const bool complains = base_name(line[0]) == "aa-complain";
  if (line.size() != 2 || line[1].starts_with('-')) return shell.fail(fmt::format("usage: {} FILE", line[0]), 2);
  if (!is_root(shell)) return refuse_without_root(shell, line);
  const std::string file = shell.find_file(line[1]) ? line[1] : absolute_path("/etc/apparmor.d", line[1]);
  return for_each_profile(shell, line, {file}, [&](const AppArmorProfile& profile, const std::string& policy) {
    shell.print(fmt::format("Setting {} to {} mode.\n", file, complains ? "complain" : "enforce"));
    Words lines;
    for (const auto one : split(policy, '\n')) lines.push_back(line_in_mode(one, complains));
    const std::string changed = fmt::format("{}", fmt::join(lines, "\n"));
    shell.write_file(file, changed);
    load_profile(shell, profile, changed, complains);
    return 0;
  });
}

int run_apparmor_status(Machine& /*machine*/, Shell& shell, const Words& line) {
  if (!CommandLine(shell, line).operands.empty()) return shell.fail("usage: " + line[0], 2);
  const std::string loaded = shell.text_of_file(kAppArmorProfiles);
  shell.print(fmt::format("apparmor module is loaded.\n{} profiles are loaded.\n", std::ranges::count(loaded, '\n')));
  for (const std::string mode : {"enforce", "complain"}) {
    std::string names;
    for (const auto row : split(loaded, '\n')) {
      if (row.ends_with(" (" + mode + ")")) names += fmt::format("   {}\n", row.substr(0, row.rfind(" (")));
    }
    shell.print(fmt::format("{} profiles are in {} mode.\n{}", std::ranges::count(names, '\n'), mode, names));
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
