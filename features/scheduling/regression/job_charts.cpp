// Draws a replay of jobs as SVG, for A and B on the same scales: the GPUs in use over time, and below that a row for
// each job. Declared in recording.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <span>

#include "features/scheduling/regression/job_outcome.hpp"
#include "features/scheduling/regression/recording.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kPlotWidth = 480;
constexpr double kGpuPlotHeight = 100;
constexpr double kTimelineHeight = 600;  // without the queues' names, unless the rows would be higher than kHighestRow
constexpr double kHighestRow = 10;
constexpr double kQueueHeading = 16;
constexpr std::size_t kMaxDrawnJobs = 3000;

std::string chart_time(double seconds) {
  return figure_text(outcome_figure("makespan"), seconds);
}

// Lines at round times, from 0 down to `height`, with their times above and below.
std::string time_grid(double length, double height) {
  constexpr double kMostLines = 8;
  constexpr double kSteps[] = {1, 5, 15, 60, 300, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400};
  const auto* round = std::ranges::find_if(kSteps, [length](double step) { return length / step <= kMostLines; });
  double step = round != std::end(kSteps) ? *round : *(round - 1);
  while (length / step > kMostLines) step *= 2;
  std::string svg;
  for (int line = 0; line * step <= length; ++line) {
    svg += fmt::format(R"(<line x1="{0:.1f}" x2="{0:.1f}" y2="{1:.1f}"/>)"
                       R"(<text x="{0:.1f}" y="{2:.1f}" text-anchor="middle">{3}</text>)",
                       kPlotWidth * line * step / length, height + 3, height + 14, chart_time(line * step));
  }
  return svg;
}

std::string chart_svg(const std::string& label, double length, double height, const std::string& content) {
  return fmt::format(R"(<svg class="jobs" viewBox="-30 -6 {} {:.0f}" role="img" aria-label="{}">{}{}</svg>)",
                     kPlotWidth + 46, height + 26, label, time_grid(length, height), content);
}

// Each column of the plot shows the average of its time.
std::string gpu_chart(const BatchHistory& history, double length, std::int64_t top) {
  std::vector<double> working(kPlotWidth);
  std::vector<double> taken(kPlotWidth);
  visit_gpu_use(history, [&](const GpuUse& use) {
    const double from = kPlotWidth * use.from / length;
    const double until = kPlotWidth * use.until / length;
    for (auto column = static_cast<std::size_t>(from); column < taken.size(); ++column) {
      const auto left = static_cast<double>(column);
      if (left >= until) break;
      const double share = std::min(until, left + 1) - std::max(from, left);
      working[column] += share * static_cast<double>(use.working);
      taken[column] += share * static_cast<double>(use.working + use.held);
    }
  });
  std::string svg = fmt::format(R"(<line x2="{}"/><text x="-4" y="4" text-anchor="end">{}</text>)"
                                R"(<text x="-4" y="103" text-anchor="end">0</text>)",
                                kPlotWidth, top);
  for (const auto& [state, columns] : {std::pair("partial", &taken), std::pair("running", &working)}) {
    if (columns == &taken && taken == working) continue;
    svg += fmt::format(R"(<path class="{}" d="M0 100)", state);
    for (const double gpus : *columns)
      svg += fmt::format("V{:.1f}h1", kGpuPlotHeight * (1 - (gpus / static_cast<double>(top))));
    svg += R"(V100z"/>)";
  }
  return chart_svg("GPUs in use over time", length, kGpuPlotHeight, svg);
}

std::string job_row(const JobHistory& job, const BatchHistory& history, double length, double y, double height) {
  constexpr double kNarrowest = 0.5;
  constexpr double kFilledShare = 0.85;
  const auto bar = [&](const char* state, double from, double until) {
    const double width = std::max(kPlotWidth * (until - from) / length, kNarrowest);
    return fmt::format(R"(<path class="{0}" d="M{1:.1f} {2:.2f}h{3:.1f}v{4:.2f}h-{3:.1f}z"/>)", state,
                       kPlotWidth * from / length, y, width, height * kFilledShare);
  };
  std::string svg = fmt::format("<g><title>{}: {} x {} GPUs, priority {}, arrives at {}, waits {}{}</title>",
                                escape_markup(job.name), job.size, job.gpus_per_pod, job.priority,
                                chart_time(job.arrival), chart_time(job_wait(job, history)),
                                job.is_finished() ? "" : ", never finishes");
  double since = job.arrival;
  for (const auto& run : job.runs) {
    if (run.start > since) svg += bar("waiting", since, run.start);
    const bool is_preempted = run.how == JobRun::End::kPreempted;
    since = run.how == JobRun::End::kOpen && !job.is_whole(run) ? length : run.end;
    svg += bar(!job.is_whole(run) ? "partial" : is_preempted ? "preempted" : "running", run.start, since);
  }
  if (!job.is_finished() && since < length) svg += bar("waiting", since, length);
  return svg + "</g>";
}

std::string job_timeline(const BatchHistory& history, double length) {
  const auto drawn = std::span(history.jobs).first(std::min(history.jobs.size(), kMaxDrawnJobs));
  std::map<std::string, std::vector<const JobHistory*>> queues;
  for (const auto& job : drawn) queues[job.queue].push_back(&job);
  const double row = std::min(kHighestRow, kTimelineHeight / std::max(static_cast<double>(drawn.size()), 1.0));
  std::string svg;
  double y = 0;
  for (const auto& [queue, jobs] : queues) {
    if (!queue.empty()) {
      svg += fmt::format(R"(<line class="queue" x2="{0}" y1="{1:.1f}" y2="{1:.1f}"/>)"
                         R"(<text class="queue" x="2" y="{2:.1f}">queue {3}</text>)",
                         kPlotWidth, y + 1, y + 12, escape_markup(queue));
      y += kQueueHeading;
    }
    for (const auto* job : jobs) {
      svg += job_row(*job, history, length, y, row);
      y += row;
    }
  }
  const std::string rest =
      drawn.size() == history.jobs.size() ? "" : fmt::format("<small>Only the first {} jobs.</small>", drawn.size());
  return chart_svg("the jobs on a timeline", length, y, svg) + rest;
}

}  // namespace

std::string job_charts_html(const BatchHistory& a, const BatchHistory& b) {
  const double length = std::max({a.length, b.length, 1.0});
  const std::int64_t top = std::max(gpus_of(a), gpus_of(b));
  std::string html = R"(<h3>Over time</h3><p class="hint"><i class="mark waiting"></i>waiting)"
                     R"(<i class="mark running"></i>running<i class="mark partial"></i>placed in part)"
                     R"(<i class="mark preempted"></i>running until preempted</p><div class="sides">)";
  for (const auto& [name, side] : {std::pair("A", &a), std::pair("B", &b)}) {
    html += fmt::format(R"(<div class="figure"><b>{}</b>)", name);
    if (top > 0) html += "<h4>GPUs in use</h4>" + gpu_chart(*side, length, top);
    html += "<h4>Jobs, in order of arrival; point at one for its details</h4>" + job_timeline(*side, length) + "</div>";
  }
  return html + "</div>";
}

}  // namespace kubeloop::simulator
