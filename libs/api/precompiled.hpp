// The precompiled header of everything that knows Kubernetes' objects. No file may rely on it: each file includes what
// it uses.
#pragma once
#include "libs/api/object.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/devices.hpp"
#include "libs/api/views/network.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/service.hpp"
#include "libs/api/views/storage.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/base/precompiled.hpp"
#include "libs/http/transport.hpp"

#ifdef __clang__  // g++ would instantiate these templates again in every unit
namespace kubeloop::precompiled {

// Never called. The templates that it uses are instantiated once, here, instead of in every unit.
inline void use_views(std::pair<api::Pod, api::Node> views) {
  auto copy = views;
  views = copy;
  views = std::move(copy);
  (void)api::view_detail::view_type<api::Pod>();
  (void)api::view_detail::view_type<api::Node>();
}

inline void use_responses(const Env& env) {
  (void)with_deadline<Result<http::Response>>(env, {}, {});
}

}  // namespace kubeloop::precompiled
#endif
