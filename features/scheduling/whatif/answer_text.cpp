// Puts the answer of `kubeloop whatif` into words, for the terminal and the page. Declared in answer.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <ranges>
#include <span>
#include <utility>

#include "features/scheduling/whatif/answer.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/time.hpp"
#include "libs/base/word_wrap.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::simulator {
namespace {

using AnswerLines = std::vector<std::string>;
using RankedLines = std::multimap<double, std::string>;

std::string number_of(std::size_t count, std::string_view thing) {
  return fmt::format("{} {}{}", count, thing, count == 1 ? "" : "s");
}

AnswerLines in_their_order(const RankedLines& ranked) {
  const auto lines = std::views::values(ranked);
  return {lines.begin(), lines.end()};
}

std::string fate_text(const std::string& key, const PodFate& fate) {
  const std::string from = fate.origin == PodFate::Origin::kNew ? "new" : fate.from;
  std::string text =
      fmt::format("{}: {} -> {}", key, from.empty() ? "Pending" : from, fate.to.empty() ? "no node" : fate.to);
  if (fate.origin == PodFate::Origin::kEvicted) text += " (evicted)";
  if (!fate.victims.empty()) text += fmt::format(", evicts {}", fmt::join(fate.victims, ", "));
  return fate.to.empty() ? text + "\n    " + fate.why : text;
}

// The worst first.
AnswerLines availability_lines(const std::map<std::string, Availability>& all, bool are_services) {
  RankedLines by_share;
  for (const auto& [name, one] : all) {
    if (one.timeline.empty()) continue;  // a CronJob
    const std::string wanted = are_services ? "" : fmt::format(" of {}", one.wanted);
    by_share.emplace(
        one.before == 0 ? 1 : static_cast<double>(one.lowest) / static_cast<double>(one.before),
        fmt::format("{}: {} before, minimum {}, {}{} after", name, one.before, one.lowest, one.after, wanted));
  }
  return in_their_order(by_share);
}

// Unless all are wanted, only those that fit in a line: cloud providers give nodes long names.
std::string nodes_text(std::span<const std::string> nodes, std::size_t limit) {
  constexpr std::size_t kWidthOfNames = 72;
  std::size_t width = 0;
  for (std::size_t i = 0; limit != SIZE_MAX && i < nodes.size(); ++i) {
    width += nodes[i].size() + 2;
    if (i > 0 && width > kWidthOfNames) limit = std::min(limit, i);
  }
  return fmt::format("{}{}", fmt::join(nodes.first(std::min(nodes.size(), limit)), ", "),
                     nodes.size() > limit ? fmt::format(" and {} more", nodes.size() - limit) : "");
}

// "2 nodes (1 in general/east, 1 in general/west); pods wait up to 2m10s; 0.38 an hour"
std::string scaled_text(const WhatIfAnswer& answer) {
  std::map<std::string, int> counts;
  for (const auto& node : answer.scaled)
    ++counts[node.pool + (node.name.contains(' ') ? " " + node.name : node.zone.empty() ? "" : "/" + node.zone)];
  AnswerLines places;
  for (const auto& [place, count] : counts) places.push_back(fmt::format("{} in {}", count, place));
  return fmt::format("{} ({}); pods wait up to {}{}", number_of(answer.scaled.size(), "node"), fmt::join(places, ", "),
                     seconds_text(answer.longest_wait),
                     answer.cost() < 0 ? "" : fmt::format("; cost: {:g} an hour", answer.cost()));
}

// Of the change itself and of each single failure, the most nodes first.
AnswerLines scaled_lines(const WhatIfAnswer& answer) {
  RankedLines lines;
  if (!answer.scaled.empty()) lines.emplace(-static_cast<double>(answer.scaled.size()), scaled_text(answer));
  for (const auto& one : answer.failures) {
    if (one.scaled.size() <= answer.scaled.size()) continue;
    lines.emplace(-static_cast<double>(one.scaled.size()),
                  fmt::format("without the {} {}: {}", one.failed_kind, one.failed_name, scaled_text(one)));
  }
  return in_their_order(lines);
}

AnswerSection nodes_section(const WhatIfAnswer& answer, std::size_t limit) {
  AnswerLines added, removed;
  for (const auto& name : answer.added) added.push_back(fmt::format("{} (like {})", name, answer.models.at(name)));
  for (const auto& [name, removal] : answer.removed) removed.push_back(name);
  AnswerSection section{fmt::format("nodes: {} -> {}", answer.nodes_before, answer.nodes_after()), {}, true};
  if (!added.empty()) section.lines.push_back("added: " + nodes_text(added, limit));
  if (!removed.empty()) section.lines.push_back("removed: " + nodes_text(removed, limit));
  if (!answer.spare.empty()) section.lines.push_back("not needed: " + nodes_text(answer.spare, limit));
  return section;
}

std::string section_text(const AnswerSection& section, std::size_t limit) {
  const std::span<const std::string> lines = section.lines;
  const std::size_t shown = section.is_whole ? lines.size() : std::min(lines.size(), limit);
  std::string text;
  for (const auto& line : lines.first(shown)) text += "  " + line + "\n";
  return shown < lines.size() ? text + fmt::format("  and {} more; --all lists them\n", lines.size() - shown) : text;
}

std::string listed_text(const AnswerSection& section, std::size_t limit) {
  return section.lines.empty() ? "" : section.heading + ":\n" + section_text(section, limit);
}

// In the layout of the diagnosis of a manifest.
std::string group_text(const CauseGroup& group, std::size_t limit) {
  constexpr std::array kLabels = {"FAILS", "warning", "allowed", "accepted", "as before"};
  const auto row = [](std::string_view label, const std::string& text) {
    constexpr std::size_t kIndent = 13;
    constexpr std::size_t kWidth = 100;
    return wrap_words(fmt::format("{:>11}  ", label), printable_line(text), kIndent, kWidth);
  };
  std::string text = "\n";
  const std::size_t shown = std::min(group.members.size(), limit);
  for (const auto& member : std::span(group.members).first(shown))
    text += row(kLabels.at(std::to_underlying(group.standing)), member.text);
  if (shown < group.members.size())
    text += row("", fmt::format("and {} more; --all lists them", group.members.size() - shown));
  for (const auto& [label, words] : cause_rows(group)) text += row(label + ":", words);
  return text;
}

std::size_t failing_count(const WhatIfAnswer& answer) {
  std::size_t count = 0;
  for (const auto& group : cause_groups(answer)) count += group.standing == Standing::kFails ? group.members.size() : 0;
  return std::max<std::size_t>(count, 1);
}

// An entry with a misspelled object looks as if it were no longer needed.
std::string obsolete_text(const AcceptedWeakness& entry, const WhatIfAnswer& answer) {
  constexpr int kMaxTypos = 2;
  const std::string text = fmt::format("{}, {}, {}", entry.object, entry.when, entry.metric);
  std::string meant;
  const auto look_in = [&](const WhatIfAnswer& part) {
    for (const Weakness& one : part.weaknesses) {
      const bool needs_entry = one.standing == Standing::kFails && one.metric == entry.metric && !one.is_repetition;
      if (needs_entry && one.object != entry.object && edit_distance(one.object, entry.object) <= kMaxTypos)
        meant = one.object;
    }
  };
  look_in(answer);
  std::ranges::for_each(answer.failures, look_in);
  return meant.empty() ? text : fmt::format("{}; did you mean {}?", text, meant);
}

bool has_downtime_in(const WhatIfAnswer& answer) {
  const auto is_down = [](const auto& one) { return static_cast<bool>(one.second.down); };
  return std::ranges::any_of(answer.workloads, is_down) || std::ranges::any_of(answer.services, is_down) ||
         std::ranges::any_of(answer.failures, has_downtime_in);
}

}  // namespace

