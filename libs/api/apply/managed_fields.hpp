// metadata.managedFields: who set which field of an object. Records updates, and implements server-side apply with its
// conflicts. Pure. Source: structured-merge-diff (merge.Updater) and apimachinery's managedfields.
#pragma once
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

// Who writes, as an entry of managedFields names it.
struct FieldManager {
  std::string name;         // at most 128 bytes
  std::string subresource;  // "" for the object itself
  std::string now;          // RFC 3339; "": its entry has no time
  // The version in which conflicts with others are described; "": that of each entry.
  std::string shown_version;
  bool owns_nothing = false;  // of an update: it takes fields away from others, but gets no entry

  FieldManager() = default;
};

// Sets the managedFields of a new object.
void record_creation(const KindInfo& kind, const FieldManager& manager, nlohmann::json& object);

// Sets the managedFields of `after`, which `manager` is about to write in place of `before`. An object without
// managedFields stays without.
void record_update(const KindInfo& kind, const nlohmann::json& before, const FieldManager& manager,
                   nlohmann::json& after);

// Whether the objects are the same but for the times at which managers have set their fields. Applying the same again
// can change these, because the configuration leaves out what the server fills in.
bool is_same_but_times(const nlohmann::json& before, const nlohmann::json& after);

// The object that results when `manager` applies `configuration` to `live`, with its managedFields; not yet completed
// with defaults. `live` is an empty object for a creation. 409 when other managers have other values and `is_forced` is
// false.
Result<nlohmann::json> apply_configuration(const KindInfo& kind, const nlohmann::json& live,
                                           const nlohmann::json& configuration, const FieldManager& manager,
                                           bool is_forced);

}  // namespace kubeloop::api
