// Opens the connections that leave the simulation: to the `url` of a webhook, and to a program on this machine to which
// the user has handed the port of a pod. Only the program apiserver has one; a hub in virtual time opens no socket.
#pragma once
#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/selectors/label_selector.hpp"
#include "libs/http/absolute_url.hpp"
#include "libs/http/tls.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::apiserver {

// What the hub sends to this port of the selected pods goes to 127.0.0.1 instead.
struct HandedPort {
  std::string namespace_;
  api::LabelSelector selector;
  int pod_port = 0;
  int local_port = 0;
  bool is_tls = true;
};
// Reads --pod-ports: NAMESPACE:SELECTOR:PORT:LOCALPORT[:http], separated by semicolons. 400 for anything else.
Result<std::vector<HandedPort>> parse_handed_ports(std::string_view text);

struct DialerOptions {
  bool calls_urls = true;
  std::vector<HandedPort> ports;
};

class WebhookDialer {
 public:
  explicit WebhookDialer(DialerOptions given) : options(std::move(given)) {}
  virtual ~WebhookDialer() = default;

  // Both keep the connections for later calls, and connect with the first request. They set no time limit for an
  // answer. 400 when the authorities in `tls` are unusable.
  virtual Result<std::shared_ptr<http::Transport>> open_url(const http::AbsoluteUrl& url,
                                                            const http::ClientTls& tls) = 0;
  // It follows no redirect and uses no proxy, and it carries watches and upgrades too.
  virtual Result<std::shared_ptr<http::Transport>> open_local(const HandedPort& port, const http::ClientTls& tls) = 0;

  const DialerOptions options;
};

// `env` must run on `context`, and both must outlive the dialer.
std::shared_ptr<WebhookDialer> make_socket_dialer(asio::io_context& context, Env env, DialerOptions options);

}  // namespace kubeloop::apiserver
