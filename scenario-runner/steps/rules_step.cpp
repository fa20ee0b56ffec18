// Parses the step `scheduling-rules` into code that only carries its options. Declared in language/rules_step.hpp.
#include "scenario-runner/language/rules_step.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "scenario-runner/language/fields.hpp"
#include "scenario-runner/steps/engine.hpp"

namespace kubeloop::simulator {
namespace {

awaitable<Result<void>> refuse_rules_step() {
  co_return failure(400, "BadRequest", "only `kubeloop run` judges the scheduling rules, with the feature scheduling");
}

struct UnplayedRules {
  RuleChoice choice;
  awaitable<Result<void>> operator()(const StepContext& /*context*/) const { return refuse_rules_step(); }
};

}  // namespace

Step parse_rules_step(Source& source, const nlohmann::json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a scheduling-rules step");
  RuleChoice choice;
  for (const auto& [name, at] : fields.list("skip", kSchedulingRules.size())) {
    if (name->is_string() && std::ranges::count(kSchedulingRules, name->get<std::string>()) > 0) {
      choice.skipped.insert(name->get<std::string>());
    } else {
      source.fail("KL106", at, fmt::format("the rules are {}", fmt::join(kSchedulingRules, ", ")));
    }
  }
  choice.fails_on_known_bugs = fields.boolean("knownBugs");
  choice.patience = fields.duration("patience");
  fields.finish();
  if (choice.skipped.size() == kSchedulingRules.size()) source.fail(fields.pointer("skip"), "no rule is left");
  Step step;
  step.text = "at rest, the scheduler has kept the rules";
  if (!choice.skipped.empty()) step.text += fmt::format(", apart from {}", fmt::join(choice.skipped, " and "));
  step.time = StepTime::kVirtual;
  step.action = CodeStep{std::make_shared<const StepCode>(StepCode{UnplayedRules{std::move(choice)}})};
  return step;
}

const RuleChoice* rule_choice_of(const Step& step) {
  const auto* own = std::get_if<CodeStep>(&step.action);
  const auto* rules = own == nullptr ? nullptr : own->code->run.target<UnplayedRules>();
  return rules == nullptr ? nullptr : &rules->choice;
}

}  // namespace kubeloop::simulator
