// Implements PackedPairs, which keeps sorted keys and values (such as labels) in one allocation, and the compact
// encoding of its numbers and strings.
#include "libs/base/packed_pairs.hpp"

#include <algorithm>

namespace kubeloop {

void pack(std::string& out, std::uint64_t number) {
  while (number >= 0x80) {
    out += static_cast<char>(static_cast<unsigned char>(number) | 0x80);
    number >>= 7;
  }
  out += static_cast<char>(number);
}

void pack(std::string& out, std::string_view text) {
  pack(out, std::uint64_t{text.size()});
  out += text;
}

std::uint64_t Unpacker::number() {
  std::uint64_t n = 0;
  for (int shift = 0; shift < 64 && !rest_.empty(); shift += 7) {
    auto byte = static_cast<unsigned char>(rest_.front());
    rest_.remove_prefix(1);
    n |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
    if (byte < 0x80) return n;
  }
  is_good_ = false;
  rest_ = {};
  return 0;
}

std::string_view Unpacker::text() {
  auto n = number();
  if (n > rest_.size()) {
    is_good_ = false;
    rest_ = {};
    return {};
  }
  auto out = rest_.substr(0, n);
  rest_.remove_prefix(n);
  return out;
}

PackedPairs::Iterator& PackedPairs::Iterator::operator++() {
  is_end_ = rest_.empty();
  Unpacker reader(rest_);
  if (!is_end_) {
    pair_.first = reader.text();
    pair_.second = reader.text();
  }
  rest_ = reader.rest();
  return *this;
}

PackedPairs::PackedPairs(std::vector<Pair> pairs) {
  std::ranges::sort(pairs);
  for (const auto& [key, value] : pairs) {
    pack(bytes_, key);
    pack(bytes_, value);
  }
  bytes_.shrink_to_fit();
}

PackedPairs::PackedPairs(Unpacker& reader, std::uint64_t count) {
  std::string_view from = reader.rest();
  for (; count > 0 && reader.is_good(); --count) {
    reader.text();
    reader.text();
  }
  if (reader.is_good()) bytes_ = from.substr(0, from.size() - reader.rest().size());
}

std::optional<std::string_view> PackedPairs::find(std::string_view key) const {
  for (const auto& [name, value] : *this) {
    if (name == key) return value;
  }
  return std::nullopt;
}

std::size_t PackedPairs::size() const {
  std::size_t n = 0;
  for (auto it = begin(); it != end(); ++it) ++n;
  return n;
}

}  // namespace kubeloop
