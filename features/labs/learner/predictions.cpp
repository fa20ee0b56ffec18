// Takes the answers to a lab's questions, and tells the story that shows whether they were right.
#include "features/labs/learner/predictions.hpp"

#include <fmt/format.h>

#include "features/labs/daemons/handover.hpp"
#include "features/labs/grading/judge.hpp"
#include "features/labs/steps.hpp"
#include "features/web/report/html.hpp"

namespace kubeloop::lab {

Result<std::string> give_answer(const Lab& lab, Progress& progress, int number, const std::string& said,
                                bool is_in_exam) {
  const auto questions = lab.questions();
  if (number < 1 || number > std::ssize(questions)) {
    return failure(400, "BadRequest",
                   fmt::format("{}{} has no question {}", is_in_exam ? "" : "the lab ", lab.id, number));
  }
  if (progress.saw_play) {
    return failure(409, "Conflict",
                   "you have seen what happens, so your answers are final; `kubeloop lab reset` restarts the lab");
  }
  const Question& question = *questions[static_cast<std::size_t>(number - 1)];
  if (is_of_later_step(lab, progress.steps, question))
    return failure(400, "BadRequest", fmt::format("the step of question {} has not started", number));
  const auto choice = find_choice(question, said);
  if (!choice) return failure(choice.error());
  progress.answers[std::to_string(number)] = *choice;
  return fmt::format("Your answer to question {} of {}: {}\n", number, questions.size(), *choice);
}

Result<ShownPlay> show_play(const Lab& lab, Progress& progress, const std::string& work_folder, PlayDiagram diagram) {
  if (lab.play.empty()) return failure(400, "BadRequest", "`lab play` works only in prediction labs");
  for (const auto* question : lab.questions()) {
    if (progress.answers.contains(std::to_string(question->number))) continue;
    return failure(409, "Conflict",
                   fmt::format("answer the question first: kubeloop lab answer {} LETTER", question->number));
  }
  const auto play = run_play(lab, progress.seed);
  if (!play) return failure(play.error());
  progress.saw_play = true;
  const std::string story = work_folder + "/story";
  ShownPlay shown;
  shown.files[story + ".txt"] = to_text(play->report, simulator::Verbosity::kWrites);
  shown.message =
      fmt::format("This is what happened, in virtual time:\n\n{}\nTimeline: {}.txt\n", play->summary, story);
  if (diagram == PlayDiagram::kInFile) {
    shown.files[story + ".html"] = simulator::to_html({play->report});
    shown.message += fmt::format("Diagram:  {}.html\n", story);
  }
  shown.message += "`kubeloop lab check` grades your predictions.\n";
  return shown;
}

}  // namespace kubeloop::lab
