// The connection of `kubectl port-forward`: many conversations with the ports of one pod, each as two streams of SPDY.
// Newer clients send the same bytes in the messages of a WebSocket.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "libs/http/message.hpp"
#include "libs/http/spdy.hpp"
#include "libs/http/websocket.hpp"
#include "libs/os/kernel/sockets.hpp"

namespace kubeloop::kubelet_sim {

// Connects to a port. Nothing: nobody listens there.
using PortOpener = std::function<std::optional<Connection>(int port)>;
// What the container runtime says then.
std::string port_refusal(int port);

class ForwardStream final : public http::Duplex {
 public:
  ForwardStream(const Env& env, PortOpener open, bool is_websocket)
      : env_(env.child("port-forward")), open_(std::move(open)), is_websocket_(is_websocket) {}

  awaitable<Result<std::string>> read() override;
  awaitable<Result<void>> write(std::string bytes) override;
  void close() override;

 private:
  struct Talk {
    int port = 0;
    std::uint32_t errors = 0, data = 0;  // the streams; 0: not opened yet
    std::optional<Connection> connection;
  };
  // The bytes of SPDY in what the client has sent.
  std::string unwrapped(std::string bytes);
  void take(http::SpdyFrame frame);
  void open_stream(const http::SpdyFrame& frame);
  void finish(std::map<std::string, Talk>::iterator talk);
  void collect();
  bool must_client_wait();

  Env env_;
  PortOpener open_;
  bool is_websocket_;
  http::ClientMessages messages_;
  http::SpdyReader reader_;
  http::SpdyReplies replies_;
  std::map<std::string, Talk> talks_;  // by the client's request id
  std::string spdy_, out_;             // what to send: as SPDY, and as it travels
  bool is_closed_ = false;
  std::shared_ptr<SignalWaiter> reader_waiter_ = std::make_shared<SignalWaiter>();
  std::shared_ptr<SignalWaiter> writer_waiter_ = std::make_shared<SignalWaiter>();
};

}  // namespace kubeloop::kubelet_sim
