// Implements the handshake and the frames of a WebSocket.
#include "libs/http/websocket.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/http/message_encoding.hpp"

namespace kubeloop::http {
namespace {

constexpr std::size_t kMaxMessageBytes = 32 << 20;

// The payload of a client's frame, which is always masked.
std::string unmasked(std::string_view mask, std::string_view payload) {
  std::string out(payload);
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = static_cast<char>(out[i] ^ mask[i % 4]);
  return out;
}

std::uint64_t big_endian(std::string_view bytes) {
  std::uint64_t value = 0;
  for (const char c : bytes) value = value << 8 | static_cast<unsigned char>(c);
  return value;
}

std::optional<Frame> read_websocket_frame(std::string_view bytes, bool is_masked) {
  if (bytes.size() < 2) return std::nullopt;
  Frame frame;
  frame.size = bytes.size();
  const auto code = static_cast<unsigned char>(bytes[1]);
  if ((code >= 0x80) != is_masked) return frame;
  const std::size_t length_bytes = (code & 0x7f) == 126 ? 2 : (code & 0x7f) == 127 ? 8 : 0;
  const std::size_t head = 2 + length_bytes + (is_masked ? 4 : 0);
  if (bytes.size() < head) return std::nullopt;
  const std::uint64_t length = length_bytes == 0 ? code & 0x7fu : big_endian(bytes.substr(2, length_bytes));
  if (length > kMaxMessageBytes) return frame;
  if (length > bytes.size() - head) return std::nullopt;
  frame.kind = static_cast<FrameKind>(bytes[0] & 15);
  frame.is_last = (bytes[0] & 0x80) != 0;
  const auto payload = bytes.substr(head, length);
  frame.payload = is_masked ? unmasked(bytes.substr(head - 4, 4), payload) : std::string(payload);
  frame.size = head + length;
  return frame;
}

// A ping gets a pong, and a close a close.
void answer_control_frame(const Frame& frame, std::string& replies) {
  constexpr std::size_t kMaxControlBytes = 125;
  const auto payload = std::string_view(frame.payload).substr(0, kMaxControlBytes);
  if (frame.kind == FrameKind::kPing) append_frame(replies, FrameKind::kPong, payload);
  if (frame.kind == FrameKind::kClose) append_frame(replies, FrameKind::kClose, payload);
}

}  // namespace

bool wants_websocket(const Headers& headers) {
  if (to_lower(headers.get("Upgrade")) != "websocket") return false;
  return std::ranges::any_of(headers.all("Connection"), [](auto list) { return has_token(list, "upgrade"); });
}

std::vector<std::string_view> offered_protocols(const Headers& headers, std::string_view field) {
  std::vector<std::string_view> offered;
  for (const auto list : headers.all(field)) {
    for (auto name : split(list, ',')) {
      name = trim(name);
      if (!name.empty()) offered.push_back(name);
    }
  }
  return offered;
}

Result<std::string> choose_protocol(std::vector<std::string_view> offered, std::span<const std::string_view> known) {
  if (offered.empty()) offered.emplace_back();
  const auto chosen = std::ranges::find_first_of(offered, known);
  if (chosen != offered.end()) return std::string(*chosen);
  std::vector<std::string_view> named(known.begin(), known.end());
  std::erase(named, "");
  return failure(
      403, "Forbidden",
      fmt::format("unable to upgrade: unable to negotiate protocol: client supports [{}], server accepts [{}]",
                  fmt::join(offered, " "), fmt::join(named, " ")));
}

Response websocket_response(const Headers& headers, std::unique_ptr<BodyReader> frames) {
  const std::string key(headers.get("Sec-WebSocket-Key"));
  const auto offered = offered_protocols(headers);
  const bool is_known_version = headers.get("Sec-WebSocket-Version") == "13";
  if (key.empty() || !is_known_version || offered.size() > 1) {
    Response refusal(400, "text/plain; charset=utf-8", "the WebSocket handshake is not valid\n");
    if (!is_known_version) refusal.headers.add("Sec-WebSocket-Version", "13");
    return refusal;
  }
  if (headers.get("Origin").empty()) return Response(403, "text/plain; charset=utf-8", "");
  Response response = accepted_websocket(headers, offered.empty() ? "" : offered.front());
  response.body = std::move(frames);
  return response;
}

Response accepted_websocket(const Headers& headers, std::string_view protocol) {
  Response response;
  response.code = 101;
  response.headers.add("Upgrade", "websocket");
  constexpr const char* kServer = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";  // the same for all servers
  response.headers.add("Sec-WebSocket-Accept",
                       crypto::base64_encode(crypto::sha1(std::string(headers.get("Sec-WebSocket-Key")) + kServer)));
  if (!protocol.empty()) response.headers.add("Sec-WebSocket-Protocol", std::string(protocol));
  return response;
}

void append_frame(std::string& out, FrameKind kind, std::string_view payload) {
  constexpr int kIsLast = 0x80;
  out += static_cast<char>(kIsLast | static_cast<int>(kind));
  const int length_bytes = payload.size() < 126 ? 0 : payload.size() < 65536 ? 2 : 8;
  out += static_cast<char>(length_bytes == 0 ? payload.size() : length_bytes == 2 ? 126 : 127);
  for (int i = length_bytes - 1; i >= 0; --i) out += static_cast<char>(payload.size() >> (8 * i));
  out += payload;
}

void append_close(std::string& out) {
  constexpr std::string_view kNormal = "\x03\xe8";  // the status 1000
  append_frame(out, FrameKind::kClose, kNormal);
}

void append_client_frame(std::string& out, FrameKind kind, std::string_view payload) {
  const std::size_t length_at = out.size() + 1;
  append_frame(out, kind, payload);
  out[length_at] |= '\x80';
  out.insert(out.size() - payload.size(), 4, '\0');
}

std::optional<Frame> read_client_frame(std::string_view bytes) {
  return read_websocket_frame(bytes, true);
}

std::optional<Frame> read_server_frame(std::string_view bytes) {
  return read_websocket_frame(bytes, false);
}

ClientFrames take_client_frames(std::string_view bytes, std::string& replies) {
  ClientFrames taken;
  while (!taken.is_closed) {
    const auto frame = read_client_frame(bytes.substr(taken.size));
    if (!frame) break;
    taken.size += frame->size;
    taken.is_closed = frame->kind == FrameKind::kClose;
    answer_control_frame(*frame, replies);
  }
  return taken;
}

std::vector<std::string> ClientMessages::read(std::string_view bytes, std::string& replies) {
  constexpr std::string_view kTooLarge = "\x03\xf1";  // the status 1009
  std::vector<std::string> messages;
  if (is_closed_) return messages;
  unread_ += bytes;
  std::size_t taken = 0;
  while (!is_closed_) {
    const auto frame = read_client_frame(std::string_view(unread_).substr(taken));
    if (!frame) break;
    taken += frame->size;
    if (frame->kind > FrameKind::kBinary) {
      answer_control_frame(*frame, replies);
      is_closed_ = frame->kind == FrameKind::kClose;
    } else if (message_.size() + frame->payload.size() > kMaxMessageBytes) {
      append_frame(replies, FrameKind::kClose, kTooLarge);
      is_closed_ = true;
    } else {
      message_ += frame->payload;
      if (frame->is_last) messages.push_back(std::exchange(message_, {}));
    }
  }
  unread_.erase(0, taken);
  return messages;
}

}  // namespace kubeloop::http
