// The files and directories that the command line names, so that no result replaces one of them. They are found by the
// program's table of options: every positional argument, and each value that the help calls FILE, DIR or PATH.
#pragma once
#include <string>
#include <vector>

#include "libs/base/command_help.hpp"

namespace kubeloop::cli {

// `arguments` are those after the program's name, and the parser has accepted them.
void note_named_paths(const CommandHelp& program, const std::vector<std::string>& arguments);
// For an input that the command line names by other means, as it does the directory of a cluster.
void note_named_path(const std::string& path);

// Whether the file is named apart from one mention as `path`: in any spelling, through a link, or as "-" for stdin.
bool is_named_elsewhere(const std::string& path);
bool is_in_named_directory(const std::string& path);

}  // namespace kubeloop::cli
