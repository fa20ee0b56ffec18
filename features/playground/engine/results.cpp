// Draws tasks from the labs that run in the browser, and joins their grades.
#include "features/playground/engine/results.hpp"

#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/learner/exam_plan.hpp"
#include "features/labs/transcripts/typed_commands.hpp"
#include "features/labs/virtual-time/solution_run.hpp"
#include "features/playground/engine/record.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

Result<lab::Outcome> outcome_of_exam(const Library& library, const json& given) {
  const json& exam = given.at("exam");
  lab::Outcome outcome{.id = "exam-" + exam.at("track").get<std::string>(),
                       .title = "Practice exam: " + exam.at("title").get<std::string>(),
                       .seed = exam.at("seed"),
                       .pass_percent = exam.at("passPercent")};
  for (const json& task : exam.at("tasks")) {
    const std::string text = given.at("graded").at(outcome.tasks.size());
    lab::TaskResult result{.id = task.at("id"), .title = task.at("id"), .domain = task.at("domain")};
    result.max_points = task.at("points");
    result.weight = task.at("weight");
    result.docs = task.value("docs", "");
    if (task.contains("seconds")) result.seconds = task.at("seconds").get<std::int64_t>();
    // An update of the site may have removed the lab.
    if (const auto lab = library.load_lab(result.id, task.at("seed"))) {
      result.title = lab->title;
      result.digest = lab::digest_of_lab(lab->folder);
      result.task = lab::with_plain_ssh(lab->task_with_rules());
      result.debrief = lab::with_plain_ssh(lab->debrief);
      result.solution = lab::with_plain_ssh(lab->solution);
      result.transcript = given.at("transcripts").at(outcome.tasks.size());
    }
    if (!text.empty()) {
      const auto own = lab::parse_outcome(text);
      if (!own) return own;
      result.points = own->tasks.at(0).points;
      result.digest = own->tasks.at(0).digest;
      result.checks = own->tasks.at(0).checks;
    }
    outcome.tasks.push_back(std::move(result));
  }
  return outcome;
}

Result<lab::Outcome> outcome_of_work(const Library& library, const json& given) {
  if (given.contains("exam")) return outcome_of_exam(library, given);
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  if (!given.contains("graded")) {
    if (!record->quiz.exam) return failure(409, "Conflict", "no mock exam is running");
    return quiz::outcome_of_mock_exam(*record->quiz.exam);
  }
  auto outcome = lab::parse_outcome(given.at("graded"));
  if (outcome) outcome->tasks.at(0).saw_solution |= record->labs[outcome->id].saw_solution;
  return outcome;
}

}  // namespace

Result<json> plan_exam(const Library& library, const json& wanted) {
  auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  const std::string track = wanted.at("track");
  std::erase_if(catalogue->labs, [](const auto& one) { return !obstacle_of(one.second).empty(); });
  lab::keep_drawable_labs(*catalogue, track);
  const std::uint64_t seed = wanted.at("seed");
  const bool is_full = wanted.at("isFull");
  const lab::ExamSize size = is_full ? lab::kFullExam : lab::kShortExam;
  const auto record = record_of_notes(wanted.at("notes"));
  if (!record) return failure(record.error());
  const auto tasks = catalogue->tracks.contains(track) ? lab::draw_tasks(*catalogue, track, size, seed, record->labs)
                                                       : std::vector<lab::PlannedTask>();
  if (tasks.empty()) return failure(404, "NotFound", "there is no lab for " + track);
  const lab::Track& about = catalogue->tracks.at(track);
  const auto weights = is_full ? lab::task_weights(*catalogue, track, tasks) : std::vector<double>(tasks.size());
  json exam = {{"track", track}, {"title", about.title}, {"passPercent", about.pass_percent}, {"seed", seed}};
  exam["minutes"] = size.minutes;
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    const lab::LabInfo& one = catalogue->labs.at(tasks[i].id);
    exam["tasks"].push_back({{"id", one.id},
                             {"seed", seed + i + 1},
                             {"domain", about.domains.at(tasks[i].domain).title},
                             {"points", one.points},
                             {"weight", weights[i]},
                             {"docs", lab::documentation_of(one, catalogue->tracks)}});
  }
  return exam;
}

Result<json> write_result(const Library& library, const json& given) {
  auto outcome = outcome_of_work(library, given);
  if (!outcome) return failure(outcome.error());
  outcome->learner = given.at("learner");
  outcome->finished = given.at("finished");
  outcome->seconds = given.at("seconds");
  outcome->release = lab::release_in_results();
  return json(lab::to_json_text(*outcome));
}

Result<json> describe_review(const json& given) {
  auto outcome = lab::parse_outcome(given.at("result"));
  if (!outcome) return failure(outcome.error());
  if (outcome->id.starts_with("quiz-"))
    return json{{"verdict", quiz::mock_exam_verdict(*outcome)}, {"domains", quiz::mock_exam_domains(*outcome)}};
  outcome->finished = given.at("finished");
  return json::object({{"html", lab::to_html(*outcome)}});
}

Result<json> transcribe_solution(const Library& library, const json& given) {
  const auto lab = library.load_lab(given.at("lab"), given.at("seed"));
  if (!lab) return failure(lab.error());
  return json(lab::shown_solution(*lab, given.at("seed").get<std::uint64_t>()));
}

}  // namespace kubeloop::playground
