// Implements Http2Connection with nghttp2, which does no I/O: read() feeds it, and write() takes what it wants to send.
#include "libs/etcd/http2.hpp"

#include <algorithm>
#include <array>
#include <new>
#include <utility>
#include <vector>

#include "libs/http/http2_frames.hpp"

namespace kubeloop::etcd {
namespace {

constexpr std::int32_t kStreamWindowBytes = 4 << 20;  // what a reader that has stopped may still be sent
constexpr std::int32_t kConnectionWindowBytes = 1 << 30;
constexpr std::uint32_t kMaxFrameBytes = 1 << 20;
constexpr std::size_t kReadBytes = 64 << 10;
constexpr std::size_t kGatheredBytes = 256 << 10;  // a write begins when it has this many
constexpr std::size_t kMaxRequestHeaders = 8;
// A server in Go measures the bandwidth with this ping, at the first request after each answer to it. Answered at once,
// it costs every call a write and a wake-up.
constexpr std::array<std::uint8_t, 8> kBandwidthPing{2, 4, 16, 16, 9, 14, 7, 7};

using http::text_of_octets;

std::uint8_t* as_octets(std::string_view text) {
  return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
}

}  // namespace

struct Http2Connection::Callbacks {
  static Http2Connection& of(void* user) { return *static_cast<Http2Connection*>(user); }

  static int on_header(nghttp2_session*, const nghttp2_frame* frame, const std::uint8_t* name, std::size_t name_size,
                       const std::uint8_t* value, std::size_t value_size, std::uint8_t, void* user) {
    auto* stream = of(user).find(frame->hd.stream_id);
    if (stream) stream->on_header(text_of_octets(name, name_size), text_of_octets(value, value_size));
    return 0;
  }

  static int on_data(nghttp2_session* session, std::uint8_t, std::int32_t id, const std::uint8_t* data,
                     std::size_t size, void* user) {
    nghttp2_session_consume_connection(session, size);
    auto* stream = of(user).find(id);
    if (!stream) return 0;
    stream->held_back_ += size;
    const bool wants_more = stream->on_data(text_of_octets(data, size));
    if (wants_more) nghttp2_session_consume_stream(session, id, std::exchange(stream->held_back_, 0));
    return 0;
  }

  static int on_frame(nghttp2_session* session, const nghttp2_frame* frame, void* user) {
    auto& self = of(user);
    if (frame->hd.type == NGHTTP2_SETTINGS && !self.has_settings_) {
      self.has_settings_ = true;
      self.settled_.notify();
    }
    if (frame->hd.type == NGHTTP2_PING && (frame->hd.flags & NGHTTP2_FLAG_ACK) == 0) {
      const bool may_wait = std::ranges::equal(frame->ping.opaque_data, kBandwidthPing);
      self.owes_bandwidth_ping_ |= may_wait;
      if (!may_wait) nghttp2_submit_ping(session, NGHTTP2_FLAG_ACK, frame->ping.opaque_data);
    }
    const bool is_of_response = frame->hd.type == NGHTTP2_HEADERS || frame->hd.type == NGHTTP2_DATA;
    if (!is_of_response || (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) == 0) return 0;
    const std::int32_t id = frame->hd.stream_id;
    if (nghttp2_session_get_stream_local_close(session, id) == 0) {
      nghttp2_submit_rst_stream(session, NGHTTP2_FLAG_NONE, id, NGHTTP2_NO_ERROR);
    }
    self.end(id, "", false);
    return 0;
  }

  static int on_close(nghttp2_session*, std::int32_t id, std::uint32_t code, void* user) {
    if (!of(user).find(id)) return 0;
    of(user).end(id, std::string("the stream was reset: ") + nghttp2_http2_strerror(code),
                 code == NGHTTP2_REFUSED_STREAM);
    return 0;
  }

  static ssize_t take_body(nghttp2_session*, std::int32_t id, std::uint8_t* buffer, std::size_t room,
                           std::uint32_t* flags, nghttp2_data_source*, void* user) {
    auto* stream = of(user).find(id);
    if (!stream) return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
    const std::size_t size = std::min(room, stream->unsent_.size() - stream->offset_);
    if (size == 0 && stream->stays_open_) return NGHTTP2_ERR_DEFERRED;
    stream->unsent_.copy(reinterpret_cast<char*>(buffer), size, stream->offset_);
    stream->offset_ += size;
    if (stream->offset_ == stream->unsent_.size()) {
      stream->unsent_.clear();
      stream->offset_ = 0;
      stream->has_sent_body_ = true;
      if (!stream->stays_open_) *flags |= NGHTTP2_DATA_FLAG_EOF;
    }
    return static_cast<ssize_t>(size);
  }
};

Http2Connection::Http2Connection(std::unique_ptr<http::ByteStream> stream) : bytes_(std::move(stream)) {
  nghttp2_session_callbacks* callbacks = nullptr;
  nghttp2_option* options = nullptr;
  if (nghttp2_session_callbacks_new(&callbacks) == 0 && nghttp2_option_new(&options) == 0) {
    nghttp2_session_callbacks_set_on_header_callback(callbacks, Callbacks::on_header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, Callbacks::on_data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, Callbacks::on_frame);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, Callbacks::on_close);
    nghttp2_option_set_no_auto_window_update(options, 1);
    nghttp2_option_set_no_auto_ping_ack(options, 1);
    nghttp2_session_client_new2(&session_, callbacks, this, options);
  }
  nghttp2_option_del(options);
  nghttp2_session_callbacks_del(callbacks);
  if (!session_) throw std::bad_alloc();
  const nghttp2_settings_entry settings[] = {{NGHTTP2_SETTINGS_ENABLE_PUSH, 0},
                                             {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, kStreamWindowBytes},
                                             {NGHTTP2_SETTINGS_MAX_FRAME_SIZE, kMaxFrameBytes}};
  nghttp2_submit_settings(session_, NGHTTP2_FLAG_NONE, settings, std::size(settings));
  nghttp2_session_set_local_window_size(session_, NGHTTP2_FLAG_NONE, 0, kConnectionWindowBytes);
}

