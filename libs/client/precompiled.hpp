// The precompiled header of the components and of everything that is built on them. No file may rely on it: each file
// includes what it uses.
#pragma once
#include "libs/api/precompiled.hpp"
#include "libs/client/informer.hpp"

#ifdef __clang__  // g++ would instantiate these templates again in every unit
namespace kubeloop::precompiled {

template <class View>
void use_informer(const Env& env, const client::ApiClient& client) {
  client::Informer<View> informer(env, client, api::kPods, {});
  informer.add_handler({});
  (void)informer.find("");
}

// Never called. Instantiates the informers that several components have once, here, instead of in many units.
inline void use_informers(const Env& env, const client::ApiClient& client) {
  use_informer<api::Namespace>(env, client);
  use_informer<api::Node>(env, client);
  use_informer<api::PersistentVolume>(env, client);
  use_informer<api::PersistentVolumeClaim>(env, client);
  use_informer<api::Pod>(env, client);
  use_informer<api::PodDisruptionBudget>(env, client);
  use_informer<api::ReplicaSet>(env, client);
  use_informer<api::ResourceClaim>(env, client);
  use_informer<api::ResourceSlice>(env, client);
  use_informer<api::Service>(env, client);
  use_informer<api::StatefulSet>(env, client);
  use_informer<api::StorageClass>(env, client);
}

}  // namespace kubeloop::precompiled
#endif
