// Tests the draw of exams, on the built-in labs and on generated sets of labs.
#include "features/labs/learner/exam_plan.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <array>
#include <cmath>
#include <set>

#include "libs/base/whole_files.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab {
namespace {

constexpr int kExamsInSeries = 20;
using DrawnExam = std::vector<PlannedTask>;
using LabIds = std::set<std::string>;

LabIds ids_of_exam(const DrawnExam& tasks) {
  LabIds ids;
  for (const auto& task : tasks) ids.insert(task.id);
  return ids;
}

void add_lab(Catalogue& catalogue, const std::string& id, int minutes, const Objective& objective) {
  catalogue.labs[id] = {.id = id, .minutes = minutes, .points = 10, .objectives = {objective}};
}

// With consecutive seeds and no history, or as one learner gets them.
std::vector<DrawnExam> draw_series(const Catalogue& catalogue, const std::string& exam, bool is_of_one_learner) {
  std::vector<DrawnExam> series;
  History seen;
  Rng seeds(catalogue.labs.size());
  for (int number = 1; number <= kExamsInSeries; ++number) {
    const auto seed = is_of_one_learner ? seeds.below(10'000) : static_cast<std::uint64_t>(number);
    series.push_back(draw_tasks(catalogue, exam, kFullExam, seed, seen));
    for (const auto& task : is_of_one_learner ? series.back() : DrawnExam()) seen[task.id].last_used = number;
  }
  return series;
}

std::set<std::string> objectives_of_labs(const Catalogue& catalogue, const std::string& exam, const LabIds& ids) {
  std::set<std::string> objectives;
  for (const auto& id : ids) {
    for (const auto& trained : catalogue.labs.at(id).objectives) {
      if (trained.exam == exam) objectives.insert(trained.domain + "/" + trained.objective);
    }
  }
  return objectives;
}

// `all` also has the labs that cannot be drawn: their objectives must come up through others.
void check_series(const Catalogue& all, const std::string& exam, const std::vector<DrawnExam>& series) {
  LabIds drawn;
  std::map<std::string, double> mean_share;  // of the tasks, in percent, by domain
  for (const DrawnExam& tasks : series) {
    CHECK(ids_of_exam(tasks).size() == tasks.size());
    CHECK(tasks.size() >= 15);
    CHECK((tasks.size() == 15 || minutes_of(all, tasks) <= kFullExam.minutes));
    drawn.merge(ids_of_exam(tasks));
    const auto weights = task_weights(all, exam, tasks);
    std::map<std::string, double> score;
    for (std::size_t i = 0; i < tasks.size(); ++i) {
      score[tasks[i].domain] += weights[i];
      mean_share[tasks[i].domain] += 100.0 / static_cast<double>(tasks.size()) / kExamsInSeries;
    }
    for (const auto& [name, domain] : all.tracks.at(exam).domains) CHECK(score[name] == doctest::Approx(domain.weight));
  }
  for (const auto& [name, domain] : all.tracks.at(exam).domains) CHECK(std::abs(mean_share[name] - domain.weight) <= 5);
  LabIds every;
  for (const auto& [id, lab] : all.labs) every.insert(id);
  const auto examined = objectives_of_labs(all, exam, drawn);
  for (const auto& objective : objectives_of_labs(all, exam, every)) {
    INFO(objective);
    CHECK(examined.contains(objective));
  }
}

void check_three_in_a_row(const std::vector<DrawnExam>& series) {
  for (std::size_t last = 1; last < series.size(); ++last) {
    for (std::size_t earlier = last < 2 ? 0 : last - 2; earlier < last; ++earlier) {
      INFO("exams ", earlier, " and ", last);
      const LabIds before = ids_of_exam(series[earlier]);
      const auto is_repeat = [&before](const PlannedTask& task) { return before.contains(task.id); };
      CHECK(2 * std::ranges::count_if(series[last], is_repeat) <= std::ssize(series[last]));
    }
  }
}

Catalogue built_in_labs() {
  auto catalogue = load_catalogue({source_folder() + "/labs"}).value();
  for (auto& [id, lab] : catalogue.labs) lab.needs.clear();  // this machine may lack Helm
  return catalogue;
}

TEST_CASE("twenty full exams have every objective and follow the weights, and a learner's next exams differ") {
  const Catalogue all = built_in_labs();
  for (const std::string exam : {"cka", "ckad", "cks", "kcna"}) {
    INFO(exam);
    Catalogue drawable = all;
    keep_drawable_labs(drawable, exam);
    check_series(all, exam, draw_series(drawable, exam, false));
    const auto of_one_learner = draw_series(drawable, exam, true);
    check_series(all, exam, of_one_learner);
    check_three_in_a_row(of_one_learner);
  }
}

TEST_CASE("the same holds for other sets of labs, however unevenly they are spread over the objectives") {
  const Tracks tracks = built_in_labs().tracks;
  for (std::uint64_t seed = 0; seed < 12; ++seed) {
    const std::string exam = std::array{"cka", "ckad", "cks"}[seed % 3];
    INFO(exam, " ", seed);
    Rng rng(seed);
    Catalogue catalogue{.tracks = tracks};
    for (const auto& [name, domain] : tracks.at(exam).domains) {
      for (const auto& [key, objective] : domain.objectives) {
        const std::uint64_t count = rng.below(5) == 0 ? 15 : 2 + rng.below(3);
        for (std::uint64_t i = 0; i < count; ++i)
          add_lab(catalogue, fmt::format("{}-{}-{}", name, key, i), 4 + static_cast<int>(rng.below(12)),
                  {exam, name, key});
      }
    }
    check_series(catalogue, exam, draw_series(catalogue, exam, false));
    const auto of_one_learner = draw_series(catalogue, exam, true);
    check_series(catalogue, exam, of_one_learner);
    check_three_in_a_row(of_one_learner);
  }
}

// docs/guides/learning.md states these bounds.
TEST_CASE("the tasks of a full exam need at most 150 minutes, or 170 for the CKS") {
  const Catalogue all = built_in_labs();
  const std::map<std::string, int> bounds = {{"cka", 150}, {"ckad", 150}, {"cks", 170}, {"kcna", kFullExam.minutes}};
  for (const auto& [exam, bound] : bounds) {
    Catalogue drawable = all;
    keep_drawable_labs(drawable, exam);
    for (std::uint64_t seed = 0; seed < 100; ++seed)
      CHECK_MESSAGE(minutes_of(all, draw_tasks(drawable, exam, kFullExam, seed)) <= bound, exam, ", seed ", seed);
  }
}

TEST_CASE("an exam prefers new labs, then those seen longest ago, and drops tasks rather than long labs") {
  Catalogue catalogue;
  catalogue.tracks["x"].domains = {{"a", {.weight = 40}}, {"empty", {.weight = 60}}};
  for (const char* id : {"old", "recent"}) add_lab(catalogue, id, 5, {"x", "a", "one"});
  add_lab(catalogue, "long", 30, {"x", "a", "one"});
  const History seen = {{"old", {.last_used = 1}}, {"recent", {.last_used = 2}}};
  const auto drawn = [&](ExamSize size) { return ids_of_exam(draw_tasks(catalogue, "x", size, 1, seen)); };
  CHECK(drawn({2, 60}) == LabIds{"long", "old"});
  CHECK(drawn({3, 36, true}) == LabIds{"long", "old"});
  CHECK(drawn({3, 10, true}) == LabIds{"long"});
  CHECK(drawn({3, 10, true, 2}) == LabIds{"long", "old"});
  CHECK(drawn({50, 10}) == LabIds{"long", "old", "recent"});
}

TEST_CASE("a hands-on exam has no question and no kubeloop command, and explains each solution") {
  const Catalogue all = built_in_labs();
  for (const std::string exam : {"cka", "ckad", "cks"}) {
    Catalogue drawable = all;
    keep_drawable_labs(drawable, exam);
    CHECK(drawable.labs.size() >= 35);
    CHECK_FALSE(drawable.labs.contains("nothing-new-starts"));
    for (const auto& [id, info] : drawable.labs) {
      INFO(id);
      CHECK(documentation_of(info, all.tracks).starts_with("https://"));
      const std::string solution = "\n" + read_file(info.folder + "/solution.sh").value();
      CHECK(solution.contains("\n# "));
      for (const char* command : {"lab", "up", "why", "explain", "capacity", "reach"})
        CHECK_FALSE(solution.contains(fmt::format("kubeloop {} ", command)));
    }
  }
}

}  // namespace
}  // namespace kubeloop::lab
