// Runs zlib's inflate in steps, so that the limit holds whatever the data claims.
#include "libs/os/archive/gzip.hpp"

#include <fmt/format.h>
#include <zlib.h>

#include <algorithm>

#include "libs/base/invariant.hpp"

namespace kubeloop::archive {
namespace {

constexpr int kGzipWindow = 16 + MAX_WBITS;

}  // namespace

Result<std::string> gunzip(std::string_view packed, std::size_t max_bytes) {
  const std::size_t step = std::min<std::size_t>(max_bytes + 1, 1U << 20U);
  z_stream stream{};
  int state = inflateInit2(&stream, kGzipWindow);
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(packed.data()));
  stream.avail_in = static_cast<uInt>(packed.size());
  std::string text;
  while (state == Z_OK && text.size() <= max_bytes) {
    text.resize(text.size() + step);
    stream.next_out = reinterpret_cast<Bytef*>(&text[text.size() - step]);
    stream.avail_out = static_cast<uInt>(step);
    state = inflate(&stream, Z_NO_FLUSH);
    text.resize(text.size() - stream.avail_out);
    // As after `cat a.gz b.gz`. Zeros are the padding of a tar that has written to a pipe.
    const bool has_more = state == Z_STREAM_END && stream.avail_in > 0;
    if (has_more && packed.find_first_not_of('\0', packed.size() - stream.avail_in) != std::string_view::npos)
      state = inflateReset(&stream);
  }
  inflateEnd(&stream);
  if (text.size() > max_bytes)
    return failure(413, "RequestEntityTooLarge", fmt::format("unpacked, it has more than {} bytes", max_bytes));
  if (state == Z_STREAM_END) return text;
  return failure(400, "BadRequest", "the gzip file is damaged or cut off");
}

std::string gzip(std::string_view bytes) {
  constexpr int kMemoryLevel = 8;  // zlib's default
  z_stream stream{};
  deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, kGzipWindow, kMemoryLevel, Z_DEFAULT_STRATEGY);
  std::string packed(deflateBound(&stream, bytes.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int state = deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  must_hold(state == Z_STREAM_END, "deflateBound() leaves room for all of the data");
  return packed;
}

}  // namespace kubeloop::archive
