// Characters in UTF-8, as Go sees them: a byte that is not part of a valid sequence is one character. Pure.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "libs/base/ascii.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::cel {

inline constexpr char32_t kReplacementCharacter = 0xfffd;

using Character = Utf8Character;

// Expects a text that is not empty. An invalid byte gives kReplacementCharacter with length 1.
Character first_character(std::string_view text);
std::size_t count_characters(std::string_view text);
// The byte at which the character with that index begins; the size of the text for its end, npos beyond that.
std::size_t byte_offset(std::string_view text, std::size_t index);
// Without Unicode's white space at both ends.
std::string_view trimmed(std::string_view text);

}  // namespace kubeloop::cel
