// `kubeloop run --declare`, and the note that points to it.
#include "features/manifests/provided/declare.hpp"

#include "features/manifests/commands/manifest_commands.hpp"
#include "features/manifests/provided/project_file.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/results/result_file.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {

Result<std::string> declare_needs(const std::string& path, const simulator::Needs& needs,
                                  const std::vector<simulator::LeftOut>& left_out) {
  const auto accepted = simulator::entries_to_accept(left_out, "accepted with --declare");
  const std::string file = path.empty() ? simulator::kProjectFileName : path;
  if (!accepted.empty() || std::ranges::any_of(needs, [](const simulator::Need& need) { return need.doubt.empty(); })) {
    const Result<std::string> before = path_exists(file) ? read_file(file) : Result<std::string>("");
    if (!before) return failure(before.error());
    const auto text = simulator::with_declared_needs(*before, needs, accepted);
    if (!text) return failure(400, "BadRequest", file + " is unchanged: " + text.error().message());
    if (const auto written = write_edited_file(file, *text); !written) return failure(written.error());
  }
  return simulator::declaration_summary(file, needs, left_out);
}

int declare_what_is_missing(const RunCommand& command, const simulator::Scenario& scenario, Terminal& terminal) {
  if (!command.on.empty()) {
    terminal.error("--declare describes a new cluster, and cannot be used with --name");
    return static_cast<int>(simulator::Verdict::kUsage);
  }
  std::vector<simulator::LeftOut> left_out = scenario.left_out;
  accept_left_out(left_out, scenario.accepted);
  const auto summary = declare_needs(command.manifests.project_file, needs_of(scenario), left_out);
  if (!summary) return terminal.fail(summary.error());
  print_text(*summary);
  return 0;
}

void point_to_declare(const RunCommand& command, const SelectedRun& run, Terminal& terminal) {
  if (!run.file.empty() || !command.on.empty()) return;
  const std::string hint = simulator::declare_hint(needs_of(run.scenario));
  for (const auto line : split(trim(hint), '\n')) {
    if (!line.empty()) terminal.line(std::string(line));
  }
}

}  // namespace kubeloop::cli
