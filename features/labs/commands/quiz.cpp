// `kubeloop quiz`: asks multiple-choice questions on stdout, reads the answers from stdin, and saves each at once.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "features/labs/quiz/mock_exam.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "kubeloop/run/run.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kQuestionsPerRound = 10;
constexpr std::size_t kMaxReplyBytes = 100;  // the rest of a line is dropped

std::string quiz_file() {
  return lab::state_folder() + "/quiz.json";
}

Result<quiz::QuizState> load_quiz_state() {
  if (!path_exists(quiz_file())) return quiz::QuizState();
  const auto text = read_file(quiz_file());
  if (!text) return failure(text.error());
  return quiz::parse_quiz_state(*text, quiz_file());
}

// Reads the file again, because a quiz in another terminal may have written it while this one waited for input.
Result<void> update_quiz_state(const std::function<void(quiz::QuizState&)>& change) {
  auto state = load_quiz_state();
  if (!state) return failure(state.error());
  change(*state);
  if (auto written = write_file(quiz_file(), quiz::quiz_state_text(*state)); !written) return written;
  return sync_path(lab::state_folder());
}

// The built-in exams and scenarios, without questions.
Result<quiz::Bank> empty_bank() {
  for (const char* tree : {"labs/tracks.yaml", "scenarios", "questions"}) {
    if (const auto unpacked = unpack_built_in(tree); !unpacked) return failure(unpacked.error());
  }
  const auto tracks = lab::load_tracks({}, built_in_folder("labs/tracks.yaml"));
  if (!tracks) return failure(tracks.error());
  quiz::Bank bank{.tracks = *tracks};
  for (const auto& file : built_in_files()) {
    if (file.path.starts_with("scenarios/"))
      bank.scenarios[std::filesystem::path(file.path).stem()] = built_in_folder(file.path);
  }
  return bank;
}

Result<quiz::Bank> bank_of(const LabCommand& command) {
  auto bank = empty_bank();
  if (!bank) return bank;
  auto directories = command.questions;
  if (!command.omits_built_in) directories.insert(directories.begin(), built_in_folder("questions"));
  for (const auto& directory : directories) {
    if (const auto added = quiz::add_questions(*bank, directory); !added) return failure(added.error());
  }
  return bank;
}

// What another command needs to find the same questions.
std::string bank_options(const LabCommand& command) {
  std::string options = command.omits_built_in ? " --no-built-in" : "";
  for (const auto& directory : command.questions) options += " --questions " + shell_word(directory);
  return options;
}

// Those that --track, --domain and --objective select; at least one.
Result<std::vector<quiz::Question>> selected_questions(const Result<quiz::Bank>& bank, const LabCommand& command) {
  if (!bank) return failure(bank.error());
  auto questions = quiz::questions_on(*bank, {command.track, command.domain, command.objective});
  if (!questions.empty()) return questions;
  return failure(404, "NotFound",
                 "no questions match; `kubeloop quiz status` lists the tracks, domains and objectives");
}

// A line in lower case; nothing if the learner quits or the input ends.
std::optional<std::string> read_reply() {
  print_text("> ");
  std::string line;
  int byte = std::getchar();
  for (; byte != EOF && byte != '\n'; byte = std::getchar()) {
    if (line.size() < kMaxReplyBytes) line += static_cast<char>(byte);
  }
  line = to_lower(trim(line));
  if (isatty(STDIN_FILENO) != 1 || byte == EOF) print_text(line + "\n");
  if ((byte == EOF && line.empty()) || line == "q" || line == "quit" || line == "exit") return std::nullopt;
  return line;
}

Result<quiz::MockExam> begin_or_resume_mock_exam(const LabCall& call) {
  const LabCommand& command = call.command;
  const auto state = load_quiz_state();
  if (!state) return failure(state.error());
  if (const auto& exam = state->exam) {
    const bool is_same_track = command.track.empty() || command.track == exam->track;
    if (is_same_track && command.seed.value_or(exam->seed) == exam->seed) {
      print_text("Continuing the exam that you have begun.\n");
      return *exam;
    }
    return failure(409, "Conflict", "another mock exam is running; `kubeloop quiz exam` continues or finishes it");
  }
  if (command.track.empty()) return failure(404, "NotFound", "no mock exam is running; add --track kcna or kcsa");
  const auto bank = bank_of(command);
  if (const auto questions = selected_questions(bank, command); !questions) return failure(questions.error());
  const int count = command.tasks > 0 ? command.tasks : quiz::kMockExamQuestions;
  auto exam = quiz::draw_mock_exam(*bank, command.track, count, seed_of(command));
  exam.started = seconds_now(call);
  exam.ends = exam.started + std::int64_t{60} * (command.minutes > 0 ? command.minutes : quiz::kMockExamMinutes);
  const auto saved = update_quiz_state([&exam](quiz::QuizState& stored) { stored.exam = exam; });
  if (!saved) return failure(saved.error());
  return exam;
}

