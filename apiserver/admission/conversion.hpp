// Brings custom objects from the form in which they are stored into the one that a request asks for, and back. A
// request works in its own version throughout. A stored object may be of an older version or schema, so reading it
// prunes it, adds defaults and converts it. Most need none of this: their header names the schema they were written by.
// Every conversion may wait and fail. The arguments must live until the call returns.
#pragma once
#include <span>

#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/custom/custom_kind.hpp"

namespace kubeloop::apiserver {

// Compiles the schema of the kind unless that has been done, without holding up the event loop.
awaitable<void> compile_aside(HubPtr hub, const CustomKind* kind);

// Converts objects of any of the definition's versions. It prunes nothing.
awaitable<Result<void>> convert_custom_objects(HubPtr hub, const CustomKind* to, std::vector<nlohmann::json>* objects);

// Whether an object with this header can be sent as it is stored. Always true for a built-in kind.
bool is_served_as_stored(const api::KindInfo& kind, const Header& header);
// Replaces those objects for which that is not so; the others, and null pointers, stay.
awaitable<Result<void>> convert_to_served(HubPtr hub, const api::KindInfo* kind, std::span<StoredObjectPtr> objects);
// The same for one object; an error is passed on.
awaitable<Result<StoredObjectPtr>> as_served(HubPtr hub, const api::KindInfo* kind, Result<StoredObjectPtr> object);

// Turns a valid object of `kind` into what is stored.
awaitable<Result<void>> convert_to_stored(HubPtr hub, const api::KindInfo* kind, nlohmann::json* object,
                                          std::size_t bytes);
// The header of the result.
std::shared_ptr<const Header> header_of_stored(const api::KindInfo& kind, const nlohmann::json& object);

}  // namespace kubeloop::apiserver
