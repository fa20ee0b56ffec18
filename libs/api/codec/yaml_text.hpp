// What is read from the text of YAML itself, because yaml-cpp reads it differently from kubectl, or gives a message
// that does not help. Pure.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

namespace kubeloop::api {

// The value of the block scalar (| or >) at `offset`, after any tag and anchor. `parsed` is what yaml-cpp has made of
// it, and is returned for a scalar of another style.
std::string reread_block_scalar(std::string_view text, std::size_t offset, std::string parsed);

// Whether only indentation and the dashes of lists stand before `offset` in its line.
bool begins_line(std::string_view text, std::size_t offset);

// A message when an invisible character in a plain scalar was probably meant as a space of the syntax; else "".
// `may_be_key`: the scalar stands where a key or a dash can.
std::string find_invisible_syntax(std::string_view scalar, bool may_be_key);

// The message of a syntax error in that line, with its probable cause, if that is hard to see.
std::string with_probable_cause(std::string_view text, int line, std::string message);

}  // namespace kubeloop::api
