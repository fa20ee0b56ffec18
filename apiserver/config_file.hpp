// Reads a configuration file of the API server, such as an audit policy, and reports mistakes with their position.
// Unknown fields are errors: a misspelt one would silently change what is recorded or encrypted. Pure.
#pragma once
#include <fmt/core.h>

#include <algorithm>
#include <string>
#include <vector>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::apiserver {

class ConfigFile {
 public:
  // `example` is JSON with the right apiVersion and kind, and with every field that the file may have, each with a
  // value of its type. Null allows any value.
  static Result<ConfigFile> parse(std::string_view text, const std::string& name, std::string_view example) {
    auto documents = api::parse_yaml(text, name);
    if (!documents) return failure(documents.error());
    if (documents->size() != 1) return failure(400, "BadRequest", name + ": must contain one YAML document");
    ConfigFile file(name, std::move(documents->front()));
    const auto expected = nlohmann::json::parse(example);
    for (const std::string key : {"kind", "apiVersion"}) {
      if (api::member_of(file.value(), key) == expected[key]) continue;
      return file.error("/" + key, key + " must be " + expected[key].get<std::string>());
    }
    if (auto fits = file.compare(file.document_.value, expected, ""); !fits) return failure(fits.error());
    return file;
  }

  // Has the types of the example, and no fields that are null.
  const nlohmann::json& value() const { return document_.value; }

  // "NAME:LINE: MESSAGE", for the value at this JSON pointer.
  std::unexpected<Status> error(const std::string& pointer, std::string_view message) const {
    const auto& places = document_.key_positions.contains(pointer) ? document_.key_positions : document_.positions;
    const auto place = places.find(pointer);
    if (place == places.end() && !pointer.empty()) return error(pointer.substr(0, pointer.rfind('/')), message);
    const int line = place == places.end() ? 1 : place->second.line;
    return failure(400, "BadRequest", fmt::format("{}:{}: {}", name_, line, message));
  }

 private:
  ConfigFile(std::string name, api::YamlDocument document) : name_(std::move(name)), document_(std::move(document)) {}

  Result<void> compare(nlohmann::json& value, const nlohmann::json& example, const std::string& pointer) const {
    if (example.is_null()) return {};
    if (value.type() != example.type()) {
      return error(pointer, fmt::format("expected {}, found {}", example.type_name(), value.type_name()));
    }
    if (!value.is_structured()) return {};
    for (auto& [key, part] : value.items()) {
      const std::string at = pointer + "/" + key;
      if (value.is_object() && !example.contains(key)) return error(at, "unknown field \"" + key + "\"");
      if (value.is_object() && part.is_null()) continue;
      if (auto fits = compare(part, value.is_array() ? example[0] : example[key], at); !fits) return fits;
    }
    if (auto* fields = value.get_ptr<nlohmann::json::object_t*>()) {
      std::erase_if(*fields, [](const auto& field) { return field.second.is_null(); });
    }
    return {};
  }

  std::string name_;
  api::YamlDocument document_;
};

}  // namespace kubeloop::apiserver
