// Cuts a log into messages, a part at a time, so that a long one does not hold the event loop.
#include "apiserver/hub/log_socket.hpp"

#include "libs/base/crypto/encoding.hpp"
#include "libs/http/websocket.hpp"

namespace kubeloop::apiserver {
namespace {

class LogMessages final : public http::BodyReader {
 public:
  LogMessages(http::Response log, bool is_base64) : text_(log.text()), is_base64_(is_base64) {
    if (log.is_stream()) more_ = std::move(std::get<std::unique_ptr<http::BodyReader>>(log.body));
  }

  awaitable<Result<http::Body>> next() override {
    if (!std::exchange(has_begun_, true)) co_return http::Body(message(""));
    if (sent_ == text_.size() && more_) {
      auto piece = co_await more_->next();
      if (!piece) co_return piece;
      text_ = std::move(*piece).text();
      sent_ = 0;
    }
    std::string frames;
    while (sent_ < text_.size() && frames.size() < kPartBytes) {
      const auto bytes = std::string_view(text_).substr(sent_, kMessageBytes);
      frames += message(bytes);
      sent_ += bytes.size();
    }
    co_return http::Body(std::move(frames));
  }

 private:
  static constexpr std::size_t kMessageBytes = 2048;  // as in Kubernetes; clients have limits
  static constexpr std::size_t kPartBytes = 65536;

  std::string message(std::string_view bytes) const {
    std::string frame;
    if (is_base64_) {
      http::append_frame(frame, http::FrameKind::kText, crypto::base64_encode(bytes));
    } else {
      http::append_frame(frame, http::FrameKind::kBinary, bytes);
    }
    return frame;
  }

  std::string text_;
  std::size_t sent_ = 0;                    // of text_
  std::unique_ptr<http::BodyReader> more_;  // null unless the log is followed
  bool is_base64_;
  bool has_begun_ = false;
};

}  // namespace

http::Response log_over_websocket(const http::Headers& request_headers, http::Response log) {
  static constexpr std::string_view kKnown[] = {"binary.k8s.io", "base64.binary.k8s.io", ""};
  const auto protocol = http::choose_protocol(http::offered_protocols(request_headers), kKnown);
  if (!protocol) return http::Response(protocol.error().code(), "text/plain", protocol.error().message() + "\n");
  auto response = http::accepted_websocket(request_headers, *protocol);
  response.body = std::make_unique<LogMessages>(std::move(log), protocol->starts_with("base64."));
  return response;
}

}  // namespace kubeloop::apiserver
