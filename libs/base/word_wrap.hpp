// Breaks running text into lines, for help and reports. Pure.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

namespace kubeloop {

// `start`, followed by the words of `text` in lines of at most `width` columns, each with a line break. Further lines
// are indented by `indent` spaces. A word that fits no line gets one of its own.
std::string wrap_words(std::string start, std::string_view text, std::size_t indent, std::size_t width);

}  // namespace kubeloop
