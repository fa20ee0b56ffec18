// A running program of the user, with a directory of its own for its kubeconfig and log. Its process group and the
// directory end with this object, or with this process if that is killed. Linux only.
#pragma once
#include <string>

#include "clusters/launcher/process.hpp"
#include "libs/base/host_pipe.hpp"

namespace kubeloop::simulator {

class ProgramProcess {
 public:
  // Lines for which `is_noise` is true are not kept in log_end().
  explicit ProgramProcess(bool (*is_noise)(std::string_view) = nullptr) : is_noise_(is_noise) {}
  ~ProgramProcess();
  ProgramProcess(const ProgramProcess&) = delete;
  ProgramProcess& operator=(const ProgramProcess&) = delete;
  ProgramProcess(ProgramProcess&&) = delete;
  ProgramProcess& operator=(ProgramProcess&&) = delete;

  // Creates the directory, with file("kubeconfig"). Call it once, and then start().
  Result<void> prepare(const std::string& kubeconfig);
  std::string file(const std::string& name) const { return folder_ + "/" + name; }
  Result<void> start(const std::vector<std::string>& command, const std::string& directory,
                     std::map<std::string, std::string> environment = {});
  // "ended with exit code 2", "was killed by signal 11"; "" while it runs.
  std::string how_it_ended();
  int exit_code() const { return exit_code_; }  // once how_it_ended() has told
  // Whether any thread of it or of its children has work to do.
  bool is_busy() const;
  void freeze(bool is_frozen);
  void signal_all(int signal) const;

  // What it has logged since the last call, at most kMaxLogBytes of it. The file is emptied, which can lose a line
  // that is being written, so a shorter file than `min_bytes` is left alone.
  std::string take_log(std::size_t min_bytes = 1);
  // The last lines that take_log() has had.
  const std::string& log_end() const { return log_end_; }

 private:
  Result<void> start_guard(ProcessId process);

  static constexpr std::size_t kMaxLogBytes = 64U << 20U;

  std::string folder_, log_end_, ending_;
  bool (*is_noise_)(std::string_view);
  ProcessId process_;
  int exit_code_ = 0;
  HostPipe lifeline_;
  ProcessId guard_;  // cleans up when the lifeline closes
  bool is_frozen_ = false;
};

}  // namespace kubeloop::simulator
