// The client's side of one HTTP/2 connection, over a ByteStream. nghttp2 makes and reads the frames, and only
// http2.cpp knows it. All that is sent during one turn of the event loop leaves in one write. Single-threaded.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

#include "libs/base/env.hpp"
#include "libs/base/signal.hpp"
#include "libs/http/byte_stream.hpp"

struct nghttp2_session;

namespace kubeloop::etcd {

struct Http2Header {
  std::string_view name;  // in lower case, and a literal
  std::string_view value;
};

// One request and its response. The callbacks run inside the connection, so they must not call it.
class Http2Stream {
 public:
  virtual ~Http2Stream() = default;
  virtual void on_header(std::string_view name, std::string_view value) = 0;  // also for trailers
  // Returns whether more is wanted now. If not, the server stops within one window, until read_on() is called.
  virtual bool on_data(std::string_view bytes) = 0;
  // The last call. `problem` is empty if the server has ended the stream properly. `is_unseen`: the server has
  // certainly not acted on the request.
  virtual void on_end(std::string_view problem, bool is_unseen) = 0;

 private:
  friend class Http2Connection;
  std::int32_t id_ = 0;  // 0: not open
  std::string unsent_;
  std::size_t offset_ = 0;     // of the first byte of unsent_ that is still to be sent
  std::size_t held_back_ = 0;  // bytes received for which the window has not been opened again
  bool stays_open_ = false;
  bool has_sent_body_ = false;
};

class Http2Connection {
 public:
  explicit Http2Connection(std::unique_ptr<http::ByteStream> stream);
  ~Http2Connection();
  Http2Connection(const Http2Connection&) = delete;

  // Run both, once each. They return when the connection is closed. read() connects first.
  awaitable<void> read();
  awaitable<void> write();

  // Waits until the server has sent its settings, or the connection is closed. With TLS 1.3, only the settings show
  // that the server accepts our certificate.
  awaitable<void> until_settled();
  bool accepts_streams() const;
  bool has_streams() const { return !streams_.empty(); }
  // Why the connection is closed; nothing until then.
  const std::optional<std::string>& problem() const { return problem_; }
  // Whether TLS has refused one of the two certificates, or one side does not speak TLS.
  bool has_tls_problem() const { return has_tls_problem_; }
  // Whether any byte has arrived since the last call. Call it every second or so: it also answers a ping that can wait.
  bool take_sign_of_life();

  // Sends a request; with `stays_open`, its body is not ended. `stream` must live until on_end() or cancel().
  void open(Http2Stream& stream, std::span<const Http2Header> headers, std::string body, bool stays_open);
  // These two do nothing if the stream has ended.
  void read_on(Http2Stream& stream);
  void cancel(Http2Stream& stream);  // on_end() is not called
  static bool has_sent_body(const Http2Stream& stream) { return stream.has_sent_body_; }

  // Stands for the requests that have been made so far.
  std::int32_t mark() const { return last_id_; }
  // Ends those of them that still run with this problem, unless they stay open.
  void give_up_until(std::int32_t mark, std::string_view problem);
  // Ends all streams with this problem. Only the first call counts.
  void close(std::string problem);

 private:
  struct Callbacks;

  void close(const boost::system::error_code& error);
  Http2Stream* find(std::int32_t id) const;
  void end(std::int32_t id, std::string_view problem, bool is_refused);

  std::unique_ptr<http::ByteStream> bytes_;
  nghttp2_session* session_ = nullptr;
  std::unordered_map<std::int32_t, Http2Stream*> streams_;
  std::int32_t last_id_ = 0;
  Signal has_output_;
  Signal settled_;
  std::optional<std::string> problem_;
  bool is_connected_ = false;
  bool has_settings_ = false;
  bool has_received_ = false;
  bool owes_bandwidth_ping_ = false;
  bool has_tls_problem_ = false;
};

}  // namespace kubeloop::etcd
