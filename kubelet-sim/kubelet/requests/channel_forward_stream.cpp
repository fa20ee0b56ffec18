// Passes bytes between the channels of a WebSocket and connections to a pod. Whoever is faster has to wait.
#include "kubelet-sim/kubelet/requests/channel_forward_stream.hpp"

#include <fmt/format.h>

#include <map>

#include "kubelet-sim/kubelet/requests/channel_socket.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class ChannelForwardStream final : public http::Duplex {
 public:
  ChannelForwardStream(Env env, std::string_view protocol, const std::vector<int>& ports, const PortOpener& open)
      : env_(std::move(env)), socket_(protocol) {
    for (std::size_t channel = 0; channel < 2 * ports.size(); ++channel) {
      const int port = ports[channel / 2];
      socket_.write(channel, std::string{static_cast<char>(port & 0xff), static_cast<char>(port >> 8)}, out_);
    }
    for (std::size_t i = 0; i < ports.size(); ++i) {
      if (auto connection = open(ports[i])) {
        connections_.emplace(2 * i, std::move(*connection));
      } else {
        socket_.write(2 * i + 1, fmt::format("error forwarding port {}: {}", ports[i], port_refusal(ports[i])), out_);
      }
    }
  }

  awaitable<Result<std::string>> read() override {
    for (collect(); out_.empty() && !is_closed_; collect()) {
      const bool is_woken = co_await reader_->signal.wait_until(env_, env_.clock.now() + kProbeEvery);
      if (!is_woken && must_client_wait()) ChannelSocket::probe(out_);
    }
    writer_->wake();
    co_return std::exchange(out_, {});
  }

  awaitable<Result<void>> write(std::string bytes) override {
    if (is_closed_) co_return Result<void>();
    for (const auto& message : socket_.read(bytes, out_)) {
      const auto found = connections_.find(message.channel);
      if (found != connections_.end() && !message.bytes.empty()) found->second.out->put(message.bytes, WallTime());
    }
    if (socket_.is_closed()) close();
    reader_->wake();
    while (!is_closed_ && must_client_wait()) co_await writer_->signal.wait();
    co_return Result<void>();
  }

  void close() override {
    is_closed_ = true;
    connections_.clear();
    reader_->wake();
    writer_->wake();
  }

 private:
  // While the client has to wait, nobody reads its connection. Only a write shows then that it has vanished.
  static constexpr Duration kProbeEvery = 2s;

  // Takes a piece of what each server has sent.
  void collect() {
    if (is_closed_) return;
    for (auto next = connections_.begin(); next != connections_.end();) {
      const auto current = next++;
      Stream& in = *current->second.in;
      if (const auto piece = in.take(); !piece) {
        in.watch(reader_);
      } else if (piece->empty()) {
        connections_.erase(current);
        writer_->wake();
      } else {
        socket_.write(current->first, *piece, out_);
      }
    }
    if (!connections_.empty()) return;
    http::append_close(out_);
    close();
  }

  bool must_client_wait() {
    for (const auto& [channel, connection] : connections_) {
      if (!connection.out->is_full()) continue;
      connection.out->watch(writer_);
      return true;
    }
    return out_.size() > kPipeBytes;
  }

  Env env_;
  ChannelSocket socket_;
  std::map<std::uint8_t, Connection> connections_;  // by the channel for their data
  std::string out_;
  bool is_closed_ = false;
  std::shared_ptr<SignalWaiter> reader_ = std::make_shared<SignalWaiter>();
  std::shared_ptr<SignalWaiter> writer_ = std::make_shared<SignalWaiter>();
};

}  // namespace

std::unique_ptr<http::Duplex> channel_forward_stream(const Env& env, std::string_view protocol,
                                                     const std::vector<int>& ports, const PortOpener& open) {
  return std::make_unique<ChannelForwardStream>(env.child("port-forward"), protocol, ports, open);
}

}  // namespace kubeloop::kubelet_sim