// The reports come first: if one cannot be written, the exam stays open, and its answers stay hidden.
Result<int> finish_mock_exam(LabCall& call, const quiz::MockExam& exam) {
  lab::Outcome outcome = quiz::outcome_of_mock_exam(exam);
  sign_outcome(call, outcome, exam.started, seconds_now(call));
  outcome.seconds = std::min(outcome.seconds, exam.ends - exam.started);
  if (const auto written = write_outcome_reports(call, outcome); !written) return failure(written.error());
  print_text(quiz::exam_review_text(exam, bank_options(call.command)));
  if (const auto printed = check_stdout(); !printed) return failure(printed.error());
  if (const auto kept = keep_review(outcome); !kept) return failure(kept.error());
  if (const auto remembered = remember_exam(call, outcome); !remembered) return failure(remembered.error());
  const auto saved =
      update_quiz_state([&](quiz::QuizState& state) { quiz::close_mock_exam(state, exam, seconds_now(call)); });
  if (!saved) return failure(saved.error());
  return outcome.is_passed() ? 0 : kNotPassed;
}

}  // namespace

Result<std::vector<quiz::ObjectiveProgress>> question_progress(const LabCommand& command) {
  const auto bank = bank_of(command);
  if (!bank) return failure(bank.error());
  const auto state = load_quiz_state();
  if (!state) return failure(state.error());
  return quiz::progress_by_objective(quiz::questions_on(*bank, {}), state->answers);
}

Result<int> quiz_practice(LabCall& call) {
  const LabCommand& command = call.command;
  const auto questions = selected_questions(bank_of(command), command);
  if (!questions) return failure(questions.error());
  const auto state = load_quiz_state();
  if (!state) return failure(state.error());
  Rng rng(seed_of(command));
  auto round = quiz::in_practice_order(*questions, state->answers, rng);
  round.resize(
      std::min(round.size(), static_cast<std::size_t>(command.tasks > 0 ? command.tasks : kQuestionsPerRound)));
  constexpr const char* kKeys = "Type a letter to answer, Enter to skip, or `q` to quit.\n";
  print_text(kKeys);
  int right = 0;
  int wrong = 0;
  while (!round.empty()) {
    quiz::Question question = round.front();
    rng.shuffle(question.choices);
    print_text(fmt::format("\n# {}: {} ({} to go)\n{}", question.domain, question.objective, round.size(),
                           quiz::question_text(question)));
    round.erase(round.begin());
    auto reply = read_reply();
    for (; reply && !reply->empty() && !quiz::choice_of_letter(question, *reply); reply = read_reply())
      print_text(kKeys);
    if (!reply) break;
    if (reply->empty()) continue;
    const bool is_right = question.choices[*quiz::choice_of_letter(question, *reply)].is_right;
    const auto saved = update_quiz_state([&](quiz::QuizState& stored) {
      quiz::record_answer(stored.answers, question.key, is_right, seconds_now(call));
    });
    if (!saved) return failure(saved.error());
    print_text(is_right ? "✓ Right.\n" : "✗ Wrong. This question will come back.\n");
    print_text(quiz::explanation_text(question, bank_options(command)));
    ++(is_right ? right : wrong);
    if (!is_right) round.push_back(question);
  }
  print_text(fmt::format("\n{} right, {} wrong. `kubeloop quiz status{}` shows your progress.\n", right, wrong,
                         bank_options(command)));
  return 0;
}

Result<int> quiz_status(LabCall& call) {
  const auto bank = bank_of(call.command);
  const auto questions = selected_questions(bank, call.command);
  if (!questions) return failure(questions.error());
  const auto state = load_quiz_state();
  if (!state) return failure(state.error());
  lab::Table table = {{"TRACK", "DOMAIN", "OBJECTIVE", "RIGHT", "WRONG", "NEW", "KNOWN"}};
  auto objectives = nlohmann::ordered_json::array();
  for (const auto& [topic, all, right, wrong, known] : quiz::progress_by_objective(*questions, state->answers)) {
    table.push_back({topic.exam, topic.domain, topic.objective, std::to_string(right), std::to_string(wrong),
                     std::to_string(all - right - wrong), std::to_string(known)});
    const lab::Domain& domain = bank->tracks.at(topic.exam).domains.at(topic.domain);
    objectives.push_back({{"track", topic.exam},
                          {"domain", topic.domain},
                          {"objective", topic.objective},
                          {"title", domain.objectives.at(topic.objective).title},
                          {"questions", all},
                          {"right", right},
                          {"wrong", wrong},
                          {"known", known}});
  }
  if (call.command.output == "json") {
    print_json({{"objectives", objectives}});
  } else {
    print_text(table_text(table));
  }
  if (state->exam) call.terminal.line("\nA mock exam is running; `kubeloop quiz exam` continues it.");
  return 0;
}

