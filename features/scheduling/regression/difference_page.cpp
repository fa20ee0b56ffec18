// Writes the differences between two recordings as a page without scripts: the figures as bars, both placements as
// tiles, and the pods that have changed. Declared in recording.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "features/scheduling/regression/recording.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxPagePods = 500;     // rows of a scenario's table
constexpr std::size_t kMaxLargeTiles = 120;   // with more nodes, each is only a small square
constexpr std::int64_t kMaxPodSquares = 120;  // on one node
constexpr std::int64_t kFullBar = 100;

constexpr const char* kDifferenceStyle = R"(
:root { color-scheme: light dark; --ink: #1c2330; --soft: #566074; --line: #d5dae3; --ground: #fff; --card: #f5f7fa;
  --a: #7b8598; --b: #2563c9; --moved: #c2570c; --good: #18703a; --bad: #b3261e; }
@media (prefers-color-scheme: dark) { :root { --ink: #e6eaf2; --soft: #a3adc0; --line: #394254; --ground: #14181f;
  --card: #1d232e; --a: #8d97ab; --b: #6ea3ff; --moved: #ffa05c; --good: #6fd496; --bad: #ff8d85; } }
body { font: 15px/1.45 system-ui, sans-serif; color: var(--ink); background: var(--ground); max-width: 76rem;
  margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
h1 { font-size: 1.5rem; } h2 { font-size: 1.2rem; margin-top: 2rem; } h3 { font-size: 1rem; margin: 1.5rem 0 .5rem; }
h4 { font-size: .85rem; color: var(--soft); font-weight: normal; margin: .6rem 0 .3rem; }
small, .hint { color: var(--soft); } .passes { color: var(--good); } .fails { color: var(--bad); }
.figures { display: grid; grid-template-columns: repeat(auto-fill, minmax(16rem, 1fr)); gap: .6rem; }
.figure, .node { background: var(--card); border: 1px solid var(--line); border-radius: 6px; padding: .45rem .6rem; }
.figure.broken { border: 2px solid var(--bad); } .changes { max-height: 24rem; overflow: auto; }
.row { display: grid; grid-template-columns: 2.3em 1fr 4.6em; gap: .3rem; align-items: center; font-size: .85rem; }
.figure .row { grid-template-columns: 1em 1fr 4.6em; } .node .row { grid-template-columns: 2.8em 1fr 3.2em; }
.row > :last-child { text-align: right; font-variant-numeric: tabular-nums; }
.bar { height: .6rem; background: var(--line); border-radius: 3px; overflow: hidden; }
.bar > i { display: block; height: 100%; background: var(--side); } .a { --side: var(--a); } .b { --side: var(--b); }
.sides { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr)); gap: 1.5rem; }
.nodes { display: grid; grid-template-columns: repeat(auto-fill, minmax(10rem, 1fr)); gap: .4rem; }
.pods, .squares { display: flex; flex-wrap: wrap; gap: 2px; min-height: 9px; margin-top: .3rem; }
.pods > i { width: 9px; height: 9px; border-radius: 2px; background: var(--side); }
.pods > .moved, .key { background: var(--moved); border-radius: 50%; }
.key { display: inline-block; width: 9px; height: 9px; }
.squares > i { width: 10px; height: 14px; background: linear-gradient(to top, var(--side) var(--f), var(--line) 0); }
.squares > .moved { box-shadow: 0 2px 0 var(--moved); }
svg { width: 100%; } svg text { fill: var(--soft); font-size: 10px; } svg line { stroke: var(--line); }
svg path { fill: none; stroke: var(--side); stroke-width: 1.5; } svg .a { stroke-width: 4; opacity: .55; }
table { border-collapse: collapse; width: 100%; font-size: .9rem; }
th, td { text-align: left; vertical-align: top; padding: .3rem .6rem .3rem 0; border-top: 1px solid var(--line); }
td:not(:last-child) { min-width: 5em; }
.jobs path { stroke: none; fill: var(--mark); } .jobs line.queue { stroke: var(--soft); stroke-width: .5; }
.jobs g:hover path { fill: var(--ink); } .jobs text.queue { fill: var(--ink); font-weight: bold; }
.running { --mark: var(--b); } .waiting { --mark: var(--a); } .partial { --mark: #e8a013; }
.preempted { --mark: #dc3545; } .jobs .waiting { opacity: .65; }
.mark { display: inline-block; width: 1.2em; height: .6em; margin: 0 .3em 0 .8em; background: var(--mark); }
.mark.waiting { opacity: .65; } .mark:first-child { margin-left: 0; }
)";

std::string bar_row(std::string_view label, double percent, const std::string& value, std::string_view side = "") {
  return fmt::format(R"(<div class="row {}"><span>{}</span><div class="bar"><i style="width:{:.0f}%"></i></div>)"
                     "<span>{}</span></div>",
                     side, label, std::clamp(percent, 0.0, static_cast<double>(kFullBar)), value);
}

std::string broken_limits_html(const RunDifference& run, const OutcomeFigure& figure) {
  std::string html;
  for (const auto& result : run.limits) {
    if (result.answer == LimitAnswer::kBroken && std::string_view(result.limit.figure->name) == figure.name)
      html += fmt::format(R"(<div class="fails">breaks the limit {}</div>)", escape_markup(result.limit.text));
  }
  return html;
}

std::string figures_html(const RunDifference& run) {
  std::string html;
  for (const auto& figure : outcome_figures()) {
    const auto [a, b] = figures_in(run, figure);
    if (!a || !b) continue;
    const double scale = std::string_view(figure.unit) == "%" ? 1 : kFullBar / std::max({*a, *b, 1.0});
    const std::string broken = broken_limits_html(run, figure);
    html += fmt::format(R"(<div class="figure{}"><b>{}</b> <small>{}</small>{}{}{}</div>)",
                        broken.empty() ? "" : " broken", figure.title,
                        *a == *b ? "" : figure_text(figure, *b - *a, true), broken,
                        bar_row("A", *a * scale, escape_markup(figure_cell(run, figure, 0)), "a"),
                        bar_row("B", *b * scale, escape_markup(figure_cell(run, figure, 1)), "b"));
  }
  return R"(<h3>Outcomes of the first run</h3><div class="figures">)" + html + "</div>";
}

std::string time_chart(const char* title, std::size_t column, const RunOutcome& a, const RunOutcome& b) {
  constexpr double kWidth = 300, kHeight = 100;
  const double length = std::max({a.series.back().front(), b.series.back().front(), 1.0});
  double top = 1;
  for (const auto* side : {&a, &b}) {
    for (const auto& point : side->series) top = std::max(top, point.at(column));
  }
  std::string html =
      fmt::format(R"(<div class="figure"><b>{0}</b>)"
                  R"(<svg viewBox="-32 -10 356 130" role="img" aria-label="{0} over time">)"
                  R"(<text x="-4" y="4" text-anchor="end">{1}</text><text x="-4" y="103" text-anchor="end">0</text>)",
                  title, top);
  for (const double share : {0.0, 0.5, 1.0}) {
    html += fmt::format(R"(<line x1="{0}" x2="{0}" y2="104"/><text x="{0}" y="115" text-anchor="middle">{1}</text>)",
                        share * kWidth, format_go_duration(std::chrono::seconds(std::llround(share * length))));
  }
  for (const auto* side : {&a, &b}) {
    html += fmt::format(R"(<path class="{}" d="M0 100)", side == &a ? "a" : "b");
    for (const auto& point : side->series)
      html += fmt::format("H{:.1f}V{:.1f}", kWidth * point.front() / length, kHeight * (1 - (point.at(column) / top)));
    html += R"("/>)";
  }
  return html + "</svg></div>";
}

std::string series_html(const RunDifference& run) {
  const auto &a = run.a->outcome, &b = run.b->outcome;
  if (!a || !b || a->series.empty() || b->series.empty()) return "";
  return fmt::format(R"(<h3>Over time</h3><p class="hint">A is the wide grey line, B the thin blue one.</p>)"
                     R"(<div class="sides">{}{}{}</div>)",
                     time_chart("nodes in use", 1, *a, *b), time_chart("Pending pods", 2, *a, *b),
                     time_chart("CPU requested on them, %", 3, *a, *b));
}

std::string node_tile(const NodeLoad& node, const std::vector<std::string>& moved, bool is_large) {
  const std::string name = escape_markup(node.name);
  if (!is_large) {
    return fmt::format(R"(<i{} style="--f:{}%" title="{}: {} pods, CPU {} %, memory {} %"></i>)",
                       moved.empty() ? "" : R"( class="moved")", node.cpu, name, node.pods, node.cpu, node.memory);
  }
  std::string pods;
  for (std::int64_t i = 0; i < std::min(node.pods, kMaxPodSquares); ++i) {
    const auto at = static_cast<std::size_t>(i);
    pods +=
        at < moved.size() ? fmt::format(R"(<i class="moved" title="{}"></i>)", escape_markup(moved[at])) : "<i></i>";
  }
  const auto share = [](std::string_view label, std::int64_t percent) {
    return bar_row(label, static_cast<double>(percent), fmt::format("{} %", percent));
  };
  return fmt::format(
      R"(<div class="node"><b>{}</b>{}{}<div class="pods" role="img" aria-label="{} pods">{}</div></div>)", name,
      share("CPU", node.cpu), share("mem", node.memory), node.pods, pods);
}

std::string placement_html(const RunDifference& run, const RecordedRun& side, bool is_a) {
  std::string html = fmt::format(R"(<div class="{}"><b>{}</b>)", is_a ? "a" : "b", is_a ? "A" : "B");
  if (!side.outcome) return html + R"(<p class="hint">This recording does not have its nodes.</p></div>)";
  std::map<std::string, std::vector<std::string>> moved;
  for (const auto& change : run.changed) {
    if (const auto* decision = is_a ? change.a : change.b) moved[decision->node].push_back(decision->pod);
  }
  const bool is_large = side.outcome->nodes.size() <= kMaxLargeTiles;
  std::map<std::string, std::string> zones;
  for (const auto& node : side.outcome->nodes) zones[node.zone] += node_tile(node, moved[node.name], is_large);
  for (const auto& [zone, tiles] : zones) {
    html += fmt::format(R"(<h4>{}</h4><div class="{}">{}</div>)", zone.empty() ? "no zone" : escape_markup(zone),
                        is_large ? "nodes" : "squares", tiles);
  }
  const auto pending = std::ranges::count(side.pods, "", &PodDecision::node);
  return html + (pending > 0 ? fmt::format(R"(<p class="fails">{} Pending</p></div>)", pending) : "</div>");
}

std::string changes_html(const RunDifference& run) {
  if (run.changed.empty()) return "";
  std::string html = R"(<h3>Pods that have changed</h3><div class="changes" tabindex="0">)"
                     "<table><tr><th>pod<th>A<th>B<th>why";
  for (std::size_t i = 0; i < std::min(run.changed.size(), kMaxPagePods); ++i) {
    const PodDifference& change = run.changed[i];
    const std::string cause =
        change.plugin.empty() ? "" : (change.is_estimated ? "probably " : "") + change.plugin + ": ";
    html += fmt::format("<tr><td>{}<td>{}<td>{}<td>{}", escape_markup(change.pod()), escape_markup(place_of(change.a)),
                        escape_markup(place_of(change.b)), escape_markup(cause + change.why));
  }
  html += "</table></div>";
  if (run.changed.size() <= kMaxPagePods) return html;
  return html +
         fmt::format(R"(<p class="hint">and {} more; the JSON report has all.</p>)", run.changed.size() - kMaxPagePods);
}

std::string limits_html(const RunDifference& run) {
  std::string html;
  for (const auto& result : run.limits) {
    html += fmt::format(R"(<li class="{}">{})", result.answer == LimitAnswer::kKept ? "passes" : "fails",
                        escape_markup(result.text));
  }
  return html.empty() ? "" : "<h3>Limits, over all runs</h3><ul>" + html + "</ul>";
}

std::string jobs_html(const RunDifference& run) {
  std::string html = job_charts_html(*run.a->outcome->batch, *run.b->outcome->batch) + figures_html(run);
  if (const auto rows = queue_table(run); !rows.empty()) {
    html += "<h3>Queues</h3><table>";
    for (const auto& row : rows) {
      html += "<tr>";
      for (const auto& cell : row) html += (&row == rows.data() ? "<th>" : "<td>") + escape_markup(cell);
    }
    html += "</table>";
  }
  const auto& changed = run.jobs->changed;
  if (changed.empty()) return html;
  const std::size_t listed = std::min(changed.size(), kMaxPagePods);
  html += fmt::format("<h3>Jobs that have changed</h3><details><summary>Show {} of {}</summary>", listed,
                      changed.size());
  html += "<table><tr><th>job<th>change";
  for (const auto& change : std::span(changed).first(listed))
    html += fmt::format("<tr><td>{}<td>{}", escape_markup(change.job), escape_markup(change.why));
  return html + "</table></details>";
}

std::string pods_html(const RunDifference& run) {
  std::string html = changes_html(run) + (run.b != nullptr ? figures_html(run) + series_html(run) : "");
  html += R"(<h3>Placement at the end</h3><p class="hint">Bars show what is requested. <i class="key"></i> marks )"
          R"(where pods have changed.</p><div class="sides">)";
  html += placement_html(run, *run.a, true) + (run.b != nullptr ? placement_html(run, *run.b, false) : "") + "</div>";
  return html;
}

std::string run_html(const RunDifference& run) {
  std::string html = fmt::format(R"(<h2>{}</h2><p class="{}"><b>{}:</b> {}</p>)", escape_markup(run.scenario),
                                 run.differs() ? "fails" : "passes", verdict_label(run.verdict()),
                                 escape_markup(run_headline(run)));
  if (run.a == nullptr) return html;
  html += limits_html(run) + (run.jobs ? jobs_html(run) : pods_html(run)) + "<h3>Not tested</h3><ul>";
  for (const LeftOut& idle : run.left_out) html += "<li>" + escape_markup(idle.sentence());
  for (const auto& line : run.untested) html += "<li>" + escape_markup(line);
  return html + (run.untested.empty() && run.left_out.empty() ? "<li>no known gaps</ul>" : "</ul>");
}

}  // namespace

std::string differences_html(const std::vector<RunDifference>& runs, const std::string& a, const std::string& b) {
  std::string html = fmt::format(
      R"(<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">)"
      R"(<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">)"
      "<title>kubeloop sched diff</title><style>{}</style><h1>Scheduling, A against B</h1>"
      "<p><b>A:</b> {}<br><b>B:</b> {}</p>\n",
      kDifferenceStyle, escape_markup(a), escape_markup(b));
  for (const auto& run : runs) html += run_html(run) + "\n";
  return html + "</html>\n";
}

}  // namespace kubeloop::simulator
