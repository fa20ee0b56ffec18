// A function with a stack of its own, which can pause at any depth and go on later. It runs on the caller's thread, and
// only within resume(). Simulated processes are fibers; docs/decisions/0008-processes-are-fibers.md says why.
#pragma once
#include <ucontext.h>

#include <cstddef>
#include <functional>
#include <memory>

namespace kubeloop::kubelet_sim {

class Fiber {
 public:
  // `body` must not throw. Returns null when the system has no room for another stack.
  static std::unique_ptr<Fiber> create(std::move_only_function<void()> body);
  // The body must have returned, or never have begun.
  ~Fiber();
  Fiber(const Fiber&) = delete;

  // Runs the body until it pauses or returns. Another fiber may call this.
  void resume();
  // Returns to the caller of resume(). Only the body may call this, and not within a catch block or while an exception
  // unwinds the stack: the C++ runtime keeps track of exceptions by thread.
  void pause();
  bool has_returned() const { return has_returned_; }

 private:
  Fiber() = default;
  static void enter();

  std::move_only_function<void()> body_;
  void* stack_ = nullptr;
  ucontext_t own_{}, caller_{};
  bool has_returned_ = false;
  // AddressSanitizer must know to which stack we return.
  const void* caller_stack_ = nullptr;
  std::size_t caller_stack_bytes_ = 0;
};

}  // namespace kubeloop::kubelet_sim
