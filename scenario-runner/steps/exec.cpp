// Runs the step `exec`: starts a program, such as kubectl, and checks its exit code and output. Declared in
// step_actions.hpp.
#include "scenario-runner/steps/step_actions.hpp"

#include <fmt/format.h>
#include <stdlib.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "clusters/launcher/cluster_directory.hpp"
#include "clusters/launcher/process.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxOutputShown = 4000;  // characters of a program's output in a message

std::string with_output(std::string problem, const ProgramEnd& end) {
  if (!end.out.empty()) problem += "\nstdout: " + end_of_text(end.out, kMaxOutputShown);
  if (!end.err.empty()) problem += "\nstderr: " + end_of_text(end.err, kMaxOutputShown);
  if (end.bytes_dropped > 0) problem += fmt::format("\n({} bytes of output were not kept)", end.bytes_dropped);
  return problem;
}

}  // namespace

ProgramRunner::~ProgramRunner() {
  std::error_code ec;
  if (!folder_.empty()) fs::remove_all(folder_, ec);
}

Result<void> ProgramRunner::make_folder() {
  if (!folder_.empty()) return {};
  auto kubeconfig = cluster_.kubeconfig();
  if (!kubeconfig) return std::unexpected(kubeconfig.error());
  std::error_code ec;
  std::string pattern = (fs::temp_directory_path(ec) / "kubeloop-exec-XXXXXX").string();
  if (ec || !mkdtemp(pattern.data())) {
    return failure(500, "InternalError", pattern + ": " + (ec ? ec.message() : std::strerror(errno)));
  }
  folder_ = pattern;
  for (const char* part : {"work", "cache"}) fs::create_directory(folder_ + "/" + part, ec);
  if (ec) return failure(500, "InternalError", folder_ + ": " + ec.message());
  return write_file(folder_ + "/kubeconfig", *kubeconfig, 0600);
}

awaitable<Result<std::string>> ProgramRunner::run(const ExecStep& step) {
  if (auto made = make_folder(); !made) co_return failure(made.error());
  ProgramCall call;
  call.command = step.command;
  call.folder = folder_ + "/work";
  call.within = step.within;
  // Keeps kubectl from using the user's other clusters and preferences.
  call.environment = {{"KUBECONFIG", folder_ + "/kubeconfig"}, {"KUBECACHEDIR", folder_ + "/cache"}, {"KUBERC", "off"}};
  if (!step.stdin_text.empty()) {
    call.stdin_file = folder_ + "/stdin";
    auto written = write_file(call.stdin_file, step.stdin_text, 0600);
    if (!written) co_return failure(written.error());
  }
  // A scenario may come from somebody else. On a terminal, the line of the step is still open.
  fmt::print(stderr, "{}note: the scenario runs a program on this machine: {}\n", isatty(STDERR_FILENO) ? "\n" : "",
             printable_line(describe(step)));
  auto end = co_await run_program(env_, call);
  if (!end) co_return failure(end.error());
  if (end->is_timed_out) {
    co_return failure(504, "Timeout", with_output("did not finish within " + format_duration(step.within), *end));
  }
  std::string problem = check_command(step, end->exit_code, end->out, end->err);
  co_return problem.empty() ? problem : with_output(problem, *end);
}

}  // namespace kubeloop::simulator
