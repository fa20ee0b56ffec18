// Converts between the page's JSON and the functions that `kubeloop lab` and `kubeloop quiz` use.
#include "features/playground/engine/course.hpp"

#include "features/labs/learner/next_lab.hpp"
#include "features/labs/learner/standing.hpp"
#include "features/playground/engine/record.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

constexpr std::size_t kQuestionsInRound = 10;

json lab_entry(const lab::LabInfo& info, const lab::LabHistory& past) {
  std::string text;
  for (const char* file : {"/task.md", "/debrief.md", "/solution.sh"})
    text += read_file(info.folder + file).value_or("");
  json entry = {{"id", info.id},
                {"title", info.title},
                {"level", info.level},
                {"minutes", info.minutes},
                {"text", text},
                {"isOwn", !is_built_in(info)},
                {"obstacle", obstacle_of(info)},
                {"isSolved", past.was_solved}};
  if (past.best) entry["best"] = *past.best;
  return entry;
}

json exam_entry(const lab::ExamCoverage& exam, const lab::Track& track,
                const std::vector<quiz::ObjectiveProgress>& answered) {
  json out = {{"track", exam.exam}, {"title", exam.title}, {"objectives", json::array()}};
  for (const auto& objective : exam.objectives) {
    json entry = {{"domain", objective.domain},
                  {"domainTitle", objective.domain_title},
                  {"weight", track.domains.at(objective.domain).weight},
                  {"key", objective.key},
                  {"title", objective.info.title},
                  {"note", objective.info.unavailable + objective.info.partly},
                  {"labs", objective.labs}};
    for (const auto& [topic, questions, right, wrong, known] : answered) {
      if (topic.exam == exam.exam && topic.domain == objective.domain && topic.objective == objective.key)
        entry.update({{"questions", questions}, {"right", right}});
    }
    out["objectives"].push_back(std::move(entry));
  }
  return out;
}

}  // namespace

Result<json> describe_course(const Library& library, const json& given) {
  const auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  // The list of labs must not depend on a record that can be read.
  auto record = record_of_notes(given.at("notes")).value_or(lab::WholeRecord());
  const auto answered = quiz::progress_by_objective(quiz::questions_on(*bank, {}), record.quiz.answers);
  json out = {{"exams", json::array()}, {"labs", json::array()}, {"broken", catalogue->broken}};
  for (const auto& exam : lab::coverage_of(*catalogue))
    out["exams"].push_back(exam_entry(exam, catalogue->tracks.at(exam.exam), answered));
  for (const lab::LabInfo* info : catalogue->in_order()) out["labs"].push_back(lab_entry(*info, record.labs[info->id]));
  return out;
}

Result<json> propose_next_lab(const Library& library, const json& given) {
  auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  std::erase_if(catalogue->labs, [](const auto& entry) { return !obstacle_of(entry.second).empty(); });
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  lab::History& history = record->labs;
  std::string track = given.at("track");
  if (!catalogue->tracks.contains(track)) track = lab::usual_exam(*catalogue, history);
  const auto proposal = lab::propose_lab(*catalogue, track, history);
  if (!proposal) return json();
  const lab::LabHistory& past = history[proposal->id];
  return json{{"id", proposal->id},
              {"title", catalogue->labs.at(proposal->id).title},
              {"objective", proposal->objective.info.title},
              {"reason", proposal->reason},
              {"isRepeat", past.was_solved || past.saw_solution}};
}

Result<json> describe_standing(const Library& library, const json& given) {
  auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  std::erase_if(catalogue->labs, [](const auto& entry) { return !obstacle_of(entry.second).empty(); });
  const auto stored = record_of_notes(given.at("notes"));
  if (!stored) return failure(stored.error());
  lab::LearnerRecord record{.labs = stored->labs, .exams = stored->exams};
  std::string track = given.at("track");
  if (track.empty()) track = lab::present_exam(*catalogue, record);
  if (!catalogue->tracks.contains(track)) return failure(404, "NotFound", "there is no exam \"" + track + "\"");
  if (lab::is_multiple_choice(track)) {
    const auto bank = built_in_questions();
    if (!bank) return failure(bank.error());
    record.questions = quiz::progress_by_objective(quiz::questions_on(*bank, {}), stored->quiz.answers);
  }
  const lab::Standing standing = lab::standing_in(*catalogue, track, record);
  return json{{"track", track},
              {"title", standing.title},
              {"passPercent", standing.pass_percent},
              {"domains", lab::domains_table(standing)},
              {"exams", lab::past_exams_table(standing)},
              {"pastExams", standing.exams},
              {"nextLab", standing.next_lab},
              {"nextDomain", standing.next_domain},
              {"advice", standing.advice},
              {"caveat", std::string(lab::kStandingCaveat)}};
}

Result<json> draw_practice_round(const json& given) {
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  const auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  const quiz::Topic topic{given.at("track"), given.at("domain"), given.at("objective")};
  Rng rng(given.at("seed").get<std::uint64_t>());
  json round = json::array();
  for (auto& question : quiz::in_practice_order(quiz::questions_on(*bank, topic), record->quiz.answers, rng)) {
    rng.shuffle(question.choices);
    json entry = {
        {"key", question.key}, {"ask", question.ask}, {"source", question.source}, {"scenario", question.scenario}};
    for (const auto& [text, why, is_right] : question.choices)
      entry["choices"].push_back({{"text", text}, {"why", why}, {"is_right", is_right}});
    round.push_back(std::move(entry));
    if (round.size() == kQuestionsInRound) break;
  }
  if (round.empty()) return failure(404, "NotFound", "there are no questions on this topic");
  return round;
}

Result<json> begin_mock_exam(const json& given) {
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  if (record->quiz.exam) return stored_record(*record);
  const std::string track = given.at("track");
  if (track.empty() || quiz::questions_on(*bank, {track}).empty())
    return failure(404, "NotFound", "there are no questions for " + track);
  quiz::MockExam exam = quiz::draw_mock_exam(*bank, track, quiz::kMockExamQuestions, given.at("seed"));
  exam.started = given.at("now");
  exam.ends = exam.started + std::int64_t{60} * quiz::kMockExamMinutes;
  record->quiz.exam = std::move(exam);
  return stored_record(*record);
}

}  // namespace kubeloop::playground
