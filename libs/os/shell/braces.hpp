// The braces of bash, which make several words of one: "a{b,c}", "{1..9..2}", "{01..10}" and "{a..f}".
#pragma once
#include <string>
#include <vector>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// A piece below this is a character without quotes. kFirstWordPart + i stands for part i of the word.
inline constexpr char32_t kFirstWordPart = 256;

bool has_braces(const ShellWord& word);
// The pieces of each word that comes of it. Variables are not expanded yet, so braces in their values mean nothing.
std::vector<std::u32string> choices_of_braces(Shell& shell, const ShellWord& word);

}  // namespace kubeloop::kubelet_sim
