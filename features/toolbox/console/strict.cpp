// `kubeloop-strict < SCRIPT` runs a script, and asks its session afterwards whether something was missing or not
// simulated, also behind ssh, sudo or `kubectl exec`. It then exits with 125, so a script that grades cannot succeed by
// accident. Otherwise it exits with the code of the script.
#include <fmt/format.h>

#include "features/toolbox/console/programs.hpp"

namespace kubeloop::kubelet_sim {

int run_strictly(Machine& /*machine*/, Shell& shell, const Words& line) {
  constexpr int kGapExitCode = 125;
  if (!CommandLine(shell, line).operands.empty()) return shell.fail("Usage: kubeloop-strict < SCRIPT", 2);
  Process& self = shell.process();
  if (!self.session->gap) self.session->gap = std::make_shared<std::string>();
  const auto child = shell.fork([script = shell.read_all()](Shell& own) {
    own.process().streams[0] = std::make_shared<Stream>();
    return own.exec_shell("bash", script, {"bash"});
  });
  const int code = self.join(*child).value_or(1);
  const std::string_view gap = *self.session->gap;
  if (gap.empty()) return code;
  return shell.fail(fmt::format("\nthe simulation cannot run this script: {}", gap.substr(0, gap.find('\n'))),
                    kGapExitCode);
}

}  // namespace kubeloop::kubelet_sim
