// Makes a damaged SQLite database readable again: recomputes the checksums of its write-ahead log, and replaces its
// first page. The formats are described in "Database File Format" and "WAL-mode File Format" of SQLite's documentation.
#include "apiserver/storage/sqlite_salvage.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <string_view>

namespace kubeloop::apiserver {
namespace {

std::string read_all(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  return std::string(std::istreambuf_iterator<char>(in), {});
}

void write_all(const std::string& path, std::string_view bytes) {
  std::ofstream(path, std::ios::binary).write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
}

std::uint32_t read_big_endian(std::string_view bytes, std::size_t at) {
  std::uint32_t value = 0;
  for (std::size_t i = 0; i < 4; ++i) value = value << 8 | static_cast<unsigned char>(bytes[at + i]);
  return value;
}

void write_big_endian(std::string& bytes, std::size_t at, std::uint32_t value) {
  for (std::size_t i = 0; i < 4; ++i) bytes[at + i] = static_cast<char>(value >> (24 - 8 * i));
}

constexpr std::size_t kLogHeader = 32;
constexpr std::size_t kFrameHeader = 24;

// The checksum of a log covers its header and then all frames, each continuing that of the frame before.
class LogChecksum {
 public:
  explicit LogChecksum(bool is_big_endian) : is_big_endian_(is_big_endian) {}

  void add(std::string_view bytes) {
    for (std::size_t at = 0; at + 8 <= bytes.size(); at += 8) {
      sums_[0] += word(bytes, at) + sums_[1];
      sums_[1] += word(bytes, at + 4) + sums_[0];
    }
  }
  void write(std::string& bytes, std::size_t at) const {
    write_big_endian(bytes, at, sums_[0]);
    write_big_endian(bytes, at + 4, sums_[1]);
  }

 private:
  std::uint32_t word(std::string_view bytes, std::size_t at) const {
    std::uint32_t value = read_big_endian(bytes, at);
    return is_big_endian_ ? value : __builtin_bswap32(value);
  }

  bool is_big_endian_;
  std::array<std::uint32_t, 2> sums_{};
};

}  // namespace

void accept_damaged_log(const std::string& path) {
  std::string log = read_all(path);
  if (log.size() < kLogHeader) return;
  // A damaged header loses the whole log: the size of its pages and the mark of its frames are unknown then.
  const std::size_t page = read_big_endian(log, 8);
  if (page < 512 || page > 65536) return;
  const std::size_t frame = kFrameHeader + page;
  // Frames of this log carry its two salts; those after them are left from an earlier log.
  const std::string salts = log.substr(16, 8);
  std::size_t end = kLogHeader;
  for (std::size_t at = kLogHeader; at + frame <= log.size(); at += frame) {
    if (std::string_view(log).substr(at + 8, 8) == salts) end = at + frame;
  }
  LogChecksum sum((read_big_endian(log, 0) & 1) != 0);
  sum.add(std::string_view(log).substr(0, 24));
  sum.write(log, 24);
  for (std::size_t at = kLogHeader; at < end; at += frame) {
    std::copy(salts.begin(), salts.end(), log.begin() + static_cast<std::ptrdiff_t>(at + 8));
    sum.add(std::string_view(log).substr(at, 8));
    sum.add(std::string_view(log).substr(at + kFrameHeader, page));
    sum.write(log, at + 16);
  }
  write_all(path, log);
}

void replace_first_page(const std::string& path, const std::string& sound) {
  std::string bytes = read_all(path);
  std::string first = read_all(sound);
  if (first.size() < 100) return;
  const std::size_t page = (static_cast<unsigned char>(first[16]) << 8) + static_cast<unsigned char>(first[17]);
  if (bytes.size() < page || first.size() < page) return;
  // SQLite takes the number of pages from the size of the file when these two counters differ.
  write_big_endian(first, 24, 2);
  write_big_endian(first, 92, 1);
  bytes.replace(0, page, first, 0, page);
  write_all(path, bytes);
}

}  // namespace kubeloop::apiserver
