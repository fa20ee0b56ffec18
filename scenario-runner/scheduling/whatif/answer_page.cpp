// The top of the page of `kubeloop whatif`: its verdict, a timeline of availability, and the lists of the text.
// Declared in answer.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <tuple>

#include "scenario-runner/scheduling/whatif/answer.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxTimelines = 30, kMaxPageLines = 200;
constexpr double kChartWidth = 1000, kChartHeight = 40;

constexpr const char* kAnswerStyle = R"(
.answer { max-width: 75rem; margin: 0 auto; padding: 2rem 1.25rem; overflow-wrap: anywhere; }
.answer h1 { font-size: 1.5rem; margin-bottom: .5rem; } .answer h2 { font-size: 1rem; margin: 1.25rem 0 .375rem; }
.answer li { white-space: pre-wrap; padding: .125rem 0; }
.answer .fails { color: var(--bad); } .answer .passes { color: var(--ok); }
.course { display: grid; grid-template-columns: minmax(12rem, 1fr) 2fr; gap: .5rem 1rem; align-items: center;
  margin-top: .75rem; padding: 1rem; background: var(--card); border: 1px solid var(--rule); border-radius: 12px; }
.course small { display: block; color: var(--soft); }
.course .axis { display: flex; justify-content: space-between; color: var(--soft); }
.course svg { width: 100%; height: 2.5rem; display: block; background: var(--sunk); border-radius: 4px; }
.course path { fill: var(--ok); fill-opacity: .45; } .course .down { fill: var(--bad); }
.course .below { fill: #e0a020; fill-opacity: .6; }
@media (max-width: 640px) { .course { grid-template-columns: 1fr; } }
)";

struct ChartRow {
  std::string title;
  const Availability* one;
  double length;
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
  std::string words = fmt::format("{} before, minimum {}, {} after", one.before, one.lowest, one.after);
  if (one.down) words += "; down " + shortage_text(one.down);
  if (!one.down && one.below_budget) words += "; below its PDB " + shortage_text(one.below_budget);
  return fmt::format(R"(<div>{0}<small>{1}</small></div><svg viewBox="0 0 {2} {3}" preserveAspectRatio="none" )"
                     R"(role="img" aria-label="{1}">{4}</svg>)",
                     escape_markup(row.title), words, kChartWidth, kChartHeight, shapes);
}

// The worst first.
std::string timelines_html(const WhatIfAnswer& answer) {
  std::vector<ChartRow> rows;
  const auto add = [&rows](const WhatIfAnswer& part, const std::string& when) {
    for (const auto* all : {&part.workloads, &part.services}) {
      for (const auto& [name, one] : *all) {
        if (!one.timeline.empty()) rows.push_back({name + when, &one, part.length});
      }
    }
  };
  add(answer, "");
  for (const auto& one : answer.failures) add(one, ", without " + one.failed_name);
  if (rows.empty()) return "";
  std::ranges::stable_sort(rows, std::greater(), [](const ChartRow& row) {
    const Availability& one = *row.one;
    return std::tuple(one.down.weight(), one.below_budget.weight(), one.missing, one.before - one.lowest);
  });
  const auto shown = std::span(rows).first(std::min(rows.size(), kMaxTimelines));
  const double length = std::max(std::ranges::max(shown, {}, &ChartRow::length).length, 1.0);
  std::string html = R"(<h2>availability</h2><p class="quiet">Green: Ready pods or endpoints. Red: none. )"
                     R"(Yellow: fewer than the PDB requires.</p><div class="course">)";
  for (const auto& row : shown) html += chart_of(row, length);
  html += fmt::format(R"(<div></div><div class="axis"><span>0s</span><span>{}</span><span>{}</span></div></div>)",
                      seconds_text(length / 2), seconds_text(length));
  if (rows.size() == shown.size()) return html;
  return html + fmt::format(R"(<p class="note">and {} more; the JSON report has all.</p>)", rows.size() - shown.size());
}

std::string section_html(const AnswerSection& section, const char* style = "") {
  if (section.lines.empty()) return "";
  std::string html = fmt::format(R"(<h2>{}</h2><ul class="{}">)", escape_markup(section.heading), style);
  const auto shown = std::span(section.lines).first(std::min(section.lines.size(), kMaxPageLines));
  for (const auto& line : shown) html += "<li>" + escape_markup(line) + "</li>";
  if (shown.size() < section.lines.size())
    html += fmt::format("<li>and {} more; the JSON report has all.</li>", section.lines.size() - shown.size());
  return html + "</ul>";
}

}  // namespace

PageLead what_if_lead(const WhatIfAnswer& answer) {
  constexpr std::size_t kGrounds = 2;  // the last sections give the grounds of the verdict
  const auto [losses, done, details] = what_if_sections(answer, kMaxPageLines);
  const auto [verdict, why] = what_if_verdict(answer, "below");
  std::string html = fmt::format(R"(<section class="answer"><h1><span class="{}">{}</span>: {}</h1>)",
                                 answer.passes() ? "passes" : "fails", verdict, escape_markup(why));
  if (!answer.autoscaler.empty()) html += "<p>Note: " + escape_markup(answer.autoscaler) + "</p>";
  for (const auto& section : done) {
    html += R"(<p class="quiet">)" + escape_markup(section.heading);
    for (const auto& line : section.lines) html += "; " + escape_markup(line);
    html += "</p>";
  }
  for (const auto& section : std::span(details).last(kGrounds)) html += section_html(section, "fails");
  html += timelines_html(answer);
  for (const auto& section : losses) html += section_html(section);
  for (const auto& section : std::span(details).first(details.size() - kGrounds)) html += section_html(section);
  return {html + "</section>\n", kAnswerStyle};
}

}  // namespace kubeloop::simulator
