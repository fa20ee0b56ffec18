// The flags that put the API server on etcd. They have kube-apiserver's names.
#pragma once
#include <memory>
#include <string>

#include "apiserver/storage/encryption.hpp"
#include "apiserver/storage/store.hpp"

namespace kubeloop {
class CommandLine;
class WorkerThread;
}  // namespace kubeloop

namespace kubeloop::apiserver {

struct EtcdFlags {
  std::string servers;  // URLs, separated by commas
  std::string ca_file, certificate_file, key_file;
  std::string prefix = "/registry";

  void add_to(CommandLine& line);
  // What is wrong with their combination, or "".
  std::string check() const;
  // Fails only for a wrong URL or file; an etcd that cannot be reached is waited for. `worker` may be null.
  Result<std::unique_ptr<Store>> open(const Env& env, EncryptionConfiguration encryption, WorkerThread* worker) const;
};

}  // namespace kubeloop::apiserver
