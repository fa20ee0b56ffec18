// Measures text in the columns of a terminal, and breaks it into lines. Chinese characters and emoji take two columns,
// color codes none, and all other characters and bytes that are not UTF-8 one. Pure.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

std::size_t text_width(std::string_view text);

struct LineBreaking {
  std::size_t width = 0;
  std::size_t indent = 0;         // of the lines after the first
  bool keeps_code_spans = false;  // a `code span` that fits a line is not broken
};

// `start`, followed by `text` in lines of at most `width` columns. Lines end at spaces, and between the characters of
// scripts that have none. The spaces within a line stay, since they may align columns. A word that fits no line stays
// whole. There is at least one line.
std::vector<std::string> break_into_lines(std::string start, std::string_view text, const LineBreaking& breaking);

}  // namespace kubeloop
