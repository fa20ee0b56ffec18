// Implements PolicyInputs.
#include "apiserver/admission/policies/inputs.hpp"

#include "apiserver/admission/conversion.hpp"

namespace kubeloop::apiserver {

Result<Endpoint> PolicyInputs::param_endpoint(const CompiledPolicy& policy) const {
  if (policy.param_kind.is_null()) return Endpoint();
  return find_param_endpoint(*attributes_.request->schema, policy.param_kind);
}

awaitable<Result<std::vector<StoredObjectPtr>>> PolicyInputs::params_of(const PolicyBinding* binding,
                                                                        const Endpoint* endpoint) {
  const auto matched = binding->matcher.match(attributes_, hub_->objects);
  if (!matched) co_return failure(matched.error());
  if (*matched == nullptr) co_return std::vector<StoredObjectPtr>();
  if (endpoint->kind == nullptr || !binding->has_params) co_return std::vector<StoredObjectPtr>(1);
  auto params = find_params(*endpoint, *binding, request_namespace(attributes_), hub_->objects);
  if (!params) co_return params;
  const auto served = co_await convert_to_served(hub_, endpoint->kind, *params);
  if (!served) co_return failure(served.error());
  co_return params;
}

std::shared_ptr<const Json> PolicyInputs::read_param(const StoredObjectPtr& stored, const Endpoint& endpoint) {
  if (!stored) return nullptr;
  auto document = read_document(*stored);
  if (!endpoint.is_converted()) return document;
  auto converted = std::make_shared<Json>(*document);
  endpoint.from_stored(*converted);
  return converted;
}

std::shared_ptr<const Json> PolicyInputs::read_namespace(const CompiledPolicy& policy) {
  if (!policy.reads_namespace || !attributes_.kind->is_namespaced) return nullptr;
  const auto stored = hub_->objects.get("/registry/namespaces/" + attributes_.namespace_);
  return stored ? read_document(*stored) : nullptr;
}

awaitable<Result<void>> PolicyInputs::use_version(const api::KindInfo* version) {
  if (version != version_) {
    objects_ = co_await objects_in_version(hub_, &attributes_, version);
    version_ = version;
    request_ = nullptr;
  }
  if (!objects_) co_return failure(objects_.error());
  co_return Result<void>();
}

ExpressionInput PolicyInputs::input_for(const CompiledPolicy& policy) {
  if (policy.reads_request && request_.is_null()) request_ = admission_request(attributes_, *version_);
  return {objects_->object, objects_->old_object, &request_, attributes_.user};
}

std::shared_ptr<const Json> PolicyInputs::read_document(const StoredObject& stored) {
  constexpr std::size_t kBytesPerCost = 8;
  if (stored.object->has_document()) return stored.object->shared_document();
  evaluator_.spend(stored.object->weight() / kBytesPerCost);
  auto document = stored.object->shared_document();
  hub_->decoded.keep(stored.object, stored.header->resource);
  return document;
}

}  // namespace kubeloop::apiserver
