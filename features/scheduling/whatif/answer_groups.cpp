// Groups the weaknesses of an answer by their cause, for the text and the page. Declared in answer.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "features/scheduling/whatif/answer.hpp"

namespace kubeloop::simulator {
namespace {

// One object's weaknesses with one cause, in all failures.
struct WeaknessSightings {
  const Weakness* worst = nullptr;
  const WhatIfAnswer* worst_part = nullptr;
  std::set<const WhatIfAnswer*> parts;  // in which it has the standing of `worst`
};

// What fails comes first, then downtime, then the larger figure.
auto weakness_rank(const Weakness& one) {
  return std::tuple(one.standing, one.metric != "downtime", one.metric == "ready" ? one.value : -one.value);
}

std::string sightings_text(const WeaknessSightings& seen, bool is_flaky) {
  const Weakness& worst = *seen.worst;
  const WhatIfAnswer& part = *seen.worst_part;
  std::string text = worst.text;
  if (!part.failed_kind.empty() && worst.metric != kSpreadMetric) {
    text += fmt::format(" {} the {} {}", worst.metric == kDrainMetric ? "of" : "without", part.failed_kind,
                        part.failed_name);
    if (const std::size_t others = seen.parts.size() - 1; others > 0)
      text += fmt::format(", and in {} other case{}", others, others == 1 ? "" : "s");
  }
  if (worst.standing != Standing::kFails) return text;
  if (is_flaky && part.depends_on_chance())
    text += fmt::format(", in {} of {} runs", part.plays - part.good_plays, part.plays);
  if (worst.limit.empty()) return text;
  if (!worst.is_compared) return fmt::format("{} ({})", text, worst.limit);
  const std::string before = worst.before ? metric_value_text(worst.metric, *worst.before) : "none";
  return fmt::format("{} ({}; before: {})", text, worst.limit, before);
}

}  // namespace

std::vector<CauseGroup> cause_groups(const WhatIfAnswer& answer) {
  std::map<std::tuple<std::string, std::string, std::string>, WeaknessSightings> sightings;
  const auto add = [&sightings](const WhatIfAnswer& part) {
    for (const Weakness& one : part.weaknesses) {
      if (one.is_repetition) continue;
      const std::string& subject = one.object.empty() ? one.text : one.object;
      WeaknessSightings& seen = sightings[{subject, one.cause.title, one.cause.text}];
      if (seen.worst == nullptr || weakness_rank(one) < weakness_rank(*seen.worst)) {
        if (seen.worst != nullptr && seen.worst->standing != one.standing) seen.parts.clear();
        seen.worst = &one;
        seen.worst_part = &part;
      }
      if (one.standing == seen.worst->standing) seen.parts.insert(&part);
    }
  };
  add(answer);
  std::ranges::for_each(answer.failures, add);
  std::vector<CauseGroup::Member> members;
  members.reserve(sightings.size());
  for (const auto& [key, seen] : sightings)
    members.push_back({seen.worst, sightings_text(seen, answer.depends_on_chance())});
  // Among those that fail, what the release itself changes is the likeliest root of the others.
  std::ranges::stable_sort(members, {}, [](const CauseGroup::Member& one) {
    return std::tuple(one.worst->standing, one.worst->changes.empty(), weakness_rank(*one.worst));
  });
  std::vector<CauseGroup> groups;
  for (auto& member : members) {
    const Weakness& worst = *member.worst;
    auto group = std::ranges::find_if(
        groups, [&worst](const CauseGroup& one) { return one.standing == worst.standing && one.cause == worst.cause; });
    if (group == groups.end()) group = groups.insert(groups.end(), {worst.standing, worst.cause, {}});
    group->members.push_back(std::move(member));
  }
  return groups;
}

std::vector<std::pair<std::string, std::string>> cause_rows(const CauseGroup& group) {
  const Weakness& first = *group.members.front().worst;
  const bool is_named = group.members.size() > 1 && !first.object.empty();
  const auto of_first = [&](const std::string& text) {
    return text.empty() || !is_named ? text : first.object + ": " + text;
  };
  const NamedCause& cause = group.cause;
  std::vector<std::pair<std::string, std::string>> rows = {
      {"cause", cause.title.empty() ? "" : cause.title + ": " + cause.text},
      {"change", group.standing == Standing::kFails ? of_first(first.changes) : ""},
      {"detail", of_first(first.detail)},
      {"time", of_first(first.time)},
      {"field", cause.field},
      {"remedy", cause.remedy}};
  std::erase_if(rows, [](const auto& row) { return row.second.empty(); });
  return rows;
}

}  // namespace kubeloop::simulator
