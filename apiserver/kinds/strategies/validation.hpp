// Validates objects before they are written: their metadata, the rules of the schema, and the additional rules of the
// kind's strategy. The errors have Kubernetes' texts and order. Kubernetes lists some errors of updates several times,
// and so does this.
#pragma once
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/rules/validate.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver {

// A write to validate. `kind` is the kind in the request, `stored` the kind as which the object is stored. `old` is
// null on creation.
struct ObjectWrite {
  const api::KindInfo& kind;
  const api::KindInfo& stored;
  const Strategy& strategy;
  const Json& object;
  const Json* old = nullptr;
  std::string_view subresource = {};
};

// validate_write() also knows custom kinds.
api::Findings validate_built_in(const ObjectWrite& write);

// The checks of the metadata as it is. Without `check_name`, any name is allowed that is valid in a URL path.
void check_metadata(const ObjectWrite& write, api::Messages (*check_name)(std::string_view), FieldErrors& errors);
// The checks of how an update changes the metadata, for a strategy that repeats them at a place of its own.
void check_metadata_change(const Json& object, const Json& old, FieldErrors& errors);

}  // namespace kubeloop::apiserver
