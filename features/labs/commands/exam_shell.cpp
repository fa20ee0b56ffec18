// The scripts of a lab's shell.
#include "features/labs/commands/exam_shell.hpp"

#include <array>
#include <filesystem>

#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::string_view kAliasScript = R"sh(#!/bin/sh
exec kubectl "$@"
)sh";

// Like ssh, it takes options before and after the host. Those about the connection mean nothing here.
constexpr std::string_view kSshScript = R"sh(#!/bin/sh
node= user=root
while [ $# -gt 0 ]; do
  case $1 in
    --) shift; [ -z "$node" ] || break; continue ;;
    -n) exec </dev/null ;;
    -l | -o | -i | -p | -F)
      [ $# -gt 1 ] || { echo "ssh: option $1 needs a value" >&2; exit 255; }
      [ "$1" != -l ] || user=$2
      shift ;;
    -[oip]?* | -[46ACTqtvx] | -tt) ;;
    -*) echo "ssh: option $1 is not simulated; this ssh only enters the nodes of the lab" >&2; exit 255 ;;
    *) [ -z "$node" ] || break; node=$1 ;;
  esac
  shift
done
[ -n "$node" ] || { echo "usage: ssh NODE [COMMAND]; \`kubectl get nodes\` lists the nodes" >&2; exit 255; }
case $node in *@*) user=${node%@*} node=${node##*@} ;; esac
[ "$user" = root ] || echo "ssh: you are root on a simulated node; \`su - $user\` changes the user" >&2
[ $# -gt 0 ] || exec kubeloop ssh "$node"
exec kubeloop ssh "$node" -- "$@"
)sh";

// The real scp would look for a real host with the node's name.
constexpr std::string_view kScpScript = R"sh(#!/bin/sh
echo "scp is not simulated; use: ssh NODE 'cat > PATH' < FILE, or: ssh NODE cat PATH > FILE" >&2
exit 1
)sh";

// kubectl's script needs two functions of the package bash-completion, which may not be installed.
constexpr std::string_view kExamCompletion = R"sh(unalias k ssh scp 2>/dev/null
unset -f k ssh scp
if ! declare -F _get_comp_words_by_ref >/dev/null; then
  _get_comp_words_by_ref() {
    words=("${COMP_WORDS[@]}") cword=$COMP_CWORD cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD - 1]}
  }
  _filedir() { :; }
fi
eval "$(kubectl completion bash 2>/dev/null)"
declare -F __start_kubectl >/dev/null && complete -o default -F __start_kubectl k
eval "$(kubeloop completion bash 2>/dev/null)"
complete -W '$(kubectl get nodes -o name --request-timeout=2s 2>/dev/null | cut -d/ -f2)' ssh
)sh";

}  // namespace

Result<void> write_exam_programs(const std::string& directory) {
  constexpr std::array<std::pair<const char*, std::string_view>, 3> kPrograms{
      {{"k", kAliasScript}, {"ssh", kSshScript}, {"scp", kScpScript}}};
  std::error_code ignored;
  std::filesystem::create_directories(directory, ignored);
  for (const auto& [name, script] : kPrograms) {
    if (auto written = write_file(directory + "/" + name, std::string(script), 0700); !written) return written;
  }
  return {};
}

std::string_view exam_completion_script() {
  return kExamCompletion;
}

}  // namespace kubeloop::cli
