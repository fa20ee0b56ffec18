// How much CPU or memory a container uses over time, as a behaviour describes it:
//   "250m"                           constant
//   "ramp 10Mi to 500Mi in 5m"       moves evenly to the second amount, and stays there
//   "wave 100m to 900m every 10m"    moves evenly to the second amount and back, again and again
// Time counts from each start of the container. Pure, and without floating point, so that all builds agree.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

enum class UsageUnit : std::uint8_t { kMillicores, kBytes };

class UsageCurve {
 public:
  // Nothing when the text is not in the notation above, or an amount is negative or larger than any machine.
  static std::optional<UsageCurve> parse(std::string_view text, UsageUnit unit);

  // The amount in the unit that was given to parse().
  std::int64_t at(Duration since_start) const;
  // When the amount is above `limit` for the first time. Nothing: never.
  std::optional<Duration> first_above(std::int64_t limit) const;

 private:
  std::int64_t from_ = 0, to_ = 0;
  Duration rise_{};  // the time from `from_` to `to_`
  bool is_wave_ = false;
};

// What a behaviour says about usage. Without a curve, usage follows from what runs in the container.
struct UsageBehaviour {
  std::optional<UsageCurve> cpu;     // millicores
  std::optional<UsageCurve> memory;  // bytes

  // Sets the curve of "cpu" or "memory". Returns false, and changes nothing, when the text is invalid.
  bool set(std::string_view resource, std::string_view text);
};

}  // namespace kubeloop::kubelet_sim
