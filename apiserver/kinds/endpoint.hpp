// Endpoint: a served resource, with the kind in its path, the kind as which it is stored, its strategy, and its keys in
// the store. The two kinds differ only for the resources that conversions.cpp lists. Pure. The kinds belong to the
// schema of the request.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "apiserver/kinds/conversions.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver {

struct Endpoint {
  const api::KindInfo* kind = nullptr;
  const api::KindInfo* stored = nullptr;
  const Strategy* strategy = nullptr;
  const Conversion* conversion = nullptr;  // null: stored as it is served

  Endpoint() = default;

  bool is_converted() const { return conversion != nullptr; }
  // "/registry/pods/" or, for one namespace, "/registry/pods/default/".
  std::string prefix(std::string_view namespace_) const;
  // "/registry/pods/default/web"
  std::string key(std::string_view namespace_, std::string_view name) const;

  // Convert between the version in the path and the stored version.
  void to_stored(nlohmann::json& object) const;
  void from_stored(nlohmann::json& object) const;
};

// A custom kind counts as stored in its own version: admission/conversion.hpp converts at the edge of the store.
Endpoint endpoint_of_custom(const api::KindInfo& kind);

// 422. It names the object as it is after admission.
Status invalid_object(const api::KindInfo& kind, const Json& object, FieldErrors errors);

// What to tell run_aside() about validating an object of this size.
std::size_t validation_work(const Endpoint& endpoint, std::size_t bytes);

// Nothing when the schema does not serve such a resource.
std::optional<Endpoint> find_endpoint(const api::Schema& schema, std::string_view group, std::string_view version,
                                      std::string_view plural);

// Whether objects of this kind are only answered, never stored: those that can be created, but not read.
bool is_review(const api::KindInfo& kind);

// The strategy of a stored kind, and the validation of a write, for built-in and custom kinds alike.
const Strategy& find_strategy(const api::KindInfo& kind);
api::Findings validate_write(const ObjectWrite& write);

}  // namespace kubeloop::apiserver
