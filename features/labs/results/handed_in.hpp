// Collects the results that the learners of a class have handed in. A result is known by its content, whatever mail
// programs and editors have made of its name.
#pragma once
#include <string>
#include <vector>

#include "features/labs/results/results.hpp"

namespace kubeloop::lab {

struct HandedIn {
  // One without a learner's name has that of its file, so that it gets a row of its own.
  std::vector<Outcome> outcomes;
  // One line for each lab or exam of which several files name the same learner, and so share a row.
  std::vector<std::string> merged;
  // One line for each file that has no row, with the reason.
  std::vector<std::string> damaged;  // these look like results
  std::vector<std::string> others;   // but not a page of HTML that has its result beside it
};

// Reads a file, or all files in a folder and below it, in the order of their paths.
HandedIn read_handed_in(const std::string& path);

}  // namespace kubeloop::lab
