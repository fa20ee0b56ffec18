// Keeps a mark in the attempt's directory while a step begins, and a record of each script on the script's node.
#include "features/labs/daemons/step_entry.hpp"

#include <fmt/format.h>

#include <cstdio>

#include "features/labs/daemons/daemon_lab.hpp"
#include "features/labs/node_console.hpp"
#include "features/labs/steps.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::lab {
namespace {

// $record is a directory, which is saved together with the files that the script changes. It has `out`, `err`, `code`,
// and a $pid_file for each kubelet-sim that may have run the script.
constexpr std::string_view kOpenScriptRecord = "mkdir -p $record && touch $pid_file";
constexpr std::string_view kRemoveScriptRecord = "rm -rf $record; rmdir ${record%/*}";
// `|| true` turns `set -e` off for the whole script.
constexpr std::string_view kStartScriptOnce = R"sh(is_running || [ "$(cat $record/code)" = 0 ] && exit 0
command='eval "$(cat)"'
rm -f $record/code $record/err
if [ -s $pid_file ] || [ "$(echo $record/pid-*)" != $pid_file ]; then
  command="$command || true"
  echo "This step's setup was interrupted and ran again, so some of its commands may have run twice." > $record/err
fi
{ bash -c "$command" <<< "$script"; echo $? > $record/code; } > $record/out 2>> $record/err &
echo $! > $pid_file)sh";
constexpr std::string_view kAwaitScript = R"sh(while is_running; do sleep 0.05; done
cat $record/out
cat $record/err >&2
exit $(cat $record/code 2> /dev/null || echo 137))sh";

// `lab reset` empties that directory.
std::string step_mark(const Attempt& attempt, bool is_passed) {
  return attempt.directory.file(
      fmt::format("data/step-{}-{}", attempt.progress.steps.present() + 1, is_passed ? "passed" : "skipped"));
}

class StepEntry {
 public:
  StepEntry(const Host& host, Attempt& attempt, simulator::ProcessId kubelets, bool is_passed)
      : host_(host),
        directory_(attempt.directory),
        cluster_(host, attempt),
        kubelets_(kubelets),
        mark_(step_mark(attempt, is_passed)),
        scripts_(attempt.lab.steps[attempt.progress.steps.present() + 1].scripts) {
    next_.passed = attempt.progress.steps.passed;
    next_.passed.push_back(is_passed);
  }

  awaitable<Result<void>> run() {
    Result<void> done;
    for (std::size_t i = 0; done && i < scripts_.size(); ++i) done = co_await run_script(i);
    if (!done) co_return done;
    cluster_.progress();  // keeps a hint that was taken meanwhile
    done = cluster_.save_steps(next_);
    if (done) done = sync_path(directory_.path());
    if (!done) co_return done;
    std::remove(mark_.c_str());
    for (std::size_t i = 0; i < scripts_.size(); ++i) std::ignore = co_await on_node_of(i, kRemoveScriptRecord);
    co_return done;
  }

 private:
  awaitable<Result<simulator::CommandEnd>> on_node_of(std::size_t script, std::string_view commands) {
    std::string text = fmt::format(
        "record=/var/lib/misc/kubeloop-step-{}/{}\npid_file=$record/pid-{}-{}\nscript={}\n"
        "is_running() {{ [ -s $pid_file ] && [ ! -s $record/code ] && kill -0 $(cat $pid_file) 2> /dev/null; }}\n{}",
        next_.present() + 1, script, kubelets_.pid, kubelets_.start_time,
        kubelet_sim::in_single_quotes(scripts_[script].text), commands);
    return run_in_console(cluster_, scripts_[script].node, std::move(text), kStepScriptTimeout);
  }

  // The record is on the disk before the script can write to the API server, which saves at once.
  awaitable<Result<void>> run_script(std::size_t script) {
    auto end = co_await on_node_of(script, kOpenScriptRecord);
    if (!end || end->exit_code != 0) co_return add_script_result(next_, scripts_[script], end);
    auto done = co_await save_daemon_nodes(host_.env, host_.context, directory_);
    if (done) done = write_file(mark_, "");
    if (done) done = sync_path(directory_.file("data"));
    if (!done) co_return done;
    end = co_await on_node_of(script, kStartScriptOnce);
    if (end) end = co_await on_node_of(script, kAwaitScript);
    done = co_await save_daemon_nodes(host_.env, host_.context, directory_);
    if (!done) co_return done;
    done = add_script_result(next_, scripts_[script], end);
    if (done || !end) co_return done;
    // The script has failed by itself. The learner stays in the present step, and may remove the cause.
    std::remove(mark_.c_str());
    std::ignore = co_await on_node_of(script, kRemoveScriptRecord);
    co_return done;
  }

  Host host_;
  simulator::ClusterDirectory directory_;
  DaemonLab cluster_;
  simulator::ProcessId kubelets_;
  std::string mark_;
  const std::vector<NodeScript>& scripts_;
  StepProgress next_;
};

}  // namespace

bool is_entering_step(const Attempt& attempt) {
  return has_next_step(attempt.lab, attempt.progress.steps) &&
         (path_exists(step_mark(attempt, true)) || path_exists(step_mark(attempt, false)));
}

awaitable<Result<void>> enter_next_step(Host host, Attempt& attempt, bool is_passed) {
  const auto lock = simulator::DirectoryLock::acquire(attempt.directory);
  if (!lock) co_return failure(lock.error());
  // Otherwise `lab check --watch` would pass the step that a command in another terminal has just begun.
  const auto saved = load_progress(attempt.directory);
  if (!saved) co_return failure(saved.error());
  if (saved->steps.present() != attempt.progress.steps.present())
    co_return failure(409, "Conflict",
                      "another command has changed the step; `kubeloop lab task` shows the current one");
  auto record = attempt.directory.read();
  if (!record) co_return failure(record.error());
  if (is_entering_step(attempt)) is_passed = path_exists(step_mark(attempt, true));
  StepEntry entry(host, attempt, record->daemons["kubelet-sim"].process, is_passed);
  co_return co_await entry.run();
}

}  // namespace kubeloop::lab
