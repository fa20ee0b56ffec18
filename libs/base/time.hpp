// The types for points in time and durations, and functions that parse and print durations as Go does ("1m30s").
// `Instant` is monotonic and starts at zero with the process (or the simulation); `WallTime` is the date and time that
// users see. Nothing here reads a clock: the time comes from Env.
#pragma once
#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop {

using Duration = std::chrono::nanoseconds;
struct MonotonicTag {};
using Instant = std::chrono::time_point<MonotonicTag, Duration>;
using WallTime = std::chrono::sys_time<Duration>;

using namespace std::chrono_literals;

// Reads a duration as Go writes it in flags, queries and files: "50s", "1m30s", "1.5h". "0" needs no unit. Returns
// nothing when the text is malformed, negative, or longer than about 290 years.
std::optional<Duration> parse_go_duration(std::string_view text);

// Formats like Go's time.Duration.String(), truncated to milliseconds: "2.05s", "300ms", "1m2.5s", "0s".
std::string format_go_duration(Duration d);

// As people write it, without the parts that are zero: "1h30s", "1500ms".
std::string format_duration(Duration duration);

}  // namespace kubeloop
