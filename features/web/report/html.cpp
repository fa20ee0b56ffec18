// Writes the reports of one or more runs as an HTML page. Its scripts draw the data from page_data.cpp. Declared in
// formats.hpp.

#include <fmt/format.h>

#include <algorithm>

#include "features/web/report/html.hpp"
#include "features/web/report/page_data.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

std::string hash_of(std::string_view text) {
  return "'sha256-" + crypto::base64_encode(crypto::sha256(text)) + "'";
}

// The page's Content-Security-Policy: allows no frames and no forms, only this style and this script, and no
// network but the server of a live page. The script makes a PNG file from an image that is a data: URL.
std::string policy(std::string_view css, std::string_view js, bool is_live) {
  return fmt::format(
      "default-src 'none'; style-src {}; script-src {}; img-src data:; {}base-uri 'none'; form-action 'none'; "
      "require-trusted-types-for 'script'; trusted-types 'none'",
      hash_of(css), hash_of(js), is_live ? "connect-src 'self'; " : "");
}

std::string shown_seconds(Duration d) {
  return fmt::format("{:.3f} s", static_cast<double>(d.count()) / 1e9);
}

// The step `diagnose` if it has failed the run, otherwise null.
const StepOutcome* failed_diagnosis(const RunReport& report) {
  const StepOutcome* step = report.last_diagnosed_step();
  return step && step->diagnosis && step->verdict != Verdict::kPassed ? step : nullptr;
}

// A run of manifests has the name of its first file, but its diagnosis names the version that has failed.
std::string run_heading(const RunReport& report) {
  const StepOutcome* step = failed_diagnosis(report);
  return step && step->line == 0 ? step->message.substr(0, step->message.find('\n')) : report.scenario;
}

std::string failure_paragraphs(const RunReport& report) {
  std::vector<std::string> texts;
  if (!report.message.empty() && run_heading(report) == report.scenario) texts.push_back(report.message);
  for (const auto& check : report.checks) {
    const std::string text = "check " + check.name + ": " + check.problem;
    if (!check.is_passed() && text != report.message) texts.push_back(text);
  }
  if (report.violation && !report.causes.empty()) texts.push_back("It began with " + report.causes.back());
  std::string out;
  for (const auto& text : texts) out += fmt::format("<p class=\"why\">{}</p>\n", escape_markup(text));
  return out;
}

std::string fact(const std::string& name, const std::string& value) {
  return fmt::format("<div><dt>{}</dt><dd>{}</dd></div>\n", name, escape_markup(value));
}

std::string facts(const RunReport& report) {
  std::string out = "<dl class=\"facts\">\n";
  if (failed_diagnosis(report)) out += fact("Started with", report.scenario);
  out += fact("Time", report.is_virtual ? "virtual" : "real");
  if (report.release != KubernetesRelease()) out += fact("Kubernetes", report.release.text());
  out += fact("Seed", std::to_string(report.seed));
  if (report.shuffle_seed) out += fact("Shuffle", std::to_string(*report.shuffle_seed));
  out += fact(report.is_virtual ? "Took (virtual)" : "Took", shown_seconds(report.duration()));
  out += fact("Exit code", std::to_string(exit_code_for(report.verdict)));
  out += fact("Pods", std::to_string(report.pods.size()));
  out += fact("Recorded events", std::to_string(report.flow_events));
  if (!report.history.empty()) out += fact("History hash", report.history.substr(0, 12));
  return out + "</dl>\n";
}

std::string step_row(std::size_t number, const std::string& state, const std::string& text, int line,
                     const std::string& took, const std::string& message) {
  std::string mark = state == "passed" ? "ok" : state == "not run" || state == "skipped" ? state : "failed";
  std::string extra = message.empty() ? "" : fmt::format("<p class=\"why\">{}</p>", escape_markup(message));
  // The answer to `explain` has tables.
  if (message.contains('\n')) extra = fmt::format("<pre>{}</pre>", escape_markup(message));
  return fmt::format(
      "<tr data-step=\"{0}\" data-state=\"{1}\"><td class=\"number\">{0}</td><td class=\"mark\"><span>{1}</span></td>"
      "<td class=\"what\">{2}{3}</td><td class=\"number line\">{4}</td><td class=\"number\">{5}</td></tr>\n",
      number, mark, escape_markup(text), extra, line > 0 ? std::to_string(line) : "", took);
}

std::string steps(const RunReport& report) {
  std::string rows;
  std::size_t number = 0;
  for (const auto& step : report.steps) {
    rows += step_row(++number, step.is_skipped ? "skipped" : verdict_name(step.verdict), step.text, step.line,
                     shown_seconds(step.ended - step.started), step.message);
  }
  for (const auto& step : report.unrun) rows += step_row(++number, "not run", step.text, step.line, "", "");
  return fmt::format(
      "<table class=\"steps\"><caption class=\"out-of-sight\">The steps and their outcomes</caption>\n"
      "<thead><tr><th scope=\"col\" class=\"number\">#</th><th scope=\"col\">Outcome</th><th scope=\"col\">Step</th>"
      "<th scope=\"col\" class=\"number line\">{}</th><th scope=\"col\" "
      "class=\"number\">Took</th></tr></thead>\n"
      "<tbody>\n{}</tbody></table>\n",
      std::ranges::any_of(report.steps, &StepOutcome::line) ? "Line" : "<span class=\"out-of-sight\">Line</span>",
      rows);
}