std::string seconds_text(double seconds) {
  return format_go_duration(std::chrono::seconds(std::max<std::int64_t>(std::llround(seconds), seconds > 0 ? 1 : 0)));
}

std::string shortage_text(const Shortage& shortage) {
  return shortage.lasts ? "and does not recover" : "for " + seconds_text(shortage.seconds());
}

AnswerSections what_if_sections(const WhatIfAnswer& answer, std::size_t limit) {
  AnswerLines placed, lost, as_before, slowing, obsolete;
  for (const auto& [key, fate] : answer.pods) {
    auto& without_node = fate.origin == PodFate::Origin::kPending ? as_before : lost;
    (fate.to.empty() ? without_node : placed).push_back(fate_text(key, fate));
  }
  for (const auto& one : answer.budgets) {
    if (one.blocks) continue;  // that is a problem
    slowing.push_back(fmt::format("{} slows the drain: {} of its pods must be evicted, and it allows {} at a time",
                                  one.budget, one.leaving, one.allowed));
  }
  for (const auto& entry : answer.obsolete_entries) obsolete.push_back(obsolete_text(entry, answer));
  AnswerSections sections{.unknowns = {"cannot be simulated", answer.unknowns}};
  if (!answer.played.empty())
    sections.done.push_back({fmt::format("simulated: {}", fmt::join(answer.played, "; then "))});
  if (auto nodes = nodes_section(answer, limit); !nodes.lines.empty() || !answer.scaled.empty())
    sections.done.push_back(std::move(nodes));
  sections.brief = {{"accepted, but no longer needed (--update-accepted removes them)", obsolete},
                    {"added by the autoscaler", scaled_lines(answer)},
                    {"nodes that cannot be drained", answer.needed},
                    {"PDBs", slowing},
                    {"not tested", answer.notes}};
  sections.lists = {{"Ready pods", availability_lines(answer.workloads, false)},
                    {"endpoints", availability_lines(answer.services, true)},
                    {"scheduled, " + number_of(placed.size(), "pod"), placed},
                    {"Pending or lost, " + number_of(lost.size(), "pod"), lost},
                    {"Pending as before, " + number_of(as_before.size(), "pod"), as_before},
                    {"rejected by the API server or a kubelet", answer.refusals}};
  return sections;
}

