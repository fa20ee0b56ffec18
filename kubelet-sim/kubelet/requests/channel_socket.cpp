// Encodes and decodes the messages of a ChannelSocket.
#include "kubelet-sim/kubelet/requests/channel_socket.hpp"

#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim {

std::vector<ChannelSocket::Message> ChannelSocket::read(std::string_view bytes, std::string& replies) {
  std::vector<Message> all;
  for (const auto& message : messages_.read(bytes, replies)) {
    if (message.empty()) continue;
    const auto data = std::string_view(message).substr(1);
    if (!is_base64_) {
      all.push_back({static_cast<std::uint8_t>(message[0]), std::string(data)});
    } else if (auto decoded = crypto::base64_decode(data)) {
      all.push_back({static_cast<std::uint8_t>(message[0] - '0'), std::move(*decoded)});
    }
  }
  return all;
}

void ChannelSocket::write(std::uint8_t channel, std::string_view bytes, std::string& out) const {
  constexpr std::size_t kMessageBytes = 32768;  // as in Kubernetes; some clients refuse more than twice that
  do {
    const auto data = bytes.substr(0, kMessageBytes);
    bytes.remove_prefix(data.size());
    if (is_base64_) {
      http::append_frame(out, http::FrameKind::kText, static_cast<char>('0' + channel) + crypto::base64_encode(data));
    } else {
      http::append_frame(out, http::FrameKind::kBinary, static_cast<char>(channel) + std::string(data));
    }
  } while (!bytes.empty());
}

}  // namespace kubeloop::kubelet_sim
