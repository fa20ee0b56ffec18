// What the parsers of scripts, arithmetic and awk share: the rule for names, and the count of nested levels.
#pragma once
#include <algorithm>
#include <string_view>

#include "libs/base/text.hpp"
#include "libs/os/shell/syntax.hpp"

namespace kubeloop::kubelet_sim {

// The variable name that `text` begins with; empty if there is none.
inline std::string_view leading_name(std::string_view text) {
  if (text.empty() || is_digit(text[0])) return "";
  return {text.begin(), std::ranges::find_if_not(text, is_name_character)};
}

inline bool is_variable_name(std::string_view text) {
  return !text.empty() && leading_name(text).size() == text.size();
}

// Adds one to `depth` for as long as it lives.
class NestingLevel {
 public:
  explicit NestingLevel(int& depth) : depth_(++depth) {}
  NestingLevel(const NestingLevel&) = delete;
  ~NestingLevel() { --depth_; }

 private:
  int& depth_;
};

}  // namespace kubeloop::kubelet_sim
