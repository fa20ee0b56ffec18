// Reads YAML with the parser of the API, whose positions give the order of the keys and lead to the written form of
// each value. Unlike Kubernetes, yq takes only true and false for booleans.
#include "features/toolbox/console/yq/documents.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::yq {
namespace {

constexpr std::size_t kYamlScansPerByte = 200;
constexpr std::string_view kQuotedKeyStyles = "\"'";

bool is_yaml_boolean(std::string_view word) {
  return to_lower(word) == "true" || to_lower(word) == "false";
}

class NodeReader {
 public:
  NodeReader(jq::Values& values, std::string_view text) : values_(values), lines_(split(text, '\n')) {}

  Node read(const api::YamlDocument& document, const nlohmann::json& value, const std::string& pointer) {
    values_.shell.use_memory(sizeof(Node));
    const auto position = document.positions.find(pointer);
    const std::string_view rest = position == document.positions.end() ? "*" : text_from(position->second);
    if (!value.is_null() && !rest.empty() && std::string_view("&*!").contains(rest[0]))
      values_.fail("kubeloop: anchors, aliases and tags are not simulated; use sed or vi");
    Node node;
    if (!rest.empty() && std::string_view(value.is_structured() ? "[{" : "\"'|>").contains(rest[0]))
      node.style = rest[0] == '>' ? '|' : rest[0];
    if (value.is_object()) {
      read_members(document, value, pointer, node);
    } else if (value.is_array()) {
      node.value = values_.make(jq::Kind::kArray);
      for (const auto& item : value) {
        node.children.push_back(read(document, item, fmt::format("{}/{}", pointer, node.children.size())));
        values_.add(node.value, node.children.back().value);
      }
    } else {
      read_scalar(value, rest, node);
    }
    return node;
  }

  std::size_t hash_signs = 0;  // in keys and strings; any other in the text begins a comment

 private:
  std::string_view text_from(api::Position position) const {
    const auto line = static_cast<std::size_t>(position.line - 1),
               column = static_cast<std::size_t>(position.column - 1);
    return line < lines_.size() && column < lines_[line].size() ? lines_[line].substr(column) : "";
  }

  jq::Value counted_string(std::string_view text) {
    hash_signs += static_cast<std::size_t>(std::ranges::count(text, '#'));
    return values_.string(text);
  }

  void read_scalar(const nlohmann::json& value, std::string_view rest, Node& node) {
    if (value.is_string()) {
      node.value = counted_string(value.get_ref<const std::string&>());
      return;
    }
    node.style = ' ';
    node.written = rest.substr(0, rest.find_first_of(" \t\r,]}"));
    if (value.is_null()) {
      if (node.written != "~" && to_lower(node.written) != "null") node.written.clear();
    } else if (value.is_number()) {
      node.value = jq::number(parse_number<double>(node.written).value_or(value.get<double>()));
    } else {
      node.value = is_yaml_boolean(node.written) ? jq::truth(value.get<bool>()) : values_.string(node.written);
    }
  }

  void read_members(const api::YamlDocument& document, const nlohmann::json& object, const std::string& pointer,
                    Node& node) {
    std::map<std::pair<int, int>, std::pair<std::string, std::string>> in_order;  // each key with its pointer
    for (const auto& member : object.items()) {
      const std::string below = pointer + (nlohmann::json::json_pointer() / member.key()).to_string();
      const auto position = document.key_positions.find(below);
      if (position == document.key_positions.end())
        values_.fail("kubeloop: merge keys and aliases are not simulated; use sed or vi");
      in_order[{position->second.line, position->second.column}] = {member.key(), below};
    }
    node.value = values_.make(jq::Kind::kObject);
    for (const auto& [position, member] : in_order) {
      const std::string_view rest = text_from({position.first, position.second});
      const bool is_quoted = !rest.empty() && kQuotedKeyStyles.contains(rest[0]);
      const bool was_converted = !is_quoted && !rest.starts_with(member.first);  // such as "y" and "on"
      const jq::Value key = counted_string(was_converted ? trim(rest.substr(0, rest.find(':'))) : member.first);
      node.children.push_back(read(document, object[member.first], member.second));
      node.children.back().key_style = is_quoted ? rest[0] : ' ';
      if (values_.position(node.value, key)) values_.fail("a map has the key " + key->text + " twice");
      values_.put(node.value, key, node.children.back().value);
    }
  }

