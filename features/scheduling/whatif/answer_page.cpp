// The top of the page of `kubeloop whatif`: its verdict, a card for each cause as in the report of a manifest, a
// timeline of availability, and the lists of the text. Declared in answer.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "features/scheduling/whatif/answer.hpp"
#include "features/web/report/html.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxTimelines = 30, kMaxPageLines = 200;
constexpr double kChartWidth = 1000, kChartHeight = 40;

constexpr const char* kAnswerStyle = R"(
.answer { max-width: 75rem; margin: 0 auto; padding: 0 1.25rem 2rem; overflow-wrap: anywhere; }
.answer h2 { font-size: 1rem; margin: 1.5rem 0 .375rem; } .answer .head .lead { max-width: 60rem; }
.answer li { white-space: pre-wrap; padding: .125rem 0; }
.answer details { margin-top: 1rem; } .answer summary { cursor: pointer; font-weight: 650; }
.answer .cause { --severity: var(--soft); max-width: 60rem; margin-top: 1rem; padding: .5rem .75rem;
  background: var(--card); border: 1px solid var(--rule); border-left: .25rem solid var(--severity);
  border-radius: .375rem; }
.answer .cause[data-standing=fails] { --severity: var(--bad); }
.answer .cause[data-standing=warning] { --severity: var(--kubelet); }
.answer .cause b { color: var(--severity); }
.answer .cause dl > div { display: grid; grid-template-columns: 4.75em minmax(0, 1fr); margin-top: .1875rem; }
.answer .cause dt { color: var(--soft); text-transform: capitalize; }
.answer .cause [data-row=cause] dd { font-weight: 600; }
.answer .cause [data-row=field] dd { font: .92em/1.6 var(--mono); }
.course { display: grid; grid-template-columns: minmax(12rem, 1fr) 2fr; gap: .5rem 1rem; align-items: center;
  margin-top: .75rem; padding: 1rem; background: var(--card); border: 1px solid var(--rule); border-radius: 12px; }
.course small { display: block; color: var(--soft); }
.course .axis { display: flex; justify-content: space-between; color: var(--soft); }
.course svg { width: 100%; height: 2.5rem; display: block; background: var(--sunk); border-radius: 4px; }
.course path { fill: var(--ok); fill-opacity: .45; } .course .down { fill: var(--bad); }
.course line { stroke: var(--card); stroke-width: 3px; vector-effect: non-scaling-stroke; }
.course .below { fill: #e0a020; fill-opacity: .6; }
@media (max-width: 640px) { .course { grid-template-columns: 1fr; } }
)";

struct ChartRow {
  std::string title;
  const Availability* one;
  double length;
  bool fails;
};

std::string chart_of(const ChartRow& row, double length) {
  const Availability& one = *row.one;
  std::int64_t most = std::max<std::int64_t>(one.wanted, 1);
  for (const auto& [second, ready] : one.timeline) most = std::max(most, ready);
  std::string shapes = fmt::format(R"(<path d="M0 {})", kChartHeight);
  for (const auto& [second, ready] : one.timeline) {
    shapes += fmt::format("H{:.1f}V{:.1f}", kChartWidth * second / length,
                          kChartHeight * (1 - (static_cast<double>(ready) / static_cast<double>(most))));
  }
  shapes += fmt::format(R"(H{}V{}Z"/>)", kChartWidth, kChartHeight);
  for (const auto* shortage : {&one.below_budget, &one.down}) {
    for (const auto& [from, to] : shortage->spans) {
      const double until = shortage->lasts && to >= row.length ? length : to;
      shapes += fmt::format(R"(<rect class="{}" x="{:.1f}" width="{:.1f}" height="{}"/>)",
                            shortage == &one.down ? "down" : "below", kChartWidth * from / length,
                            std::max(kChartWidth * (until - from) / length, 2.0), kChartHeight);
    }
  }
  std::string marks;
  for (const auto& [second, event] : {std::pair(one.story.noticed, "node marked unreachable"),
                                      std::pair(one.story.evicted, "pod evicted")}) {
    if (second < 0) continue;
    shapes += fmt::format(R"(<line x1="{0:.1f}" x2="{0:.1f}" y2="{1}"/>)", kChartWidth * second / length, kChartHeight);
    marks += fmt::format("{}{} at {}", marks.empty() ? "" : ", ", event, seconds_text(second));
  }
  std::string words = fmt::format("{} before, minimum {}, {} after", one.before, one.lowest, one.after);
  if (one.down) words += "; down " + shortage_text(one.down);
  if (!one.down && one.below_budget) words += "; below its PDB " + shortage_text(one.below_budget);
  return fmt::format(R"(<div>{0}<small>{1}</small></div><div><svg viewBox="0 0 {2} {3}" preserveAspectRatio="none" )"
                     R"(role="img" aria-label="{1}">{4}</svg><small>{5}</small></div>)",
                     escape_markup(row.title), words, kChartWidth, kChartHeight, shapes,
                     marks.empty() ? "" : "Marks: " + marks);
}

