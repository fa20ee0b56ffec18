// Implements libs/os/kernel/fiber.hpp in WebAssembly. A fiber has two stacks: JSPI switches that of the engine, and we
// switch the one in linear memory. Only one call into the module may be under way at a time.
#include <emscripten.h>
#include <emscripten/stack.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <span>
#include <vector>

#pragma clang diagnostic ignored "-Wunused-private-field"  // those for ucontext
#include "libs/base/invariant.hpp"
#include "libs/os/kernel/fiber.hpp"

extern "C" void _emscripten_stack_restore(std::uintptr_t position);

// clang-format off
// `waiting` has, for each fiber, what wakes the side that does not run: the fiber or its caller. A trap in a fiber
// goes to its caller, and so ends the call into the module.
EM_ASYNC_JS(void, switch_sides, (int fiber), {
  const waiting = (Module["waiting"] ||= new Map());
  const begin = async () => {
    await null;
    try {
      await _fiber_begin();
      waiting.get(fiber).wake();
    } catch (error) {
      waiting.get(fiber).fail(error);
    }
    waiting.delete(fiber);
  };
  const wakeOther = waiting.get(fiber)?.wake ?? begin;
  await new Promise((wake, fail) => { waiting.set(fiber, {wake, fail}); wakeOther(); });
});
// clang-format on

namespace kubeloop::kubelet_sim {
namespace {

// Twice the engine's own stack of a fiber, whose overflow is a clean trap. Only the pages that are used take memory.
constexpr std::size_t kStackBytes = 2 << 20, kStackAlignment = 16;
// There are no guard pages, so the end of a stack has a pattern, which is checked before other code runs.
constexpr std::size_t kGuardWords = 512;
constexpr std::uint64_t kGuardPattern = 0x6b7562656c6f6f70;

// Never freed: other allocations would touch their pages.
std::vector<void*> spare_stacks;
Fiber* resumed_fiber = nullptr;
void (*fiber_entry)() = nullptr;
std::uintptr_t first_position = 0;

std::span<std::uint64_t> guard_of(void* stack) {
  return {static_cast<std::uint64_t*>(stack), kGuardWords};
}

}  // namespace

// It must need no room on the stack itself, which it leaves at once.
extern "C" EMSCRIPTEN_KEEPALIVE void fiber_begin() {
  _emscripten_stack_restore(first_position);
  fiber_entry();
}

std::unique_ptr<Fiber> Fiber::create(std::move_only_function<void()> body) {
  if (spare_stacks.empty()) {
    void* stack = std::aligned_alloc(kStackAlignment, kStackBytes);
    if (!stack) return nullptr;
    std::ranges::fill(guard_of(stack), kGuardPattern);
    spare_stacks.push_back(stack);
  }
  std::unique_ptr<Fiber> fiber(new Fiber());
  fiber->body_ = std::move(body);
  fiber->stack_ = spare_stacks.back();
  spare_stacks.pop_back();
  return fiber;
}

Fiber::~Fiber() {  // NOLINT(bugprone-exception-escape): without memory, the engine ends anyway
  spare_stacks.push_back(stack_);
}

void Fiber::enter() {
  Fiber* self = resumed_fiber;
  self->body_();
  self->has_returned_ = true;
}

void Fiber::resume() {
  resumed_fiber = this;
  fiber_entry = &Fiber::enter;
  first_position = reinterpret_cast<std::uintptr_t>(stack_) + kStackBytes;
  pause();
  must_hold(std::ranges::count(guard_of(stack_), kGuardPattern) == kGuardWords, "a process stays within its stack");
}

void Fiber::pause() {
  const std::uintptr_t position = emscripten_stack_get_current();
  switch_sides(static_cast<int>(reinterpret_cast<std::uintptr_t>(this)));
  _emscripten_stack_restore(position);
}

}  // namespace kubeloop::kubelet_sim
