// Tests that clients without a certificate, however many they are, neither keep the administrator out of a real cluster
// nor make it slow nor fill its memory.
#include <arpa/inet.h>
#include <doctest/doctest.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/api/kubeconfig.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/http_transport.hpp"
#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

// A cluster, and clients of its API server in this process.
class Front {
 public:
  Front() : cluster_({"--nodes", "0"}) {
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
    REQUIRE_MESSAGE(cluster_.up.code == 0, cluster_.up.all());
    config_ = api::load_kubeconfig(cluster_.home.file("config")).value();
    port_ = static_cast<std::uint16_t>(std::stoi(config_.server.substr(config_.server.rfind(':') + 1)));
    auto record = nlohmann::json::parse(read_text(cluster_.home.file("state/kubeloop/cluster.json")));
    folder_ = "/proc/" + std::to_string(record["daemons"]["apiserver"]["pid"].get<int>());
  }
  ~Front() {
    for (int fd : sockets_) ::close(fd);
  }

  std::unique_ptr<http::HttpTransport> connect(bool has_certificate) {
    http::HttpTransportOptions options;
    options.port = port_;
    options.tls = http::ClientTls{config_.ca_pem, {}, {}, {}};
    if (has_certificate) options.tls->certificate_pem = config_.client_certificate_pem;
    if (has_certificate) options.tls->key_pem = config_.client_key_pem;
    return http::HttpTransport::make(context_, env_.child("client"), options).value();
  }
  // Returns the status code, or 0 when there is no answer within 15 s. Keeps a streamed response open.
  int ask(http::Transport& transport, http::Request request) {
    int code = -1;
    tasks_.spawn("request", send(transport, std::move(request), code));
    context_.restart();
    while (code == -1 && context_.run_one() > 0) {
    }
    return code;
  }
  // Sends the request on each of the transports at the same time. Returns how many responses have the status `code`.
  template <class Transports>
  int ask_all(const Transports& transports, const http::Request& request, int code) {
    std::vector<int> codes(transports.size(), -1);
    for (std::size_t i = 0; i < codes.size(); ++i) {
      http::Request copy(request);
      tasks_.spawn("request", send(*transports[i], std::move(copy), codes[i]));
    }
    context_.restart();
    while (std::ranges::count(codes, -1) > 0 && context_.run_one() > 0) {
    }
    return static_cast<int>(std::ranges::count(codes, code));
  }
  // Opens connections that send `bytes`, and then nothing more.
  void open_silent(int count, std::string_view bytes) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port_);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    for (int i = 0; i < count; ++i) {
      sockets_.push_back(::socket(AF_INET, SOCK_STREAM, 0));
      REQUIRE(::connect(sockets_.back(), reinterpret_cast<sockaddr*>(&address), sizeof address) == 0);
      ::send(sockets_.back(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    }
  }
  // The API server's CPU time for one GET, in nanoseconds.
  double cost_of_get(http::Transport& transport) {
    constexpr int kRequests = 200;
    const double before = cpu_time();
    for (int i = 0; i < kRequests; ++i) REQUIRE(ask(transport, http::Request("GET", kNamespace)) == 200);
    return (cpu_time() - before) / kRequests;
  }
  // The most memory that the API server has had so far, in MB.
  int memory() const {
    auto text = read_text(folder_ + "/status");
    return std::stoi(text.substr(text.find("VmHWM:") + 6)) / 1024;
  }

  static constexpr const char* kNamespace = "/api/v1/namespaces/default";

 private:
  awaitable<void> send(http::Transport& transport, http::Request request, int& code) {
    auto sending = transport.send(std::move(request));
    auto response = co_await with_deadline(env_, std::chrono::seconds(15), std::move(sending));
    code = response && *response ? (*response)->code : 0;
    if (code != 0 && (*response)->is_stream()) streams_.push_back(std::move(**response));
  }
  double cpu_time() const { return std::stod(read_text(folder_ + "/schedstat")); }

  RunningCluster cluster_;
  api::KubeConfig config_;
  std::uint16_t port_ = 0;
  std::string folder_;  // of the API server's process
  std::vector<int> sockets_;
  boost::asio::io_context context_{1};
  RealClock clock_{context_};
  NoFaults faults_;
  Env env_{context_.get_executor(), clock_, Rng(1), Log(), faults_};
  TaskGroup tasks_{env_};
  std::vector<http::Response> streams_;
};

TEST_CASE("4,100 silent connections, half of them in a TLS handshake, do not keep the administrator out") {
  Front front;
  auto early = front.connect(true);
  CHECK(front.ask(*early, http::Request("GET", Front::kNamespace)) == 200);
  front.open_silent(2050, "");
  front.open_silent(2050, std::string_view("\x16\x03\x01\x00\xf8\x01\x00\x00\xf4\x03\x03", 11));
  auto late = front.connect(true);
  CHECK(front.ask(*late, http::Request("GET", Front::kNamespace)) == 200);
  CHECK(front.ask(*early, http::Request("GET", Front::kNamespace)) == 200);
  CHECK(early->connections_opened() == 1);
}

TEST_CASE("large bodies of strangers take no memory") {
  Front front;
  std::vector<std::unique_ptr<http::HttpTransport>> strangers;
  for (int i = 0; i < 150; ++i) strangers.push_back(front.connect(false));
  CHECK(front.ask_all(strangers, http::Request("GET", "/version"), 200) == 150);
  int before = front.memory();
  http::Request large("POST", "/api/v1/namespaces/default/pods");
  large.body.assign(3'000'000, ' ');
  CHECK(front.ask_all(strangers, large, 401) == 150);
  CHECK(front.memory() < before + 50);
}

TEST_CASE("2,000 idle strangers and 300 watchers do not make a GET dearer") {
  Front front, undisturbed;
  auto admin = front.connect(true), other_admin = undisturbed.connect(true);
  for (int i = 0; i < 300; ++i) REQUIRE(front.ask(*admin, http::Request("GET", "/api/v1/pods?watch=1")) == 200);
  std::vector<std::unique_ptr<http::HttpTransport>> strangers;
  for (int i = 0; i < 2000; ++i) {
    strangers.push_back(front.connect(false));
    REQUIRE(front.ask(*strangers.back(), http::Request("GET", "/version")) == 200);
  }
  // The two servers take turns, because the speed of a busy machine changes within seconds.
  std::vector<double> ratios(21);
  for (double& ratio : ratios) ratio = front.cost_of_get(*admin) / undisturbed.cost_of_get(*other_admin);
  std::ranges::sort(ratios);
  CHECK(ratios[ratios.size() / 2] < 1.5);
}

}  // namespace
}  // namespace kubeloop::tests
