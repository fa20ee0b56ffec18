// Numbered channels on one WebSocket, for exec, attach and port-forward. A message is the number of its channel as one
// byte, then the data; in the protocols with "base64" it is text: a digit, then the data in base64. Pure: bytes in,
// bytes out. Source: k8s.io/apimachinery/pkg/util/httpstream/wsstream.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "libs/http/websocket.hpp"

namespace kubeloop::kubelet_sim {

class ChannelSocket {
 public:
  struct Message {
    std::uint8_t channel = 0;
    std::string bytes;
  };

  explicit ChannelSocket(std::string_view protocol) : is_base64_(protocol.contains("base64.")) {}

  // Takes bytes from the client, and appends the answers to pings and to a close to `replies`. Drops messages that are
  // empty or no base64.
  std::vector<Message> read(std::string_view bytes, std::string& replies);
  // The WebSocket is closed; nothing more may be written.
  bool is_closed() const { return messages_.is_closed(); }
  // Appends at least one message, even without `bytes`.
  void write(std::uint8_t channel, std::string_view bytes, std::string& out) const;
  // Appends something that the client ignores: a pong, since it cannot answer a ping while it waits to write.
  static void probe(std::string& out) { http::append_frame(out, http::FrameKind::kPong, ""); }

 private:
  bool is_base64_;
  http::ClientMessages messages_;
};

}  // namespace kubeloop::kubelet_sim