  jq::Values& values_;
  std::vector<std::string_view> lines_;
};

// Whether YAML 1.2 would read the text without quotes as no string.
bool looks_like_other_type(const std::string& text) {
  const auto value = api::resolve_plain_scalar(text);
  return !value || value->is_null() || value->is_number() || is_yaml_boolean(text);
}

// Such as "yes" and "n".
bool is_boolean_for_kubernetes(const std::string& text) {
  const auto value = api::resolve_plain_scalar(text);
  return value.has_value() && value->is_boolean();
}

bool needs_yaml_quotes(const std::string& text, bool is_in_flow) {
  const bool begins_word = text.size() > 1 && std::string_view("-?:").contains(text[0]) && text[1] != ' ';
  const bool begins_with_sign = std::string_view("-?:,[]{}#&*!|>'\"%@` ").contains(text[0]) && !begins_word;
  return begins_with_sign || text.starts_with("---") || text.starts_with("...") || text.ends_with(' ') ||
         text.ends_with(':') || text.contains(": ") || text.contains(" #") ||
         (is_in_flow && text.find_first_of(",[]{}:?") != text.npos);
}

std::string yaml_literal_block(std::string_view text, std::size_t indent) {
  std::string block = "|-";
  if (text.ends_with('\n')) {
    block = text.ends_with("\n\n") ? "|+" : "|";
    text.remove_suffix(1);
  }
  for (auto line : split(text, '\n')) block += concatenated({"\n", std::string(line.empty() ? 0 : indent, ' '), line});
  return block;
}

// `origin` is the node of the collection.
const Node* place_of_item(const jq::Value& collection, std::size_t i, const Node* origin) {
  if (!origin) return nullptr;
  if (collection.kind == jq::Kind::kObject) return origin->child(collection->keys[i]);
  return origin->child(jq::number(static_cast<double>(i)));
}

}  // namespace

const Node* Node::child(const jq::Value& key) const {
  if (value.kind == jq::Kind::kArray && key.kind == jq::Kind::kNumber) {
    const auto count = static_cast<double>(children.size());
    const double index = key.number < 0 ? key.number + count : key.number;
    return index >= 0 && index < count ? &children[static_cast<std::size_t>(index)] : nullptr;
  }
  if (value.kind != jq::Kind::kObject || key.kind != jq::Kind::kString) return nullptr;
  for (std::size_t i = 0; i < children.size(); ++i) {
    if (value->keys[i]->text == key->text) return &children[i];
  }
  return nullptr;
}

Documents read_documents(jq::Values& values, const std::string& text, const std::string& name) {
  values.shell.scan(std::min(text.size(), api::kMaxYamlBytes) * kYamlScansPerByte);
  const auto parsed = api::parse_yaml(text, name);
  if (!parsed) values.fail(fmt::format("bad file '{}': yaml: {}", name, parsed.error().message()));
  NodeReader reader(values, text);
  Documents documents;
  for (const auto& document : *parsed) documents.roots.push_back(reader.read(document, document.value, ""));
  documents.has_comments = static_cast<std::size_t>(std::ranges::count(text, '#')) > reader.hash_signs;
  documents.begins_with_separator = text.starts_with("---");
  return documents;
}

YamlWriter::YamlWriter(jq::Values& values, const Node& root, YamlLayout layout) : values_(values), layout_(layout) {
  remember(root);
}

void YamlWriter::remember(const Node& node) {
  if (!node.value.content) return;
  origins_[node.value.content.get()] = &node;
  for (const jq::Value& key : node.value->keys) owners_[key.content.get()] = &node;
  for (const Node& child : node.children) remember(child);
}

// A changed map is a new value, but its keys are still those that were read.
const Node* YamlWriter::origin_of(const jq::Value& value, const Node* place) const {
  if (const auto same = origins_.find(value.content.get()); same != origins_.end()) return same->second;
  if (value.kind == jq::Kind::kObject && !value->keys.empty()) {
    if (const auto owner = owners_.find(value->keys[0].content.get()); owner != owners_.end()) return owner->second;
  }
  return place && place->value.type() == value.type() ? place : nullptr;
}

char YamlWriter::style_of(const jq::Value& value, const Node* origin) const {
  if (!origin) return ' ';
  const bool needs_quotes = value.kind == jq::Kind::kString && is_boolean_for_kubernetes(value->text);
  return layout_.keeps_styles || needs_quotes ? origin->style : ' ';
}

