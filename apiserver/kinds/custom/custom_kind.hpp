// A ServedDefinition is a CustomResourceDefinition as the hub serves it, and a CustomKind one of its versions. Both are
// immutable, so any thread may use them. What is expensive is made at its first use: a definition that nobody writes to
// costs little more than its text. They belong to the schemas that list them (Schema::custom_kinds).
#pragma once
#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "apiserver/kinds/custom/outline.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver {

class CustomColumns;  // columns.hpp
class MergeTypes;     // merge_types.hpp
class ServedDefinition;
class Structural;  // schema/structural.hpp

class CustomKind final : public api::CustomKindBase {
 public:
  CustomKind(const ServedDefinition& definition, const DefinedVersion& version, const api::FeatureGates& gates);
  ~CustomKind() override;

  const api::KindInfo& info() const { return info_; }
  const ServedDefinition& definition() const { return definition_; }
  const DefinedVersion& version() const { return version_; }
  const std::string& storage_version() const override;
  bool has_status() const { return !version_.subresources.status.text.empty(); }
  // The Warning header of its responses; "" unless the version is deprecated.
  const std::string& deprecation() const { return deprecation_; }

  // The openAPIV3Schema, parsed anew.
  nlohmann::json read_schema() const;
  // Changes with everything that decides what its objects and its OpenAPI document look like.
  const std::string& fingerprint() const;
  const CustomColumns& columns() const;

  // The first call compiles the schema and fills info().type, which can take long: see compile_aside().
  const Structural& structural() const;
  bool is_compiled() const { return is_compiled_; }

 private:
  std::string_view schema_text() const;

  const ServedDefinition& definition_;
  const DefinedVersion& version_;
  api::KindInfo info_;
  std::string deprecation_;

  mutable std::once_flag fingerprint_once_, columns_once_, compile_once_;
  mutable std::string fingerprint_;
  mutable std::unique_ptr<const CustomColumns> columns_;
  mutable std::unique_ptr<const Structural> structural_;
  mutable std::unique_ptr<const MergeTypes> merge_types_;
  mutable api::Type type_;
  mutable std::atomic<bool> is_compiled_ = false;
};

class ServedDefinition {
 public:
  // The outline must have accepted names and a storage version.
  ServedDefinition(std::shared_ptr<const Outline> outline, const api::FeatureGates& gates);

  const Outline& outline() const { return *outline_; }
  // All versions, also those that are not served.
  const std::vector<std::unique_ptr<const CustomKind>>& versions() const { return versions_; }
  const CustomKind& storage() const { return *storage_; }
  // By apiVersion, such as "example.com/v1"; null when it has no such version.
  const CustomKind* find(std::string_view api_version) const;

 private:
  std::shared_ptr<const Outline> outline_;
  std::vector<std::unique_ptr<const CustomKind>> versions_;
  const CustomKind* storage_ = nullptr;
};

// The versions that are served, for a Schema. Each keeps the definition alive.
std::vector<api::KindPtr> served_kinds(const std::shared_ptr<const ServedDefinition>& definition);

// `kind.custom` must not be null.
inline const CustomKind& custom_kind(const api::KindInfo& kind) {
  return static_cast<const CustomKind&>(*kind.custom);
}

}  // namespace kubeloop::apiserver
