// A Strategy has the rules for writing objects of one kind: its defaults, its validation, and what a write to each
// subresource may change. It is a table of pure functions. Kinds with their own rules have a file in this folder;
// others use the defaults here. The registry uses it for every write. Also declares helpers that read members of JSON
// objects.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/names.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/result.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

class AddressReservation;
struct ObjectWrite;
struct User;

using Json = nlohmann::json;
using FieldErrors = std::vector<StatusCause>;

struct Strategy {
  std::string_view resource;  // "pods", "leases.coordination.k8s.io"

  // Checks metadata.name. Null: any name is allowed that is valid in a URL path.
  api::Messages (*check_name)(std::string_view name) = api::check_dns1123_subdomain;
  bool has_core_finalizers = true;  // a finalizer without a domain must be one of Kubernetes' own
  // Which checks Kubernetes repeats on an update in the validation of the kind. Their errors are then listed twice.
  bool rechecks_metadata = false;
  bool rechecks_metadata_change = true;
  bool rechecks_fields = false;
  // Sets defaults that depend on other fields. Called for every decoded object, after the defaults of the schema.
  void (*set_defaults)(Json& object) = nullptr;
  // Notes in the object who writes it and when. `old` is null on creation.
  void (*note_writer)(Json& object, const Json* old, const User& writer, WallTime now) = nullptr;
  void (*prepare_for_create)(Json& object) = nullptr;
  // Allocates cluster IPs and node ports, before the object is prepared; only for Services. `old` is null on creation.
  // The reservation holds the addresses until the write has finished.
  Result<void> (*allocate)(Json& object, const Json* old, AddressReservation& reservation) = nullptr;
  // Adjust other fields on an update, after prepare_change() has restored what this write cannot change.
  void (*prepare_for_update)(Json& object, const Json& old) = nullptr;
  void (*prepare_for_status_update)(Json& object, const Json& old) = nullptr;
  // Sets times of the status after a write that may have changed it.
  void (*note_time)(Json& object, const Json& old, WallTime now) = nullptr;
  // The form of the object that the rules of the schema check; null if it is the object itself.
  Json (*validated_form)(const Json& object, bool is_update) = nullptr;
  void (*validate)(const Json& object, FieldErrors& errors) = nullptr;
  // Null: updates are validated with `validate`, like creations.
  void (*validate_update)(const Json& object, const Json& old, FieldErrors& errors) = nullptr;
  // Additional validation for kinds with several versions. `is_other`: the request does not use the stored version.
  void (*validate_version)(bool is_other, const Json& object, const Json* old, FieldErrors& errors) = nullptr;
  void (*validate_status_update)(const Json& object, const Json& old, FieldErrors& errors) = nullptr;
  // In place of validate_update and validate_status_update, for checks that depend on feature gates.
  void (*validate_change)(const ObjectWrite& write, FieldErrors& errors) = nullptr;
  // Warnings about a new object that is valid but probably mistaken, sent as Warning headers.
  std::vector<std::string> (*warnings_on_create)(const Json& object) = nullptr;
  // The same for an update of the main resource that has incremented the generation.
  std::vector<std::string> (*warnings_on_update)(const Json& object) = nullptr;

  // Sent as a Warning header with every response; "": the kind is not deprecated.
  std::string_view deprecation;

  bool takes_given_status = false;  // a new object keeps the status in the request, instead of an empty one
  bool has_generation = false;      // begins at 1, incremented when spec changes
  bool annotations_raise_generation = false;
  bool creates_on_update = false;       // a PUT creates an object that does not exist
  bool needs_revision = false;          // PUT without resourceVersion is refused
  bool deletes_gracefully = false;      // pods
  bool returns_deleted_object = false;  // DELETE returns the object, not a Status
  bool orphans_by_default = false;      // a DELETE without propagationPolicy keeps the dependents
  bool is_slow_to_validate = false;     // whatever its size: it compiles or runs expressions, so it is validated aside
  bool expires = false;                 // events: removed after the hub's event_ttl
  // Heartbeats and events are too many to record who has set their fields.
  bool has_managers = true;

  // Changes those of the members above that feature gates decide. built_in_strategy() calls it on a copy.
  void (*adapt)(Strategy& strategy, const api::FeatureGates& gates) = nullptr;
};

// Whether a write to the subresource changes the status, and nothing else but some metadata: `status` and `approval`.
bool is_status_write(std::string_view subresource);

// The strategy of a stored kind; a plain one for kinds without a file here. find_strategy() also knows custom kinds.
const Strategy& built_in_strategy(const api::KindInfo& kind);

// Prepares a new object: resets its status, then calls prepare_for_create.
void prepare_create(const api::KindInfo& kind, const Strategy& strategy, Json& object);
// Restores from `old` what an update cannot change, then calls the strategy. A status write can change only the status
// and some metadata (labels, annotations, finalizers); any other write cannot change the status.
void prepare_change(const api::KindInfo& kind, const Strategy& strategy, std::string_view subresource, Json& object,
                    const Json& old);

using api::number_at;
using api::text_at;
// The member, or a null value when it is absent. Never inserts it.
const Json& member(const Json& object, std::string_view name);
// Whether two objects are equal, apart from the member `name`.
bool is_same_but(const Json& a, const Json& b, std::string_view name);
// Copies the member from `from`, or removes it when `from` does not have it.
void take_member(Json& object, const Json& from, const char* name);

}  // namespace kubeloop::apiserver
