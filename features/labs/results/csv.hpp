// Writes a table as CSV. Learners choose the text of some cells, so none becomes a formula in a spreadsheet. Pure.
#pragma once
#include <string>

#include "features/labs/results/results.hpp"

namespace kubeloop::lab {

// For programs: commas, and a line feed after each row.
std::string to_csv(const Table& table);
// As Excel reads it on a double click: with a byte order mark and CRLF. Whole numbers and percentages become numbers;
// other text that Excel would convert, such as 007, 7/10 or MAR1, gets an apostrophe before it.
std::string to_excel_csv(const Table& table, char separator);

}  // namespace kubeloop::lab
