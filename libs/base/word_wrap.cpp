// Fills lines with words, greedily.
#include "libs/base/word_wrap.hpp"

#include <utility>

#include "libs/base/text.hpp"

namespace kubeloop {

std::string wrap_words(std::string start, std::string_view text, std::size_t indent, std::size_t width) {
  std::string out;
  std::string line = std::move(start);
  bool has_word = false;
  for (const auto word : split(text, ' ')) {
    if (word.empty()) continue;
    if (has_word && line.size() + 1 + word.size() > width) {
      out += line + "\n";
      line.assign(indent, ' ');
    } else if (has_word) {
      line += ' ';
    }
    line += word;
    has_word = true;
  }
  return out + line + "\n";
}

}  // namespace kubeloop
