// What `kubeloop lab answer` and `kubeloop lab play` do, in a lab of either kind. They change the progress only when
// they succeed; the caller saves it.
#pragma once
#include <map>
#include <string>

#include "features/labs/attempt.hpp"

namespace kubeloop::lab {

// `said` is a letter, or a part of a choice. Returns the line for the learner. 400 for an unknown question or choice,
// 409 when the answers are final.
Result<std::string> give_answer(const Lab& lab, Progress& progress, int number, const std::string& said,
                                bool is_in_exam);

struct ShownPlay {
  std::string message;
  std::map<std::string, std::string> files;  // to be written, by their paths
};
// A simulated machine has no browser that could open the file.
enum class PlayDiagram { kInFile, kNone };
// Runs play.yaml. 400 when the lab has none, 409 while a question has no answer.
Result<ShownPlay> show_play(const Lab& lab, Progress& progress, const std::string& work_folder,
                            PlayDiagram diagram = PlayDiagram::kInFile);

}  // namespace kubeloop::lab
