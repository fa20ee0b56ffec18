// How get, describe and events read collections: in pages, sorted, and then watched.
#pragma once
#include "features/toolbox/kubectl/invocation.hpp"

namespace kubeloop::kubelet_sim::kubectl {

inline constexpr const char* kAcceptObjects = "application/json";

// The whole list or Table at this path and query, requested in pages of --chunk-size.
Json list_in_chunks(Invocation& run, const std::string& target, const std::string& accept = kAcceptObjects);
// Moves the items out of a list, and gives each its apiVersion and kind.
Json items_of_kind(Json& list, const Kind& kind);

// Orders the items by --sort-by, if that is given; those with equal values keep their order. `inner` is the field of an
// item that holds the object, or "" if the item is the object. Returns false if no item has the field.
bool sort_by_flag(Invocation& run, Json& items, const std::string& inner);

// Calls `use` with the type and the object of each change after `resource_version`, until the process is ended. The
// response to a watch reaches a container only when it is complete, so this is a series of watches of one second each.
[[noreturn]] void watch_collection(Invocation& run, const std::string& target, const std::string& accept,
                                   std::string resource_version,
                                   const std::function<void(const std::string& type, Json object)>& use);

}  // namespace kubeloop::kubelet_sim::kubectl
