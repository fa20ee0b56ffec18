// Reads a configuration file of the API server, such as an audit policy, and reports mistakes with their position.
// Unknown fields are errors: a misspelt one would silently change what is recorded or encrypted. Pure.
#pragma once
#include <fmt/format.h>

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
    auto file = read(text, name);
    if (!file) return file;
    if (auto fits = file->expect(example); !fits) return failure(fits.error());
    return file;
  }

  // The two steps of parse(). An example without kind and apiVersion, or with nulls for them, demands none.
  static Result<ConfigFile> read(std::string_view text, const std::string& name) {
    auto documents = api::parse_yaml(text, name);
    if (!documents) return failure(documents.error());
    if (documents->size() != 1) return failure(400, "BadRequest", name + ": must contain one YAML document");
    return ConfigFile(name, std::move(documents->front()));
  }
  Result<void> expect(std::string_view example, const std::vector<std::string>& older_versions = {}) {
    const auto expected = nlohmann::json::parse(example);
    for (const std::string key : {"kind", "apiVersion"}) {
      const auto &given = api::member_of(value(), key), &wanted = api::member_of(expected, key);
      if (wanted.is_null() || given == wanted) continue;
      const auto text = given.is_string() ? given.get<std::string>() : std::string();
      if (key == "apiVersion" && std::ranges::count(older_versions, text) > 0) continue;
      return error("/" + key, key + " must be " + wanted.get<std::string>());
    }
    return compare(document_.value, expected, "");
  }

  // The value at this JSON pointer, which must exist, as a file of its own whose errors have the lines of this one.
  ConfigFile part(const std::string& pointer) const {
    ConfigFile inner = *this;
    inner.document_.value = value().at(nlohmann::json::json_pointer(pointer));
    inner.root_ += pointer;
    return inner;
  }
  // The same file with only this member.
  ConfigFile only(std::string_view key) const {
    ConfigFile reduced = *this;
    reduced.document_.value = {{key, api::member_of(value(), key)}};
    return reduced;
  }

  const std::string& name() const { return name_; }
  // Has the types of the example, and no fields that are null.
  const nlohmann::json& value() const { return document_.value; }

  // "NAME:LINE: MESSAGE", for the value at this JSON pointer.
  std::unexpected<Status> error(const std::string& pointer, std::string_view message) const {
    const auto whole = root_ + pointer;
    const auto& places = document_.key_positions.contains(whole) ? document_.key_positions : document_.positions;
    const auto place = places.find(whole);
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
  std::string root_;  // the JSON pointer of value() in the file
  api::YamlDocument document_;
};

}  // namespace kubeloop::apiserver