bool YamlWriter::is_block(const jq::Value& value, const Node* origin) const {
  return value.has_items() && !value->items.empty() && (style_of(value, origin) == ' ' || origin->children.empty());
}

std::string YamlWriter::scalar(const jq::Value& value, const Node* origin, std::size_t indent, bool is_in_flow) {
  if (value.kind != jq::Kind::kString) {
    const bool is_unchanged = origin && values_.compare(origin->value, value) == 0;
    return is_unchanged && !(is_in_flow && origin->written.empty()) ? origin->written : values_.json(value);
  }
  const std::string& text = value->text;
  values_.shell.scan(text.size());
  const char style = style_of(value, origin);
  const bool has_controls =
      std::ranges::any_of(text, [](unsigned char c) { return c < ' ' && c != '\n' && c != '\t'; });
  if (style == '"' || has_controls) return values_.json(value);
  if (text.contains('\n') || (style == '|' && !text.empty())) {
    const bool fits_block = !is_in_flow && !is_space(text[0]) && !text.contains(" \n") && !text.ends_with(' ');
    return fits_block ? yaml_literal_block(text, indent) : values_.json(value);
  }
  if (style != '\'' && (looks_like_other_type(text) || text.contains('\t'))) return values_.json(value);
  if (style != '\'' && !needs_yaml_quotes(text, is_in_flow)) return text;
  std::string quoted = "'";
  for (const char c : text) quoted.append(c == '\'' ? 2 : 1, c);
  return quoted + "'";
}

std::string YamlWriter::key_text(const jq::Value& key, const Node* place, bool is_in_flow) {
  if (place && place->key_style == ' ' && !needs_yaml_quotes(key->text, is_in_flow)) return key->text;
  const Node origin{.value = key, .style = place ? place->key_style : ' '};
  return key->text.contains('\n') ? values_.json(key) : scalar(key, &origin, 0, is_in_flow);
}

std::string YamlWriter::flow(const jq::Value& value, const Node* origin, std::size_t indent, bool is_in_flow) {
  if (!value.has_items()) return scalar(value, origin, indent, is_in_flow);
  const bool is_map = value.kind == jq::Kind::kObject;
  std::string text = is_map ? "{" : "[";
  for (std::size_t i = 0; i < value->items.size(); ++i) {
    values_.shell.scan(value->keys.size() + sizeof(Node));
    if (text.size() > jq::kMaxTextBytes) values_.fail("a value is too large to be printed");
    const Node* place = place_of_item(value, i, origin);
    if (i > 0) text += ", ";
    if (is_map) text += key_text(value->keys[i], place, true) + ": ";
    text += flow(value->items[i], origin_of(value->items[i], place), indent, true);
  }
  return text + (is_map ? "}" : "]");
}

// The first line continues `text`.
void YamlWriter::add_block(const jq::Value& value, const Node* origin, std::size_t indent, std::string& text) {
  constexpr std::size_t kDashWidth = 2;
  const bool is_map = value.kind == jq::Kind::kObject;
  const std::size_t inner = is_map ? (indent / layout_.indent + 1) * layout_.indent : indent + kDashWidth;
  for (std::size_t i = 0; i < value->items.size(); ++i) {
    values_.shell.scan(value->keys.size() + sizeof(Node));
    if (text.size() > jq::kMaxTextBytes) values_.fail("a value is too large to be printed");
    const jq::Value& item = value->items[i];
    const Node* place = place_of_item(value, i, origin);
    const Node* own = origin_of(item, place);
    if (i > 0) text.append(indent, ' ');
    text += is_map ? key_text(value->keys[i], place, false) + ":" : "-";
    if (is_block(item, own)) {
      text += is_map ? "\n" + std::string(inner, ' ') : " ";
      add_block(item, own, inner, text);
    } else {
      const std::string written = flow(item, own, inner, false);
      text += concatenated({before_any(" ", written), written, "\n"});
    }
  }
}

std::string YamlWriter::text(const jq::Value& value, const Node* place) {
  if (value.kind == jq::Kind::kString && layout_.unwraps_strings) return value->text + "\n";
  const Node* origin = origin_of(value, place);
  if (!is_block(value, origin)) return flow(value, origin, layout_.indent, false) + "\n";
  std::string all;
  add_block(value, origin, 0, all);
  return all;
}

}  // namespace kubeloop::kubelet_sim::yq