Http2Connection::~Http2Connection() {
  nghttp2_session_del(session_);
}

awaitable<void> Http2Connection::read() {
  const auto error = co_await bytes_->open();
  if (error) close(error);
  is_connected_ = true;
  std::vector<char> buffer(kReadBytes);
  while (!problem_) {
    if (nghttp2_session_want_write(session_) != 0) has_output_.notify();
    const auto got = co_await bytes_->read_some(buffer.data(), buffer.size());
    if (got.error) close(got.error);
    if (problem_) break;
    has_received_ = true;
    const auto used = nghttp2_session_mem_recv(session_, reinterpret_cast<std::uint8_t*>(buffer.data()), got.size);
    if (used < 0) close(std::string("HTTP/2: ") + nghttp2_strerror(static_cast<int>(used)));
    if (nghttp2_session_want_read(session_) == 0) {
      close(has_settings_ ? "the server has ended the connection" : "the server does not speak HTTP/2");
    }
  }
}

awaitable<void> Http2Connection::write() {
  std::string gathered;
  while (!problem_) {
    gathered.clear();
    const int code = is_connected_ ? http::gather_frames(session_, kGatheredBytes, gathered) : 0;
    if (code != 0) close(std::string("HTTP/2: ") + nghttp2_strerror(code));
    if (problem_) break;
    if (is_connected_ && !has_settings_ && nghttp2_session_want_read(session_) == 0) {
      close("the server does not speak HTTP/2");
    } else if (gathered.empty()) {
      co_await has_output_.wait();
    } else {
      const auto error = co_await bytes_->write(gathered, "");
      // A server that refuses our certificate says so before it hangs up, and read() will find that.
      if (error && !has_settings_) break;
      if (error) close(error);
    }
  }
}

awaitable<void> Http2Connection::until_settled() {
  while (!has_settings_ && !problem_) co_await settled_.wait();
}

bool Http2Connection::accepts_streams() const {
  return has_settings_ && !problem_ && nghttp2_session_check_request_allowed(session_) != 0;
}

bool Http2Connection::take_sign_of_life() {
  if (std::exchange(owes_bandwidth_ping_, false)) {
    nghttp2_submit_ping(session_, NGHTTP2_FLAG_ACK, kBandwidthPing.data());
    has_output_.notify();
  }
  return std::exchange(has_received_, false);
}

void Http2Connection::open(Http2Stream& stream, std::span<const Http2Header> headers, std::string body,
                           bool stays_open) {
  if (problem_) return stream.on_end(*problem_, true);
  std::array<nghttp2_nv, kMaxRequestHeaders> fields;
  std::size_t count = 0;
  for (const auto& [name, value] : headers) {
    fields.at(count++) = {as_octets(name), as_octets(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NO_COPY_NAME};
  }
  nghttp2_data_provider provider = {};
  provider.read_callback = Callbacks::take_body;
  const std::int32_t id = nghttp2_submit_request(session_, nullptr, fields.data(), count, &provider, nullptr);
  if (id < 0) return stream.on_end(nghttp2_strerror(id), true);
  stream.id_ = id;
  last_id_ = id;
  stream.unsent_ = std::move(body);
  stream.stays_open_ = stays_open;
  streams_.emplace(id, &stream);
  has_output_.notify();
}

void Http2Connection::read_on(Http2Stream& stream) {
  if (stream.id_ == 0 || stream.held_back_ == 0) return;
  nghttp2_session_consume_stream(session_, stream.id_, std::exchange(stream.held_back_, 0));
  if (nghttp2_session_want_write(session_) != 0) has_output_.notify();
}

void Http2Connection::cancel(Http2Stream& stream) {
  if (stream.id_ == 0) return;
  streams_.erase(stream.id_);
  nghttp2_submit_rst_stream(session_, NGHTTP2_FLAG_NONE, std::exchange(stream.id_, 0), NGHTTP2_CANCEL);
  has_output_.notify();
}

void Http2Connection::give_up_until(std::int32_t mark, std::string_view problem) {
  std::vector<Http2Stream*> given_up;
  for (const auto& [id, stream] : streams_) {
    if (id <= mark && !stream->stays_open_) given_up.push_back(stream);
  }
  for (auto* stream : given_up) {
    cancel(*stream);
    stream->on_end(problem, !stream->has_sent_body_);
  }
}

void Http2Connection::close(std::string problem) {
  if (problem_) return;
  problem_ = std::move(problem);
  bytes_->close();
  while (!streams_.empty()) end(streams_.begin()->first, *problem_, false);
  has_output_.notify();
  settled_.notify();
}

void Http2Connection::close(const boost::system::error_code& error) {
  if (problem_) return;
  const std::string_view category = error.category().name();
  has_tls_problem_ = !has_settings_ && (category == "certificate" || category == "asio.ssl");
  close(error == asio::error::eof ? "the server has closed the connection" : error.message());
}

Http2Stream* Http2Connection::find(std::int32_t id) const {
  const auto found = streams_.find(id);
  return found == streams_.end() ? nullptr : found->second;
}

void Http2Connection::end(std::int32_t id, std::string_view problem, bool is_refused) {
  auto* stream = find(id);
  if (!stream) return;
  streams_.erase(id);
  stream->id_ = 0;
  stream->on_end(problem, is_refused || !stream->has_sent_body_);
}

}  // namespace kubeloop::etcd
