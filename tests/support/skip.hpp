// How a test says that it cannot run on this machine. Unless another case fails, its program then ends with
// kSkippedExitCode, and ctest and ./check count the suite as skipped, not as passed.
#pragma once
#include <string_view>

namespace kubeloop::tests {

inline constexpr int kSkippedExitCode = 77;  // also in tests/CMakeLists.txt and tests/tools/suite.py
inline constexpr std::string_view kNoRecentKubectl = "no kubectl 1.27 or newer was found (set KUBELOOP_KUBECTL_DIRS)";

// Notes that the current test case, or a part of it, is not run. Call it on the test's own thread; it returns.
void skip_test(std::string_view reason);

}  // namespace kubeloop::tests
