// Writes and removes the file that marks an unfinished run of kubeadm.
#include "features/toolbox/kubeadm/repeated_run.hpp"

#include <fmt/ranges.h>

#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

// The line itself may contain a token.
std::string digest_of_command(const KubeadmRun& run) {
  return crypto::sha256_hex(fmt::format("{}", run.shell.process().line));
}

}  // namespace

bool repeats_interrupted_run(const KubeadmRun& run) {
  return run.disk.has(kUnfinishedRunFile) && run.disk.read(kUnfinishedRunFile) == digest_of_command(run);
}

void run_repeatable_phases(KubeadmRun& run, std::vector<Phase> phases) {
  if (run.runs_one_phase()) return run.run_phases(phases);
  phases.front().run = [&run, check = phases.front().run] {
    if (repeats_interrupted_run(run)) {
      run.shell.fail(
          "kubeloop: continuing the interrupted command. The real kubeadm would repeat its preflight checks.");
      return;
    }
    check();
    run.disk.write(kUnfinishedRunFile, digest_of_command(run), 0600);
  };
  const bool is_repeated = repeats_interrupted_run(run);
  const auto refusal = kubectl::refusal_of([&] { run.run_phases(phases); });
  if (!refusal || (!is_repeated && repeats_interrupted_run(run))) run.disk.remove(kUnfinishedRunFile);
  if (refusal) give_up(refusal->message);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
