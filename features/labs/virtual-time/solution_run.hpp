// Makes the transcript of a lab's solution by typing it into a VirtualLab of its own. Nothing of it is stored in a lab,
// and nothing runs on the host. Blocking.
#pragma once
#include <cstdint>
#include <string>

#include "features/labs/lab.hpp"

namespace kubeloop::lab {

struct LabStart;

// Fails unless the commands, as they are shown, earn all points.
Result<std::string> record_transcript(const LabStart& start);

// What a learner is shown: that transcript, or else the script with a line that says why it has no output.
std::string shown_solution(const LabStart& start);
// Also runs the setup. `lab` must have been loaded with that seed.
std::string shown_solution(const Lab& lab, std::uint64_t seed);

}  // namespace kubeloop::lab
