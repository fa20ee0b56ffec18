// Starts the members of an etcd for a test, and reads from their logs that they serve.
#include "tests/support/etcd_process.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <poll.h>
#include <sys/wait.h>

#include <cstdlib>
#include <stdexcept>

#include "libs/base/crypto/peer_certificate.hpp"
#include "libs/base/processes.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

}  // namespace

std::unique_ptr<EtcdProcess> EtcdProcess::start(const EtcdOptions& options) {
  const char* named = std::getenv("KUBELOOP_ETCD");
  const std::string program = named ? named : "etcd";
  if (run_command({program, "--version"}).code != 0) {
    skip_test("there is no etcd (install etcd-server, or set KUBELOOP_ETCD)");
    return nullptr;
  }
  auto etcd = std::make_unique<EtcdProcess>();
  if (options.has_tls) etcd->make_certificates();
  const std::string& folder = etcd->folder_.path();
  std::vector<int> ports(2 * static_cast<std::size_t>(options.members));
  std::ranges::generate(ports, find_free_port);
  std::vector<std::string> peers;
  peers.reserve(options.members);
  for (int i = 0; i < options.members; ++i) {
    peers.push_back(fmt::format("m{}=http://127.0.0.1:{}", i, ports[options.members + i]));
  }
  for (int i = 0; i < options.members; ++i) {
    const auto url = fmt::format("{}://127.0.0.1:{}", options.has_tls ? "https" : "http", ports[i]);
    const auto peer_url = peers[i].substr(peers[i].find('=') + 1);
    etcd->connect_options_.endpoints.push_back(url);
    // The output goes into a file, because nobody would empty a pipe.
    std::vector<std::string> command = {"sh", "-c", R"(exec "$@" >"$0" 2>&1)", etcd->log_file(i), program};
    command.insert(command.end(),
                   {fmt::format("--name=m{}", i), "--data-dir=" + etcd->data_folder(i), "--logger=zap",
                    "--listen-client-urls=" + url, "--advertise-client-urls=" + url, "--listen-peer-urls=" + peer_url,
                    "--initial-advertise-peer-urls=" + peer_url, "--enable-grpc-gateway=false",
                    fmt::format("--initial-cluster={}", fmt::join(peers, ","))});
    // A single member elects itself only after the timeout.
    if (options.members == 1) command.insert(command.end(), {"--heartbeat-interval=20", "--election-timeout=100"});
    if (options.has_tls) {
      command.insert(command.end(), {"--cert-file=" + folder + "/server.crt", "--key-file=" + folder + "/server.key",
                                     "--trusted-ca-file=" + folder + "/ca.crt", "--client-cert-auth"});
    }
    command.insert(command.end(), options.flags.begin(), options.flags.end());
    etcd->commands_.push_back(std::move(command));
  }
  etcd->processes_.resize(options.members);
  for (int i = 0; i < options.members; ++i) etcd->launch(i);
  for (int i = 0; i < options.members; ++i) etcd->wait_until_serving(i);
  return etcd;
}

std::string EtcdProcess::servers() const {
  return fmt::format("{}", fmt::join(connect_options_.endpoints, ","));
}

void EtcdProcess::kill(int member) {
  processes_.at(member).reset();
}

void EtcdProcess::restart(int member) {
  kill(member);
  launch(member);
  wait_until_serving(member);
}

void EtcdProcess::send_signal(int member, int signal) {
  processes_.at(member)->kill(signal);
  // Its threads go on for a moment.
  siginfo_t info{};
  if (signal == SIGSTOP) waitid(P_PID, processes_[member]->pid(), &info, WSTOPPED | WEXITED | WNOWAIT);
}

std::string EtcdProcess::data_folder(int member) const {
  return fmt::format("{}/m{}", folder_.path(), member);
}

std::string EtcdProcess::log_file(int member) const {
  return data_folder(member) + ".log";
}

void EtcdProcess::make_certificates() {
  const crypto::Validity validity(WallTime(), std::chrono::years(200));
  const auto ca = crypto::make_ca("etcd", validity).value();
  const auto server = crypto::make_peer_certificate(ca, "etcd", {}, {"127.0.0.1"}, validity).value();
  const auto client = crypto::make_client_certificate(ca, "client", {}, validity).value();
  const auto save = [&](const std::string& name, const std::string& pem) {
    write_text(folder_.path() + "/" + name, pem);
    return folder_.path() + "/" + name;
  };
  save("server.crt", server.certificate_pem);
  save("server.key", server.key_pem);
  connect_options_.ca_file = save("ca.crt", ca.certificate_pem);
  connect_options_.certificate_file = save("client.crt", client.certificate_pem);
  connect_options_.key_file = save("client.key", client.key_pem);
}

void EtcdProcess::launch(int member) {
  write_text(log_file(member), "");
  processes_.at(member) = std::make_unique<RunningCommand>(commands_.at(member));
}

void EtcdProcess::wait_until_serving(int member) {
  constexpr int kPollMs = 20;
  constexpr int kLimitMs = 60'000;
  constexpr std::size_t kShownBytes = 2000;
  std::string log;
  for (int waited = 0; waited < kLimitMs; waited += kPollMs) {
    log = read_text(log_file(member));
    if (log.contains("serving client traffic")) return;
    poll(nullptr, 0, kPollMs);
  }
  throw std::runtime_error("etcd does not start: " + log.substr(log.size() - std::min(log.size(), kShownBytes)));
}

}  // namespace kubeloop::tests
