// Knows to which run the kernel's present work belongs, and compares the counts of uses with those that a run has seen.
#include "libs/os/kernel/repeatable_run.hpp"

#include <algorithm>
#include <utility>

#include "libs/os/kernel/container.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Files do not know their kernel, so this cannot be a member of it.
RepeatableRun*& innermost_run() {
  static thread_local RepeatableRun* run = nullptr;
  return run;
}

}  // namespace

RepeatableRun::Scope::Scope(std::shared_ptr<RepeatableRun> run)
    : run_(std::move(run)), outer_(std::exchange(innermost_run(), run_.get())) {
  if (run_ && run_->kernel_.clock.now() != run_->began_) run_->give_up();
}

RepeatableRun::Scope::~Scope() {
  innermost_run() = outer_;
}

RepeatableRun::RepeatableRun(const Kernel& kernel) : kernel_(kernel), began_(kernel.clock.now()) {}

RepeatableRun* RepeatableRun::current() {
  RepeatableRun* run = innermost_run();
  return run != nullptr && !run->has_given_up_ ? run : nullptr;
}

bool RepeatableRun::can_repeat() const {
  return !has_given_up_ && processes_ == 0 && kernel_.tracers.empty() &&
         std::ranges::all_of(inputs_, [](const Input& input) { return *input.uses == input.seen; });
}

void RepeatableRun::repeat(const Repeats& repeats) const {
  for (const Trace& trace : traces_) trace(repeats);
}

void RepeatableRun::note_input(std::shared_ptr<std::uint64_t> uses) {
  if (std::ranges::count(inputs_, uses, &Input::uses) > 0) return;
  const std::uint64_t seen = *uses;
  inputs_.push_back({.uses = std::move(uses), .seen = seen});
}

void RepeatableRun::give_up() {
  has_given_up_ = true;
  for (const Input& input : std::exchange(inputs_, {})) ++*input.uses;
  traces_.clear();
}

void note_unrepeatable() {
  if (RepeatableRun* run = RepeatableRun::current()) run->give_up();
}

}  // namespace kubeloop::kubelet_sim
