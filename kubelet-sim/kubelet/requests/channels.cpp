// Carries the streams of `kubectl exec` and `attach` over WebSocket or SPDY, and agrees on the protocol with the
// client. Source: k8s.io/apimachinery/pkg/util/remotecommand and the streaming server of k8s.io/kubelet (v1.35).
#include "kubelet-sim/kubelet/requests/channels.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

#include "kubelet-sim/kubelet/requests/channel_socket.hpp"
#include "libs/base/text.hpp"
#include "libs/http/spdy.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Each version adds something: 3 the size of the terminal, 4 the Status as JSON, 5 the end of the input.
int version_of_protocol(std::string_view protocol) {
  return protocol.starts_with('v') ? protocol[1] - '0' : 1;
}

// Before version 4, clients get only the message of a failure.
std::string status_for_version(std::string_view status, int version) {
  if (version >= 4) return std::string(status);
  return nlohmann::json::parse(status).value("message", "");
}

class WebSocketChannels final : public Channels {
 public:
  WebSocketChannels(std::string_view protocol, const ChannelRequest& wanted)
      : socket_(protocol), version_(version_of_protocol(protocol)), wanted_(wanted) {}

  std::vector<ChannelInput> read(std::string_view bytes, std::string& replies) override {
    constexpr std::uint8_t kEndOfChannel = 255;  // its message is the number of that channel
    std::vector<ChannelInput> all;
    for (auto& message : socket_.read(bytes, replies)) {
      if (message.channel != kEndOfChannel) {
        all.push_back({static_cast<Channel>(message.channel), std::move(message.bytes), false});
      } else if (version_ >= 5 && message.bytes.size() == 1) {
        all.push_back({static_cast<Channel>(message.bytes[0]), "", true});
      }
    }
    return all;
  }
  bool is_open() const override { return true; }
  bool is_closed() const override { return socket_.is_closed(); }
  // An empty message tells the client that the session stands.
  void begin(std::string& out) override {
    for (const auto channel : {Channel::kOutput, Channel::kErrors, Channel::kStatus}) {
      if (is_wanted(channel)) return write(channel, "", out);
    }
  }
  void write(Channel channel, std::string_view bytes, std::string& out) override {
    if (is_wanted(channel)) socket_.write(std::to_underlying(channel), bytes, out);
  }
  void ping(std::string& out) override { socket_.probe(out); }
  void finish(std::string_view status, std::string& out) override {
    if (const auto text = status_for_version(status, version_); !text.empty()) write(Channel::kStatus, text, out);
    http::append_close(out);
  }

 private:
  bool is_wanted(Channel channel) const {
    if (channel == Channel::kOutput) return wanted_.has_output;
    if (channel == Channel::kErrors) return wanted_.has_errors && !wanted_.has_terminal;
    return true;
  }

  ChannelSocket socket_;
  int version_;
  ChannelRequest wanted_;
};

// The client opens one stream for each channel, and names it in a header.
class SpdyChannels final : public Channels {
 public:
  SpdyChannels(std::string_view protocol, const ChannelRequest& wanted) : version_(version_of_protocol(protocol)) {
    const bool has_errors = wanted.has_errors && !wanted.has_terminal;
    const bool has_size = wanted.has_terminal && version_ >= 3;
    expected_ = 1 + wanted.has_input + wanted.has_output + has_errors + has_size;
  }

