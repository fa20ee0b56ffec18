// Delta debugging: tries to do without halves, then quarters, and at last single objects. Declared in cases.hpp.
#include <algorithm>

#include "features/scheduling/cases/cases.hpp"

namespace kubeloop::simulator {

Result<bool> shrink_dump(Dump& dump, const std::function<Result<bool>(const Dump&)>& still_differs) {
  int trials = 0;
  for (auto size = std::ssize(dump.objects) / 2; size > 0;) {
    const std::size_t before = dump.objects.size();
    for (auto end = std::ssize(dump.objects); end > 0; end = std::min(end - size, std::ssize(dump.objects))) {
      Dump trial = dump;
      trial.objects.erase(trial.objects.begin() + std::max<std::ptrdiff_t>(end - size, 0), trial.objects.begin() + end);
      // Settling brings back what other objects need, such as their namespace.
      if (!settle_dump(trial) || trial.objects.size() >= dump.objects.size()) continue;
      if (++trials > kMaxShrinkTrials) return false;
      auto differs = still_differs(trial);
      if (!differs) return differs;
      if (*differs) dump = std::move(trial);
    }
    if (size > 1 || dump.objects.size() == before) size = std::min(size, std::ssize(dump.objects)) / 2;
  }
  return true;
}

}  // namespace kubeloop::simulator
