// The sums of an answer, and the form in which it passes between processes of one build.
#include "features/scheduling/whatif/answer.hpp"

#include <cmath>

namespace kubeloop::simulator {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PodFate, origin, from, to, why, victims, has_controller)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BudgetObjection, budget, leaving, allowed, blocks)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Shortage, spans, lasts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LossStory, of_dip, of_rest, detail, changes, noticed, evicted, is_old_risk,
                                   lost_spread, workloads)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Availability, before, lowest, after, wanted, pending, missing, down, below_budget,
                                   budget, timeline, story)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ScaledNode, name, pool, zone, second, price)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SpareNodes, likely, others)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WhatIfAnswer, autoscaler, played, nodes_before, added, spare, models, needed, guess,
                                   removed, scaled, longest_wait, length, pods, workloads, services, budgets, refusals,
                                   problems, accepted, unknowns, notes, has_limits, failed_kind, failed_name,
                                   failed_key, problem_subjects, blocked_drain)

double Shortage::seconds() const {
  double sum = 0;
  for (const auto& [from, to] : spans) sum += to - from;
  return sum;
}

double Shortage::weight() const {
  return lasts ? HUGE_VAL : seconds();
}

double WhatIfAnswer::cost() const {
  double sum = 0;
  for (const auto& node : scaled) {
    if (node.price < 0) return -1;
    sum += node.price;
  }
  return sum;
}

std::string answer_line(const Result<WhatIfAnswer>& answer) {
  const auto sent = answer ? nlohmann::json(*answer) : nlohmann::json(answer.error().message());
  return sent.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
}

Result<WhatIfAnswer> answer_in_line(const Result<std::string>& line) {
  if (!line) return failure(line.error());
  const auto received = nlohmann::json::parse(*line);
  if (received.is_string()) return failure(400, "BadRequest", received.get<std::string>());
  return received.get<WhatIfAnswer>();
}

}  // namespace kubeloop::simulator
