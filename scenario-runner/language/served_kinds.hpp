// Asks a running cluster for its custom kinds. What a file knows of them may be outdated or missing: programs and
// people apply definitions, too. Built-in kinds cause no request.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "clusters/spec/definitions.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/base/env.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {

// The kind of a definition as the cluster serves it, by a name for it. Null unless the definition is established.
CustomKindPtr established_kind(const nlohmann::json& definition, const std::string& name);

// Returns `object` with the custom kind that the cluster serves under its name now; unchanged if there is none. Errors:
// those of the requests.
awaitable<Result<ObjectPath>> with_served_kind(client::ApiClient client, ObjectPath object);

// The next two are for writes. A definition is served a moment after it was applied, so they wait some seconds for it.

// Like with_served_kind, but 404 when a custom kind is not served.
awaitable<Result<ObjectPath>> await_served_kind(const Env& env, client::ApiClient client, ObjectPath object);
// The custom kind of a manifest, for target_of(). Null if it is built in or not served.
awaitable<Result<CustomKindPtr>> await_kind_of(const Env& env, client::ApiClient client,
                                               const nlohmann::json& manifest);

}  // namespace kubeloop::simulator
