// Implements fibers, which let a simulated process pause at any depth and go on later. Each fiber has its own stack;
// the C library's ucontext switches between them.
#include "libs/os/kernel/fiber.hpp"

#include <sys/mman.h>

#include <vector>

// These exist only in a build with AddressSanitizer.
extern "C" {
[[gnu::weak]] void __sanitizer_start_switch_fiber(void** saved, const void* stack, std::size_t bytes);
[[gnu::weak]] void __sanitizer_finish_switch_fiber(void* saved, const void** old_stack, std::size_t* old_bytes);
[[gnu::weak]] void __asan_handle_no_return();
}

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kStackBytes = 8 << 20;  // addresses; only the pages that are used take memory
constexpr std::size_t kGuardBytes = 64 << 10;
constexpr std::size_t kMaxSpareStacks = 32;

thread_local std::vector<void*> spare_stacks;
thread_local Fiber* resumed_fiber = nullptr;

void* take_stack() {
  if (!spare_stacks.empty()) {
    void* stack = spare_stacks.back();
    spare_stacks.pop_back();
    return stack;
  }
  void* stack = mmap(nullptr, kStackBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (stack == MAP_FAILED) return nullptr;
  madvise(stack, kStackBytes, MADV_NOHUGEPAGE);
  if (mprotect(stack, kGuardBytes, PROT_NONE) == 0) return stack;
  munmap(stack, kStackBytes);
  return nullptr;
}

void begin_switch(void** saved, const void* stack, std::size_t bytes) {
  if (__sanitizer_start_switch_fiber) __sanitizer_start_switch_fiber(saved, stack, bytes);
}

void end_switch(void* saved, const void** old_stack, std::size_t* old_bytes) {
  if (__sanitizer_finish_switch_fiber) __sanitizer_finish_switch_fiber(saved, old_stack, old_bytes);
}

}  // namespace

std::unique_ptr<Fiber> Fiber::create(std::move_only_function<void()> body) {
  void* stack = take_stack();
  if (!stack) return nullptr;
  std::unique_ptr<Fiber> fiber(new Fiber());
  fiber->body_ = std::move(body);
  fiber->stack_ = stack;
  getcontext(&fiber->own_);
  fiber->own_.uc_stack.ss_sp = stack;
  fiber->own_.uc_stack.ss_size = kStackBytes;
  makecontext(&fiber->own_, &Fiber::enter, 0);
  return fiber;
}

Fiber::~Fiber() {
  if (spare_stacks.size() < kMaxSpareStacks) {
    spare_stacks.push_back(stack_);
  } else {
    munmap(stack_, kStackBytes);
  }
}

void Fiber::enter() {
  Fiber* self = resumed_fiber;
  end_switch(nullptr, &self->caller_stack_, &self->caller_stack_bytes_);
  self->body_();
  self->has_returned_ = true;
  if (__asan_handle_no_return) __asan_handle_no_return();
  begin_switch(nullptr, self->caller_stack_, self->caller_stack_bytes_);
  setcontext(&self->caller_);
}

void Fiber::resume() {
  resumed_fiber = this;
  void* saved = nullptr;
  begin_switch(&saved, stack_, kStackBytes);
  swapcontext(&caller_, &own_);
  end_switch(saved, nullptr, nullptr);
}

void Fiber::pause() {
  void* saved = nullptr;
  begin_switch(&saved, caller_stack_, caller_stack_bytes_);
  swapcontext(&own_, &caller_);
  end_switch(saved, &caller_stack_, &caller_stack_bytes_);
}

}  // namespace kubeloop::kubelet_sim
