// The Store on etcd, with the keys and values of kube-apiserver (codec.hpp). A write is one transaction that compares
// revisions. One list and then one watch feed the hub. It knows the outside only through its Env and its client, so it
// also runs in virtual time. Single-threaded.
#pragma once
#include <memory>
#include <string>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/shared_store.hpp"
#include "libs/etcd/client.hpp"

namespace kubeloop {
class WorkerThread;
}

namespace kubeloop::apiserver {

struct EtcdStoreOptions {
  std::string prefix = "/registry";  // --etcd-prefix
  EncryptionConfiguration encryption;
  // Encodes and decodes large objects; null: in place, as in virtual time. Must live until stop() has returned.
  WorkerThread* worker = nullptr;
};

// The store sends nothing before its first call. From then on it tries to reach etcd for as long as it lives, and
// base() waits until that has succeeded. Destroying it without stop() is like the death of the process: its tasks are
// cancelled, and release the client when they have unwound.
std::unique_ptr<SharedStore> make_etcd_store(Env env, std::shared_ptr<etcd::Client> client, EtcdStoreOptions options);

}  // namespace kubeloop::apiserver
