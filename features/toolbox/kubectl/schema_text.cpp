// Walks an OpenAPI schema through references, arrays, maps and allOf, and prints its description and fields.
#include "features/toolbox/kubectl/schema_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/go_format.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// Unlike wrap_words(), this keeps the line breaks and runs of spaces that the text has, and indents empty lines too.
std::string wrapped_description(std::string_view text, std::size_t width, std::size_t indent) {
  const std::string line_break = "\n" + std::string(indent, ' ');
  std::string out;
  for (auto rest : split(text, '\n')) {
    out += line_break;
    for (std::size_t column = 0; !rest.empty();) {
      const auto spaces = rest.substr(0, rest.find_first_not_of(" \t"));
      const auto word = rest.substr(spaces.size(), rest.find_first_of(" \t", spaces.size()) - spaces.size());
      rest.remove_prefix(spaces.size() + word.size());
      const std::size_t length = utf8_length(word);
      if (column + spaces.size() + std::min(length, width - 1) <= width) {
        out += spaces;
        column += spaces.size();
      } else if (!word.empty()) {
        out += line_break;
        column = 0;
      }
      out += word;
      column += length;
    }
  }
  return out.substr(1) + "\n";
}

std::string enum_value_text(const Json& value) {
  return value == "" ? "\"\"" : go_text(value);
}

class SchemaExplainer {
 public:
  SchemaExplainer(const Json& document, bool is_recursive)
      : schemas_(json_at(document, "components.schemas")), is_recursive_(is_recursive) {}

  // Null if the schema has no such field.
  const Json* find_field(const Json& schema, const std::string& name, int depth = 0) const {
    const Json& own = resolved(schema, depth);
    if (const Json& field = api::member_of(json_at(own, "properties"), name); !field.is_null()) return &field;
    for (const Json* part : parts_of(own)) {
      if (const Json* field = find_field(*part, name, depth + 1)) return field;
    }
    return nullptr;
  }

  // "[]Container", "map[string]string"
  std::string type_name(const Json& schema) const {
    if (schema.contains("items")) return "[]" + type_name(schema["items"]);
    if (const Json& values = json_at(schema, "additionalProperties"); values.is_object() && !values.empty())
      return "map[string]" + type_name(values);
    if (const Json& all = json_at(schema, "allOf"); all.size() == 1 && json_at(schema, "properties").empty())
      return type_name(all.at(0));
    const std::string reference = text_at(schema, "$ref");
    std::string type = text_at(resolved(schema, 0), "type");
    if (!type.empty() && type != "object") return type;
    return reference.empty() ? "Object" : reference.substr(reference.find_last_of("./") + 1);
  }

  std::string description(const Json& schema, int depth = 0) const {
    const Json& own = resolved(schema, depth);
    std::string text = text_at(own, "description");
    if (!text.empty()) text += '\n';
    for (const Json* part : parts_of(own)) text += description(*part, depth + 1);
    return text;
  }

  void add_fields(std::string& out, const Json& schema, std::size_t indent, int depth = 0) {
    const std::string reference = text_at(schema, "$ref");
    if (!reference.empty() && std::ranges::count(open_references_, reference) > 0) return;
    open_references_.push_back(reference);
    const Json& own = resolved(schema, depth);
    for (const auto& [name, field] : json_at(own, "properties").items()) {
      const Json& required = json_at(own, "required");
      const bool is_required = std::find(required.begin(), required.end(), name) != required.end();
      out += fmt::format("{:{}}{}\t<{}>{}\n", "", indent, name, type_name(field), is_required ? " -required-" : "");
      add_field_details(out, field, indent);
      if (is_recursive_) add_fields(out, field, indent + 2, depth + 1);
    }
    for (const Json* part : parts_of(own)) add_fields(out, *part, indent, depth + 1);
    open_references_.pop_back();
  }

 private:
  static constexpr int kMaxDepth = 300;
  static constexpr std::size_t kMaxBytes = 16 << 20;

  const Json& resolved(const Json& schema, int depth) const {
    if (depth > kMaxDepth) give_up("kubeloop: the schema is nested too deeply");
    const std::string reference = text_at(schema, "$ref");
    const Json& found = api::member_of(schemas_, std::string_view(reference).substr(reference.rfind('/') + 1));
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): it is a part of the same document
    return found.is_null() ? schema : found;
  }

  // The schemas that this one consists of, apart from its fields.
  static std::vector<const Json*> parts_of(const Json& schema) {
    std::vector<const Json*> parts;
    for (const Json& part : json_at(schema, "allOf")) parts.push_back(&part);
    for (const char* name : {"items", "additionalProperties"}) {
      if (const Json& part = json_at(schema, name); part.is_object()) parts.push_back(&part);
    }
    return parts;
  }

  void add_field_details(std::string& out, const Json& field, std::size_t indent) const {
    constexpr std::size_t kMostValues = 4, kWidth = 78;
    if (out.size() > kMaxBytes) give_up("kubeloop: the schema is too large to be explained");
    const Json& values = json_at(field, "enum");
    for (std::size_t i = 0; i < std::min(values.size(), kMostValues); ++i)
      out += (i == 0 ? std::string(indent, ' ') + "enum: " : ", ") + enum_value_text(values.at(i));
    if (!values.empty()) out += values.size() > kMostValues ? ", ....\n" : "\n";
    if (is_recursive_) return;
    const std::string text = text_at(field, "description");
    out += wrapped_description(text.empty() ? "<no description>" : text, kWidth - indent, indent + 2) + "\n";
  }

  const Json& schemas_;
  bool is_recursive_;
  Words open_references_;  // a schema may contain itself
};

}  // namespace

const Json& schema_of_kind(const Json& document, const Kind& kind) {
  const Json wanted = {{"group", kind.group}, {"version", kind.version}, {"kind", kind.name}};
  for (const Json& schema : json_at(document, "components.schemas")) {
    const Json& kinds = json_at(schema, "x-kubernetes-group-version-kind");
    if (std::find(kinds.begin(), kinds.end(), wanted) != kinds.end()) return schema;
  }
  give_up(fmt::format("GVR ({}/{}, Resource={}) not found in OpenAPI schema", kind.group, kind.version, kind.plural));
}

std::string explained_schema(const Json& document, const Json& root, const Words& path, bool is_recursive) {
  constexpr std::size_t kDescriptionWidth = 76;
  SchemaExplainer explainer(document, is_recursive);
  const Json* schema = &root;
  for (const auto& name : path) {
    schema = explainer.find_field(*schema, name);
    if (!schema) give_up(fmt::format("field \"{}\" does not exist", path.back()));
  }
  std::string out;
  if (!path.empty()) {
    out += fmt::format("FIELD: {} <{}>\n", path.back(), explainer.type_name(*schema));
    if (!json_at(*schema, "enum").empty()) out += "ENUM:";
    for (const Json& value : json_at(*schema, "enum")) out += "\n    " + enum_value_text(value);
    out += "\n\n";
  }
  const std::string description = explainer.description(*schema);
  out += "DESCRIPTION:\n" + wrapped_description(description.empty() ? "<empty>" : description, kDescriptionWidth, 4);
  std::string fields;
  explainer.add_fields(fields, *schema, 2);
  return concatenated({out, before_any("FIELDS:\n", fields), fields, "\n"});
}

}  // namespace kubeloop::kubelet_sim::kubectl
