// The sentences for a path that was given to the wrong command, and for the parts of a directory that are left out.
#pragma once
#include <string>
#include <vector>

#include "scenario-runner/language/path_contents.hpp"

namespace kubeloop::cli {

// "is a Helm chart"; "" if the kind is unknown.
std::string what_path_is(const simulator::PathContents& contents);
// "to check it, use `kubeloop run ./shop`"; "" if the kind is unknown.
std::string right_command(const simulator::PathContents& contents);
// "./shop is a Helm chart; to check it, use `kubeloop run ./shop`"
std::string path_advice(const simulator::PathContents& contents);

// "a.yaml, b.yaml, c.yaml and 7 more"
std::string first_paths(const std::vector<std::string>& paths);

}  // namespace kubeloop::cli
