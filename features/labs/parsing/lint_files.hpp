// For `kubeloop lint`: recognises labs, their files and cluster files, and finds their mistakes without running
// anything.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "features/labs/lab.hpp"
#include "scenario-runner/language/lint.hpp"

namespace kubeloop::lab {

// Whether the folder has enough of the files of a lab to be meant as one.
bool looks_like_lab(const std::string& folder);
// The folder of the lab whose lab.yaml, checks.yaml, setup.yaml or play.yaml this is; "" if it is none of these.
std::string lab_of_file(const std::string& path);

// Reads the lab with the values of seed 1. A lab that cannot be loaded has only the findings that prevent that.
std::vector<simulator::LintFinding> lint_lab_folder(const std::string& folder, const Tracks& tracks);

// For a file outside a lab that has the keys of a lab.yaml, a checks.yaml or a cluster file; nothing for any other.
// Objectives are not checked.
std::optional<std::vector<simulator::LintFinding>> lint_file_without_kind(const std::string& path);

}  // namespace kubeloop::lab
