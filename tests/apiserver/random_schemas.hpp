// Random structural schemas, objects that nearly fit them, and what must hold for every schema and object. For the
// property tests and for the fuzzer of schemas.
#pragma once
#include <string>

#include <nlohmann/json.hpp>

#include "libs/base/rng.hpp"

namespace kubeloop::apiserver {

// The schema of a whole object. Its defaults have no unknown members, but may break its keywords and rules.
nlohmann::json random_schema(Rng& rng);
// It has some unknown members, nulls and values of wrong types.
nlohmann::json random_custom_object(const nlohmann::json& schema, Rng& rng);

// Prunes, completes and validates the object, also as an update of `other`. Returns the first property that does not
// hold, or "". Takes any JSON.
std::string find_broken_property(const nlohmann::json& schema, const nlohmann::json& object,
                                 const nlohmann::json& other);

}  // namespace kubeloop::apiserver
