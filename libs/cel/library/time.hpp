// The arithmetic of timestamps.
#pragma once
#include "libs/cel/value.hpp"

namespace kubeloop::cel {

__int128 nanos_since_1970(Timestamp time);
// The timestamp so many nanoseconds later, or an error when that is not within the years 1 to 9999.
Value timestamp_after(Timestamp time, __int128 nanoseconds);

}  // namespace kubeloop::cel
