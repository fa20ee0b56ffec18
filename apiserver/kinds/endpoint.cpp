// Implements Endpoint: finds the resource for a group, version and plural, builds its keys in the store, and converts
// its objects to and from the stored version.
#include "apiserver/kinds/endpoint.hpp"

#include <nlohmann/json.hpp>
#include <algorithm>
#include <array>

#include "apiserver/kinds/custom/custom_kind.hpp"
#include "apiserver/kinds/custom/definition/strategy.hpp"
#include "apiserver/kinds/custom/objects.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {

std::string Endpoint::prefix(std::string_view namespace_) const {
  return concatenated({"/registry/", stored->storage_prefix, before_any("/", namespace_), namespace_, "/"});
}

std::string Endpoint::key(std::string_view namespace_, std::string_view name) const {
  if (!kind->is_namespaced) namespace_ = "";
  return concatenated({"/registry/", stored->storage_prefix, before_any("/", namespace_), namespace_, "/", name});
}

void Endpoint::to_stored(nlohmann::json& object) const {
  if (conversion) conversion->to_stored(object);
}

void Endpoint::from_stored(nlohmann::json& object) const {
  if (conversion) conversion->from_stored(object);
}

Endpoint endpoint_of_custom(const api::KindInfo& kind) {
  Endpoint out;
  out.kind = out.stored = &kind;
  out.strategy = &find_strategy(kind);
  return out;
}

Status invalid_object(const api::KindInfo& kind, const Json& object, FieldErrors errors) {
  const auto group_kind = kind.custom ? text_at(object, "kind") + "." + kind.group : kind.group_kind();
  return api::invalid(group_kind, text_at(member(object, "metadata"), "name"), std::move(errors));
}

std::size_t validation_work(const Endpoint& endpoint, std::size_t bytes) {
  const bool has_rules = endpoint.kind->custom && custom_kind(*endpoint.kind).structural().has_rules();
  return has_rules || endpoint.strategy->is_slow_to_validate ? kLongWork + 1 : bytes;
}

std::optional<Endpoint> find_endpoint(const api::Schema& schema, std::string_view group, std::string_view version,
                                      std::string_view plural) {
  Endpoint out;
  out.kind = schema.find_resource(group, version, plural);
  if (!out.kind || !out.kind->is_served) return std::nullopt;
  out.conversion = find_conversion(*out.kind);
  out.stored = out.kind;
  if (out.conversion) {
    out.stored = schema.find_resource(out.conversion->stored_group, out.conversion->stored_version, plural);
  }
  if (!out.stored) return std::nullopt;
  out.strategy = &find_strategy(*out.stored);
  return out;
}

bool is_review(const api::KindInfo& kind) {
  return std::ranges::equal(kind.verbs, std::array{"create"});
}

const Strategy& find_strategy(const api::KindInfo& kind) {
  if (kind.custom) return custom_strategy(custom_kind(kind));
  return kind.group_resource() == definition_strategy().resource ? definition_strategy() : built_in_strategy(kind);
}

api::Findings validate_write(const ObjectWrite& write) {
  return write.kind.custom ? validate_custom_object(write) : validate_built_in(write);
}

}  // namespace kubeloop::apiserver
