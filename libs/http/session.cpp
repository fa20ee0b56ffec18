// Serves one connection: reads a request, calls the handler, writes the response, and repeats this until either side
// closes the connection. Each phase has a time limit.
#include "libs/http/session.hpp"

#include <fmt/format.h>
#include <boost/asio/post.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <charconv>

#include "libs/base/task_group.hpp"
#include "libs/http/byte_stream.hpp"
#include "libs/http/connection_input.hpp"
#include "libs/http/http2_session.hpp"
#include "libs/http/joined_streams.hpp"
#include "libs/http/message.hpp"
#include "libs/http/message_encoding.hpp"
#include "libs/http/paced_content.hpp"
#include "libs/http/streamed_body.hpp"

namespace kubeloop::http {
namespace {

// Smaller bodies are appended to the head, which saves a write and a TLS record.
constexpr std::size_t kGathered = 32 * 1024;
// A large body is written in slices, each with its own write-stall deadline.
constexpr std::size_t kWriteSlice = 256 * 1024;

DecoderLimits decoder_limits(const SessionLimits& limits) {
  DecoderLimits decoder;
  decoder.header_bytes = limits.header_bytes;
  decoder.body_bytes = limits.body_bytes;
  return decoder;
}

bool has_no_body(int code) {
  return code / 100 == 1 || code == 204 || code == 304;
}

const LongContent* long_content(const Response& response) {
  return dynamic_cast<const LongContent*>(std::get<Body>(response.body).content().get());
}

Response too_large(std::size_t limit) {
  return status_response(413, "RequestEntityTooLarge", fmt::format("Request entity too large: limit is {}", limit));
}

// Counts a request for as long as the handler has it.
class HandledRequest {
 public:
  explicit HandledRequest(std::shared_ptr<SessionHost> host) : host_(std::move(host)) {
    if (++host_->handled_requests >= SessionHost::kManyRequests)
      host_->busy_until = host_->env.clock.now() + SessionHost::kBusyAfterwards;
  }
  HandledRequest(const HandledRequest&) = delete;
  ~HandledRequest() { --host_->handled_requests; }

 private:
  std::shared_ptr<SessionHost> host_;
};

class Session {
 public:
  // `carrier`: for a stream of HTTP/2, the session of its connection, which outlives this one.
  Session(std::shared_ptr<SessionHost> host, std::unique_ptr<ByteStream> stream, Session* carrier = nullptr)
      : host_(std::move(host)),
        carrier_(carrier),
        stream_(std::move(stream)),
        deadline_(host_->env.clock, *stream_),
        input_(*stream_),
        decoder_(decoder_limits(host_->limits)),
        slot_(host_->connections, *stream_),
        tasks_(host_->env) {}
  ~Session() { count_body(0); }

  awaitable<void> run();

 private:
  awaitable<void> serve();
  awaitable<bool> begins_with_http2();
  awaitable<void> carry_streams();
  awaitable<void> serve_stream(std::unique_ptr<ByteStream> stream);
  awaitable<bool> read_request();
  void recognize_client(const std::string& name);
  awaitable<void> look_up_client(Headers headers);
  void set_read_deadline();
  // The time limit for a phase that may take as long as `limit` for known clients.
  Duration limit_for_client(Duration limit) const;
  std::optional<Response> check_unfinished();
  bool count_body(std::size_t bytes);
  awaitable<Response> call(Request request);
  awaitable<bool> respond(Response response);
  awaitable<bool> respond_with_text(Response response);
  awaitable<bool> respond_in_parts(Response response);
  awaitable<bool> respond_with_stream(Response response);
  awaitable<void> hand_over(Response response);
  Response decoder_refusal() const;
  awaitable<void> refuse(Response response);
  awaitable<void> linger();
  awaitable<bool> send(std::string_view first, std::string_view second);
  void append_connection_field(std::string& head);

  enum class Reading { kNothing, kHeader, kBody };

