// The learner's own files: all in the working directory of an attempt that is not as the lab has put it there. They
// outlive the attempt. The directory that this process is in stays too, because a shell is in it.
#pragma once
#include <string>

#include "features/labs/attempt.hpp"

namespace kubeloop::lab {

// The directories in that of an attempt that end_attempt() leaves if they have such files.
inline constexpr const char* kWorkDirectory = "work";
inline constexpr const char* kKeptDirectory = "kept";

// Leaves only the learner's own files in `work`, and removes it if there are none.
void remove_lab_files(const std::string& work, const Lab& lab);
// Empties the working directory, and moves the learner's own files to kept/NUMBER beside it.
Result<void> set_own_files_aside(const Attempt& attempt);
// Whether there is more than directories.
bool has_files_below(const std::string& directory);

}  // namespace kubeloop::lab
