// Both ends of the question with which the API server of an envtest finds its data folder.
#include "features/operators/envtest/etcd_stand_in.hpp"

#include <filesystem>
#include <memory>
#include <set>

#include "libs/base/signal.hpp"
#include "libs/base/text.hpp"
#include "libs/http/absolute_url.hpp"
#include "libs/http/http_transport.hpp"
#include "libs/http/server.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kFolderPath = "/kubeloop/v1/data-dir";  // answers with the path as plain text
constexpr const char* kFsyncHeader = "Kubeloop-Fsync";        // "on" or "off"; only a stand-in sends it
constexpr Duration kEtcdPatience = 10s;
constexpr Duration kEtcdPoll = 20ms;

// Only programs on this machine can use the folder, so "all addresses" means loopback.
std::string local_host(const std::string& host) {
  return host == "localhost" || host == "0.0.0.0" ? "127.0.0.1" : host;
}

awaitable<http::Response> answer_as_etcd(EtcdFolder folder, http::Request request) {
  const std::string path = http::parse_url(request.target).path;
  if (path == "/health") co_return http::Response(200, "application/json", R"({"health":"true","reason":""})");
  if (path == "/livez" || path == "/readyz") co_return http::Response(200, "text/plain", "ok\n");
  if (path != kFolderPath) co_return http::Response(404, "text/plain", "this is kubeloop's stand-in, not etcd\n");
  http::Response response(200, "text/plain", folder.path);
  response.headers.add(kFsyncHeader, folder.skips_fsync ? "off" : "on");
  co_return response;
}

Result<EtcdFolder> make_etcd_folder(const api::GivenFlags& flags) {
  std::error_code error;
  EtcdFolder folder;
  const std::string name = api::last_value(flags, "name", "default");
  folder.path = std::filesystem::absolute(api::last_value(flags, "data-dir", name + ".etcd"), error).string();
  folder.skips_fsync = api::parse_go_bool(api::last_value(flags, "unsafe-no-fsync")).value_or(false);
  if (!error) std::filesystem::create_directories(folder.path, error);
  if (error) return failure(400, "BadRequest", "--data-dir " + folder.path + ": " + error.message());
  return folder;
}

using EtcdAddresses = std::set<std::pair<std::string, std::uint16_t>>;

Result<EtcdAddresses> client_addresses(const api::GivenFlags& flags) {
  const std::string urls = api::last_value(flags, "listen-client-urls", "http://localhost:2379");
  EtcdAddresses addresses;
  for (const auto text : split(urls, ',')) {
    const auto url = http::parse_absolute_url(text);
    if (!url) return failure(400, "BadRequest", "--listen-client-urls: " + url.error().message());
    if (url->is_tls) return failure(400, "BadRequest", "--listen-client-urls: https is not simulated");
    addresses.emplace(local_host(url->host), url->port);
  }
  return addresses;
}

}  // namespace

api::GivenFlags split_etcd_flags(std::vector<std::string> words) {
  for (auto& word : words) {
    if (word.size() > 2 && word[0] == '-' && word[1] != '-' && !is_digit(word[1])) word.insert(0, "-");
  }
  return api::split_flags(words);
}

awaitable<Result<void>> stand_in_for_etcd(const Env& env, boost::asio::io_context& context, api::GivenFlags flags) {
  const auto addresses = client_addresses(flags);
  if (!addresses) co_return failure(addresses.error());
  const auto folder = make_etcd_folder(flags);
  if (!folder) co_return failure(folder.error());
  const http::Handler handler = [&folder](http::Request request) {
    return answer_as_etcd(*folder, std::move(request));
  };
  std::vector<std::unique_ptr<http::HttpServer>> servers;
  for (const auto& [host, port] : *addresses) {
    http::ServerOptions options;
    options.address = host;
    options.port = port;
    auto server = http::HttpServer::listen(context, env.child("http"), handler, std::move(options));
    if (!server) co_return failure(server.error());
    servers.push_back(std::move(*server));
  }
  Signal never;
  co_await never.wait();
  co_return Result<void>();
}

awaitable<Result<std::optional<EtcdFolder>>> ask_etcd_stand_in(const Env& env, boost::asio::io_context& context,
                                                               std::string urls) {
  auto options = http::server_of(split(urls, ',').front());
  if (!options || options->tls) co_return std::nullopt;
  options->host = local_host(options->host);
  options->client.response_timeout = kEtcdPatience;
  const auto etcd = http::HttpTransport::make(context, env.child("etcd"), *options);
  if (!etcd) co_return failure(etcd.error());
  const Instant deadline = env.clock.now() + kEtcdPatience;
  for (;;) {
    http::Request request("GET", kFolderPath);
    const auto response = co_await (*etcd)->send(std::move(request));
    if (response && !response->headers.has(kFsyncHeader)) co_return std::nullopt;
    if (response) {
      EtcdFolder folder;
      folder.path = response->text();
      folder.skips_fsync = response->headers.get(kFsyncHeader) == "off";
      co_return folder;
    }
    if (env.clock.now() >= deadline) co_return failure(503, "", "--etcd-servers: " + response.error().message());
    co_await sleep_for(env, kEtcdPoll);
  }
}

}  // namespace kubeloop::simulator