std::pair<std::string, std::string> what_if_verdict(const WhatIfAnswer& answer) {
  if (answer.depends_on_chance()) {
    return {"FLAKY", fmt::format("{} of {} runs failed; they differ only in tie-breaks and timing.",
                                 answer.plays - answer.good_plays, answer.plays)};
  }
  if (!answer.is_fine()) return {"FAIL", number_of(failing_count(answer), "problem") + "."};
  if (!answer.passes()) {
    return {"CANNOT TELL",
            "it depends on " + number_of(answer.unknowns.size(), "thing") + " that kubeloop cannot simulate."};
  }
  if (answer.has_limits) return {"PASS", "no limit of --fail-if is exceeded."};
  const auto loses_pods = [](const auto& one) { return one.second.lowest < one.second.before; };
  if (answer.pods.empty() && answer.failures.empty() && std::ranges::none_of(answer.workloads, loses_pods))
    return {"PASS", "no pod has to move."};
  return {"PASS", std::string("no workload is left with fewer pods.") +
                      (has_downtime_in(answer) ? " To fail on downtime, add --fail-if 'downtime>0'." : "")};
}

std::string known_weaknesses_text(const std::vector<CauseGroup>& groups, Standing standing) {
  AnswerLines causes;
  for (const auto& group : groups) {
    if (group.standing != standing) continue;
    causes.push_back(
        fmt::format("{} ({})", group.cause.title.empty() ? "others" : group.cause.title, group.members.size()));
  }
  if (causes.empty()) return "";
  return fmt::format("{}: {}", standing == Standing::kAccepted ? "accepted" : "as before the change",
                     fmt::join(causes, ", "));
}

std::string what_if_text(const WhatIfAnswer& answer, bool lists_all) {
  constexpr std::size_t kListedMembers = 4;  // of each cause
  constexpr std::size_t kListedLines = 10;   // of each section
  constexpr std::size_t kWidth = 100;
  const std::size_t limit = lists_all ? SIZE_MAX : kListedLines;
  const auto [verdict, why] = what_if_verdict(answer);
  const AnswerSections sections = what_if_sections(answer, limit);
  const auto groups = cause_groups(answer);
  const bool has_warning = answer.passes() && std::ranges::count(groups, Standing::kWarning, &CauseGroup::standing) > 0;
  std::string text = verdict + ": " + why + (has_warning ? " But read the warning below.\n" : "\n");
  for (const auto& section : sections.done) text += section.heading + "\n" + section_text(section, limit);
  if (!answer.autoscaler.empty()) text += "note: " + answer.autoscaler + "\n";
  if (!has_downtime_in(answer)) text += "down: nothing\n";
  std::string rest;
  (answer.is_fine() ? text : rest) += listed_text(sections.unknowns, limit);
  for (const auto& group : groups) {
    if (lists_all || group.standing < Standing::kAccepted)
      text += group_text(group, lists_all ? SIZE_MAX : kListedMembers);
  }
  for (const Standing standing : {Standing::kAccepted, Standing::kAsBefore}) {
    const std::string known = lists_all ? "" : known_weaknesses_text(groups, standing);
    if (!known.empty()) rest += wrap_words("", known + "; --all lists them", 2, kWidth);
  }
  for (const auto& section : sections.brief) rest += listed_text(section, limit);
  for (const auto& section : sections.lists) rest += lists_all ? listed_text(section, limit) : "";
  return text + (groups.empty() || rest.empty() ? "" : "\n") + rest;
}

}  // namespace kubeloop::simulator
