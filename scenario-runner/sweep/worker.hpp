// A child process that handles requests: it reads a line from a pipe, calls a function with it, and writes the result
// back as one line. It is forked, so the process that calls start() must have only one thread. Destroying the Worker
// kills the child.
#pragma once
#include <sys/types.h>

#include <functional>
#include <optional>
#include <string>

namespace kubeloop::simulator {

class Worker {
 public:
  // `work` runs in the child and must return text without newlines. Returns nothing when the system cannot start a
  // process.
  static std::optional<Worker> start(const std::function<std::string(const std::string&)>& work);
  Worker(Worker&& other) noexcept;
  Worker& operator=(Worker&& other) noexcept;
  ~Worker();  // kills the child

  bool send(const std::string& line);
  // The descriptor to poll for answers.
  int reading_end() const { return from_child_; }
  // Appends the output that is available; false when the child has ended.
  bool read_into(std::string& out);
  // Waits for a child that has ended and says how: "signal 11 (Segmentation fault)".
  std::string reap();

 private:
  Worker(pid_t pid, int to_child, int from_child) : pid_(pid), to_child_(to_child), from_child_(from_child) {}

  pid_t pid_ = -1;
  int to_child_ = -1;
  int from_child_ = -1;
};

}  // namespace kubeloop::simulator
