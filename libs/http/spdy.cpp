// Reads and writes SPDY/3.1 frames. Source: the draft "SPDY Protocol - Draft 3.1", sections 2.2 to 2.6.
#include "libs/http/spdy.hpp"

#include <zlib.h>

#include <array>
#include <stdexcept>

#include "libs/base/text.hpp"

namespace kubeloop::http {
namespace {

constexpr std::size_t kMaxFrame = 16 * 1024 * 1024;  // what three bytes can say
constexpr std::size_t kMaxHeaders = 64 * 1024;
constexpr std::uint8_t kFin = 1;
enum Type : std::uint16_t { kSynStream = 1, kSynReply = 2, kRstStream = 3, kPing = 6, kGoAway = 7 };

std::uint32_t number_at(std::string_view bytes, std::size_t at) {
  std::uint32_t value = 0;
  for (std::size_t i = at; i < at + 4; ++i) {
    value = value << 8 | (i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0);
  }
  return value;
}

void append_number(std::string& out, std::uint32_t value) {
  for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(value >> shift);
}

void append_control(std::string& out, Type type, std::string_view payload) {
  constexpr std::uint32_t kControl = 0x8003'0000;  // a control frame of version 3
  append_number(out, kControl | type);
  append_number(out, static_cast<std::uint32_t>(payload.size()));  // without flags
  out += payload;
}

// Both sides begin with this text as what was compressed before: words with their lengths, and then a list.
const std::string& dictionary() {
  static const std::string kDictionary = [] {
    constexpr std::string_view kWords =
        "options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,accept-ranges,"
        "age,allow,authorization,cache-control,connection,content-base,content-encoding,content-language,"
        "content-length,content-location,content-md5,content-range,content-type,date,etag,expect,expires,from,host,"
        "if-match,if-modified-since,if-none-match,if-range,if-unmodified-since,last-modified,location,max-forwards,"
        "pragma,proxy-authenticate,proxy-authorization,range,referer,retry-after,server,te,trailer,"
        "transfer-encoding,upgrade,user-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,"
        "HTTP/1.1,url,public,set-cookie,keep-alive,origin";
    std::string text;
    for (std::string_view word : split(kWords, ',')) {
      append_number(text, static_cast<std::uint32_t>(word.size()));
      text += word;
    }
    return text +
           "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505"
           "203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized"
           "403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service Unavailable"
           "Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT"
           "chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,"
           "text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.";
  }();
  return kDictionary;
}

const Bytef* as_bytes(std::string_view text) {
  return reinterpret_cast<const Bytef*>(text.data());
}

}  // namespace

struct SpdyReader::Inflater {
  z_stream stream{};
  Inflater() {
    if (inflateInit(&stream) != Z_OK) throw std::runtime_error("zlib: out of memory");
  }
  ~Inflater() { inflateEnd(&stream); }
  Inflater(const Inflater&) = delete;
};

struct SpdyReplies::Deflater {
  z_stream stream{};
  Deflater() {
    if (deflateInit(&stream, Z_BEST_SPEED) != Z_OK) throw std::runtime_error("zlib: out of memory");
    deflateSetDictionary(&stream, as_bytes(dictionary()), static_cast<uInt>(dictionary().size()));
  }
  ~Deflater() { deflateEnd(&stream); }
  Deflater(const Deflater&) = delete;
};

SpdyReader::SpdyReader() : inflater_(std::make_unique<Inflater>()) {}
SpdyReader::~SpdyReader() = default;

std::optional<SpdyFrame> SpdyReader::next() {
  constexpr std::size_t kHead = 8;
  const auto rest = std::string_view(bytes_).substr(at_);
  const std::size_t length = number_at(rest, 4) & 0xff'ffff;
  if (is_broken_ || rest.size() < kHead || rest.size() - kHead < length) {
    bytes_.erase(0, std::exchange(at_, 0));
    return std::nullopt;
  }
  const std::uint32_t first = number_at(rest, 0);
  const auto flags = static_cast<std::uint8_t>(rest[4]);
  const auto payload = rest.substr(kHead, length);
  at_ += kHead + length;
  if ((first & 0x8000'0000) != 0) {
    constexpr std::uint32_t kVersion = 3;
    is_broken_ = (first >> 16 & 0x7fff) != kVersion;
    auto frame = read_control(static_cast<std::uint16_t>(first), flags, payload);
    return is_broken_ ? std::nullopt : std::optional(std::move(frame));
  }
  SpdyFrame frame;
  frame.kind = SpdyFrame::Kind::kData;
  frame.stream = first;
  frame.is_last = (flags & kFin) != 0;
  frame.data = payload;
  return frame;
}

SpdyFrame SpdyReader::read_control(std::uint16_t type, std::uint8_t flags, std::string_view payload) {
  constexpr std::size_t kBeforeHeaders = 10;  // the stream, the one it belongs to, its priority
  SpdyFrame frame;
  frame.stream = number_at(payload, 0);
  if (type == kSynStream && payload.size() >= kBeforeHeaders) {
    frame.kind = SpdyFrame::Kind::kOpen;
    frame.is_last = (flags & kFin) != 0;
    frame.headers = read_headers(payload.substr(kBeforeHeaders));
  } else if (type == kRstStream) {
    frame.kind = SpdyFrame::Kind::kReset;
  } else if (type == kPing) {
    frame.kind = SpdyFrame::Kind::kPing;
  } else if (type == kGoAway) {
    frame.kind = SpdyFrame::Kind::kAway;
  }
  return frame;
}

Headers SpdyReader::read_headers(std::string_view compressed) {
  std::string text(kMaxHeaders, '\0');
  auto& stream = inflater_->stream;
  stream.next_in = const_cast<Bytef*>(as_bytes(compressed));
  stream.avail_in = static_cast<uInt>(compressed.size());
  stream.next_out = reinterpret_cast<Bytef*>(text.data());
  stream.avail_out = static_cast<uInt>(text.size());
  int result = inflate(&stream, Z_SYNC_FLUSH);
  if (result == Z_NEED_DICT) {
    inflateSetDictionary(&stream, as_bytes(dictionary()), static_cast<uInt>(dictionary().size()));
    result = inflate(&stream, Z_SYNC_FLUSH);
  }
  is_broken_ |= result != Z_OK || stream.avail_in > 0;
  text.resize(text.size() - stream.avail_out);
  Headers headers;
  std::size_t at = 4;
  auto take = [&] {
    const std::size_t length = number_at(text, at);
    at += 4;
    is_broken_ |= at > text.size() || length > text.size() - at;
    if (is_broken_) return std::string();
    at += length;
    return text.substr(at - length, length);
  };
  for (std::uint32_t left = number_at(text, 0); left > 0 && !is_broken_; --left) {
    auto name = take();
    headers.add(std::move(name), take());
  }
  return headers;
}

SpdyReplies::SpdyReplies() : deflater_(std::make_unique<Deflater>()) {}
SpdyReplies::~SpdyReplies() = default;

void SpdyReplies::append(std::string& out, std::uint32_t stream) {
  const std::string none(4, '\0');  // the number of headers
  std::array<char, 64> compressed{};
  auto& deflater = deflater_->stream;
  deflater.next_in = const_cast<Bytef*>(as_bytes(none));
  deflater.avail_in = static_cast<uInt>(none.size());
  deflater.next_out = reinterpret_cast<Bytef*>(compressed.data());
  deflater.avail_out = static_cast<uInt>(compressed.size());
  deflate(&deflater, Z_SYNC_FLUSH);
  std::string payload;
  append_number(payload, stream);
  payload.append(compressed.data(), compressed.size() - deflater.avail_out);
  append_control(out, kSynReply, payload);
}

void append_spdy_data(std::string& out, std::uint32_t stream, std::string_view data, bool is_last) {
  do {
    const auto part = data.substr(0, kMaxFrame - 1);
    data.remove_prefix(part.size());
    const std::uint32_t flags = is_last && data.empty() ? kFin : 0;
    append_number(out, stream);
    append_number(out, flags << 24 | static_cast<std::uint32_t>(part.size()));
    out += part;
  } while (!data.empty());
}

void append_spdy_ping(std::string& out, std::uint32_t number) {
  std::string payload;
  append_number(payload, number);
  append_control(out, kPing, payload);
}

}  // namespace kubeloop::http
