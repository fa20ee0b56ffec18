// Builds trees of written nodes from the lines of a template.
#include "features/manifests/render/origins/template_outline.hpp"

#include <algorithm>
#include <utility>

#include "features/manifests/render/origins/template_actions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator::origins {
namespace {

constexpr std::string_view kBlankInTemplate = " \t\r\2";
// Takes the place of kComputed for the YAML parser, which rejects control characters.
constexpr char kComputedInFlow = '~';

// What stands between conditions within one line may be left out, so it counts as computed.
std::string pattern_of_text(std::string_view text) {
  const std::size_t first = text.find(kSilentAction);
  const std::size_t last = text.rfind(kSilentAction);
  if (first == last) {
    std::string pattern(trim(text, kBlankInTemplate));
    std::ranges::replace(pattern, kSilentAction, kComputed);
    return pattern;
  }
  return concatenated({text.substr(0, first), std::string(1, kComputed), text.substr(last + 1)});
}

std::string unquoted_pattern(std::string_view text) {
  text = trim(text);
  if (text.starts_with('&')) text = trim(text.substr(std::min(text.find(' '), text.size())));
  if (text.starts_with('"') || text.starts_with('\'')) {
    const std::size_t end = text.rfind(text.front());
    return pattern_of_text(text.substr(1, end == 0 ? text.size() : end - 1));
  }
  if (text.starts_with('*')) return {kComputed};
  return text.starts_with('#') ? "" : pattern_of_text(trim(text.substr(0, text.find(" #"))));
}

// Where the colon after a key is; npos if the text does not begin with a key.
std::size_t end_of_template_key(std::string_view text) {
  if (text.empty() || text.starts_with('{') || text.starts_with('[')) return std::string_view::npos;
  std::size_t at = text.starts_with('"') || text.starts_with('\'') ? text.find(text.front(), 1) : 0;
  for (at = text.find(':', at); at != std::string_view::npos; at = text.find(':', at + 1)) {
    if (at + 1 == text.size() || text[at + 1] == ' ' || text[at + 1] == kSilentAction) break;
  }
  return at;
}

void restore_computed_in_flow(Written& node, const Ingredients& ingredients) {
  if (node.value.contains(kComputedInFlow)) node.ingredients = ingredients;
  for (std::string* text : {&node.key, &node.value}) {
    // Two of them are written, because one alone would be null.
    text->erase(std::unique(text->begin(), text->end(), [](char a, char b) { return a == b && a == kComputedInFlow; }),
                text->end());
    std::ranges::replace(*text, kComputedInFlow, kComputed);
  }
  for (Written& child : node.children) restore_computed_in_flow(child, ingredients);
}

// For {a: b} and [a, b]. False if the text is neither, or goes on in the next line.
bool read_flow_collection(std::string_view text, const Ingredients& ingredients, Written& node) {
  if (!text.starts_with('{') && !text.starts_with('[')) return false;
  std::string yaml;
  for (const char c : text) {
    if (c != kSilentAction) yaml += c == kComputed ? std::string(2, kComputedInFlow) : std::string(1, c);
  }
  WrittenFile parsed = parse_written(yaml, node.place);
  if (parsed.documents.empty()) return false;
  restore_computed_in_flow(parsed.documents.front(), ingredients);
  node.children = std::move(parsed.documents.front().children);
  return true;
}

class OutlineBuilder {
 public:
  explicit OutlineBuilder(std::string file) : file_(std::move(file)) {}

  void add(const TemplateLine& line) {
    const SourceLine place{file_, line.number};
    std::string_view text = line.text;
    while (text.starts_with(kSilentAction)) text.remove_prefix(1);
    if (trim(text, kBlankInTemplate).empty()) return;
    if (text.starts_with("---")) return open_.clear();
    if (open_.empty()) open_.push_back({-1, &outline_.documents.emplace_back("", place)});
    outline_.ingredients.add(line.ingredients);
    const std::size_t start = text.find_first_not_of(kBlankInTemplate);
    auto indent = static_cast<int>(start - static_cast<std::size_t>(std::ranges::count(text.substr(0, start), '\2')));
    text = trim(text.substr(start));
    const bool is_only_computed = trim(text, "\1\2 ").empty();
    if (open_.back().has_text && (indent > open_.back().indent || is_only_computed)) return add_text(text, line);
    if (text.starts_with('#')) return;
    if (is_only_computed) return add_computed(line);
    bool is_item = false;
    while (text == "-" || text.starts_with("- ")) {
      open(indent, std::string(kListItem), place);
      const std::size_t skipped = std::min(text.find_first_not_of(' ', 1), text.size());
      indent += static_cast<int>(skipped);
      text.remove_prefix(skipped);
      is_item = true;
    }
    if (const std::size_t colon = end_of_template_key(text); colon != std::string_view::npos) {
      open(indent, unquoted_pattern(text.substr(0, colon)), place);
      set_value(trim(text.substr(colon + 1)), line);
    } else if (is_item || open_.back().node->children.empty()) {
      set_value(text, line);
    }
  }

