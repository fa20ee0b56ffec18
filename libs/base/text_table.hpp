// Lays out rows of text in columns. Pure.
#pragma once
#include <string>
#include <vector>

namespace kubeloop {

using TextTable = std::vector<std::vector<std::string>>;  // the first row has the headings

// Two spaces separate the columns. Control characters in the cells are escaped.
std::string table_text(const TextTable& table);

}  // namespace kubeloop