// The worst first.
std::string timelines_html(const WhatIfAnswer& answer) {
  std::vector<ChartRow> rows;
  const auto add = [&rows](const WhatIfAnswer& part, const std::string& when) {
    for (const auto* all : {&part.workloads, &part.services}) {
      for (const auto& [name, one] : *all) {
        if (one.timeline.empty()) continue;
        const auto is_own = [&name](const Weakness& weakness) {
          return weakness.object == name && !weakness.is_repetition;
        };
        const auto fails = [&](const Weakness& weakness) {
          return is_own(weakness) && weakness.standing == Standing::kFails;
        };
        if (all == &part.services && std::ranges::none_of(part.weaknesses, is_own)) continue;
        rows.push_back({name + when, &one, part.length, std::ranges::any_of(part.weaknesses, fails)});
      }
    }
  };
  add(answer, "");
  for (const auto& one : answer.failures) add(one, ", without " + one.failed_name);
  if (rows.empty()) return "";
  std::ranges::stable_sort(rows, std::greater(), [](const ChartRow& row) {
    const Availability& one = *row.one;
    return std::tuple(row.fails, one.down.weight(), one.below_budget.weight(), one.missing, one.before - one.lowest);
  });
  const auto shown = std::span(rows).first(std::min(rows.size(), kMaxTimelines));
  const double length = std::max(std::ranges::max(shown, {}, &ChartRow::length).length, 1.0);
  std::string html = R"(<h2>Availability</h2><p class="quiet">Green: Ready pods or endpoints. Red: none. )"
                     R"(Yellow: fewer than the PDB requires.</p><div class="course">)";
  for (const auto& row : shown) html += chart_of(row, length);
  html += fmt::format(R"(<div></div><div class="axis"><span>0s</span><span>{}</span><span>{}</span></div></div>)",
                      seconds_text(length / 2), seconds_text(length));
  if (rows.size() == shown.size()) return html;
  return html + fmt::format(R"(<p class="note">and {} more; the JSON report has all.</p>)", rows.size() - shown.size());
}

std::string lines_html(const std::vector<std::string>& lines) {
  std::string html = "<ul>";
  const auto shown = std::span(lines).first(std::min(lines.size(), kMaxPageLines));
  for (const auto& line : shown) html += "<li>" + escape_markup(line) + "</li>";
  if (shown.size() < lines.size())
    html += fmt::format("<li>and {} more; the JSON report has all.</li>", lines.size() - shown.size());
  return html + "</ul>";
}

std::string section_html(const AnswerSection& section) {
  return section.lines.empty() ? "" : "<h2>" + escape_markup(section.heading) + "</h2>" + lines_html(section.lines);
}

std::string folded_html(const std::string& summary, const std::string& content) {
  return fmt::format("<details><summary>{}</summary>{}</details>", escape_markup(summary), content);
}

