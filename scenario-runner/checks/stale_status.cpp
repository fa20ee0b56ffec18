// Compares metadata.generation with the observedGeneration of the condition, or else with that of the status.
#include "scenario-runner/checks/stale_status.hpp"

#include <fmt/format.h>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator {

bool needs_current_status(const Check& check) {
  const auto* expected = std::get_if<Expectation>(&check.what);
  if (!expected) return false;
  const nlohmann::json* status = expected->matches ? at(*expected->matches, {"status"}) : nullptr;
  const std::string expression = expected->expression ? expected->expression->text() : "";
  if ((status && status->contains("observedGeneration")) || expression.contains("observedGeneration")) return false;
  return !expected->condition.empty() || expected->is_rolled_out || expected->shows || status ||
         expression.contains("status");
}

std::string stale_status_of(const nlohmann::json& object, const Expectation& expected) {
  const nlohmann::json* observed = at(object, {"status", "observedGeneration"});
  const std::int64_t generation = api::number_at(api::member_of(object, "metadata"), "generation");
  if (generation <= 1) return "";
  const auto* condition = find_condition(object, expected.condition.substr(0, expected.condition.find('=')));
  if (condition && condition->contains("observedGeneration")) observed = &(*condition)["observedGeneration"];
  if (!observed || !observed->is_number_integer() || *observed >= generation) return "";
  // Nobody need report on these again. A deletion raises the generation too.
  const bool is_pod = !expected.object.custom && view_key_of(expected.object).kind == "Pod";
  if (is_pod && expected.condition == "Ready=False") return "";  // the node controller writes it for a dead kubelet
  if (is_terminating(object) || (is_pod && (has_ended(object) || text_at(object, {"spec", "nodeName"}).empty())))
    return "";
  return fmt::format("its status is of generation {}, but its spec of generation {}", observed->dump(), generation);
}

std::string find_stale_status(const ClusterView& view, const Check& check) {
  if (!needs_current_status(check)) return "";
  const auto& expected = std::get<Expectation>(check.what);
  const ViewKey wanted = view_key_of(expected.object);
  const auto selector = selector_of(expected.selector);
  for (const auto& [key, object] : view.objects(wanted.plural)) {
    const std::string stale = stale_status_of(object, expected);
    if (stale.empty()) continue;
    if (expected.count ? is_selected(object, expected.object.namespace_, selector) : key == wanted.key)
      return fmt::format("{}/{}: {}", expected.object.kind, key, stale);
  }
  return "";
}

}  // namespace kubeloop::simulator
