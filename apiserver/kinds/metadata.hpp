// The metadata that objects of every kind have: sets the system fields (uid, creationTimestamp, generation) on
// creation, restores them on update, increments the generation, and generates names. validation.cpp in strategies/
// validates the metadata. Pure. Source: registry/rest of Kubernetes (BeforeCreate, BeforeUpdate).
#pragma once
#include <string>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

// Removes the fields that clients may not set on creation.
void wipe_system_fields(Json& object);
// Sets uid, creationTimestamp and, for kinds that have it, generation.
void fill_system_fields(Json& object, const Strategy& strategy, WallTime now, Rng& uids);
// Returns `base`, truncated to 58 characters, followed by five random characters (api::kSuffixAlphabet).
std::string generate_name(const std::string& base, Rng& names);

// Restores from `old` what an update cannot change: uid, creationTimestamp, generation, the deletion fields.
void keep_system_fields(Json& object, const Json& old);
// Increments the generation when the spec has changed; for some kinds, also when the annotations have.
void bump_generation(Json& object, const Json& old, const Strategy& strategy);

// metadata.deletionTimestamp; "" when the object is not being deleted.
std::string deletion_timestamp(const Json& object);

// Removes owner references that equal an earlier one, and adds a warning that says at which step they were found.
enum class OwnersFrom { kRequest, kAdmission };
void drop_repeated_owners(Json& object, OwnersFrom from, std::vector<std::string>& warnings);

// Gives the object of a creation the namespace of the URL; an object of a cluster-scoped kind gets none. 400 when it
// names another namespace.
Result<void> take_namespace(const RequestContext& ctx, const api::KindInfo& kind, nlohmann::json& object);

}  // namespace kubeloop::apiserver
