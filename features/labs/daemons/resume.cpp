// Continues an attempt after its daemons have ended, and finds out whether it has lost state. Declared in attempt.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "clusters/launcher/cluster_snapshot.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "features/labs/attempt.hpp"
#include "features/labs/daemons/handover.hpp"
#include "kubelet-sim/runtime/saved_records.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::lab {
namespace {

// Whether the grade depends on something that kubelet-sim did not keep before it wrote an index: with --kubeadm the
// state of services and of the kernel, and otherwise also all files.
bool needs_unindexed_state(const Attempt& attempt) {
  const auto start = parse_start(read_file(attempt.directory.file("start.json")).value_or(""));
  if (!start) return false;  // grading says so
  for (const auto& [key, node] : start->objects("nodes")) {
    if (!simulator::condition_problem(node, "Ready").empty()) return true;
  }
  const Lab& lab = attempt.lab;
  if (attempt.is_kubeadm()) {
    return std::ranges::any_of(lab.nodes, [](const auto& one) {
      return one.second.script.contains("systemctl stop") || one.second.script.contains("sysctl");
    });
  }
  const bool has_claims = !start->objects("persistentvolumes").empty();
  return !lab.nodes.empty() || lab.solution.contains("kubeloop ssh") ||
         std::ranges::any_of(lab.checks, [has_claims](const LabCheck& check) {
           const auto* usual = std::get_if<simulator::Check>(&check.what);
           return usual ? has_claims && usual->is_sampled() : std::holds_alternative<NodeCheck>(check.what);
         });
}

// The daemons that the setup has killed, and the learner has not started yet.
std::set<std::string> dead_from_start(const Attempt& attempt) {
  std::set<std::string> names;
  const auto record = attempt.directory.read().value_or(simulator::ClusterRecord());
  for (const auto& [name, daemon] : record.daemons) {
    if (daemon.process.pid == 0 && name != "apiserver" && !record.is_kubeadm) names.insert(name);
  }
  return names;
}

}  // namespace

std::string describe_loss(const Attempt& attempt) {
  const std::string losses = read_file(attempt.directory.file(simulator::kLossFile)).value_or("");
  if (losses.empty()) return "";
  return fmt::format(
      "this {} has lost part of its state ({}). That is not your fault, but it cannot be graded: {}",
      attempt.is_in_exam() ? "task" : "lab", fmt::join(split(trim(losses), '\n'), "; "),
      attempt.is_in_exam() ? "it does not count for the result" : "`kubeloop lab reset` restarts the lab");
}

awaitable<Result<void>> recover_attempt(Host host, const Attempt& attempt) {
  const simulator::ClusterDirectory& directory = attempt.directory;
  const auto lock = simulator::DirectoryLock::acquire(directory);
  if (!lock) co_return failure(lock.error());
  const auto undone = co_await simulator::undo_unfinished_restore(host.env, directory, nullptr);
  const auto record = undone ? directory.read() : failure(undone.error());
  if (!record) co_return failure(record.error());
  if (is_daemon_alive(*record, "kubelet-sim") || dead_from_start(attempt).contains("kubelet-sim"))
    co_return Result<void>();
  const bool has_state = path_exists(disks_directory(*record) + "/" + kubelet_sim::kIndexRecord) ||
                         path_exists(directory.file("data/containers"));
  if (const auto repaired = repair_disks(directory, *record); !repaired) co_return failure(repaired.error());
  if (has_state || !needs_unindexed_state(attempt)) co_return Result<void>();
  co_return note_losses(directory, {"its nodes and volumes were not saved"});
}

awaitable<Result<void>> revive_attempt(Host host, Attempt& attempt) {
  if (!attempt.has_begun()) co_return co_await begin_attempt(host, attempt);
  auto before = attempt.directory.read();
  if (!before && before.error().reason() == simulator::kDamagedRecord && attempt.directory.restore_record())
    before = attempt.directory.read();
  if (!before) co_return failure(before.error());
  const std::string unfinished = attempt.directory.file("resuming");
  const bool runs = is_daemon_alive(*before, attempt.is_kubeadm() ? "kubelet-sim" : "apiserver");
  if (runs && !path_exists(unfinished)) co_return Result<void>();
  auto done = co_await recover_attempt(host, attempt);
  const auto lock = done ? simulator::DirectoryLock::acquire(attempt.directory) : failure(done.error());
  done = lock ? write_file(unfinished, "", 0600, Durability::kNone) : failure(lock.error());
  if (!done) co_return done;
  simulator::UpOptions options;
  options.bin_dir = host.bin_dir;
  options.may_be_broken = true;
  options.stay_dead = dead_from_start(attempt);
  options.dies_with_parent = attempt.is_trial();
  const simulator::Progress quiet = [](const std::string&) {};
  const auto record = co_await simulator::start_cluster(host.env, host.context, attempt.directory, options, quiet);
  std::remove(unfinished.c_str());
  // The control plane of a kubeadm cluster may be what the learner must repair.
  if (record || (attempt.is_kubeadm() && record.error().code() == 504)) co_return Result<void>();
  // Kubelets that this call has started and stopped again have no work of the learner that they could have lost.
  if (!is_daemon_alive(*before, "kubelet-sim"))
    std::remove((disks_directory(*before) + kubelet_sim::kUnsavedMark).c_str());
  co_return failure(record.error());
}

}  // namespace kubeloop::lab
