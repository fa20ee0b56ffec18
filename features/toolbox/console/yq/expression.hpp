// Turns an expression of yq into a filter of jq that means the same.
#pragma once
#include "libs/os/commands/jq_filter.hpp"

namespace kubeloop::kubelet_sim::yq {

// The names by which the filter reads the number of the document, and that of its file. The caller binds them.
inline constexpr std::string_view kDocumentIndex = "$di", kFileIndex = "$fi";

// Throws a jq::Failure for what is wrong or not simulated.
jq::Filter parse_expression(jq::Values& values, std::string_view text);

// Whether its results are new values that belong to no document, so that no "---" comes between them.
bool makes_values_of_no_document(const jq::Filter& filter);

}  // namespace kubeloop::kubelet_sim::yq
