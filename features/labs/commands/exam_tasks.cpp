// Checks a teacher's list of labs, or draws tasks with the learner's history.
#include "features/labs/commands/exam_tasks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "features/labs/commands/lab_history.hpp"
#include "features/labs/learner/coverage.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::size_t kMaxNamedTasks = 50;  // as for --count

lab::ExamSize size_of_exam(const LabCommand& command) {
  lab::ExamSize size = command.is_full ? lab::kFullExam : lab::kShortExam;
  if (command.minutes > 0 && command.minutes < size.minutes) size.least_tasks = 0;
  if (command.minutes > 0) size.minutes = command.minutes;
  if (command.tasks > 0) size = {.tasks = command.tasks, .minutes = size.minutes};
  return size;
}

// No lab is replaced or left out, so that every learner has the same exam.
Result<void> check_named_labs(const LabCommand& command, const lab::Catalogue& catalogue) {
  if (command.tasks > 0) return failure(400, "BadRequest", "specify either lab IDs or --count");
  if (command.ids.size() > kMaxNamedTasks)
    return failure(400, "BadRequest", fmt::format("an exam has at most {} tasks", kMaxNamedTasks));
  for (const auto& id : command.ids) {
    if (auto known = check_lab_is_known(catalogue, id); !known) return known;
    const lab::LabInfo& one = catalogue.labs.at(id);
    std::string problem = why_no_task(one);
    if (std::ranges::count(command.ids, id) > 1) problem = "is named twice";
    if (command.is_full && lab::domain_in(one, command.track).empty())
      problem = fmt::format("is in no domain of {}, so --full has no weight for it", command.track);
    if (!problem.empty()) return failure(400, "BadRequest", fmt::format("the lab {} {}", id, problem));
    if (const auto read = lab::load_lab(one.folder, 1); !read) return failure(read.error());
  }
  return {};
}

// The objectives that only labs with a missing program could test.
std::string notes_on_missing_programs(const std::string& track, const lab::Catalogue& all,
                                      const lab::Catalogue& drawable) {
  std::string notes;
  for (const auto& exam : lab::coverage_of(all)) {
    if (exam.exam != track) continue;
    for (const auto& objective : exam.objectives) {
      if (std::ranges::any_of(objective.labs, [&](const std::string& id) { return drawable.labs.contains(id); }))
        continue;
      const std::string program = objective.labs.empty() ? "" : lab::missing_program(all.labs.at(objective.labs[0]));
      if (!program.empty())
        notes += fmt::format("Not covered, because {} is not in your PATH: {}.\n", program, objective.info.title);
    }
  }
  return notes;
}

std::string notes_on_draw(const LabCommand& command, const lab::Catalogue& drawable, const lab::History& seen,
                          const std::vector<lab::PlannedTask>& tasks) {
  std::string notes;
  if (std::ssize(drawable.labs) < size_of_exam(command).tasks)
    notes += fmt::format("There are only {} labs for it.\n", drawable.labs.size());
  std::set<std::string> trained;
  for (const auto& [id, info] : drawable.labs) {
    for (const auto& objective : info.objectives) {
      if (objective.exam == command.track) trained.insert(objective.domain);
    }
  }
  for (const auto& [name, domain] : drawable.tracks.at(command.track).domains) {
    if (trained.contains(name)) continue;
    notes += fmt::format("Not covered, because it has no labs yet: {} ({} % of the real exam).\n", domain.title,
                         domain.weight);
  }
  const auto repeats = std::ranges::count_if(tasks, [&seen](const auto& task) { return seen.contains(task.id); });
  if (repeats > 0) notes += fmt::format("You have seen {} of the {} tasks before.\n", repeats, tasks.size());
  return notes;
}

}  // namespace

Result<ChosenTasks> choose_tasks(LabCall& call, const lab::Catalogue& catalogue, std::uint64_t seed) {
  const LabCommand& command = call.command;
  const lab::ExamSize size = size_of_exam(command);
  ChosenTasks chosen{.minutes = size.minutes};
  if (command.ids.empty()) {
    lab::Catalogue drawable = catalogue;
    lab::keep_drawable_labs(drawable, command.track);
    // A seed that was asked for draws the same tasks for everybody.
    const lab::History seen = command.seed ? lab::History() : history_store(call).of_labs(drawable);
    chosen.tasks = lab::draw_tasks(drawable, command.track, size, seed, seen);
    if (chosen.tasks.empty()) return failure(404, "NotFound", "there is no lab for " + command.track + " yet");
    chosen.notes = notes_on_draw(command, drawable, seen, chosen.tasks) +
                   notes_on_missing_programs(command.track, catalogue, drawable);
  } else if (auto valid = check_named_labs(command, catalogue); !valid) {
    return failure(valid.error());
  }
  for (const auto& id : command.ids) chosen.tasks.push_back({id, lab::domain_in(catalogue.labs.at(id), command.track)});
  if (const int needed = lab::minutes_of(catalogue, chosen.tasks); needed > size.minutes)
    chosen.notes += fmt::format("These tasks take about {} minutes, and you have {}.\n", needed, size.minutes);
  return chosen;
}

}  // namespace kubeloop::cli