  TemplateOutline finish() && { return std::move(outline_); }

 private:
  struct OpenNode {
    int indent;
    Written* node;
    bool has_text = false;  // the lines below it continue its value
  };

  void open(int indent, std::string key, const SourceLine& place) {
    // The items of a list may have the indentation of its key.
    const auto is_parent = [&](const OpenNode& other) {
      const bool is_own_list = key == kListItem && other.node->key != kListItem && !other.has_text;
      return other.indent < indent || (other.indent == indent && is_own_list);
    };
    while (!is_parent(open_.back()) || open_.size() > api::kMaxYamlDepth) open_.pop_back();
    open_.push_back({indent, &open_.back().node->children.emplace_back(std::move(key), place)});
  }

  void set_value(std::string_view text, const TemplateLine& line) {
    Written& node = *open_.back().node;
    if (read_flow_collection(text, line.ingredients, node)) return;
    const bool is_block = text.starts_with('|') || text.starts_with('>');
    node.value = is_block ? std::string(1, kComputed) : unquoted_pattern(text);
    node.ingredients.add(line.ingredients);
    if (open_.size() > 1) {
      open_.back().has_text = is_block || !trim(node.value, "\1").empty();
    } else {
      add_literals(node.value, {file_, line.number});
    }
  }

  // A named template without keys computes a scalar, of which its text is a part.
  void add_literals(std::string_view pattern, const SourceLine& place) {
    Ingredients found;
    for (const std::string_view piece : split(pattern, kComputed)) {
      if (const auto word = trim(piece, " -_.:/@"); !word.empty()) found.literals.push_back({std::string(word), place});
    }
    outline_.ingredients.add(found);
  }

  void add_text(std::string_view text, const TemplateLine& line) {
    Written& node = *open_.back().node;
    const bool is_block = node.value == std::string(1, kComputed);
    // What follows a plain value, and is only computed, adds more keys or items.
    if (!is_block && trim(text, "\1\2 ").empty()) return;
    node.lines.push_back({"", {file_, line.number}, pattern_of_text(text), {}, {}, line.ingredients});
    node.value = {kComputed};
    node.ingredients.add(line.ingredients);
  }

  // An action on a line of its own, such as `toYaml`, gives the value of the key above it.
  void add_computed(const TemplateLine& line) {
    Written& node = *open_.back().node;
    if (!node.value.empty() && !node.ingredients.values.empty()) return;
    node.value = {kComputed};
    node.ingredients.add(line.ingredients);
  }

  std::string file_;
  TemplateOutline outline_;
  std::vector<OpenNode> open_;  // from the document to the last node
};

}  // namespace

std::map<std::string, TemplateOutline> template_outlines(std::string_view text, const std::string& file) {
  std::map<std::string, OutlineBuilder> builders;
  for (const TemplateLine& line : template_lines(text, file))
    builders.try_emplace(line.definition, file).first->second.add(line);
  std::map<std::string, TemplateOutline> outlines;
  for (auto& [name, builder] : builders) outlines[name] = std::move(builder).finish();
  return outlines;
}

void outline_templates_in_values(Written& values) {
  for (Written& child : values.children) outline_templates_in_values(child);
  for (Written& line : values.lines) outline_templates_in_values(line);
  if (!values.value.contains("{{")) return;
  const auto lines = template_lines(values.value, values.place.file);
  values.value = lines.size() == 1 ? pattern_of_text(lines.front().text) : std::string(1, kComputed);
}

}  // namespace kubeloop::simulator::origins
