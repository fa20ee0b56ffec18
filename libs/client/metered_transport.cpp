// Implements MeteredTransport, with the names and buckets of client-go.
#include "libs/client/metered_transport.hpp"

namespace kubeloop::client {
namespace {

constexpr double kRestBounds[] = {0.005, 0.025, 0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60};
constexpr metrics::Definition kRestRequests{metrics::Type::kCounter, "rest_client_requests_total", "code,host,method",
                                            "Requests to the API server."};
constexpr metrics::Definition kRestDuration{metrics::Type::kHistogram, "rest_client_request_duration_seconds",
                                            "host,verb", "Time until the API server has answered.", kRestBounds};

}  // namespace

MeteredTransport::MeteredTransport(http::Transport& hub, const Clock& clock, std::string_view server)
    : hub_(hub), clock_(clock), host_(server.substr(server.contains("//") ? server.find("//") + 2 : 0)) {}

awaitable<Result<http::Response>> MeteredTransport::send(http::Request request) {
  const std::string method = request.method;
  const Instant began = clock_.now();
  auto response = co_await hub_.send(std::move(request));
  const std::string code = response ? std::to_string(response->code) : "<error>";
  registry_.series(kRestRequests, {code, host_, method}).add();
  registry_.series(kRestDuration, {host_, method}).observe(clock_.now() - began);
  co_return response;
}

}  // namespace kubeloop::client
