// A real etcd for a test: one member or several, on free ports of loopback, with its data in a temporary folder.
// The program is $KUBELOOP_ETCD, or `etcd` on the PATH. All calls block.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "libs/etcd/connect.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::tests {

struct EtcdOptions {
  int members = 1;
  bool has_tls = false;            // for clients, who then need a certificate
  std::vector<std::string> flags;  // of every member, such as "--quota-backend-bytes=1000000"
};

class EtcdProcess {
 public:
  // Returns when all members serve. Without an etcd, it notes the test as skipped and returns null. Throws with the
  // end of the log if a member does not start.
  static std::unique_ptr<EtcdProcess> start(const EtcdOptions& options = {});

  // The URLs of the members; with TLS, also the authority and a client's certificate.
  const etcd::ConnectOptions& connect_options() const { return connect_options_; }
  std::string servers() const;  // the URLs, separated by commas
  // Members count from 0.
  void kill(int member);
  void restart(int member);  // with its data; waits until it serves, for which it needs a quorum
  void send_signal(int member, int signal);
  std::string data_folder(int member) const;

 private:
  void make_certificates();
  void launch(int member);
  void wait_until_serving(int member);
  std::string log_file(int member) const;

  TemporaryFolder folder_;
  etcd::ConnectOptions connect_options_;
  std::vector<std::vector<std::string>> commands_;
  std::vector<std::unique_ptr<RunningCommand>> processes_;
};

}  // namespace kubeloop::tests
