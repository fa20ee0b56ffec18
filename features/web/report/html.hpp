// The HTML pages: that of a run, that of a running cluster, and a frame for other results. Pure.
#pragma once
#include <string>
#include <vector>

#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {

// What stands at the top of a page. Its HTML has no style attributes and no scripts.
struct PageLead {
  std::string html, css;
};
// A page with nothing else.
std::string page_of_lead(const std::string& title, const PageLead& lead);

// A single HTML page that needs no network and no other file: the stage, the steps, the story and the phases of the
// pods. Names from the cluster cannot inject scripts: they are always shown as text, and the page's
// Content-Security-Policy allows only the page's own script.
std::string to_html(const std::vector<RunReport>& reports, const PageLead& lead = {});

// The same page without a recording, which gets its steps from the server of `kubeloop ui`.
std::string live_page(const std::string& title);

}  // namespace kubeloop::simulator
