// Reads rendered text like a template without actions.
#include "features/manifests/render/origins/rendered_line.hpp"

#include "features/manifests/render/origins/template_outline.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator::origins {
namespace {

// Of two equal keys, that at or before `line` is kept. Sets the pointer to the last node that begins there or before.
nlohmann::json json_of_outline(const Written& node, const std::string& pointer, int line, RenderedField& field) {
  if (node.place.line <= line) {
    field.pointer = pointer;
    field.part.clear();
  }
  std::string text = node.lines.empty() ? node.value : "";
  for (const Written& text_line : node.lines) {
    text += text_line.value + "\n";
    if (text_line.place.line == line) field.part = text_line.value;
  }
  if (node.children.empty()) return text;
  const bool is_list = node.children.front().key == kListItem;
  nlohmann::json value = is_list ? nlohmann::json::array() : nlohmann::json::object();
  for (const Written& child : node.children) {
    if (is_list) {
      value.push_back(json_of_outline(child, pointer + "/" + std::to_string(value.size()), line, field));
    } else if (child.place.line <= line || !value.contains(child.key)) {
      value[child.key] = json_of_outline(child, pointer + "/" + escape_pointer(child.key), line, field);
    }
  }
  return value;
}

}  // namespace

RenderedField field_at_line(std::string_view text, int line) {
  std::string document;
  int number = 0;
  int lines_before = 0;
  for (const std::string_view written : split(text, '\n')) {
    const bool is_separator = written.starts_with("---");
    if (++number > line && is_separator) break;
    document += concatenated({written, "\n"});
    if (!is_separator) continue;
    document.clear();
    lines_before = number;
  }
  RenderedField field;
  const TemplateOutline outline = template_outlines(document, "rendered")[""];
  if (!outline.documents.empty())
    field.object = json_of_outline(outline.documents.front(), "", line - lines_before, field);
  return field;
}

}  // namespace kubeloop::simulator::origins
