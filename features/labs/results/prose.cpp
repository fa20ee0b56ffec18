// Gives each node of the Markdown its HTML element.
#include "features/labs/results/prose.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <map>
#include <vector>

#include "libs/base/markdown.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

void append_prose(nlohmann::json& out, const std::vector<MarkdownNode>& nodes) {
  using enum MarkdownNode::Kind;
  static const std::map<MarkdownNode::Kind, const char*> kTags = {
      {kParagraph, "p"}, {kHeading, "h3"},    {kBulletList, "ul"}, {kNumberedList, "ol"}, {kItem, "li"},
      {kRule, "hr"},     {kCodeBlock, "pre"}, {kTable, "table"},   {kRow, "tr"},          {kCell, "td"},
      {kCode, "code"},   {kLineBreak, "br"},  {kEmphasis, "i"},    {kStrong, "b"},        {kQuote, "blockquote"}};
  for (const MarkdownNode& node : nodes) {
    if (node.kind == kText || node.kind == kSoftBreak) {
      out.push_back(node.kind == kText ? node.text : " ");
    } else if (node.kind == kLink) {
      append_prose(out, node.children);
      if (node.children.empty() || node.children[0].text != node.text) out.push_back(" (" + node.text + ")");
    } else {
      nlohmann::json element = {{"tag", kTags.at(node.kind)}, {"children", nlohmann::json::array()}};
      if (node.kind == kNumberedList) element["start"] = node.number;
      if (!node.text.empty()) element["children"].push_back(std::string(trim(node.text, "\n")));
      append_prose(element["children"], node.children);
      out.push_back(std::move(element));
    }
  }
}

std::string html_of_prose(const nlohmann::json& nodes) {
  std::string html;
  for (const auto& node : nodes) {
    if (node.is_string()) {
      html += html_text(node.get<std::string>());
      continue;
    }
    const auto tag = node["tag"].get<std::string>();
    html += node.contains("start") ? fmt::format("<{} start=\"{}\">", tag, node["start"].get<int>()) : "<" + tag + ">";
    if (tag != "br" && tag != "hr") html += fmt::format("{}</{}>", html_of_prose(node["children"]), tag);
  }
  return html;
}

}  // namespace

nlohmann::json prose_json(std::string_view markdown) {
  nlohmann::json nodes = nlohmann::json::array();
  append_prose(nodes, parse_markdown(markdown));
  return nodes;
}

std::string prose_html(std::string_view markdown) {
  return html_of_prose(prose_json(markdown));
}

std::string html_text(std::string_view text) {
  std::string html;
  for (const char c : text) {
    if (c == '<' || c == '&') {
      html += c == '<' ? "&lt;" : "&amp;";
    } else {
      html += c;
    }
  }
  return html;
}

}  // namespace kubeloop::lab
