// Decides the constraint `untouched: {filesOn: ...}`: the settings and programs of a node are as the setup left them.
// The node keeps the list of its own files, so the list survives whatever the node does. Pure.
#pragma once
#include <string>

#include "features/labs/lab.hpp"

namespace kubeloop::lab {

// Scripts for the node's shell. The first runs at the end of the setup, the second at each grading.
std::string script_to_record_files();
std::string script_to_compare_files();

// `output` is that of the second script. "" if nothing has changed.
std::string node_files_problem(const NodeFilesCheck& check, const std::string& node, std::string_view output);

}  // namespace kubeloop::lab