std::string cause_cards_html(const std::vector<CauseGroup>& groups, Standing standing) {
  constexpr std::size_t kShownMembers = 6;
  constexpr std::array kLabels = {"Fails", "Warning", "No failure", "Accepted", "As before"};
  const char* label = kLabels.at(std::to_underlying(standing));
  std::string html;
  for (const auto& group : groups) {
    if (group.standing != standing) continue;
    html += fmt::format(R"(<div class="cause" data-standing="{}">)", to_lower(label));
    std::vector<std::string> others;
    for (std::size_t i = 0; i < group.members.size(); ++i) {
      if (i < kShownMembers) html += fmt::format("<p><b>{}</b> {}</p>", label, escape_markup(group.members[i].text));
      if (i >= kShownMembers) others.push_back(group.members[i].text);
    }
    html += "<dl>";
    for (const auto& [name, words] : cause_rows(group))
      html += fmt::format(R"(<div data-row="{0}"><dt>{0}</dt><dd>{1}</dd></div>)", name, escape_markup(words));
    html += "</dl>";
    if (!others.empty()) html += folded_html(fmt::format("{} more with this cause", others.size()), lines_html(others));
    html += "</div>";
  }
  return html;
}

std::string answer_facts_html(const WhatIfAnswer& answer) {
  const std::pair<const char*, std::string> facts[] = {
      {"Cluster", answer.cluster},
      {"Nodes", answer.nodes_before == answer.nodes_after()
                    ? std::to_string(answer.nodes_before)
                    : fmt::format("{} before, {} after", answer.nodes_before, answer.nodes_after())},
      {"Runs", std::to_string(answer.plays)},
      {"Exit code", std::to_string(answer.judgement().exit_code())}};
  std::string html = R"(<dl class="facts">)";
  for (const auto& [name, value] : facts)
    html += fmt::format("<div><dt>{}</dt><dd>{}</dd></div>", name, escape_markup(value));
  return html + fmt::format(R"(</dl><p class="command"><span class="eyebrow">Run it again</span><code>{}</code></p>)",
                            escape_markup(answer.command));
}

}  // namespace

PageLead what_if_lead(const WhatIfAnswer& answer) {
  const AnswerSections sections = what_if_sections(answer, kMaxPageLines);
  const auto groups = cause_groups(answer);
  const auto [verdict, why] = what_if_verdict(answer);
  std::string heading = why.substr(0, why.find(". "));
  if (heading.ends_with('.')) heading.pop_back();
  if (heading.front() >= 'a' && heading.front() <= 'z') heading.front() -= 'a' - 'A';
  std::string html = fmt::format(
      R"(<section class="answer"><header class="head"><p class="verdict" data-state="{}"><span>{}</span></p>)"
      "<h1>{}</h1>",
      answer.passes() ? "ok" : "failed", verdict, escape_markup(heading));
  for (const auto& section : sections.done) {
    html += R"(<p class="lead">)" + escape_markup(section.heading);
    for (const auto& line : section.lines) html += "; " + escape_markup(line);
    html += "</p>";
  }
  if (!answer.autoscaler.empty()) html += R"(<p class="note">Note: )" + escape_markup(answer.autoscaler) + "</p>";
  html += "</header>" + cause_cards_html(groups, Standing::kFails) + section_html(sections.unknowns);
  for (const Standing standing : {Standing::kWarning, Standing::kTolerated}) html += cause_cards_html(groups, standing);
  for (const Standing standing : {Standing::kAccepted, Standing::kAsBefore}) {
    const std::string known = known_weaknesses_text(groups, standing);
    if (!known.empty()) html += folded_html(known, cause_cards_html(groups, standing));
  }
  html += answer_facts_html(answer) + timelines_html(answer);
  for (const auto& section : sections.brief) html += section_html(section);
  for (const auto& section : sections.lists)
    html += section.lines.empty() ? "" : folded_html(section.heading, lines_html(section.lines));
  return {html + "</section>\n", kAnswerStyle};
}

}  // namespace kubeloop::simulator
