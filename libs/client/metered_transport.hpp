// A Transport that counts a program's requests to the API server in the metrics rest_client_*.
#pragma once
#include <string>

#include "libs/base/metrics.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::client {

class MeteredTransport final : public http::Transport {
 public:
  // `hub` and `clock` must outlive it. `server` is the URL of the API server.
  MeteredTransport(http::Transport& hub, const Clock& clock, std::string_view server);

  awaitable<Result<http::Response>> send(http::Request request) override;
  bool is_gathering() const override { return hub_.is_gathering(); }
  std::string metrics() const { return registry_.text(); }

 private:
  http::Transport& hub_;
  const Clock& clock_;
  std::string host_;
  kubeloop::metrics::Registry registry_;
};

}  // namespace kubeloop::client
