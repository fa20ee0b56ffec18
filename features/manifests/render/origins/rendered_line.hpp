// Turns a line of rendered text into a field that can be traced, even if that text is no valid YAML. Pure.
#pragma once
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace kubeloop::simulator::origins {

struct RenderedField {
  nlohmann::json object;  // the document of that line, with strings for all scalars
  std::string pointer{};
  std::string part{};  // the line itself, if it is one of a longer text
};

// Lines count from 1.
RenderedField field_at_line(std::string_view text, int line);

}  // namespace kubeloop::simulator::origins
