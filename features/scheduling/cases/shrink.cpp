// Delta debugging: tries to do without halves, then quarters, and at last single objects. Declared in cases.hpp.
#include <algorithm>
#include <optional>
#include <utility>

#include "features/scheduling/cases/cases.hpp"

namespace kubeloop::simulator {
namespace {

using JsonPointer = nlohmann::json::json_pointer;

// Nothing if the part is needed, or comes back by itself.
std::optional<Dump> dump_without(const Dump& dump, std::size_t object, const JsonPointer& part) {
  nlohmann::json objects = dump.objects;
  nlohmann::json& parent = objects[object][part.parent_pointer()];
  parent.is_array() ? parent.erase(std::stoul(part.back())) : void(parent.erase(part.back()));
  Dump trial{.header = dump.header};
  if (!take_objects(std::move(objects), trial) || !settle_dump(trial)) return std::nullopt;
  const auto has_same_keys = std::ranges::equal(trial.objects, dump.objects, {}, dump_key, dump_key);
  if (!has_same_keys || trial.objects[object].dump().size() >= dump.objects[object].dump().size()) return std::nullopt;
  return make_start_state(trial, {}) ? std::optional(std::move(trial)) : std::nullopt;
}

}  // namespace

Result<bool> shrink_fields(Dump& dump, const std::function<Result<bool>(const Dump&)>& still_differs) {
  int trials = 0;
  for (std::size_t object = 0; object < dump.objects.size(); ++object) {
    // From the back, so that a removed item moves none that is still open.
    for (std::vector<JsonPointer> open = {JsonPointer()}; !open.empty();) {
      const JsonPointer part = std::move(open.back());
      open.pop_back();
      if (!dump.objects[object].contains(part) && !part.empty()) continue;
      if (auto trial = part.empty() ? std::nullopt : dump_without(dump, object, part)) {
        if (++trials > kMaxShrinkTrials) return false;
        auto differs = still_differs(*trial);
        if (!differs) return differs;
        if (*differs) {
          dump = std::move(*trial);
          continue;
        }
      }
      const nlohmann::json& value = dump.objects[object][part];
      if (!value.is_structured()) continue;
      for (const auto& inner : value.items()) open.push_back(part / inner.key());
    }
  }
  return true;
}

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
