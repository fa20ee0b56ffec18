// Leaves one space between words, and has break_into_lines() do the rest.
#include "libs/base/word_wrap.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "libs/base/text.hpp"
#include "libs/base/text_width.hpp"

namespace kubeloop {

std::string wrap_words(std::string start, std::string_view text, std::size_t indent, std::size_t width) {
  auto words = split(text, ' ');
  std::erase(words, std::string_view());
  const std::string spaced = fmt::format("{}", fmt::join(words, " "));
  const auto lines = break_into_lines(std::move(start), spaced, {.width = width, .indent = indent});
  return fmt::format("{}\n", fmt::join(lines, "\n"));
}

}  // namespace kubeloop
