// Writes the heads of requests and responses, decides whether a client accepts gzip, and compresses bodies.
#include "libs/http/message_encoding.hpp"

#include <zlib.h>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/status.hpp>

#include <algorithm>
#include <charconv>
#include <stdexcept>

#include "libs/base/text.hpp"

namespace kubeloop::http {

namespace {

bool equals_ignoring_case(std::string_view a, std::string_view b) {
  return boost::beast::iequals(boost::beast::string_view(a.data(), a.size()),
                               boost::beast::string_view(b.data(), b.size()));
}

bool belongs_to_connection(std::string_view name) {
  return equals_ignoring_case(name, "Content-Length") || equals_ignoring_case(name, "Transfer-Encoding") ||
         equals_ignoring_case(name, "Connection");
}

void append_clean(std::string& out, std::string_view text) {
  out += text;
  auto ends_line = [](char c) { return c == '\r' || c == '\n' || c == '\0'; };
  std::replace_if(out.end() - std::ssize(text), out.end(), ends_line, ' ');
}

// Removes and returns the part of `rest` before the next `separator`.
std::string_view next_part(std::string_view& rest, char separator) {
  auto end = rest.find(separator);
  std::string_view part = rest.substr(0, end);
  rest.remove_prefix(end == std::string_view::npos ? rest.size() : end + 1);
  return trim(part, " \t");
}

// Whether the parameters refuse the encoding, as in "gzip;q=0.000".
bool is_refused(std::string_view parameters) {
  while (!parameters.empty()) {
    std::string_view parameter = next_part(parameters, ';');
    if (parameter.size() < 3 || (parameter[0] != 'q' && parameter[0] != 'Q') || parameter[1] != '=') continue;
    return parameter.substr(2).find_first_not_of("0.") == std::string_view::npos;
  }
  return false;
}

void append_fields(std::string& out, const Headers& headers) {
  for (const auto& [name, value] : headers.fields()) {
    if (!belongs_to_connection(name)) append_field(out, name, value);
  }
}

}  // namespace

void append_field(std::string& out, std::string_view name, std::string_view value) {
  append_clean(out, name);
  out += ": ";
  append_clean(out, value);
  out += "\r\n";
}

void append_response_head(std::string& out, int code, const Headers& headers) {
  out += "HTTP/1.1 ";
  char digits[12];
  auto end = std::to_chars(digits, digits + sizeof digits, code).ptr;
  out.append(digits, end);
  out += ' ';
  auto reason = boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(static_cast<unsigned>(code)));
  out.append(reason.data(), reason.size());
  out += "\r\n";
  append_fields(out, headers);
}

void append_request_head(std::string& out, const Request& request, std::string_view host) {
  append_clean(out, request.method);
  out += ' ';
  append_clean(out, request.target);
  out += " HTTP/1.1\r\n";
  if (!request.headers.has("Host")) append_field(out, "Host", host);
  append_fields(out, request.headers);
}

bool has_token(std::string_view list, std::string_view token) {
  while (!list.empty()) {
    if (equals_ignoring_case(next_part(list, ','), token)) return true;
  }
  return false;
}

bool accepts_gzip(const Headers& headers) {
  for (std::string_view list : headers.all("Accept-Encoding")) {
    while (!list.empty()) {
      std::string_view entry = next_part(list, ',');
      std::string_view coding = next_part(entry, ';');
      if ((equals_ignoring_case(coding, "gzip") || coding == "*") && !is_refused(entry)) return true;
    }
  }
  return false;
}

namespace {

constexpr std::size_t kDeflateSlice = 64 * 1024;
constexpr int kGzipWindow = 15 + 16;  // the largest window, with gzip header and trailer
constexpr int kLevel = 1;             // the level that the Kubernetes API server uses

class Deflater {
 public:
  Deflater() {
    if (deflateInit2(&stream_, kLevel, Z_DEFLATED, kGzipWindow, 8, Z_DEFAULT_STRATEGY) != Z_OK) {
      throw std::runtime_error("gzip: out of memory");
    }
  }
  ~Deflater() { deflateEnd(&stream_); }
  Deflater(const Deflater&) = delete;

  void add(const char* data, std::size_t size, bool is_last, std::string& out) {
    stream_.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(data));
    stream_.avail_in = static_cast<uInt>(size);
    do {
      std::size_t used = out.size();
      out.resize(used + kDeflateSlice);
      stream_.next_out = reinterpret_cast<Bytef*>(out.data() + used);
      stream_.avail_out = kDeflateSlice;
      deflate(&stream_, is_last ? Z_FINISH : Z_NO_FLUSH);
      out.resize(out.size() - stream_.avail_out);
    } while (stream_.avail_out == 0);
  }

 private:
  z_stream stream_{};
};

}  // namespace

awaitable<std::string> gzip(const Env& env, const std::string& text) {
  Deflater deflater;
  std::string out;
  std::size_t at = 0;
  do {
    if (at > 0) co_await yield(env);
    std::size_t n = std::min(kDeflateSlice, text.size() - at);
    deflater.add(text.data() + at, n, at + n == text.size(), out);
    at += n;
  } while (at < text.size());
  co_return out;
}

}  // namespace kubeloop::http
