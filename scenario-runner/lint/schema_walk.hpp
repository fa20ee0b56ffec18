// Checks a manifest, a patch or a partial match against the schema of its kind: unknown fields, wrong types, invalid
// enum values, missing required fields. Pure; findings go to the Source. Used by the passes for manifests and
// expectations.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <utility>
#include <vector>

#include "libs/api/schema/schema.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

enum class Document {
  kManifest,  // complete: required fields must be present, null counts as missing
  kPatch,     // a strategic merge patch: null removes a field, keys with "$" are directives
  kPattern,   // a partial match: null requires absence, keys with "$" are operators
};

class SchemaWalk {
 public:
  // `kind` names the object in messages: "Pod".
  SchemaWalk(Source& source, Document document, std::string kind)
      : source_(source), document_(document), kind_(std::move(kind)) {}

  // `pointer` is the position of `value` in the source's document.
  void check(const std::string& pointer, const api::Type& type, const nlohmann::json& value);

 private:
  struct Level {
    const api::Type* type;
    std::string path;
  };

  void check_struct(const std::string& pointer, const std::string& path, const api::Type& type,
                    const nlohmann::json& value);
  void check_member(const std::string& pointer, const std::string& path, const api::Type& type, const std::string& key,
                    const nlohmann::json& value);
  void check_required(const std::string& pointer, const std::string& path, const api::Type& type,
                      const nlohmann::json& value);
  void check_field(const std::string& pointer, const std::string& path, const api::Field& field,
                   const nlohmann::json& value);
  void check_one(const std::string& pointer, const std::string& path, const api::Field& field,
                 const nlohmann::json& value);
  void check_scalar(const std::string& pointer, const std::string& path, const api::Field& field,
                    const nlohmann::json& value);
  void check_text(const std::string& pointer, const std::string& path, const api::Field& field,
                  const std::string& text);
  void check_operators(const std::string& pointer, const std::string& path, const api::Field& field,
                       const nlohmann::json& value);
  void check_elements(const std::string& pointer, const std::string& path, const api::Field& field,
                      const nlohmann::json& patterns);
  void unknown_field(const std::string& pointer, const std::string& path, const api::Type& type,
                     const std::string& key);
  void wrong_type(const std::string& pointer, const std::string& path, const std::string& wanted,
                  const nlohmann::json& value, const std::string& suggestion);

  Source& source_;
  Document document_;
  std::string kind_;
  std::vector<Level> levels_;  // the structs that contain the current one
};

}  // namespace kubeloop::simulator
