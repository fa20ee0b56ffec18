// Counts the cost of one run, and stops it at the limit. cel-go's costs are sometimes far below the effort (`==` of two
// deep lists, `replace` with a long text), so the meter also counts steps, with a limit in proportion to the cost's.
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace kubeloop::cel {

// Unwinds a run to Program::run(), past all operators that absorb errors.
struct CostLimitExceeded {};

// A step is a visit to one item, 64 bytes read, or 8 bytes allocated. No call needs more steps for a unit of its cost
// while cel-go's figure is realistic. With the usual limit, a run may so allocate 160 MB in all.
inline constexpr std::uint64_t kStepsPerCost = 20;
// A small limit is the rest of a budget, and should not stop what is cheap by its cost.
inline constexpr std::uint64_t kLeastStepLimit = 2'000'000;
// Of lists, maps and optionals in each other. Comparing, printing and deleting them is recursive.
inline constexpr std::uint32_t kMaxValueDepth = 500;

class Meter {
 public:
  explicit Meter(std::uint64_t limit)
      : limit_(std::min(limit, UINT64_MAX / 2 / kStepsPerCost)),
        steps_left_(std::max(limit_ * kStepsPerCost, kLeastStepLimit)) {}

  std::uint64_t cost() const { return cost_; }

  // All of these throw CostLimitExceeded. Call them before the work is done.
  void charge(std::uint64_t cost) {
    cost_ += std::min(cost, UINT64_MAX / 2);
    if (cost_ > limit_) throw CostLimitExceeded();
  }
  void step(std::uint64_t steps = 1) {
    if (steps > steps_left_) charge(limit_ + 1 - cost_);
    steps_left_ -= steps;
  }
  void read_bytes(std::uint64_t bytes) { step(bytes / 64); }
  void allocate_bytes(std::uint64_t bytes) { step(bytes / 8); }
  void allocate_items(std::uint64_t items) { step(std::min(items, UINT64_MAX / 3) * 3); }

  // One level of a recursion into a value, and one step.
  class Descent {
   public:
    explicit Descent(Meter& meter) : meter_(meter) {
      meter_.step(meter_.depth_ < kMaxValueDepth ? 1 : UINT64_MAX);
      ++meter_.depth_;
    }
    Descent(const Descent&) = delete;
    ~Descent() { --meter_.depth_; }

   private:
    Meter& meter_;
  };

 private:
  std::uint64_t limit_;
  std::uint64_t steps_left_;
  std::uint64_t cost_ = 0;
  std::uint32_t depth_ = 0;
};

}  // namespace kubeloop::cel
