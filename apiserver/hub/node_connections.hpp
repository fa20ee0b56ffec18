// Connects the hub with kubelets in other processes: one pool of connections for each address. The target of a request
// is a whole URL with http. Owned by the program; runs on its io_context.
#pragma once
#include <boost/asio/io_context.hpp>

#include <map>
#include <memory>
#include <string>

#include "libs/base/env.hpp"
#include "libs/http/http_transport.hpp"

namespace kubeloop::apiserver {

class NodeConnections final : public http::Transport {
 public:
  // `key_file` is the kubeconfig of kubelet-sim, from which the key of its port is derived; "": the URLs have the key.
  NodeConnections(boost::asio::io_context& context, Env env, std::string key_file)
      : context_(context), env_(std::move(env)), key_file_(std::move(key_file)) {}
  // 503 unless a kubelet-sim on this machine has that port and key (is_server_announced()). Nothing else is dialled.
  awaitable<Result<http::Response>> send(http::Request request) override;

 private:
  boost::asio::io_context& context_;
  Env env_;
  std::string key_file_;
  std::map<int, std::unique_ptr<http::HttpTransport>> pools_;  // by port
};

}  // namespace kubeloop::apiserver