  std::vector<ChannelInput> read(std::string_view bytes, std::string& replies) override {
    reader_.feed(bytes);
    std::vector<ChannelInput> all;
    while (auto frame = reader_.next()) {
      using Kind = http::SpdyFrame::Kind;
      if (frame->kind == Kind::kPing) http::append_spdy_ping(replies, frame->stream);
      is_away_ |= frame->kind == Kind::kAway;
      if (frame->kind == Kind::kOpen) {
        if (auto channel = channel_of(frame->headers.get("streamtype"))) streams_[*channel] = frame->stream;
        replies_.append(replies, frame->stream);
      }
      const auto stream = std::ranges::find(streams_, frame->stream, [](const auto& one) { return one.second; });
      if (stream == streams_.end() || (frame->data.empty() && !frame->is_last)) continue;
      all.push_back({stream->first, std::move(frame->data), frame->is_last});
    }
    return all;
  }
  bool is_open() const override { return streams_.size() >= static_cast<std::size_t>(expected_); }
  bool is_closed() const override { return is_away_ || reader_.is_broken(); }
  void begin(std::string& /*out*/) override {}
  void write(Channel channel, std::string_view bytes, std::string& out) override {
    if (auto stream = streams_.find(channel); stream != streams_.end()) {
      http::append_spdy_data(out, stream->second, bytes, false);
    }
  }
  void ping(std::string& out) override { write(Channel::kStatus, "", out); }
  void finish(std::string_view status, std::string& out) override {
    write(Channel::kStatus, status_for_version(status, version_), out);
    for (const auto& [channel, stream] : streams_) http::append_spdy_data(out, stream, "", true);
  }

 private:
  static std::optional<Channel> channel_of(std::string_view type) {
    static const std::map<std::string_view, Channel> kTypes = {{"stdin", Channel::kInput},
                                                               {"stdout", Channel::kOutput},
                                                               {"stderr", Channel::kErrors},
                                                               {"error", Channel::kStatus},
                                                               {"resize", Channel::kSize}};
    auto found = kTypes.find(type);
    return found == kTypes.end() ? std::nullopt : std::optional(found->second);
  }

  http::SpdyReader reader_;
  http::SpdyReplies replies_;
  std::map<Channel, std::uint32_t> streams_;
  int version_;
  int expected_ = 0;
  bool is_away_ = false;
};

// Version 5 is taken wherever it stands in the client's list; of the others, its first.
Result<std::string> choose_channel_protocol(std::vector<std::string_view> offered,
                                            std::span<const std::string_view> known) {
  constexpr std::string_view kNewest = "v5.channel.k8s.io";
  if (std::ranges::count(offered, kNewest) > 0) return std::string(kNewest);
  return http::choose_protocol(std::move(offered), known);
}

}  // namespace

std::unique_ptr<Channels> open_channels(const http::Headers& headers, const ChannelRequest& wanted,
                                        http::Response& response) {
  static constexpr std::string_view kOfWebSocket[] = {"v4.channel.k8s.io", "v4.base64.channel.k8s.io", "channel.k8s.io",
                                                      "base64.channel.k8s.io", ""};
  static constexpr std::string_view kOfSpdy[] = {"v4.channel.k8s.io", "v3.channel.k8s.io", "v2.channel.k8s.io",
                                                 "channel.k8s.io"};
  const auto offered_for_spdy = http::offered_protocols(headers, "X-Stream-Protocol-Version");
  Result<std::string> protocol =
      failure(400, "BadRequest", "unable to upgrade: use a WebSocket, or SPDY/3.1 with X-Stream-Protocol-Version");
  if (http::wants_websocket(headers)) {
    protocol = choose_channel_protocol(http::offered_protocols(headers), kOfWebSocket);
    if (protocol) {
      response = http::accepted_websocket(headers, *protocol);
      return std::make_unique<WebSocketChannels>(*protocol, wanted);
    }
  } else if (to_lower(headers.get("Upgrade")) == "spdy/3.1" && !offered_for_spdy.empty()) {
    protocol = choose_channel_protocol(offered_for_spdy, kOfSpdy);
    if (protocol) {
      response.code = 101;
      response.headers.add("Upgrade", "SPDY/3.1");
      response.headers.add("X-Stream-Protocol-Version", *protocol);
      return std::make_unique<SpdyChannels>(*protocol, wanted);
    }
  }
  response = http::Response(protocol.error().code(), "text/plain", protocol.error().message() + "\n");
  return nullptr;
}

}  // namespace kubeloop::kubelet_sim
