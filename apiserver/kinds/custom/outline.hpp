// What the hub reads of a stored CustomResourceDefinition at once: everything but its schemas, which are most of it and
// stay text until an object needs them. Plain data.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/object.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::apiserver {

inline constexpr std::string_view kDefinitionResource = "customresourcedefinitions.apiextensions.k8s.io";
inline constexpr const char* kCleanupFinalizer = "customresourcecleanup.apiextensions.k8s.io";

struct DefinedNames {
  std::string plural, singular, kind, listKind;
  std::vector<std::string> shortNames, categories;

  bool operator==(const DefinedNames&) const = default;
};
BOOST_DESCRIBE_STRUCT(DefinedNames, (), (plural, singular, kind, listKind, shortNames, categories))

struct ScalePaths {
  std::string specReplicasPath, statusReplicasPath, labelSelectorPath;
};
BOOST_DESCRIBE_STRUCT(ScalePaths, (), (specReplicasPath, statusReplicasPath, labelSelectorPath))

struct DefinedSubresources {
  api::RawJson status;  // "{}" when there is one
  std::optional<ScalePaths> scale;
};
BOOST_DESCRIBE_STRUCT(DefinedSubresources, (), (status, scale))

struct SchemaNumber {
  std::int64_t openAPIV3Schema = -1;  // an index of Outline::schemas
};
BOOST_DESCRIBE_STRUCT(SchemaNumber, (), (openAPIV3Schema))

struct SelectablePath {
  std::string jsonPath;
};
BOOST_DESCRIBE_STRUCT(SelectablePath, (), (jsonPath))

struct DefinedVersion {
  std::string name;
  bool served = false, storage = false, deprecated = false;
  std::optional<std::string> deprecationWarning;
  SchemaNumber schema;
  DefinedSubresources subresources;
  api::RawJson additionalPrinterColumns;
  std::vector<SelectablePath> selectableFields;
};
BOOST_DESCRIBE_STRUCT(DefinedVersion, (),
                      (name, served, storage, deprecated, deprecationWarning, schema, subresources,
                       additionalPrinterColumns, selectableFields))

struct DefinedConversion {
  std::string strategy;  // None, Webhook
  api::RawJson webhook;
};
BOOST_DESCRIBE_STRUCT(DefinedConversion, (), (strategy, webhook))

struct DefinitionSpec {
  std::string group, scope;
  DefinedNames names;
  std::vector<DefinedVersion> versions;
  DefinedConversion conversion;
};
BOOST_DESCRIBE_STRUCT(DefinitionSpec, (), (group, scope, names, versions, conversion))

struct DefinitionCondition {
  std::string type, status, reason, message;

  bool operator==(const DefinitionCondition&) const = default;
};
BOOST_DESCRIBE_STRUCT(DefinitionCondition, (), (type, status, reason, message))

struct DefinitionStatus {
  std::vector<DefinitionCondition> conditions;
  DefinedNames acceptedNames;

  bool operator==(const DefinitionStatus&) const = default;
  const DefinitionCondition* find(std::string_view type) const;
  bool is_true(std::string_view type) const;
};
BOOST_DESCRIBE_STRUCT(DefinitionStatus, (), (conditions, acceptedNames))

struct Outline {
  api::ObjectMeta metadata;  // of its annotations only the approval of the API is kept
  DefinitionSpec spec;
  DefinitionStatus status;
  api::StoredTextPtr text;
  std::vector<std::string_view> schemas;  // parts of `text`

  bool is_terminating() const { return !metadata.deletionTimestamp.empty(); }
  bool has_cleanup_finalizer() const;
};
BOOST_DESCRIBE_STRUCT(Outline, (), (metadata, spec, status))

// Takes about a millisecond for each megabyte.
Outline read_outline(api::StoredTextPtr text);

}  // namespace kubeloop::apiserver
