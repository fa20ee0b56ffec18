// Small tools that are scripts for the simulated bash. A script gets the operands as its arguments, and each option
// (programs.inc) as a variable: "-s ," sets option_s to ",", and "-t" sets option_t to "on".
#include <algorithm>

#include "features/toolbox/console/tools.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::pair<std::string_view, std::string_view> kToolScripts[] = {{"arch", "uname -m"},
                                                                          {"reset", "clear"},
                                                                          {"column", R"sh(
[ "$option_t" ] || { echo 'kubeloop: column is not simulated without -t; add it' >&2; exit 1; }
awk -F"${option_s:+[}${option_s:- }${option_s:+]}" 'NF {
  count[++rows] = NF
  for (i = 1; i <= NF; i++) { cell[rows, i] = $i; if (length($i) > width[i]) width[i] = length($i) }
} END {
  for (r = 1; r <= rows; r++) for (i = 1; i <= count[r]; i++)
    printf (i < count[r] ? "%-" width[i] "s  " : "%s\n"), cell[r, i]
}' "$@")sh"},
                                                                          {"hostnamectl", R"sh(
[ $# = 0 ] || [ "$1" = status ] || { echo "kubeloop: hostnamectl $1 is not simulated; only status is" >&2; exit 1; }
. /etc/os-release
printf '%16s: %s\n' 'Static hostname' "$(hostname)" 'Machine ID' "$(cat /etc/machine-id)" \
  'Operating System' "$PRETTY_NAME" Kernel "Linux $(uname -r)" Architecture x86-64)sh"},
                                                                          {"lsb_release", R"sh(
. /etc/os-release
name=${PRETTY_NAME##*(}
show() { [ -z "$1$option_a" ] || { [ "$option_s" ] || printf '%s:\t' "$2"; echo "$3"; }; }
show "$option_i" 'Distributor ID' "${NAME%% *}"
show "$option_d" Description "$PRETTY_NAME"
show "$option_r" Release "$VERSION_ID"
show "$option_c" Codename "${name%)}")sh"},
                                                                          {"lscpu", R"sh(
printf '%-21s %s\n' Architecture: "$(uname -m)" 'CPU(s):' "$(nproc)" 'On-line CPU(s) list:' "0-$(($(nproc) - 1))" \
  'Thread(s) per core:' 1 'Core(s) per socket:' "$(nproc)" 'Socket(s):' 1 'NUMA node(s):' 1)sh"},
                                                                          {"tree", R"sh(
directories=0 files=0
shopt -s nullglob ${option_a:+dotglob}
list() {
  local paths=("$1"/*) path
  for path in "${paths[@]}"; do
    local branch='├── ' below='│   ' target=
    [ "$path" != "${paths[-1]}" ] || branch='└── ' below='    '
    [ ! -L "$path" ] || target=" -> $(readlink "$path")"
    echo "$2$branch${path##*/}$target"
    if [ -d "$path" ]; then ((++directories)); else ((++files)); fi
    if [ -d "$path" ] && [ -z "$target" ] && [ "$3" != "$option_L" ]; then list "$path" "$2$below" $(($3 + 1)); fi
  done
}
for top in "${@:-.}"; do
  [ -d "$top" ] || { echo "$top  [error opening dir]"; exit 2; }
  echo "$top"; ((++directories)); list "$top" '' 1
done
printf '\n%s, %s\n' "$directories director$([ $directories = 1 ] && echo y || echo ies)" \
  "$files file$([ $files = 1 ] || echo s)")sh"}};

}  // namespace

int run_scripted_tool(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  for (const auto& [name, value] : options.options)
    shell.scope().variables["option_" + name] = ShellVariable{value.empty() ? "on" : value, true};
  Words parameters = options.operands;
  parameters.emplace(parameters.begin(), base_name(line[0]));
  const auto* tool = std::ranges::find(kToolScripts, parameters[0], [](const auto& row) { return row.first; });
  if (tool == std::end(kToolScripts)) return not_simulated(shell);
  return shell.exec_shell("bash", std::string(tool->second), parameters);
}

}  // namespace kubeloop::kubelet_sim
