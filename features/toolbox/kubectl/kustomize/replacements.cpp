// Copies values from one object to others: `replacements`, and the older `vars`.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

// Splits "spec.containers.[name=a.b].image" and "metadata.labels.[a.b/c]". The empty path means the name.
Words parse_field_path(const std::string& path) {
  Words parts;
  bool is_open = false;
  for (const std::string& part : split_path(path.empty() ? "metadata.name" : path, '.')) {
    if (is_open) {
      parts.back() += "." + part;
    } else {
      parts.push_back(part);
    }
    is_open = parts.back().starts_with('[') && !part.ends_with(']');
    if (!is_open && !parts.back().contains('=')) parts.back() = std::string(trim(parts.back(), "[]"));
  }
  return parts;
}

struct FieldSearch {
  Build& build;
  bool is_target = false;  // then the value in [key=value] is a regular expression
  bool creates = false;    // what is missing, as null
  std::vector<Json*> found{};

  void descend(Json& node, std::span<const std::string> path) {
    build.count_comparisons(1 + node.size());
    if (path.empty()) return found.push_back(&node);
    if (creates && is_nothing(node)) node = nullptr;
    const std::string& part = path[0];
    const auto index = parse_number<std::size_t>(part);
    if (part.starts_with('[')) return descend_into_matches(node, path);
    if (part == "*") {
      for (std::size_t i = 0; node.is_array() && i < node.size(); ++i) descend(node[i], path.subspan(1));
    } else if (index) {
      if (*index < node.size() || (creates && *index == node.size())) descend(node[*index], path.subspan(1));
    } else if (creates || node.contains(part)) {
      build.count_bytes(sizeof(Json) + part.size());
      descend(node[part], path.subspan(1));
    }
  }

  void descend_into_matches(Json& list, std::span<const std::string> path) {
    const std::string condition = path[0].substr(1, path[0].size() - 2);
    const std::string key = condition.substr(0, condition.find('='));
    const std::string wanted = condition.substr(condition.find('=') + 1);
    const auto is_wanted = is_target ? build.compile(wanted) : [&](std::string_view text) { return text == wanted; };
    const std::size_t found_before = found.size();
    for (std::size_t i = 0; list.is_array() && i < list.size(); ++i) {
      if (!key.empty() && !list[i].contains(key)) continue;
      if (is_wanted(scalar_text(key.empty() ? list[i] : list[i][key]))) descend(list[i], path.subspan(1));
    }
    if (!creates || found.size() > found_before) return;
    build.count_bytes(sizeof(Json) + condition.size());
    list.push_back(key.empty() ? Json(wanted) : Json{{key, wanted}});
    descend(list.back(), path.subspan(1));
  }
};

// Null if it is missing.
Json value_at(Build& build, Json& object, const std::string& path) {
  FieldSearch search{build};
  search.descend(object, parse_field_path(path));
  if (search.found.empty()) return nullptr;
  build.count_value(*search.found[0]);
  return *search.found[0];
}

Words split_at_delimiter(Build& build, const Json& value, const std::string& delimiter) {
  if (value.is_structured()) give_up("delimiter option can only be used with scalar nodes");
  const std::string text = value.is_null() ? "" : scalar_text(value);
  build.count_comparisons(text.size());
  Words parts;
  for (std::size_t start = 0; start <= text.size(); start += parts.back().size() + delimiter.size())
    parts.push_back(text.substr(start, text.find(delimiter, start) - start));
  return parts;
}

Json source_value(Build& build, const Json& source, Resources& resources) {
  const ResourceId pattern = pattern_of(source);
  const auto found = build.find(resources, [&](const ResourceId& id) { return id.matches(pattern); });
  if (found.size() != 1)
    give_up((found.empty() ? "nothing selected by " : "multiple matches for selector ") + pattern.text());
  const std::string path = text_at(source, "fieldPath");
  Json value = value_at(build, found[0]->object, path);
  if (is_nothing(value) || value.empty())
    give_up(fmt::format("fieldPath `{}` is missing for replacement source {}", path, pattern.text()));
  const std::string delimiter = text_at(source, "options.delimiter");
  if (delimiter.empty()) return value;
  const Words parts = split_at_delimiter(build, value, delimiter);
  const auto index = integer_at(source, "options.index");
  if (index < 0 || index >= std::ssize(parts))
    give_up(fmt::format("options.index {} is out of bounds for value {}", index, scalar_text(value)));
  return parts[static_cast<std::size_t>(index)];
}

// A string stays a string. Any other scalar, and a new field, gets the type that the text has without quotes.
void replace_value(Build& build, Json& field, Json value, const Json& options) {
  if (const std::string delimiter = text_at(options, "delimiter"); !delimiter.empty()) {
    Words parts = split_at_delimiter(build, field, delimiter);
    const auto index = std::min(integer_at(options, "index"), std::ssize(parts));
    if (index < 0 || index == std::ssize(parts)) parts.emplace(index < 0 ? parts.begin() : parts.end());
    parts[static_cast<std::size_t>(std::max<std::int64_t>(index, 0))] = scalar_text(value);
    value = fmt::format("{}", fmt::join(parts, delimiter));
  }
  if (field.is_structured() || (field.is_null() && value.is_structured())) {
    field = std::move(value);
    return;
  }
  const std::string text = scalar_text(value);
  const Json typed = api::resolve_plain_scalar(text).value_or(text);
  if (field.is_string() || (is_nothing(field) && (typed.is_string() || (typed.is_boolean() && typed.dump() != text)))) {
    field = text;
    return;
  }
  if (typed.is_string()) give_up(fmt::format("cannot decode !!str `{}` as a {}", text, field.type_name()));
  field = Json::binary({text.begin(), text.end()});
}

