// apparmor_parser and aa-status. A profile is loaded by its name; its rules are not read.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/console/programs.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// From lines such as "profile NAME flags=(complain) {" and "/usr/bin/program {".
Words profile_names(std::string_view text) {
  Words names;
  for (const auto row : split(text, '\n')) {
    const Words words = split_command(row);
    if (words.size() < 2 || !words.back().ends_with('{')) continue;
    if (words[0] == "profile" || words[0].starts_with('/')) names.push_back(words[words[0] == "profile" ? 1 : 0]);
  }
  return names;
}

}  // namespace

int run_apparmor_parser(Machine& /*machine*/, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool removes = options.has('R');
  int status = 0;
  const int missing = for_each_input(shell, line, options.operands, [&](Stream& stream) {
    const Words names = profile_names(shell.read_all(stream));
    if (names.empty()) status = shell.fail("AppArmor parser error: no profile found");
    for (const auto& name : names) {
      const std::string before = shell.text_of_file(kAppArmorProfiles);
      std::string loaded;
      for (const auto row : split(before, '\n')) {
        if (!row.empty() && !row.starts_with(name + " (")) loaded.append(row) += '\n';
      }
      shell.write_file(kAppArmorProfiles, removes ? loaded : loaded + name + " (enforce)\n");
    }
  });
  return missing | status;
}

int run_apparmor_status(Machine& /*machine*/, Shell& shell, const Words& /*line*/) {
  const std::string loaded = shell.text_of_file(kAppArmorProfiles);
  shell.print(fmt::format("apparmor module is loaded.\n{0} profiles are loaded.\n{0} profiles are in enforce mode.\n",
                          std::ranges::count(loaded, '\n')));
  for (const auto row : split(loaded, '\n')) {
    if (!row.empty()) shell.print(fmt::format("   {}\n", row.substr(0, row.rfind(" ("))));
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
