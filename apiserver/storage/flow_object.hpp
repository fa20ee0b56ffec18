// The name of a stored object in the flow log.
#pragma once
#include <string>

#include "apiserver/storage/store.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

// "pods/default/web", "widgets.example.com/default/small"
inline std::string flow_object_of(const Header& header) {
  if (!api::is_custom_resource(header.resource)) return header.path();
  return concatenated({header.resource, before_any("/", header.namespace_), header.namespace_, "/", header.name});
}

}  // namespace kubeloop::apiserver
