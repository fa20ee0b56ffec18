// A lab is data, and may come from a stranger: it reads only its own folder, writes only into its work folder, listens
// only on loopback, and calls no server. These functions find what would break that rule, before anything runs. Each
// breach is one line that begins with the file and the place in it.
#pragma once
#include <string>
#include <vector>

#include "features/labs/lab.hpp"

namespace kubeloop::lab {

// Whether a path stays below the folder to which it is relative.
bool stays_in_folder(std::string_view path);

// Links that lead out of the folder of a lab, or to nothing.
std::vector<std::string> find_outward_links(const std::string& folder);

// Breaches in apiserverFlags, setup.yaml, play.yaml and `checks`, the text of checks.yaml. Files with errors of syntax
// are passed over: they do not run.
std::vector<std::string> find_breaches(const Lab& lab, const std::string& checks);

}  // namespace kubeloop::lab
