// Grades the attempt for each request, and gives away no more than `kubeloop lab check` does.
#include "features/labs/learner/lab_panel.hpp"

#include <algorithm>

#include "features/labs/daemons/handover.hpp"
#include "features/labs/results/prose.hpp"
#include "features/labs/steps.hpp"
#include "features/web/report/html.hpp"
#include "features/web/ui/page_server.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::lab {
namespace {

bool may_see_debrief(const Progress& progress, const Result<TaskResult>& result) {
  return progress.saw_play || (result && result->is_solved());
}

nlohmann::json task_json(const Lab& lab, const Progress& progress) {
  const std::string task = lab.task_with_rules() + step_text(lab, progress.steps);
  nlohmann::json out = {{"title", lab.title}, {"task", prose_json(task)}, {"maxPoints", lab.points}};
  for (const auto* question : lab.questions()) {
    if (is_of_later_step(lab, progress.steps, *question)) continue;
    const auto given = progress.answers.find(std::to_string(question->number));
    out["questions"].push_back({{"number", question->number},
                                {"ask", question->ask},
                                {"askProse", prose_json(question->ask)},
                                {"choices", question->choices},
                                {"answer", given == progress.answers.end() ? "" : given->second}});
  }
  return out;
}

}  // namespace

// A lab that asks for a prediction has its story in play.yaml.
Result<simulator::RunReport> replay_of(const Lab& lab, std::uint64_t seed) {
  if (lab.play.empty()) return replay_setup(lab, seed);
  auto play = run_play(lab, seed);
  if (!play) return failure(play.error());
  return std::move(play->report);
}

nlohmann::json panel_json(const Lab& lab, const Progress& progress, bool is_in_exam, const Result<TaskResult>& result) {
  nlohmann::json out = task_json(lab, progress);
  if (is_in_exam) return out;
  const auto& hints = lab.hints;
  const auto taken = static_cast<std::size_t>(std::max(progress.hints, 0));
  for (std::size_t i = 0; i < std::min(taken, hints.size()); ++i)
    out["hints"].push_back({{"title", hints[i].title}, {"text", prose_json(hints[i].text)}});
  if (taken < hints.size()) out["nextHintCost"] = hints[taken].cost;
  if (may_see_debrief(progress, result)) out["debrief"] = prose_json(lab.debrief);
  if (!result) {
    out["problem"] = result.error().message();
    return out;
  }
  out["points"] = result->points;
  out["solved"] = result->is_solved();
  for (std::size_t i = 0; i < result->checks.size(); ++i) {
    const CheckResult& check = result->checks[i];
    // What other checks have found may be the value of a Secret.
    const bool is_question = std::holds_alternative<Question>(lab.checks.at(i).what);
    out["checks"].push_back({{"holds", check.holds},
                             {"pending", check.is_pending},
                             {"text", check_line(check)},
                             {"detail", is_question || check.is_pending ? check.detail : ""}});
  }
  return out;
}

awaitable<http::Response> serve_lab_panel(Host host, std::string cluster, http::Request request) {
  const http::Url url = http::parse_url(request.target);
  const std::string route = request.method + " " + url.path;
  auto attempt = load_attempt(cluster);
  if (!attempt) co_return simulator::text_answer(failure(attempt.error()));
  const bool is_exam = attempt->is_in_exam();
  if (route == "POST /lab/hint" && !is_exam) {
    // A double click must not buy two.
    if (url.get("number") != std::to_string(attempt->progress.hints + 1))
      co_return simulator::text_answer(failure(409, "Conflict", "that is not the next hint"));
    if (const auto taken = attempt->take_hint(); !taken) co_return simulator::text_answer(failure(taken.error()));
    co_return simulator::text_answer(std::string());
  }
  if (route != "GET /lab" && route != "GET /lab/replay") co_return simulator::no_such_page();
  Result<TaskResult> result;
  if (!is_exam) result = co_await grade(host, *attempt);
  if (route == "GET /lab") {
    const auto panel = panel_json(attempt->lab, attempt->progress, is_exam, result);
    co_return simulator::json_answer(simulator::ascii_json(panel));
  }
  if (is_exam || !may_see_debrief(attempt->progress, result))
    co_return http::Response(403, "text/plain", "first solve the lab\n");
  const auto report = replay_of(attempt->lab, attempt->progress.seed);
  if (!report) co_return http::Response(500, "text/plain", report.error().message() + "\n");
  co_return simulator::html_answer(simulator::to_html({*report}));
}

}  // namespace kubeloop::lab