bool is_selected(const Resource& resource, const Json& target) {
  const auto has_id = [&](const Json& selector) {
    return resource.has_any_id([pattern = pattern_of(selector)](const ResourceId& id) { return id.matches(pattern); });
  };
  const auto is_rejected = [&](const Json& selector) {
    const std::size_t by_metadata = selector.count("labelSelector") + selector.count("annotationSelector");
    return (by_metadata > 0 && resource.has_metadata(selector)) || (selector.size() > by_metadata && has_id(selector));
  };
  return has_id(target["select"]) && resource.has_metadata(target["select"]) &&
         std::ranges::none_of(json_at(target, "reject"), is_rejected);
}

void apply_replacement(Build& build, const Json& entry, Resources& resources) {
  if (entry.contains("source") == entry.contains("sourceValue") || !entry.contains("targets"))
    give_up("replacements must specify a source and at least one target");
  const Json value = entry.contains("source") ? source_value(build, entry["source"], resources) : entry["sourceValue"];
  for (const Json& target : entry["targets"]) {
    if (!target.contains("select")) give_up("target must specify resources to select");
    build.count_comparisons(resources.size() * (1 + json_at(target, "reject").size()));
    for (Resource& resource : resources) {
      if (!is_selected(resource, target)) continue;
      for (const std::string& path : target.value("fieldPaths", Words{""})) {
        const Words parts = parse_field_path(path);
        FieldSearch search{build, true, json_at(target, "options.create") == true};
        search.descend(resource.object, parts);
        if (search.found.empty()) give_up(fmt::format(R"(unable to find field "{}" in replacement target)", path));
        for (Json* field : search.found) {
          replace_value(build, *field, value, json_at(target, "options"));
          build.count_value(*field, parts.size());
        }
      }
    }
  }
}

// A string that is only $(NAME) gets the type of the value. "$$" stands for "$".
void expand_text(Build& build, const Json& values, Json& field) {
  if (!field.is_string()) return;
  const std::string text = field;
  std::string expanded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view rest = std::string_view(text).substr(i);
    const auto end = rest.starts_with("$(") ? rest.find(')') : rest.npos;
    if (end == rest.npos) {
      expanded += text[i];
      if (rest.starts_with("$$")) ++i;
      if (rest.starts_with("$(")) build.count_comparisons(rest.size());
      continue;
    }
    const auto value = values.find(rest.substr(2, end - 2));
    if (value != values.end() && end + 1 == text.size()) {
      build.count_value(*value);
      field = *value;
      return;
    }
    const std::string part = value == values.end() ? std::string(rest.substr(0, end + 1)) : scalar_text(*value);
    build.count_bytes(part.size());
    expanded += part;
    i += end;
  }
  field = expanded;
}

}  // namespace

void apply_replacements(Build& build, const Json& entries, Resources& resources) {
  for (const Json& entry : entries) {
    if (entry.contains("path") && entry.size() > 1) give_up("cannot specify both path and inline replacement");
    const Json read = entry.contains("path") ? read_typed_file(build, entry["path"], "Replacement") : entry;
    for (const Json& replacement : read.is_array() ? read : Json::array({read}))
      apply_replacement(build, replacement, resources);
  }
}

void bind_variable(Build& build, const Json& variable, Resources& resources) {
  const Json& reference = json_at(variable, "objref");
  ResourceId wanted = pattern_of(reference);
  if (reference.contains("apiVersion")) {
    wanted.version = id_of(reference).version;
    if (wanted.group.empty()) wanted.group = id_of(reference).group;
  }
  const auto found = build.find(resources, [&](const ResourceId& id) {
    return id.matches(wanted) && id.group == wanted.group && id.version == wanted.version;
  });
  const std::string name = text_at(variable, "name");
  if (found.size() > 1) give_up(fmt::format("found {} resId matches for var {}", found.size(), name));
  if (!found.empty()) found[0]->variables.push_back(name);
}

void expand_variables(Build& build, const Json& variables, const FieldSpecs& specs, Resources& resources) {
  if (variables.empty()) return;
  Json values = Json::object();
  for (Resource& resource : resources) {
    for (const std::string& name : resource.variables) {
      std::string path;  // here an index may be written as ports[0]
      for (const char c : text_at(variables[name], "fieldref.fieldPath")) {
        if (c == '[' && !path.ends_with('.')) path += '.';
        path += c;
      }
      values[name] = value_at(build, resource.object, path);
    }
  }
  for (const auto& variable : variables.items()) {
    if (values[variable.key()].is_null())
      give_up(fmt::format("var '{}' cannot be mapped to a field in the set of known resources", variable.key()));
    if (values[variable.key()].is_structured()) values.erase(variable.key());
  }
  for (Resource& resource : resources) {
    visit_fields(build, resource, specs, false, [&](const FieldSpec&, Json& field) {
      for (Json& value : field) expand_text(build, values, value);  // a scalar is its own only element
    });
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
