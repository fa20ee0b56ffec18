// Carries the streams of `kubectl exec` and `attach` over WebSocket or SPDY, and agrees on the protocol with the
// client. Source: k8s.io/apimachinery/pkg/util/remotecommand and the streaming server of k8s.io/kubelet (v1.35).
#include "kubelet-sim/requests/channels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "libs/base/text.hpp"
#include "libs/http/spdy.hpp"
#include "libs/http/websocket.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Each message begins with the number of its channel. Since v5, the client can end its input.
class WebSocketChannels final : public Channels {
 public:
  std::vector<ChannelInput> read(std::string_view bytes, std::string& replies) override {
    constexpr std::size_t kMaxMessageBytes = 32 << 20;
    constexpr char kEnd = '\xff';
    bytes_ += bytes;
    std::size_t at = 0;
    std::vector<ChannelInput> all;
    while (!is_closed_) {
      auto frame = http::read_client_frame(std::string_view(bytes_).substr(at));
      if (!frame) break;
      at += frame->size;
      if (frame->kind == http::FrameKind::kPing) append_frame(replies, http::FrameKind::kPong, frame->payload);
      is_closed_ = frame->kind == http::FrameKind::kClose;
      if (frame->kind > http::FrameKind::kBinary) continue;
      message_ += frame->payload;
      is_closed_ = message_.size() > kMaxMessageBytes;
      if (!frame->is_last) continue;
      ChannelInput input;
      if (!message_.empty()) {
        input.is_end = message_[0] == kEnd;
        input.channel = static_cast<Channel>(input.is_end ? message_.back() : message_[0]);
        if (!input.is_end) input.bytes = message_.substr(1);
        all.push_back(std::move(input));
      }
      message_.clear();
    }
    bytes_.erase(0, at);
    return all;
  }
  bool is_open() const override { return true; }
  bool is_closed() const override { return is_closed_; }
  void write(Channel channel, std::string_view bytes, std::string& out) override {
    append_frame(out, http::FrameKind::kBinary, static_cast<char>(channel) + std::string(bytes));
  }
  // A pong, since the client cannot answer a ping while it waits to write.
  void ping(std::string& out) override { append_frame(out, http::FrameKind::kPong, ""); }
  void finish(std::string_view status, std::string& out) override {
    constexpr std::string_view kNormal = "\x03\xe8";  // 1000
    write(Channel::kStatus, status, out);
    append_frame(out, http::FrameKind::kClose, kNormal);
  }

 private:
  std::string bytes_, message_;
  bool is_closed_ = false;
};

// The client opens one stream for each channel, and names it in a header.
class SpdyChannels final : public Channels {
 public:
  explicit SpdyChannels(const ChannelRequest& wanted) {
    expected_ =
        1 + wanted.has_input + wanted.has_output + (wanted.has_errors && !wanted.has_terminal) + wanted.has_terminal;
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
  void write(Channel channel, std::string_view bytes, std::string& out) override {
    if (auto stream = streams_.find(channel); stream != streams_.end()) {
      http::append_spdy_data(out, stream->second, bytes, false);
    }
  }
  void ping(std::string& out) override { write(Channel::kStatus, "", out); }
  void finish(std::string_view status, std::string& out) override {
    write(Channel::kStatus, status, out);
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
  int expected_ = 0;
  bool is_away_ = false;
};

// The first of our protocols that the client offers, the newest first; "" = none.
std::string choose_protocol(const http::Headers& headers, std::string_view field) {
  static constexpr std::array<std::string_view, 2> kKnown = {"v5.channel.k8s.io", "v4.channel.k8s.io"};
  for (auto known : kKnown) {
    for (auto list : headers.all(field)) {
      for (auto offered : split(list, ',')) {
        while (offered.starts_with(' ')) offered.remove_prefix(1);
        if (offered == known) return std::string(known);
      }
    }
  }
  return "";
}

}  // namespace

std::unique_ptr<Channels> open_channels(const http::Headers& headers, const ChannelRequest& wanted,
                                        http::Response& response) {
  if (http::wants_websocket(headers)) {
    const auto protocol = choose_protocol(headers, "Sec-WebSocket-Protocol");
    if (!protocol.empty()) {
      response = http::accepted_websocket(headers, protocol);
      return std::make_unique<WebSocketChannels>();
    }
  } else if (to_lower(headers.get("Upgrade")) == "spdy/3.1") {
    const auto protocol = choose_protocol(headers, "X-Stream-Protocol-Version");
    if (!protocol.empty()) {
      response.code = 101;
      response.headers.add("Upgrade", "SPDY/3.1");
      response.headers.add("X-Stream-Protocol-Version", protocol);
      return std::make_unique<SpdyChannels>(wanted);
    }
  }
  response = http::Response(400, "text/plain", "none of the offered stream protocols is known here\n");
  return nullptr;
}

}  // namespace kubeloop::kubelet_sim
