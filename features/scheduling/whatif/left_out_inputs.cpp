// Finds the inputs that an answer lacks: objects and fields that the dump has lost, and what the plays could not
// simulate. The other gaps of a dump are limits of our model. Declared in whatif.hpp.
#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "features/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {
namespace {

// An import stores its gaps as text, so they are recognized by their words.
struct LossInGap {
  std::string_view words;
  const char* cause;
};
constexpr std::array<LossInGap, 7> kLossesInGaps = {{{" objects that are left out because ", "rejected"},
                                                     {"objects in a version that is not served", "not-served"},
                                                     {"pods whose node is not in the dump", "no-node"},
                                                     {"what the context may not list", "not-listed"},
                                                     {": listing them failed", "not-listed"},
                                                     {"not understood: the field ", "newer-release"},
                                                     {"not understood: the kind ", "newer-release"}}};

std::optional<LeftOut> left_out_in_gap(const std::string& gap) {
  const auto* const loss =
      std::ranges::find_if(kLossesInGaps, [&gap](const LossInGap& one) { return gap.contains(one.words); });
  if (loss == kLossesInGaps.end()) return std::nullopt;
  const std::string without_count = gap.ends_with(')') ? gap.substr(0, gap.rfind(" (")) : gap;
  return LeftOut{.stage = LeftOut::Stage::kNotRead, .subject = without_count, .cause = loss->cause, .text = gap};
}

// An unknown begins with what it is about. Before that may come a single failure.
LeftOut left_out_in_unknown(const std::string& unknown) {
  const std::size_t begin = unknown.starts_with("without the ") ? unknown.find(": ") + 2 : 0;
  return {.stage = LeftOut::Stage::kNotRun,
          .subject = unknown.substr(begin, unknown.find(": ", begin) - begin),
          .cause = "not-simulated",
          .text = unknown};
}

}  // namespace

void settle_left_out(const WhatIfQuestion& question, WhatIfAnswer& answer) {
  for (std::string& note : std::exchange(answer.notes, {})) {
    if (auto entry = left_out_in_gap(note)) {
      answer.left_out.push_back(std::move(*entry));
    } else {
      answer.notes.push_back(std::move(note));
    }
  }
  for (const std::string& unknown : std::exchange(answer.unknowns, {}))
    answer.left_out.push_back(left_out_in_unknown(unknown));
  std::set<std::string> needed;
  for (LeftOut& entry : answer.left_out) {
    const AcceptedWeakness wanted{entry.subject, "change", kLeftOutMetric, 1, entry.cause};
    const auto listed = std::ranges::find_if(
        question.accepted, [&wanted](const AcceptedWeakness& one) { return one.is_about_same(wanted); });
    if (listed == question.accepted.end() && !question.accepts_all) {
      answer.unknowns.push_back(entry.text);
      continue;
    }
    const AcceptedWeakness& accepted = listed == question.accepted.end() ? wanted : *listed;
    entry.accepted = accepted.reason;
    answer.notes.push_back("accepted: " + entry.text);
    if (needed.insert(entry.subject).second) answer.needed_entries.push_back(accepted);
  }
}

}  // namespace kubeloop::simulator
