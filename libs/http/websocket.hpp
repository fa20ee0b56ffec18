// A WebSocket (RFC 6455): the handshake, and frames as bytes. Pure. For a stream of messages to
// the client (a watch), the session sends the body of the response as it is, answers the client's frames, and ends the
// connection after it.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "libs/http/message.hpp"

namespace kubeloop::http {

// Whether the request asks for a WebSocket: `Connection: Upgrade` and `Upgrade: websocket`.
bool wants_websocket(const Headers& headers);

// The protocols that the client offers in all header fields of this name, in its order.
std::vector<std::string_view> offered_protocols(const Headers& headers,
                                                std::string_view field = "Sec-WebSocket-Protocol");
// The first offered protocol that is one of `known`. A client that offers none gets "", if that is known. 403
// otherwise.
Result<std::string> choose_protocol(std::vector<std::string_view> offered, std::span<const std::string_view> known);

// The 101 that accepts the handshake; `frames` is a stream of whole frames. 400 or 403 when the handshake is not valid:
// like Kubernetes, refuses clients that send no Origin.
Response websocket_response(const Headers& headers, std::unique_ptr<BodyReader> frames);

// The 101 that accepts the handshake with this protocol, without a body.
Response accepted_websocket(const Headers& headers, std::string_view protocol);

enum class FrameKind : std::uint8_t { kMore = 0, kText = 1, kBinary = 2, kClose = 8, kPing = 9, kPong = 10 };
// Appends a message as one frame, as servers send them: without a mask.
void append_frame(std::string& out, FrameKind kind, std::string_view payload);

// Appends the frame with which a server ends a WebSocket in the normal way.
void append_close(std::string& out);

// A message may come in several frames: all but the first have the kind kMore.
struct Frame {
  FrameKind kind = FrameKind::kClose;  // also for bytes that are no frame
  bool is_last = true;                 // of its message
  std::string payload;
  std::size_t size = 0;  // of the frame
};
// Reads the frame at the beginning of `bytes`; nothing: it is not complete.
std::optional<Frame> read_client_frame(std::string_view bytes);

// The client's side. Its mask is zero: masks protect proxies from the scripts of web pages, and we run none.
void append_client_frame(std::string& out, FrameKind kind, std::string_view payload);
std::optional<Frame> read_server_frame(std::string_view bytes);

// Takes the whole frames from the beginning of `bytes` and appends what must be answered to `replies`: pings with
// pongs, a close with a close.
struct ClientFrames {
  std::size_t size = 0;    // of the frames taken
  bool is_closed = false;  // the client has closed the WebSocket, or its bytes are no frames
};
ClientFrames take_client_frames(std::string_view bytes, std::string& replies);

// Joins the frames of a client into its messages.
class ClientMessages {
 public:
  // Returns the messages that `bytes` complete. Appends answers to `replies`, like take_client_frames().
  std::vector<std::string> read(std::string_view bytes, std::string& replies);
  // The client has closed the WebSocket, broken the protocol or sent a message of more than 32 MiB. The last of the
  // replies was a close then, after which the server must send nothing.
  bool is_closed() const { return is_closed_; }

 private:
  std::string unread_, message_;
  bool is_closed_ = false;
};

}  // namespace kubeloop::http
