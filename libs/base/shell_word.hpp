// Quotes a word of a command that a POSIX shell of the host reads, or that a user pastes into one.
// libs/os/shell/quoting.hpp has the forms that bash itself writes. Pure.
#pragma once
#include <string>
#include <string_view>

namespace kubeloop {

// The word itself if no shell gives any of its characters a meaning, otherwise the word in single quotes.
std::string shell_word(std::string_view word);

}  // namespace kubeloop
