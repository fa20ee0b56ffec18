// Implements serve_http2(). nghttp2 does no I/O: read_frames() feeds it, and write_frames() takes what it wants to
// send. Three tasks serve each stream: the session, one that passes on the request, and one that passes on the
// response.
#include "libs/http/http2_session.hpp"

#include <fmt/format.h>
#include <boost/asio/this_coro.hpp>

#include <algorithm>
#include <map>
#include <new>
#include <optional>
#include <vector>

#include "libs/base/task_group.hpp"
#include "libs/http/http2_frames.hpp"
#include "libs/http/message_encoding.hpp"
#include "libs/http/response_decoder.hpp"

namespace kubeloop::http {
namespace {

constexpr std::uint32_t kMaxHttp2Streams = 250;
// The handler of a stream that the client has reset may still run. A client with more tasks is disconnected.
constexpr std::size_t kMaxHttp2Tasks = std::size_t{6} * kMaxHttp2Streams;
// How much of a response waits for the client's window, and how much is written at once.
constexpr std::size_t kHttp2QueueBytes = std::size_t{64} * 1024;

nghttp2_nv http2_field(std::string& name, std::string& value) {
  return {reinterpret_cast<std::uint8_t*>(name.data()), reinterpret_cast<std::uint8_t*>(value.data()), name.size(),
          value.size(), NGHTTP2_NV_FLAG_NONE};
}

struct Http2Exchange {
  std::int32_t id = 0;
  Request head;
  std::string authority;
  std::size_t header_bytes = 0;
  std::unique_ptr<ByteStream> pipe;  // to its session; null until the header is complete
  std::string upload;                // not yet passed on; at most the stream's window
  std::string download;              // not yet sent
  bool is_uploaded = false, is_downloaded = false, is_closed = false;
  Signal has_upload, has_room;

  void close() {
    is_closed = true;
    if (pipe) pipe->close();
    has_upload.notify();
    has_room.notify();
  }
};

class Http2Session {
 public:
  Http2Session(const SessionHost& host, const Http2Carrier& carrier);
  ~Http2Session() { nghttp2_session_del(frames_); }
  Http2Session(const Http2Session&) = delete;
  Http2Session& operator=(const Http2Session&) = delete;

  awaitable<void> run();

 private:
  using ExchangePtr = std::shared_ptr<Http2Exchange>;

  static Http2Session& of(void* user) { return *static_cast<Http2Session*>(user); }
  ExchangePtr find(std::int32_t id) const {
    const auto found = exchanges_.find(id);
    return found == exchanges_.end() ? nullptr : found->second;
  }

  static int on_begin(nghttp2_session* /*frames*/, const nghttp2_frame* frame, void* user) {
    if (frame->headers.cat != NGHTTP2_HCAT_REQUEST) return 0;
    of(user).header_began_ = of(user).now();
    auto& exchange = of(user).exchanges_[frame->hd.stream_id] = std::make_shared<Http2Exchange>();
    exchange->id = frame->hd.stream_id;
    return 0;
  }

  static int on_field(nghttp2_session* /*frames*/, const nghttp2_frame* frame, const std::uint8_t* name_octets,
                      std::size_t name_size, const std::uint8_t* value_octets, std::size_t value_size,
                      std::uint8_t /*flags*/, void* user) {
    const ExchangePtr exchange = of(user).find(frame->hd.stream_id);
    if (!exchange || exchange->pipe) return 0;  // trailers are ignored
    // What is kept by then is enough for the session to answer 431.
    if (exchange->header_bytes > of(user).host_.limits.header_bytes) return 0;
    const std::string_view name = text_of_octets(name_octets, name_size);
    std::string value(text_of_octets(value_octets, value_size));
    if (name == ":method") {
      exchange->head.method = std::move(value);
    } else if (name == ":path") {
      exchange->head.target = std::move(value);
    } else if (name == ":authority") {
      exchange->authority = std::move(value);
    } else if (!name.starts_with(':') && name != "expect") {
      exchange->header_bytes += name.size() + value.size() + std::string_view(": \r\n").size();
      exchange->head.headers.add(std::string(name), std::move(value));
    }
    return 0;
  }

  static int on_data(nghttp2_session* frames, std::uint8_t /*flags*/, std::int32_t id, const std::uint8_t* data,
                     std::size_t size, void* user) {
    nghttp2_session_consume_connection(frames, size);
    if (const ExchangePtr exchange = of(user).find(id)) exchange->upload += text_of_octets(data, size);
    return 0;
  }

