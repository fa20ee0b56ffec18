// Masks what a command prints or reports, by the texts that its readers have noted (libs/base/noted_texts.hpp).
// Thread-safe.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "kubeloop/results/value_mask.hpp"

namespace kubeloop::cli {

// Begins to note texts, with the parameters and passwords on the command line. Call it before the parser, whose errors
// quote the words.
void note_confidential_arguments(const std::vector<std::string>& arguments);
// Notes the other words as paths and names, once the parser has accepted them.
void note_public_arguments(const std::vector<std::string>& arguments);

std::string without_confidential_values(std::string_view output, Syntax syntax = Syntax::kText);

}  // namespace kubeloop::cli
