// Starts, watches and stops the program apiserver for the fuzzer.
#include "tests/fuzz/server_process.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <sstream>

#include "libs/base/crypto/certificates.hpp"

namespace kubeloop::fuzz {
namespace {

constexpr Duration kStartLimit = 30s;
constexpr Duration kStopLimit = 20s;
constexpr Duration kPoll = 20ms;

}  // namespace

ServerProcess::~ServerProcess() {
  simulator::send_signal(process_, SIGKILL);
}

std::string ServerProcess::file(const std::string& name, const std::string& text) const {
  auto path = folder_.path() + "/" + name;
  tests::write_text(path, text);
  return path;
}

std::string ServerProcess::make_certificates(const Env& env) {
  crypto::Validity validity(env.clock.wall() - 1h);
  auto ca = crypto::make_ca("fuzz", validity);
  if (!ca) return ca.error().message();
  auto server = crypto::make_server_certificate(*ca, "apiserver", {}, {"127.0.0.1"}, validity);
  auto admin = crypto::make_client_certificate(*ca, "admin", {"system:masters"}, validity);
  if (!server || !admin) return "no certificates";
  file("ca.pem", ca->certificate_pem);
  file("server.pem", server->certificate_pem);
  file("server.key", server->key_pem);
  http::ClientTls tls;
  tls.ca_pem = ca->certificate_pem;
  tls.certificate_pem = admin->certificate_pem;
  tls.key_pem = admin->key_pem;
  auto context = http::make_client_context(tls);
  if (!context) return context.error().message();
  tls_ = *context;
  return "";
}

awaitable<std::string> ServerProcess::start(const Env& env) {
  port_ = static_cast<std::uint16_t>(simulator::find_free_port());
  std::vector<std::string> command = {program_, "--secure-port=" + std::to_string(port_), "--seed=1", "--event-ttl=30s",
                                      "--etcd-compaction-interval=10s"};
  if (setting_ == Setting::kMemory) {
    command.insert(command.end(), {"--store=memory", "--insecure"});
  } else {
    if (!tls_) {
      if (auto problem = make_certificates(env); !problem.empty()) co_return problem;
    }
    auto at = folder_.path() + "/";
    command.insert(command.end(), {"--data-dir=" + at + "data", "--tls-cert-file=" + at + "server.pem",
                                   "--tls-private-key-file=" + at + "server.key", "--client-ca-file=" + at + "ca.pem"});
  }
  file("log", "");
  simulator::DaemonStart start;
  start.argv = std::move(command);
  start.log_path = log_path();
  start.dies_with_parent = true;
  auto started = simulator::spawn_daemon(start);
  if (!started) co_return started.error().message();
  process_ = *started;
  for (Duration waited{}; waited < kStartLimit && is_alive(); waited += kPoll) {
    if (log().find("ready port=") != std::string::npos) co_return "";
    co_await sleep_for(env, kPoll);
  }
  co_return "the server does not start: " + log();
}

awaitable<std::string> ServerProcess::stop(const Env& env) {
  simulator::send_signal(process_, SIGTERM);
  bool is_gone = co_await simulator::wait_until_gone(env, process_, kStopLimit);
  if (!is_gone) co_return "the server does not stop after SIGTERM";
  int code = simulator::exit_code_of(process_);
  co_return code == 0 ? "" : fmt::format("the server ended with exit code {}: {}", code, log());
}

Duration ServerProcess::cpu_time() const {
  auto stat = tests::read_text(fmt::format("/proc/{}/stat", process_.pid));
  std::istringstream fields(stat.substr(std::min(stat.rfind(')') + 1, stat.size())));
  std::string skipped;
  for (int field = 3; field < 14; ++field) fields >> skipped;
  long user = 0, system = 0;
  fields >> user >> system;
  return Duration(1s) * (user + system) / sysconf(_SC_CLK_TCK);
}

std::size_t ServerProcess::memory_bytes() const {
  std::istringstream fields(tests::read_text(fmt::format("/proc/{}/statm", process_.pid)));
  std::size_t size = 0, resident = 0;
  fields >> size >> resident;
  return resident * static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
}

std::unique_ptr<http::ByteStream> ServerProcess::connect(const Env& env, bool is_plain) const {
  http::Route route;
  route.host = "127.0.0.1";
  route.port = port_;
  return http::make_client_stream(env.executor, route, is_plain ? nullptr : tls_, "127.0.0.1");
}

}  // namespace kubeloop::fuzz
