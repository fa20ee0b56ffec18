// A simulated etcd together with the objects in it: decodes each of its changes as it happens, for the observer.
#pragma once
#include "apiserver/storage/etcd/mirror.hpp"
#include "clusters/cluster/etcd/sim_etcd.hpp"
#include "clusters/observe/observer.hpp"

namespace kubeloop::simulator {

class ObservedEtcd {
 public:
  // `observer` may be null. It does not hear of the keys that the hubs do not serve.
  ObservedEtcd(const Env& env, std::size_t members, bool has_long_lags, Observer* observer);

  // Writes the first objects, before any hub starts.
  Result<void> fill(const std::vector<apiserver::Change>& objects);
  StoredObjects read_all() const;

  SimEtcd cluster;

 private:
  void take(const std::vector<etcd::Event>& events);

  const Env& env_;
  Observer* observer_;
  apiserver::etcd_driver::Codec codec_;
  apiserver::etcd_driver::Mirror mirror_;
};

}  // namespace kubeloop::simulator
