// The running program of a scheduler, with a folder of its own for its kubeconfig, configuration and log. Both end with
// this object. Linux only.
#pragma once
#include <string>

#include "clusters/launcher/process.hpp"
#include "clusters/spec/program_launch.hpp"

namespace kubeloop::simulator {

class ProgramProcess {
 public:
  ProgramProcess() = default;
  ~ProgramProcess();
  ProgramProcess(const ProgramProcess&) = delete;
  ProgramProcess& operator=(const ProgramProcess&) = delete;
  ProgramProcess(ProgramProcess&&) = delete;
  ProgramProcess& operator=(ProgramProcess&&) = delete;

  // Call it once.
  Result<void> start(const ProgramLaunch& launch, const std::string& kubeconfig);
  // "ended with exit code 2", "was killed by signal 11"; "" while it runs.
  std::string how_it_ended();
  // Whether any thread of it or of its children has work to do.
  bool is_busy() const;
  void freeze(bool is_frozen) const;

  // What it has logged since the last call, at most kMaxLogBytes of it. The file is emptied.
  std::string take_log();
  // The last lines that take_log() has had, without scores.
  const std::string& log_end() const { return log_end_; }

 private:
  static constexpr std::size_t kMaxLogBytes = 64U << 20U;

  std::string folder_, log_end_, ending_;
  ProcessId process_;
};

}  // namespace kubeloop::simulator