// "10 steps, all passed"
std::string steps_tally(const RunReport& report) {
  auto failed = std::ranges::count_if(report.steps, [](const auto& step) { return step.verdict != Verdict::kPassed; });
  auto count = report.steps.size() + report.unrun.size();
  std::string out = fmt::format("{} {}", count, count == 1 ? "step" : "steps");
  const std::size_t skipped = report.skipped_steps();
  if (failed == 0 && skipped == 0 && report.unrun.empty()) return out + ", all passed";
  if (failed != 0) out += fmt::format(", {} failed", failed);
  if (skipped != 0) out += fmt::format(", {} skipped under faults", skipped);
  return report.unrun.empty() ? out : out + fmt::format(", {} not run", report.unrun.size());
}

std::string notes(const RunReport& report) {
  std::string out;
  for (const auto& timing : report.shortened) {
    out += fmt::format("<p class=\"note\">In real time {} is shortened to {}.</p>\n", escape_markup(timing.name),
                       format_duration(timing.value));
  }
  for (const auto& name : report.skipped_checks) {
    out += fmt::format("<p class=\"note\">The check {} is skipped under fault injection.</p>\n", escape_markup(name));
  }
  if (!report.stage.cut.empty()) out += fmt::format("<p class=\"note\">To stay small, {}.</p>\n", report.stage.cut);
  if (report.is_truncated) {
    out += "<p class=\"note\">More events happened than were recorded: the story has gaps.</p>\n";
  }
  return out;
}

// The part of the page that works without scripts.
std::string run_section(const RunReport& report, std::size_t number) {
  bool is_passed = report.verdict == Verdict::kPassed;
  std::string out = fmt::format("<article class=\"run\" data-run=\"{}\">\n<header class=\"head\">\n", number);
  out += fmt::format("<p class=\"verdict\" data-state=\"{}\"><span>{}</span></p>\n", is_passed ? "ok" : "failed",
                     failed_diagnosis(report) ? "failed" : verdict_name(report.verdict));
  out += fmt::format("<h1>{}</h1>\n", escape_markup(run_heading(report)));
  if (!report.description.empty()) out += fmt::format("<p class=\"lead\">{}</p>\n", escape_markup(report.description));
  out += failure_paragraphs(report) + "<div class=\"findings\"></div>\n";
  if (is_passed) out += facts(report);
  if (!report.command.empty()) {
    out += fmt::format("<p class=\"command\"><span class=\"eyebrow\">Run it again</span><code>{}</code></p>\n",
                       escape_markup(report.command));
  }
  out += notes(report) + "</header>\n";
  out += fmt::format(
      "<section class=\"panel\" data-part=\"steps\" aria-label=\"Steps\"><details "
      "class=\"fold\"{}><summary><h2>Steps</h2>"
      "<span class=\"tally\">{}</span></summary>\n{}</details>",
      is_passed ? "" : " open", steps_tally(report), steps(report));
  for (const auto& log : report.program_logs) {
    out += fmt::format("<div class=\"program-log\"><h2>Log of {}</h2><pre tabindex=\"0\">{}</pre></div>\n",
                       escape_markup(log.program), escape_markup(log.text));
  }
  out += "</section>\n";
  if (!is_passed) out += facts(report);
  return out + "<div class=\"drawn\"></div>\n</article>\n";
}

std::string fill(std::string_view frame, std::initializer_list<std::pair<std::string_view, std::string_view>> values) {
  std::size_t size = frame.size();
  for (const auto& [name, value] : values) size += value.size();
  std::string out;
  out.reserve(size);
  while (!frame.empty()) {
    auto open = frame.find("{{");
    auto close = frame.find("}}", open);
    if (open == std::string_view::npos || close == std::string_view::npos) break;
    out += frame.substr(0, open);
    auto name = frame.substr(open + 2, close - open - 2);
    for (const auto& [known, value] : values) {
      if (known == name) out += value;
    }
    frame.remove_prefix(close + 2);
  }
  out += frame;
  return out;
}

// `runs` and `data` are empty for a live page.
std::string whole_page(const std::string& title, const std::string& script, const std::string& runs,
                       const std::string& data, const PageLead& lead = {}) {
  const std::string css = concatenated({page_css(), stage_css(), lead.css});
  const std::string js = "(() => {\n'use strict';\n" + script + "})();\n";
  return fill(page_html(), {{"title", escape_markup(title)},
                            {"policy", policy(css, js, data.empty())},
                            {"css", css},
                            {"lead", lead.html},
                            {"runs", runs},
                            {"data", data},
                            {"js", js}});
}

}  // namespace

std::string page_of_lead(const std::string& title, const PageLead& lead) {
  const std::string css = concatenated({page_css(), lead.css});
  const std::string_view head = page_html().substr(0, page_html().find("<body>"));
  return fill(head, {{"title", escape_markup(title)}, {"policy", policy(css, "", false)}, {"css", css}}) + "<body>\n" +
         lead.html + "</body>\n</html>\n";
}

std::string to_html(const std::vector<RunReport>& reports, const PageLead& lead) {
  std::string title = reports.size() == 1 ? run_heading(reports[0]) : fmt::format("{} scenarios", reports.size());
  std::string runs;
  for (std::size_t i = 0; i < reports.size(); ++i) runs += run_section(reports[i], i);
  return whole_page(title, std::string(report_js()), runs, page_data(reports), lead);
}

std::string live_page(const std::string& title) {
  return whole_page(title, std::string(live_js()), "", "");
}

}  // namespace kubeloop::simulator
