// The reports of `sched diff` and `whatif` when they have no result. Declared in scheduling_commands.hpp.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/web/report/html.hpp"

namespace kubeloop::cli {

std::string plain_failure_report(const WantedReport& report, const CommandFailure& failure, const char* verdict_key,
                                 bool verdict) {
  const std::string text = failure.details.empty() ? failure.message : failure.details;
  if (report.format.name == "json") {
    const nlohmann::ordered_json all = {{"format", 1}, {verdict_key, verdict}, {"error", text}};
    return all.dump(2, ' ', true, nlohmann::json::error_handler_t::replace) + "\n";
  }
  if (report.format.name == "junit") {
    const simulator::JunitCase test{.name = failure.subject, .verdict = simulator::Verdict::kError, .message = text};
    return simulator::suites_to_junit({{failure.subject, {test}}});
  }
  const std::string title = failure.subject + " has no result";
  if (report.format.name != "html") return title + ":\n" + text + "\n";
  const std::string body = fmt::format("<main><h1>{}</h1><pre>{}</pre></main>\n", simulator::escape_markup(title),
                                       simulator::escape_markup(text));
  return simulator::page_of_lead(title, {body, ""});
}

}  // namespace kubeloop::cli
