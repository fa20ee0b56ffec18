// Converts between the page's JSON and the functions that `kubeloop lab` and `kubeloop quiz` use.
#include "features/playground/engine/course.hpp"

#include "features/labs/learner/next_lab.hpp"
#include "features/labs/learner/standing.hpp"
#include "features/labs/quiz/mock_exam.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

constexpr std::size_t kQuestionsInRound = 10;

Result<quiz::QuizState> quiz_state_of(const json& given) {
  const json stored = given.value("quiz", json());
  if (stored.is_null()) return quiz::QuizState();
  return quiz::parse_quiz_state(stored.dump(), "the progress in the questions");
}

json stored_form(const quiz::QuizState& state) {
  return json::parse(quiz::quiz_state_text(state));
}

json lab_entry(const lab::LabInfo& info) {
  std::string text;
  for (const char* file : {"/task.md", "/debrief.md", "/solution.sh"})
    text += read_file(info.folder + file).value_or("");
  return {{"id", info.id}, {"title", info.title},         {"level", info.level},          {"minutes", info.minutes},
          {"text", text},  {"isOwn", !is_built_in(info)}, {"obstacle", obstacle_of(info)}};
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
    for (const auto& [topic, questions, right, wrong] : answered) {
      if (topic.exam == exam.exam && topic.domain == objective.domain && topic.objective == objective.key)
        entry.update({{"questions", questions}, {"right", right}});
    }
    out["objectives"].push_back(std::move(entry));
  }
  return out;
}

lab::History history_of_records(const json& records) {
  lab::History history;
  for (const auto& [id, record] : records.items()) {
    lab::LabHistory& past = history[id];
    past.last_used = record.at("lastUsed");
    past.saw_solution = record.value("sawSolution", false);
    if (record.contains("best") || past.saw_solution) past.percent = record.value("best", 0);
    past.is_solved = record.value("isSolved", false) || past.percent == 100;
  }
  return history;
}

}  // namespace

Result<json> describe_course(const Library& library, const json& given) {
  const auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  // The list of labs must not depend on the progress in the questions.
  const auto state = quiz_state_of(given).value_or(quiz::QuizState());
  const auto answered = quiz::progress_by_objective(quiz::questions_on(*bank, {}), state.answers);
  json out = {{"exams", json::array()}, {"labs", json::array()}, {"broken", catalogue->broken}};
  for (const auto& exam : lab::coverage_of(*catalogue))
    out["exams"].push_back(exam_entry(exam, catalogue->tracks.at(exam.exam), answered));
  for (const lab::LabInfo* info : catalogue->in_order()) out["labs"].push_back(lab_entry(*info));
  return out;
}

Result<json> propose_next_lab(const Library& library, const json& given) {
  auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  std::erase_if(catalogue->labs, [](const auto& entry) { return !obstacle_of(entry.second).empty(); });
  const lab::History history = history_of_records(given.at("records"));
  std::string track = given.at("track");
  if (!catalogue->tracks.contains(track)) track = lab::usual_exam(*catalogue, history);
  const auto proposal = lab::propose_lab(*catalogue, track, history);
  if (!proposal) return json();
  return json{{"id", proposal->id},
              {"title", catalogue->labs.at(proposal->id).title},
              {"objective", proposal->objective.info.title},
              {"reason", proposal->reason}};
}

Result<json> describe_standing(const Library& library, const json& given) {
  auto catalogue = library.catalogue();
  if (!catalogue) return failure(catalogue.error());
  std::erase_if(catalogue->labs, [](const auto& entry) { return !obstacle_of(entry.second).empty(); });
  lab::LearnerRecord record{.labs = history_of_records(given.at("records")),
                            .exams = given.at("pastExams").get<std::vector<lab::PastExam>>()};
  std::string track = given.at("track");
  if (track.empty()) track = lab::present_exam(*catalogue, record);
  if (!catalogue->tracks.contains(track)) return failure(404, "NotFound", "there is no exam \"" + track + "\"");
  if (lab::is_multiple_choice(track)) {
    const auto bank = built_in_questions();
    if (!bank) return failure(bank.error());
    const auto state = quiz_state_of(given);
    if (!state) return failure(state.error());
    record.questions = quiz::progress_by_objective(quiz::questions_on(*bank, {}), state->answers);
  }
  const lab::Standing standing = lab::standing_in(*catalogue, track, record);
  return json{{"track", track},
              {"title", standing.title},
              {"passPercent", standing.pass_percent},
              {"domains", lab::domains_table(standing)},
              {"exams", lab::past_exams_table(standing)},
              {"nextLab", standing.next_lab},
              {"nextDomain", standing.next_domain},
              {"advice", standing.advice},
              {"caveat", std::string(lab::kStandingCaveat)}};
}

Result<json> draw_practice_round(const json& given) {
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  const auto state = quiz_state_of(given);
  if (!state) return failure(state.error());
  const quiz::Topic topic{given.at("track"), given.at("domain"), given.at("objective")};
  Rng rng(given.at("seed").get<std::uint64_t>());
  json round = json::array();
  for (auto& question : quiz::in_practice_order(quiz::questions_on(*bank, topic), state->answers, rng)) {
    quiz::shuffle_portably(question.choices, rng);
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

Result<json> record_quiz_answer(const json& given) {
  auto state = quiz_state_of(given);
  if (!state) return failure(state.error());
  quiz::record_answer(state->answers, given.at("key"), given.at("isRight"));
  return stored_form(*state);
}

Result<json> begin_mock_exam(const json& given) {
  const auto bank = built_in_questions();
  if (!bank) return failure(bank.error());
  auto state = quiz_state_of(given);
  if (!state) return failure(state.error());
  if (state->exam) return stored_form(*state);
  const std::string track = given.at("track");
  if (track.empty() || quiz::questions_on(*bank, {track}).empty())
    return failure(404, "NotFound", "there are no questions for " + track);
  state->exam = quiz::draw_mock_exam(*bank, track, quiz::kMockExamQuestions, given.at("seed"));
  state->exam->started = given.at("now");
  state->exam->ends = state->exam->started + std::int64_t{60} * quiz::kMockExamMinutes;
  return stored_form(*state);
}

Result<json> end_mock_exam(const json& given) {
  auto state = quiz_state_of(given);
  if (!state) return failure(state.error());
  if (!state->exam) return failure(409, "Conflict", "no mock exam is running");
  for (const auto& asked : state->exam->questions) {
    if (!asked.answer.empty()) quiz::record_answer(state->answers, asked.question.key, asked.is_right());
  }
  state->exam.reset();
  return stored_form(*state);
}

Result<lab::Outcome> grade_mock_exam(const json& given) {
  const auto state = quiz_state_of(given);
  if (!state) return failure(state.error());
  if (!state->exam) return failure(409, "Conflict", "no mock exam is running");
  return quiz::outcome_of_mock_exam(*state->exam);
}

}  // namespace kubeloop::playground
