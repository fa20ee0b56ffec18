// Separates the text of a Go template from its actions, and notes what each action prints: which values, named
// templates and literals. It follows variables, `with` and `range`, but evaluates nothing. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "features/manifests/render/origins/written.hpp"

namespace kubeloop::simulator::origins {

inline constexpr char kSilentAction = '\2';  // such as `if`, `end` or a comment

struct TemplateLine {
  int number = 1;          // where it begins; an action may span several lines
  std::string definition;  // the named template that it belongs to; "" for the file itself
  std::string text{};      // each action is replaced by kComputed or kSilentAction
  Ingredients ingredients{};
};

std::vector<TemplateLine> template_lines(std::string_view text, const std::string& file);

}  // namespace kubeloop::simulator::origins