Result<int> quiz_exam(LabCall& call) {
  auto exam = begin_or_resume_mock_exam(call);
  if (!exam) return failure(exam.error());
  print_text(fmt::format("Mock exam: {} (seed {})\n{} questions in {} minutes. You pass with {} %.\n{}", exam->title,
                         exam->seed, exam->questions.size(), (exam->ends - exam->started) / 60, exam->pass_percent,
                         quiz::kMockExamKeys));
  while (seconds_now(call) < exam->ends) {
    print_text(quiz::exam_page_text(*exam, seconds_now(call)));
    const auto reply = read_reply();
    if (!reply) {
      call.terminal.line("Your answers are saved, and the timer keeps running. The same command continues the exam.");
      return 0;
    }
    const auto state = load_quiz_state();
    if (!state) return failure(state.error());
    if (!state->exam || state->exam->started != exam->started)
      return failure(409, "Conflict", "this exam was finished in another terminal");
    const std::size_t shown = exam->page;
    exam = *state->exam;
    exam->page = shown;
    if (*reply == "finish") return finish_mock_exam(call, *exam);
    if (seconds_now(call) >= exam->ends) break;
    if (!quiz::apply_exam_input(*exam, *reply)) print_text(quiz::kMockExamKeys);
    const auto saved = update_quiz_state([&exam](quiz::QuizState& stored) { stored.exam = *exam; });
    if (!saved) return failure(saved.error());
  }
  print_text("\nThe time is up.\n");
  return finish_mock_exam(call, *exam);
}

Result<int> quiz_stop(LabCall& call) {
  const auto state = load_quiz_state();
  if (!state) return failure(state.error());
  if (!state->exam) return failure(404, "NotFound", "no mock exam is running");
  const auto is_answered = [](const quiz::ExamQuestion& asked) { return !asked.answer.empty(); };
  if (!call.command.is_forced && std::ranges::any_of(state->exam->questions, is_answered)) {
    return failure(409, "Conflict",
                   "you have answered questions: `finish` in `kubeloop quiz exam` grades them, and `kubeloop quiz "
                   "stop --force` discards them");
  }
  const auto saved = update_quiz_state([](quiz::QuizState& stored) { stored.exam.reset(); });
  if (!saved) return failure(saved.error());
  call.terminal.line("The mock exam has ended without a grade.");
  return 0;
}

Result<int> quiz_play(LabCall& call) {
  const auto bank = bank_of(call.command);
  if (!bank) return failure(bank.error());
  const std::string& key = call.command.id;
  if (!bank->questions.contains(key))
    return failure(404, "NotFound",
                   "there is no question " + key + "; write EXAM/ID, and add --questions for your own");
  const quiz::Question& question = bank->questions.at(key);
  if (question.scenario.empty()) return failure(404, "NotFound", "the question " + key + " has no scenario");
  const auto story = quiz::play_scenario(question);
  if (!story) return failure(story.error());
  print_text(*story);
  call.terminal.line("\nIn a browser: kubeloop run --ui " + shell_word(name_or_path(question.scenario)));
  return 0;
}

Result<int> quiz_lint(LabCall& call) {
  auto bank = bank_of(call.command);
  if (!bank) return failure(bank.error());
  const auto keys = quiz::add_questions(*bank, call.command.folder);
  if (!keys) return failure(keys.error());
  int passed = 0;
  int failed = 0;
  for (const auto& key : *keys) {
    const quiz::Question& question = bank->questions.at(key);
    if (question.scenario.empty()) continue;
    call.terminal.begin_briefly("Running the scenario of " + key);
    const auto story = quiz::play_scenario(question);
    if (!story) call.terminal.error(story.error().message());
    ++(story ? passed : failed);
  }
  call.terminal.done();
  print_text(fmt::format("questions: {}; scenarios: {} passed, {} failed\n", keys->size(), passed, failed));
  return failed == 0 ? 0 : 1;
}

}  // namespace kubeloop::cli
