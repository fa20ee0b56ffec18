// Declares the flags for etcd, and opens the store that they describe.
#include "apiserver/server/etcd_flags.hpp"

#include "apiserver/storage/etcd/etcd_store.hpp"
#include "libs/base/command_line.hpp"
#include "libs/base/text.hpp"
#include "libs/etcd/connect.hpp"

namespace kubeloop::apiserver {

void EtcdFlags::add_to(CommandLine& line) {
  auto add_servers = [this](const std::string& urls) { servers += (servers.empty() ? "" : ",") + urls; };
  line.add_reader("--etcd-servers", add_servers, "keep the objects in this etcd; several API servers may share it")
      .named("URL,...");
  line.add("--etcd-cafile", ca_file, "PEM, the authority of etcd's certificates");
  line.add("--etcd-certfile", certificate_file, "PEM, the certificate that is shown to etcd");
  line.add("--etcd-keyfile", key_file, "PEM, the key of that certificate");
  line.add("--etcd-prefix", prefix, "the beginning of all keys in etcd").shows_default();
}

std::string EtcdFlags::check() const {
  if (certificate_file.empty() != key_file.empty()) return "--etcd-certfile and --etcd-keyfile must be used together";
  const bool has_files = !ca_file.empty() || !certificate_file.empty();
  return has_files && servers.empty() ? "--etcd-cafile and --etcd-certfile need --etcd-servers" : "";
}

Result<std::unique_ptr<Store>> EtcdFlags::open(const Env& env, EncryptionConfiguration encryption,
                                               WorkerThread* worker) const {
  etcd::ConnectOptions connection{{}, ca_file, certificate_file, key_file};
  for (const auto url : split(servers, ',')) connection.endpoints.emplace_back(url);
  auto client = etcd::connect(env.child("etcd"), connection);
  if (!client) return failure(client.error());
  EtcdStoreOptions options{prefix, std::move(encryption), worker};
  return std::unique_ptr<Store>(make_etcd_store(env.child("store"), std::move(*client), std::move(options)));
}

}  // namespace kubeloop::apiserver
