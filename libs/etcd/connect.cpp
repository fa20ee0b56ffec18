// Turns the options into endpoints: reads the URLs and the files of TLS.
#include "libs/etcd/connect.hpp"

#include <fmt/format.h>

#include "libs/base/printable.hpp"
#include "libs/base/user_file.hpp"
#include "libs/etcd/grpc_client.hpp"
#include "libs/http/absolute_url.hpp"
#include "libs/http/socket_stream.hpp"

namespace kubeloop::etcd {
namespace {

std::unexpected<Status> wrong_option(const std::string& message) {
  return failure(400, "BadRequest", "etcd: " + message);
}

Result<void> read_pem_file(const std::string& path, std::string& pem) {
  if (path.empty()) return {};
  auto text = read_user_file(path);
  if (!text) return wrong_option(text.error().message());
  if (text->empty()) return wrong_option(path + ": is empty");
  pem = std::move(*text);
  return {};
}

Result<http::TlsContext> tls_context_of(const ConnectOptions& options) {
  if (options.certificate_file.empty() != options.key_file.empty()) {
    return wrong_option("a client certificate and its key must be given together");
  }
  http::ClientTls tls;
  auto read = read_pem_file(options.ca_file, tls.ca_pem);
  if (read) read = read_pem_file(options.certificate_file, tls.certificate_pem);
  if (read) read = read_pem_file(options.key_file, tls.key_pem);
  if (!read) return failure(read.error());
  auto context = http::make_client_context(tls);
  if (!context) return wrong_option(context.error().message());
  http::offer_only_http2(*context);
  return context;
}

}  // namespace

Result<std::unique_ptr<Client>> connect(const Env& env, const ConnectOptions& options) {
  if (options.endpoints.empty() || options.endpoints.size() > kMaxEndpoints) {
    return wrong_option(fmt::format("there must be 1 to {} servers, not {}", kMaxEndpoints, options.endpoints.size()));
  }
  const bool has_files = !options.ca_file.empty() || !options.certificate_file.empty() || !options.key_file.empty();
  http::TlsContext context;
  std::vector<Endpoint> endpoints;
  for (const auto& text : options.endpoints) {
    const std::string scheme = has_files ? "https://" : "http://";
    const auto url = http::parse_absolute_url(text.contains("://") ? text : scheme + text);
    if (!url || url->host.empty() || url->user_and_password || url->target.size() > 1) {
      return wrong_option(fmt::format("\"{}\" is not a server's URL, such as https://127.0.0.1:2379",
                                      printable_line(http::without_password(text))));
    }
    if (url->is_tls && !context) {
      auto made = tls_context_of(options);
      if (!made) return failure(made.error());
      context = std::move(*made);
    }
    Endpoint& endpoint = endpoints.emplace_back();
    endpoint.url = text;
    endpoint.authority = url->address();
    endpoint.is_tls = url->is_tls;
    http::Route route;
    route.host = url->host;
    route.port = url->port;
    endpoint.make_stream = [executor = env.executor, route, tls = url->is_tls ? context : nullptr] {
      return http::make_client_stream(executor, route, tls, route.host);
    };
  }
  return make_grpc_client(Env(env.executor, env.clock, env.rng, env.log, env.faults), std::move(endpoints));
}

}  // namespace kubeloop::etcd
