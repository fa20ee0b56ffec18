// Provides the parts of the HTML page of a run: its data as JSON (the story with its lanes, the raw log, the phases of
// the pods, the steps of the stage), and the embedded frame, style and scripts. Equal runs give equal bytes. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

struct PageLimits {
  std::size_t lines = 20'000;                  // of the raw log; the story is always whole
  std::size_t line_bytes = 6u << 20;           // of all lines together, approximately
  std::size_t line_bytes_if_cut = 192U << 10;  // where the steps of the stage are cut too
  std::size_t details = 12;                    // per line: the first ones and the last
  std::size_t pods = 2'000;
};

// Cuts large runs and counts what is left out. The text is ASCII without '<', '>' and '&', so it can be put into a
// script element unchanged. Times are microseconds since the beginning of the run.
std::string page_data(const std::vector<RunReport>& reports, PageLimits limits = {});

// The frame of the page, with {{names}} as placeholders.
std::string_view page_html();
std::string_view page_css();
// The stage (stage/page/): its style, and its modules joined for a report and for a running cluster.
std::string_view stage_css();
std::string_view report_js();
std::string_view live_js();

}  // namespace kubeloop::simulator
