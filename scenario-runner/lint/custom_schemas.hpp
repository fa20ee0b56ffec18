// The schemas of the custom kinds that a lint pass meets, each compiled at its first use. Owned by the pass.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <map>
#include <memory>
#include <vector>

#include "clusters/spec/definitions.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

class CustomSchemas {
 public:
  // For SchemaWalk. Valid as long as this object.
  const api::Type& type_of(const CustomKindPtr& kind);
  // Why the API server would refuse to create the object. Fields that it would drop have the reason FieldValueUnknown.
  std::vector<StatusCause> find_refusals(const CustomKindPtr& kind, nlohmann::json object);

 private:
  struct Compiled;
  const Compiled& compiled(const CustomKindPtr& kind);

  std::map<CustomKindPtr, std::shared_ptr<const Compiled>> compiled_;  // only looked up
};

}  // namespace kubeloop::simulator
