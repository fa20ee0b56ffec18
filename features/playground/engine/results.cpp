// Draws tasks from the labs that run in the browser, and joins their grades.
#include "features/playground/engine/results.hpp"

#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/learner/exam_plan.hpp"
#include "features/labs/learner/past_exams.hpp"
#include "features/playground/engine/course.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

Result<lab::Outcome> outcome_of_exam(const Library& library, const json& exam, const json& graded) {
  lab::Outcome outcome{.id = "exam-" + exam.at("track").get<std::string>(),
                       .title = "Practice exam: " + exam.at("title").get<std::string>(),
                       .seed = exam.at("seed"),
                       .pass_percent = exam.at("passPercent")};
  for (const json& task : exam.at("tasks")) {
    const std::string text = graded.at(outcome.tasks.size());
    lab::TaskResult result{.id = task.at("id"), .title = task.at("id"), .domain = task.at("domain")};
    result.max_points = task.at("points");
    result.weight = task.at("weight");
    result.docs = task.value("docs", "");
    if (task.contains("seconds")) result.seconds = task.at("seconds").get<std::int64_t>();
    // An update of the site may have removed the lab.
    if (const auto lab = library.load_lab(result.id, task.at("seed"))) {
      result.title = lab->title;
      result.digest = lab::digest_of_lab(lab->folder);
      result.task = lab->task_with_rules();
      result.debrief = lab->debrief;
      result.solution = lab->solution;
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
  if (given.contains("quiz")) return grade_mock_exam(given);
  if (given.contains("exam")) return outcome_of_exam(library, given.at("exam"), given.at("graded"));
  return lab::parse_outcome(given.at("graded"));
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
  lab::History seen;
  for (const auto& [id, when] : wanted.at("seen").items()) seen[id].last_used = when;
  const auto tasks = catalogue->tracks.contains(track) ? lab::draw_tasks(*catalogue, track, size, seed, seen)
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
  return json{{"json", lab::to_json_text(*outcome)},
              {"html", lab::to_html(*outcome)},
              {"percent", outcome->percent()},
              {"summary", lab::past_exam_of(*outcome)}};
}

}  // namespace kubeloop::playground
