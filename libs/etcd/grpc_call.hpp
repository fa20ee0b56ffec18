// One gRPC call on an HTTP/2 connection: the framing of its messages, and the status with which it ends. Serves both
// for calls with one answer and for streams. Destroying it cancels it.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/etcd/http2.hpp"

namespace kubeloop::etcd {

inline constexpr std::size_t kGrpcPrefixBytes = 5;
inline constexpr std::size_t kMaxAnswerBytes = 1u << 30;  // of one message

struct GrpcStatus {
  // gRPC's numbers, as far as they are told apart here.
  enum Code : std::int8_t {
    kBroken = -1,  // the call has ended without a status
    kOk = 0,
    kInvalidArgument = 3,
    kNotFound = 5,
    kPermissionDenied = 7,
    kResourceExhausted = 8,
    kFailedPrecondition = 9,
    kOutOfRange = 11,
    kUnimplemented = 12,
    kUnauthenticated = 16,
  };
  int code = kBroken;
  std::string message;
  bool is_unseen = false;  // with kBroken: the server has certainly not acted on the call
};

class GrpcCall final : private Http2Stream {
 public:
  enum class Shape : std::uint8_t { kOneAnswer, kStream };

  // `request` is the message, behind kGrpcPrefixBytes bytes of room for its frame. The headers are those of the method
  // and the server, as for Http2Connection::open().
  GrpcCall(std::shared_ptr<Http2Connection> connection, std::span<const Http2Header> headers, std::string request,
           Shape shape);
  ~GrpcCall() override;
  GrpcCall(const GrpcCall&) = delete;

  // Waits until the call has ended, or a stream has a message. May return earlier; false: the deadline has come.
  awaitable<bool> wait_until(const Env& env, Instant deadline) { return changed_.wait_until(env, deadline); }
  // The oldest message that has not been taken. A stream's server pauses while messages are left lying.
  std::optional<std::string> take_message();
  bool has_ended() const { return has_ended_; }
  const GrpcStatus& status() const { return status_; }  // once it has ended
  // Ends the call without a status, unless it has ended.
  void give_up(std::string_view problem);

 private:
  void on_header(std::string_view name, std::string_view value) override;
  bool on_data(std::string_view bytes) override;
  void on_end(std::string_view problem, bool is_unseen) override;

  std::shared_ptr<Http2Connection> connection_;
  Shape shape_;
  std::string prefix_;  // of the message that is arriving
  std::string arriving_;
  std::size_t arriving_size_ = 0;
  std::vector<std::string> messages_;
  std::size_t next_message_ = 0;  // those before it have been taken
  GrpcStatus status_;
  bool has_ended_ = false;
  Signal changed_;
};

}  // namespace kubeloop::etcd
