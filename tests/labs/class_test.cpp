// Tests what goes beyond one attempt: the learner's history and standing, the next lab, digests and a class's tables.
#include <doctest/doctest.h>

#include <filesystem>

#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/learner/next_lab.hpp"
#include "features/labs/learner/standing.hpp"
#include "features/labs/results/class_report.hpp"
#include "features/labs/results/csv.hpp"
#include "features/labs/results/handed_in.hpp"
#include "libs/base/whole_files.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab {
namespace {

// The exam "x" has the domains "a" and "b". A lab such as "a1-long" trains the objective "a1".
Catalogue catalogue_with(const std::map<std::string, int>& minutes) {
  Catalogue catalogue;
  Track& track = catalogue.tracks["x"] = Track{.pass_percent = 66};
  track.domains = {{"a", {.weight = 75}}, {"b", {.weight = 25}}};
  for (const auto& [id, time] : minutes) {
    track.domains[id.substr(0, 1)].objectives.try_emplace(id.substr(0, 2));
    catalogue.labs[id] = {.id = id, .level = "beginner", .minutes = time, .points = 10};
    catalogue.labs[id].objectives = {{"x", id.substr(0, 1), id.substr(0, 2)}};
  }
  return catalogue;
}

TEST_CASE("a weighted score counts domains by their weight, and leaves out a task that could not be graded") {
  Outcome outcome{.tasks = {{.points = 10, .max_points = 10, .weight = 70},
                            {.points = 0, .max_points = 10, .weight = 10},
                            {.points = 5, .max_points = 10, .weight = 20}},
                  .release = "1"};
  CHECK(parse_outcome(to_json_text(outcome)).value().percent() == 80);
  outcome.tasks[1].max_points = 0;
  CHECK(outcome.percent() == 88);
}

TEST_CASE("the next lab comes from a failed objective, then from an untried one, then from a passed one") {
  const auto catalogue = catalogue_with({{"a1-one", 5}, {"a1-two", 9}, {"a2-one", 5}, {"b1-one", 5}, {"b1-two", 5}});
  const auto next = [&catalogue](const History& history) { return propose_lab(catalogue, "x", history).value(); };
  CHECK(next({}).id == "a1-one");
  History history = {{"b1-one", {.percent = 40}}, {"a1-one", {.percent = 70, .is_solved = true}}};
  CHECK(next(history).id == "b1-two");
  CHECK(next(history).reason.contains("40 % in b1-one"));
  history["b1-two"] = {.percent = 100, .is_solved = true};
  CHECK(next(history).id == "a2-one");
  history["a2-one"] = {.saw_solution = true, .percent = 0, .is_solved = true};
  history["b1-one"] = history["b1-two"];
  CHECK(next(history).id == "a1-two");
  history["a1-two"] = history["b1-two"];
  CHECK(next(history).id == "a2-one");
  CHECK(next(history).reason.contains("a repeat"));
}

TEST_CASE("the standing has the mean grade of each domain, the exams of its track, and the next lab") {
  const auto catalogue = catalogue_with({{"a1-one", 5}, {"a1-two", 5}, {"a2-one", 5}, {"b1-one", 5}});
  const LearnerRecord record{
      .labs = {{"a1-one", {.percent = 100, .is_solved = true}}, {"a1-two", {.percent = 20}}, {"b1-one", {}}},
      .exams = {{.id = "exam-y", .percent = 99}, {"exam-x", "2027-01-02T10:00:00Z", 1, 3700, 8, 40, false, "B"}}};
  CHECK(present_exam(catalogue, record) == "x");
  const Standing standing = standing_in(catalogue, "x", record);
  CHECK(domains_table(standing)[1] == std::vector<std::string>{"", "75 %", "60 %", "2 of 3"});
  CHECK(domains_table(standing)[2] == std::vector<std::string>{"", "25 %", "-", "0 of 1"});
  REQUIRE(past_exams_table(standing).size() == 2);
  CHECK(past_exams_table(standing)[1] == std::vector<std::string>{"2027-01-02", "8", "61", "40 %, not passed", "B"});
  CHECK(standing.next_lab == "a1-two");
  CHECK(standing_text(standing).contains(kStandingCaveat));
}

TEST_CASE("past exams have a limit, and an exam that is handed in twice counts once") {
  const tests::TemporaryFolder home;
  const Outcome outcome{.id = "exam-x",
                        .finished = "2027-01-02T10:00:00Z",
                        .seconds = 60,
                        .pass_percent = 66,
                        .tasks = {{.domain = "A", .points = 9, .max_points = 10}, {.domain = "B", .max_points = 10}}};
  PastExam exam = past_exam_of(outcome);
  CHECK(exam == PastExam{"exam-x", "2027-01-02T10:00:00Z", 0, 60, 2, 45, false, "B"});
  std::vector<PastExam> older(kMaxPastExams, PastExam{.id = "exam-y"});
  older[0].id = "exam-oldest";
  REQUIRE(write_file(home.path() + "/past-exams.json", nlohmann::json{{"format", 1}, {"exams", older}}.dump()));
  REQUIRE(add_past_exam(home.path(), exam));
  exam.finished = "2027-01-02T10:00:05Z";
  exam.seconds = 65;
  REQUIRE(add_past_exam(home.path(), exam));
  const auto exams = load_past_exams(home.path()).value();
  CHECK(exams.size() == kMaxPastExams);
  CHECK(exams.front().id == "exam-y");
  CHECK(std::ranges::count(exams, "exam-x", &PastExam::id) == 1);
  CHECK(exams.back() == exam);
}

TEST_CASE("the history keeps help for 30 days, replaces a damaged file, and leaves a newer one alone") {
  const tests::TemporaryFolder home;
  std::string warnings;
  const auto on_day = [&](std::int64_t day) {
    return HistoryStore(home.path(), day * 86'400, [&warnings](const std::string& line) { warnings += line; });
  };
  const auto take_help = [](LabHistory& past) { note_help(past, 2, true, 86'400); };
  CHECK_FALSE(on_day(1).find("a"));
  on_day(1).update("a", take_help);
  CHECK(on_day(31).find("a") == LabHistory{.last_used = 86'400, .hints = 2, .saw_solution = true, .helped_at = 86'400});
  on_day(31).update("a", [](LabHistory& past) { past.percent = 40; });
  CHECK(on_day(32).find("a") == LabHistory{.last_used = 2'678'400, .percent = 40, .helped_at = 86'400});
  CHECK(warnings == "");
  const std::string file = home.path() + "/lab.history/a.json";
  for (const char* damage : {"", "{\"format\": 1, \"hin", "[]", "{\"format\": \"x\"}"}) {
    tests::write_text(file, damage);
    CHECK(on_day(1).find("a") == LabHistory());
    CHECK(std::exchange(warnings, "").contains("a.json is damaged"));
    on_day(1).update("a", take_help);
    CHECK(on_day(1).find("a").value_or(LabHistory()).hints == 2);
  }
  tests::write_text(file, "{\"format\": 3}");
  on_day(1).update("a", take_help);
  CHECK(tests::read_text(file) == "{\"format\": 3}");
  CHECK(warnings.contains("has format 3"));
  for (std::size_t i = 0; i < kMaxHistoryLabs; ++i)
    tests::write_text(home.path() + "/lab.history/" + std::to_string(i), "");
  on_day(1).update("b", take_help);
  CHECK(std::ranges::distance(std::filesystem::directory_iterator(home.path() + "/lab.history")) == kMaxHistoryLabs);
}

TEST_CASE("a digest ignores what copying and editors do to a lab, and what only lab lint reads") {
  const tests::TemporaryFolder folder;
  const auto with = [&folder](const std::string& name, const std::string& text) {
    std::filesystem::create_directories(std::filesystem::path(folder.path() + "/" + name).parent_path());
    tests::write_text(folder.path() + "/" + name, text);
    return digest_of_lab(folder.path() + "/");
  };
  const std::string digest = with("task.md", "a\nb\n");
  // printf '%stask.md\0' $(printf 'a\nb' | sha256sum | cut -c-64) | sha256sum
  CHECK(digest == "sha256:5bfb5681e8334faa6f1560f6037cb2a9f1db7d28b3b2c7baaad2896ecd42db82");
  CHECK(with("task.md",
             "\xef\xbb\xbf"
             "a\r\nb") == digest);
  for (const char* litter : {".DS_Store", "task.md~", "#task.md#", "task.md.bak", "files/.a.swp", ".git/HEAD"})
    CHECK_MESSAGE(with(litter, "x") == digest, std::string(litter));
  CHECK(with("solutions/wrong-a.sh", "x") == digest);
  CHECK(with("solutions/mutants.yaml", "x") == digest);
  CHECK(with("task.md", "a\nB\n") != digest);
  CHECK(with("task.md", "a\nb\n") == digest);
  CHECK(with("files/.bashrc", "") != digest);
}

Outcome result_of(const std::string& learner, const std::string& digest, bool second_holds) {
  TaskResult task{.id = "web", .points = second_holds ? 10.0 : 5.0, .max_points = 10, .digest = digest};
  task.checks = {{.name = "First", .holds = true}, {.name = "Second of " + learner, .holds = second_holds}};
  return {.id = "web", .learner = learner, .tasks = {task}, .release = digest.empty() ? "" : "1"};
}

TEST_CASE("a class's tables flag an edited lab, accuse no older result, and count the checks that failed") {
  Originals originals{.labs = {{"web", {.digest = "good", .is_built_in = true}}}, .release = "1"};
  const std::vector<Outcome> outcomes = {result_of("ada", "good", false), result_of("ada", "bad", true),
                                         result_of("bob", "bad", true), result_of("cy", "", false),
                                         result_of("di", "good", true)};
  CHECK(table_text(class_table(outcomes, originals)) ==
        "LEARNER  web\nada      50%\nbob      100% (lab edited)\ncy       50%\ndi       100%\n(mean)   75%\n");
  CHECK(class_sheet(outcomes, originals).at(2) == std::vector<std::string>{"bob", "100%", "web: lab edited"});
  CHECK(failed_checks_table(outcomes, originals).at(1) == std::vector<std::string>{"web", "2", "3", "Second of ada"});
  CHECK(failed_checks_table(outcomes, originals).size() == 2);
  CHECK(class_notes(outcomes, originals).size() == 2);
  originals.release = "2";
  CHECK(state_of_labs(outcomes[0], originals) == LabState::kSame);
  CHECK(state_of_labs(outcomes[2], originals) == LabState::kOtherRelease);
  CHECK(state_of_labs(outcomes[2], {}) == LabState::kUnknown);
}

TEST_CASE("two results without a name stay two, and two with the same name are pointed out") {
  const tests::TemporaryFolder folder;
  for (const auto& [file, learner] : {std::pair{"a", kNoName}, {"b", kNoName}, {"c", "ada"}, {"d", "ada"}})
    REQUIRE(write_file(folder.path() + "/" + file + ".json", to_json_text(result_of(learner, "good", true))));
  const HandedIn found = read_handed_in(folder.path());
  REQUIRE(found.outcomes.size() == 4);
  CHECK(found.outcomes[0].learner != found.outcomes[1].learner);
  CHECK(found.outcomes[1].learner.contains("b.json"));
  CHECK(found.merged.size() == 1);
}

TEST_CASE("the CSV for Excel has numbers as numbers, and text that stays text") {
  CHECK(to_excel_csv({{"Zoë; \"Z\"", "66%", "12", ""}, {}}, ';') == "\xef\xbb\xbf\"Zoë; \"\"Z\"\"\";66%;12;\r\n\r\n");
  for (const char* text :
       {"7/10", "1-2", "007", "MAR1", "1 Sept", "1e5", "3:15 pm", "123456789012", "TRUE", "=1", "@a"})
    CHECK_MESSAGE(to_excel_csv({{text}}, ',').contains("\"'"), std::string(text));
  for (const char* text : {"3 pods are ready", "May", "s1234", "web-2", "20261234"})
    CHECK_MESSAGE(!to_excel_csv({{text}}, ',').contains("'"), std::string(text));
}

}  // namespace
}  // namespace kubeloop::lab
