// The schema of a custom kind as an api::Type, so that SchemaWalk checks custom objects like built-in ones. It has what
// the walk needs: fields, their types, enums, and what is required. Pure, and takes any JSON.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <deque>

#include "clusters/spec/definitions.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {

class CustomType {
 public:
  explicit CustomType(const CustomKind& kind);
  CustomType(const CustomType&) = delete;

  const api::Type& root() const { return *root_; }

 private:
  const api::Type& add_struct(const nlohmann::json& schema, bool is_resource);
  void describe_value(const nlohmann::json& schema, api::Field& field);

  std::deque<api::Type> types_;
  const api::Type* root_ = nullptr;
};

// The openAPIV3Schema of a kind; a null value if it has none.
const nlohmann::json& schema_of(const CustomKind& kind);

}  // namespace kubeloop::simulator
