// Turns bytes into text, for files in which parts that are not text may stand between those that are. Other files take
// decode_user_text() of user_file.hpp, which is both of these functions. Pure.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop {

// As decode_user_text(), but zero bytes stay.
Result<std::string> decode_text_with_zeros(std::string bytes, std::string_view name);
// The error for a zero byte at that offset of the text: 400 with the reason kNotText and the line.
std::unexpected<Status> zero_byte_in_text(std::string_view text, std::size_t offset, std::string_view name);

}  // namespace kubeloop