  static int on_frame(nghttp2_session* /*frames*/, const nghttp2_frame* frame, void* user) {
    const ExchangePtr exchange = of(user).find(frame->hd.stream_id);
    if (!exchange || (frame->hd.type != NGHTTP2_HEADERS && frame->hd.type != NGHTTP2_DATA)) return 0;
    exchange->is_uploaded = (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0;
    exchange->has_upload.notify();
    if (exchange->pipe) return 0;
    of(user).header_began_.reset();
    if (of(user).tasks_.live() > kMaxHttp2Tasks) return NGHTTP2_ERR_CALLBACK_FAILURE;
    of(user).begin(exchange);
    return 0;
  }

  static int on_close(nghttp2_session* /*frames*/, std::int32_t id, std::uint32_t /*code*/, void* user) {
    const auto entry = of(user).exchanges_.extract(id);
    if (!entry) return 0;
    if (!entry.mapped()->pipe) of(user).header_began_.reset();
    entry.mapped()->close();
    return 0;
  }

  static ssize_t take_download(nghttp2_session* /*frames*/, std::int32_t id, std::uint8_t* buffer, std::size_t room,
                               std::uint32_t* flags, nghttp2_data_source* /*source*/, void* user) {
    const ExchangePtr exchange = of(user).find(id);
    if (!exchange) return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
    if (exchange->download.empty() && !exchange->is_downloaded) return NGHTTP2_ERR_DEFERRED;
    const std::size_t size = exchange->download.copy(reinterpret_cast<char*>(buffer), room);
    exchange->download.erase(0, size);
    if (exchange->download.empty() && exchange->is_downloaded) *flags |= NGHTTP2_DATA_FLAG_EOF;
    exchange->has_room.notify();
    of(user).last_active_ = of(user).now();
    return static_cast<ssize_t>(size);
  }

  Instant now() const { return host_.env.clock.now(); }
  void begin(const ExchangePtr& exchange);
  awaitable<void> serve_stream(std::unique_ptr<ByteStream> stream);
  awaitable<void> pass_request(ExchangePtr exchange, bool has_body);
  awaitable<void> pass_response(ExchangePtr exchange);
  void submit_head(std::int32_t id, const Response& head);
  awaitable<void> read_frames();
  void set_waiting_deadline();
  awaitable<void> write_frames();

  const SessionHost& host_;
  const Http2Carrier& carrier_;
  Instant last_active_;                  // when a session last ended, or a part of a response was sent
  std::optional<Instant> header_began_;  // of an unfinished header, which blocks all streams
  std::size_t open_sessions_ = 0;
  nghttp2_session* frames_ = nullptr;
  std::map<std::int32_t, ExchangePtr> exchanges_;
  Signal has_output_;
  bool has_ended_ = false;
  TaskGroup tasks_;
};

Http2Session::Http2Session(const SessionHost& host, const Http2Carrier& carrier)
    : host_(host), carrier_(carrier), last_active_(now()), tasks_(host.env) {
  nghttp2_session_callbacks* callbacks = nullptr;
  nghttp2_option* options = nullptr;
  if (nghttp2_session_callbacks_new(&callbacks) == 0 && nghttp2_option_new(&options) == 0) {
    nghttp2_session_callbacks_set_on_begin_headers_callback(callbacks, on_begin);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_field);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, on_frame);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
    nghttp2_option_set_no_auto_window_update(options, 1);
    nghttp2_session_server_new2(&frames_, callbacks, this, options);
  }
  nghttp2_option_del(options);
  nghttp2_session_callbacks_del(callbacks);
  if (frames_ == nullptr) throw std::bad_alloc();
  const nghttp2_settings_entry limit{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, kMaxHttp2Streams};
  nghttp2_submit_settings(frames_, NGHTTP2_FLAG_NONE, &limit, 1);
}

void Http2Session::begin(const ExchangePtr& exchange) {
  Pipe pipe = make_pipe(PipeOptions(), carrier_.stream.peer());
  exchange->pipe = std::move(pipe.client);
  tasks_.spawn("request of a stream", pass_request(exchange, !exchange->is_uploaded));
  tasks_.spawn("session of a stream", serve_stream(std::move(pipe.server)));
  tasks_.spawn("response of a stream", pass_response(exchange));
}

awaitable<void> Http2Session::serve_stream(std::unique_ptr<ByteStream> stream) {
  ++open_sessions_;
  has_output_.notify();
  co_await carrier_.serve_stream(std::move(stream));
  --open_sessions_;
  last_active_ = now();
  has_output_.notify();
}

// A session that refuses the request stops reading. The rest of the body is then discarded.
awaitable<void> Http2Session::pass_request(ExchangePtr exchange, bool has_body) {
  std::string text;
  append_request_head(text, exchange->head, exchange->authority);
  append_field(text, "Connection", "close");
  if (has_body) append_field(text, "Transfer-Encoding", "chunked");
  text += "\r\n";
  while (!exchange->is_closed) {
    const std::string part = std::exchange(exchange->upload, std::string());
    const bool is_last = exchange->is_uploaded;
    if (!part.empty()) text += fmt::format("{:x}\r\n{}\r\n", part.size(), part);
    if (has_body && is_last) text += "0\r\n\r\n";
    std::ignore = co_await exchange->pipe->write(text, std::string_view());
    if (is_last) co_return;
    text.clear();
    nghttp2_session_consume_stream(frames_, exchange->id, part.size());
    has_output_.notify();
    if (exchange->upload.empty() && !exchange->is_uploaded) co_await exchange->has_upload.wait();
  }
}

void Http2Session::submit_head(std::int32_t id, const Response& head) {
  auto texts = head.headers.fields();
  texts.emplace(texts.begin(), ":status", std::to_string(head.code));
  std::vector<nghttp2_nv> fields;
  fields.reserve(texts.size());
  for (auto& [name, value] : texts) fields.push_back(http2_field(name, value));
  nghttp2_data_provider body = {};
  body.read_callback = take_download;
  nghttp2_submit_response(frames_, id, fields.data(), fields.size(), &body);
}

awaitable<void> Http2Session::pass_response(ExchangePtr exchange) {
  ResponseDecoder decoder(exchange->head.method == "HEAD", 0);
  ConnectionInput input(*exchange->pipe);
  bool has_head = false;
  while (!decoder.is_done()) {
    const bool has_more = co_await input.fill();
    if (exchange->is_closed) co_return;
    input.consume(decoder.feed(input.bytes()));
    if (!has_more) decoder.feed_end();
    has_output_.notify();
    if (decoder.is_failed()) {
      nghttp2_submit_rst_stream(frames_, NGHTTP2_FLAG_NONE, exchange->id, NGHTTP2_INTERNAL_ERROR);
      co_return;
    }
    if (decoder.is_header_done() && !std::exchange(has_head, true)) submit_head(exchange->id, decoder.take_head());
    exchange->download += decoder.take_body();
    exchange->is_downloaded = decoder.is_done();
    nghttp2_session_resume_data(frames_, exchange->id);
    while (exchange->download.size() > kHttp2QueueBytes && !exchange->is_closed) co_await exchange->has_room.wait();
  }
}

awaitable<void> Http2Session::read_frames() {
  for (bool has_more = true; has_more;) {
    const std::string_view bytes = carrier_.input.bytes();
    if (nghttp2_session_mem_recv(frames_, reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()) < 0) break;
    carrier_.input.consume(bytes.size());
    has_output_.notify();
    has_more = co_await carrier_.input.fill();
  }
  has_ended_ = true;
  has_output_.notify();
}

// Pings, settings and a header that arrives byte by byte do not extend it. An open session has deadlines of its own.
void Http2Session::set_waiting_deadline() {
  carrier_.deadline.clear();
  if (open_sessions_ > 0 && !header_began_) return;
  const Instant end = header_began_ ? *header_began_ + carrier_.limit_for_client(host_.limits.header_read)
                                    : last_active_ + carrier_.limit_for_client(host_.limits.idle);
  carrier_.deadline.set(std::max<Duration>(end - now(), Duration::zero()));
}

awaitable<void> Http2Session::write_frames() {
  std::string gathered;
  while (!has_ended_) {
    gathered.clear();
    if (gather_frames(frames_, kHttp2QueueBytes, gathered) != 0) co_return;
    if (!gathered.empty()) {
      carrier_.deadline.set(carrier_.limit_for_client(host_.limits.write_stall));
      if (co_await carrier_.stream.write(gathered, std::string_view())) co_return;
      continue;
    }
    if (nghttp2_session_want_read(frames_) == 0) co_return;
    set_waiting_deadline();
    co_await has_output_.wait();
  }
}

awaitable<void> Http2Session::run() {
  tasks_.spawn("frames", read_frames());
  std::exception_ptr error;
  try {
    co_await write_frames();
  } catch (...) {
    error = std::current_exception();
  }
  carrier_.deadline.clear();
  carrier_.stream.close();
  for (const auto& [id, exchange] : exchanges_) exchange->close();
  co_await asio::this_coro::throw_if_cancelled(false);
  // As in HTTP/1.1, a request is carried out even if its client leaves. Only the server's stop cancels it.
  if (!error) {
    try {
      co_await tasks_.join();
    } catch (...) {
      error = std::current_exception();
    }
  }
  co_await tasks_.stop_and_join();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
}

}  // namespace

awaitable<void> serve_http2(const SessionHost& host, const Http2Carrier& carrier) {
  Http2Session session(host, carrier);
  co_await session.run();
}

}  // namespace kubeloop::http