  std::shared_ptr<SessionHost> host_;
  Session* carrier_;
  std::unique_ptr<ByteStream> stream_;
  StreamDeadline deadline_;
  ConnectionInput input_;
  RequestDecoder decoder_;
  OpenConnections::Slot slot_;
  Signal changed_;
  TaskGroup tasks_;
  std::string out_;
  Reading reading_ = Reading::kNothing;
  bool is_first_ = true;
  bool is_known_ = false;  // the client is not a stranger
  bool has_checked_head_ = false;
  std::size_t counted_body_ = 0;  // this session's part of SessionHost::bodies_bytes
  // About the request that is being answered.
  bool is_head_ = false;
  bool is_http_1_0_ = false;
  bool keeps_alive_ = false;
  bool accepts_gzip_ = false;
};

awaitable<void> Session::run() {
  ++host_->counters.connections;
  std::exception_ptr error;
  try {
    co_await serve();
  } catch (...) {
    error = std::current_exception();
  }
  if (deadline_.is_expired()) ++host_->counters.expired;
  if (slot_.is_dropped()) ++host_->counters.dropped;
  deadline_.clear();
  stream_->close();
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await tasks_.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
}

awaitable<void> Session::serve() {
  deadline_.set(limit_for_client(host_->limits.header_read));
  if (auto error = co_await stream_->open(); error) {
    host_->env.log.debug("a connection from {} was not set up: {}", stream_->peer().address, error.message());
    co_return;
  }
  if (!stream_->peer().common_name.empty()) recognize_client(stream_->peer().common_name);
  if (carrier_ && carrier_->is_known_) recognize_client(carrier_->slot_.client());
  if (stream_->peer().certificate && !carrier_) co_await look_up_client(Headers());
  if (co_await begins_with_http2()) co_return co_await carry_streams();
  while (co_await read_request()) {
    if (slot_.is_dropped()) co_return;
    slot_.begin_request();
    deadline_.clear();
    is_first_ = false;
    keeps_alive_ = decoder_.keeps_alive();
    is_http_1_0_ = decoder_.is_http_1_0();
    Request request = decoder_.take();
    is_head_ = request.method == "HEAD";
    request.peer = stream_->peer();
    accepts_gzip_ = gets_gzip(request);
    Response response = co_await call(std::move(request));
    count_body(0);
    if (!co_await respond(std::move(response)) || !keeps_alive_) co_return;
    slot_.end_request();
    // A client that sends many requests at once takes turns with the others.
    if (!input_.bytes().empty()) co_await asio::post(asio::use_awaitable);
  }
}

awaitable<bool> Session::begins_with_http2() {
  if (!host_->takes_http2 || carrier_) co_return false;
  deadline_.set(limit_for_client(host_->limits.header_read));
  while (input_.bytes().size() < kHttp2Beginning.size()) {
    if (!co_await input_.fill()) co_return false;
  }
  co_return input_.bytes().starts_with(kHttp2Beginning);
}

awaitable<void> Session::carry_streams() {
  slot_.begin_request();
  Http2Carrier carrier{.stream = *stream_, .input = input_, .deadline = deadline_};
  carrier.serve_stream = [this](std::unique_ptr<ByteStream> stream) { return serve_stream(std::move(stream)); };
  carrier.limit_for_client = [this](Duration limit) { return limit_for_client(limit); };
  co_await serve_http2(*host_, carrier);
}

awaitable<void> Session::serve_stream(std::unique_ptr<ByteStream> stream) {
  Session session(host_, std::move(stream), this);
  co_await session.run();
}

void Session::recognize_client(const std::string& name) {
  is_known_ = true;
  slot_.recognize(name);
  if (!carrier_) return;
  carrier_->is_known_ = true;
  carrier_->slot_.recognize(name);
}

awaitable<void> Session::look_up_client(Headers headers) {
  if (!host_->check_head) recognize_client("");
  if (is_known_ || !host_->look_up_client) co_return;
  Request head("GET", "/");
  head.headers = std::move(headers);
  head.peer = stream_->peer();
  deadline_.clear();  // the next read sets it again
  const auto name = co_await host_->look_up_client(std::move(head));
  if (!name.empty()) recognize_client(name);
}

Duration Session::limit_for_client(Duration limit) const {
  bool is_stranger = host_->check_head && !is_known_;
  return is_stranger ? std::min(limit, host_->limits.stranger) : limit;
}

// Returns true when decoder_ holds a complete request, false when the connection is finished.
awaitable<bool> Session::read_request() {
  reading_ = Reading::kNothing;
  has_checked_head_ = false;
  bool has_continued = false, has_looked_up = false;
  for (bool is_waiting = false;; is_waiting = true) {
    if (is_waiting || input_.bytes().empty()) {
      set_read_deadline();
      if (!co_await input_.fill()) co_return false;
    }
    input_.consume(decoder_.feed(input_.bytes()));
    if (!is_known_ && decoder_.is_header_done() && !std::exchange(has_looked_up, true)) {
      co_await look_up_client(decoder_.unfinished().headers);
    }
    if (decoder_.is_done()) co_return true;
    std::optional<Response> refusal;
    if (decoder_.failure_code() != 0) {
      refusal = decoder_refusal();
    } else if (decoder_.is_header_done()) {
      refusal = check_unfinished();
    }
    if (refusal) {
      co_await refuse(std::move(*refusal));
      co_return false;
    }
    if (has_continued || !decoder_.is_header_done() || !decoder_.wants_continue() || decoder_.is_http_1_0()) continue;
    has_continued = true;
    if (!co_await send("HTTP/1.1 100 Continue\r\n\r\n", std::string_view())) co_return false;
    reading_ = Reading::kNothing;  // send() has cleared the deadline for the body
  }
}

// Each phase of a request has one fixed deadline, so that a slow client cannot extend it byte by byte.
void Session::set_read_deadline() {
  const auto& limits = host_->limits;
  bool has_body_begun = decoder_.is_header_done();
  if (has_body_begun && reading_ != Reading::kBody) {
    reading_ = Reading::kBody;
    deadline_.set(limit_for_client(limits.body_read));
  } else if (!has_body_begun && reading_ == Reading::kNothing) {
    bool is_idle = !is_first_ && input_.bytes().empty() && !decoder_.has_begun();
    if (!is_idle) reading_ = Reading::kHeader;
    deadline_.set(limit_for_client(is_idle ? limits.idle : limits.header_read));
  }
}

// Called while the body of a request is arriving. Returns the response if the rest of it shall not be read.
std::optional<Response> Session::check_unfinished() {
  const auto& limits = host_->limits;
  Request& request = decoder_.unfinished();
  if (host_->check_head && !std::exchange(has_checked_head_, true)) {
    request.peer = stream_->peer();
    if (auto refusal = host_->check_head(request)) return refusal;
  }
  if (host_->check_head && !is_known_ && request.body.size() > limits.stranger_body_bytes) {
    return too_large(limits.stranger_body_bytes);
  }
  if (count_body(request.body.capacity())) return std::nullopt;
  auto response = status_response(429, "TooManyRequests", "too many large requests at the same time, try again later");
  response.headers.add("Retry-After", "1");
  return response;
}

// Returns false when all bodies together take too much memory.
bool Session::count_body(std::size_t bytes) {
  host_->bodies_bytes += bytes - std::exchange(counted_body_, bytes);
  return host_->bodies_bytes <= host_->limits.all_bodies_bytes;
}

awaitable<Response> Session::call(Request request) {
  ++host_->counters.requests;
  const HandledRequest handled(host_);
  std::string what = "unknown exception";
  try {
    Response response = co_await host_->handler(std::move(request));
    co_return response;
  } catch (const std::exception& e) {
    what = e.what();
  } catch (...) {
  }
  auto state = co_await asio::this_coro::cancellation_state;
  if (state.cancelled() != asio::cancellation_type::none) {
    throw boost::system::system_error(asio::error::operation_aborted);
  }
  ++host_->counters.handler_exceptions;
  host_->env.log.error("a handler failed: {}", what);
  co_return status_response(500, "InternalError", "Internal error occurred: " + what);
}

awaitable<bool> Session::respond(Response response) {
  if (std::holds_alternative<std::unique_ptr<Duplex>>(response.body)) {
    co_await hand_over(std::move(response));
    co_return false;
  }
  if (has_token(response.headers.get("Connection"), "close")) keeps_alive_ = false;
  bool is_sent = false;
  if (response.is_stream()) {
    is_sent = co_await respond_with_stream(std::move(response));
  } else if (long_content(response) && !is_head_ && !accepts_gzip_) {
    is_sent = co_await respond_in_parts(std::move(response));
  } else {
    is_sent = co_await respond_with_text(std::move(response));
  }
  co_return is_sent;
}

awaitable<bool> Session::respond_with_text(Response response) {
  std::string body = std::move(std::get<Body>(response.body)).text();
  bool is_bodiless = has_no_body(response.code);
  if (body.size() > host_->limits.gzip_from_bytes && accepts_gzip_ && !is_bodiless && !is_head_ &&
      !response.headers.has("Content-Encoding")) {
    body = co_await gzip(host_->env, body);
    response.headers.add("Content-Encoding", "gzip");
    response.headers.add("Vary", "Accept-Encoding");
  }
  out_.clear();
  append_response_head(out_, response.code, response.headers);
  if (!is_bodiless) {
    char digits[24];
    auto end = std::to_chars(digits, digits + sizeof digits, body.size()).ptr;
    append_field(out_, "Content-Length", std::string_view(digits, end));
  }
  append_connection_field(out_);
  out_ += "\r\n";
  std::string_view rest = is_bodiless || is_head_ ? std::string_view() : std::string_view(body);
  if (rest.size() <= kGathered) {
    out_ += rest;
    rest = std::string_view();
  }
  bool is_sent = co_await send(out_, rest);
  co_return is_sent;
}

awaitable<bool> Session::respond_in_parts(Response response) {
  const LongContent& content = *long_content(response);
  const auto* paced = dynamic_cast<const PacedContent*>(&content);
  std::string slice;
  append_response_head(slice, response.code, response.headers);
  append_field(slice, "Content-Length", std::to_string(content.size()));
  append_connection_field(slice);
  slice += "\r\n";
  for (std::size_t i = 0; i < content.parts(); ++i) {
    if (slice.size() >= (paced ? PacedContent::kSliceBytes : kWriteSlice)) {
      if (!co_await send(slice, std::string_view())) co_return false;
      slice.clear();
      // A client that reads fast takes turns with the others.
      if (paced) {
        co_await paced->wait_for_turn();
      } else {
        co_await asio::post(asio::use_awaitable);
      }
    }
    content.append_part(i, slice);
  }
  co_return co_await send(slice, std::string_view());
}

awaitable<bool> Session::respond_with_stream(Response response) {
  ++host_->counters.streams;
  auto reader = std::move(std::get<std::unique_ptr<BodyReader>>(response.body));
  const bool is_websocket = response.code == 101;
  bool is_chunked = !is_http_1_0_ && !is_websocket;
  bool is_bodiless = is_head_ || (has_no_body(response.code) && !is_websocket) || !reader;
  if (!is_chunked) keeps_alive_ = false;
  std::string head;
  append_response_head(head, response.code, response.headers);
  if (is_chunked && !has_no_body(response.code)) append_field(head, "Transfer-Encoding", "chunked");
  is_websocket ? append_field(head, "Connection", "Upgrade") : append_connection_field(head);
  head += "\r\n";
  if (is_bodiless) {
    reader.reset();
    if (is_chunked && !is_head_ && !has_no_body(response.code)) head += "0\r\n\r\n";
    bool is_sent = co_await send(head, std::string_view());
    co_return is_sent;
  }
  bool is_reading = input_.is_reading_ahead();
  input_.begin_read_ahead();
  if (!is_reading) tasks_.spawn("read ahead", input_.read_ahead(host_->limits.pipelined_bytes, changed_));
  const Framing framing = is_websocket ? Framing::kWebSocket : is_chunked ? Framing::kChunked : Framing::kUntilClosed;
  StreamedBody streamed(*host_, *stream_, deadline_, input_, changed_, framing);
  bool is_complete = co_await streamed.run(std::move(head), std::move(reader));
  input_.end_read_ahead();
  co_return is_complete;
}

// The connection changes its protocol, and from now on the handler's Duplex speaks with the client.
awaitable<void> Session::hand_over(Response response) {
  ++host_->counters.streams;
  std::string head;
  append_response_head(head, response.code, response.headers);
  append_field(head, "Connection", "Upgrade");
  head += "\r\n";
  if (!co_await send(head, std::string_view())) co_return;
  auto duplex = std::move(std::get<std::unique_ptr<Duplex>>(response.body));
  co_await join_streams(host_->env, *stream_, input_, *duplex);
}

// The response to input that is not an acceptable request.
Response Session::decoder_refusal() const {
  int code = decoder_.failure_code();
  if (code == 413) return too_large(host_->limits.body_bytes);
  if (code == 431) {
    return status_response(code, "RequestHeaderFieldsTooLarge",
                           fmt::format("the request header is too large: limit is {}", host_->limits.header_bytes));
  }
  if (code == 501) return status_response(code, "", "the only transfer coding that is supported is \"chunked\"");
  return status_response(code, "BadRequest", fmt::format("the request is not HTTP/1.1: {}", decoder_.failure()));
}

// Responds without having read the whole request, which ends the connection.
awaitable<void> Session::refuse(Response response) {
  ++host_->counters.refused;
  decoder_.take();  // frees the body
  count_body(0);
  keeps_alive_ = is_head_ = is_http_1_0_ = accepts_gzip_ = false;
  const bool is_sent = co_await respond_with_text(std::move(response));
  if (is_sent) co_await linger();
}

// Closing a socket with unread bytes resets the connection, and the client could lose the response. So read on for a
// while.
awaitable<void> Session::linger() {
  stream_->end_writing();
  deadline_.set(host_->limits.linger);
  std::size_t left = host_->limits.linger_bytes;
  for (bool has_more = true; has_more;) {
    std::size_t n = input_.bytes().size();
    if (n > left) co_return;
    left -= n;
    input_.consume(n);
    has_more = co_await input_.fill();
  }
}

awaitable<bool> Session::send(std::string_view first, std::string_view second) {
  std::string_view slice = second.substr(0, kWriteSlice);
  deadline_.set(limit_for_client(host_->limits.write_stall));
  auto error = co_await stream_->write(first, slice);
  while (!error && slice.size() < second.size()) {
    second.remove_prefix(slice.size());
    slice = second.substr(0, kWriteSlice);
    deadline_.set(limit_for_client(host_->limits.write_stall));
    error = co_await stream_->write(slice, std::string_view());
  }
  deadline_.clear();
  co_return !error;
}

void Session::append_connection_field(std::string& head) {
  if (!keeps_alive_) {
    append_field(head, "Connection", "close");
  } else if (is_http_1_0_) {
    append_field(head, "Connection", "keep-alive");
  }
}

}  // namespace

awaitable<void> serve_session(std::shared_ptr<SessionHost> host, std::unique_ptr<ByteStream> stream) {
  Session session(std::move(host), std::move(stream));
  co_await session.run();
}

}  // namespace kubeloop::http
