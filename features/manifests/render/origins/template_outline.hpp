// Reads the YAML in a Helm template by its indentation, with all branches of its conditions. It accepts any text, also
// one that is no valid YAML. Pure.
#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "features/manifests/render/origins/written.hpp"

namespace kubeloop::simulator::origins {

struct TemplateOutline {
  std::vector<Written> documents;
  Ingredients ingredients;  // of all its lines
};

// By the name that `define` gives them; "" is the file itself.
std::map<std::string, TemplateOutline> template_outlines(std::string_view text, const std::string& file);

// Replaces the actions in values that a chart may pass to `tpl`.
void outline_templates_in_values(Written& values);

}  // namespace kubeloop::simulator::origins
