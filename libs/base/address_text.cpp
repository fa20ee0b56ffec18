// Parses addresses from left to right, so that the first fault is the one that Go names.
#include "libs/base/address_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "libs/base/ascii.hpp"
#include "libs/base/go_quoted.hpp"

namespace kubeloop {
namespace {

// What is wrong with an address; nothing when it is right.
using AddressFault = std::optional<std::string>;

std::string fault_at(std::string_view message, std::string_view rest) {
  if (rest.empty()) return std::string(message);
  return fmt::format("{} (at {})", message, go_quoted(rest));
}

AddressFault read_ipv4(std::string_view text, std::uint8_t* bytes) {
  int field = 0;
  int value = 0;
  int digits = 0;
  for (; !text.empty(); text.remove_prefix(1)) {
    if (is_digit(text[0])) {
      if (digits == 1 && value == 0) return "IPv4 field has octet with leading zero";
      value = value * 10 + (text[0] - '0');
      ++digits;
      if (value > 255) return "IPv4 field has value >255";
      bytes[field] = static_cast<std::uint8_t>(value);
      continue;
    }
    if (text[0] != '.') return fault_at("unexpected character", text);
    if (digits == 0 || text.size() == 1) return fault_at("IPv4 field must have at least one digit", text);
    if (++field == 4) return "IPv4 address too long";
    value = 0;
    digits = 0;
  }
  if (field < 3) return "IPv4 address too short";
  return std::nullopt;
}

// The groups of an IPv6 address as they are written, and where "::" stands among them.
struct WrittenGroups {
  std::array<std::uint8_t, 16> bytes{};
  std::size_t size = 0;
  std::optional<std::size_t> gap;
};

AddressFault read_ipv6_groups(std::string_view text, WrittenGroups& groups) {
  if (skip(text, "::")) {
    groups.gap = 0;
    if (text.empty()) return std::nullopt;
  }
  while (groups.size < groups.bytes.size()) {
    const std::size_t digits = leading(text, is_hex_digit);
    if (digits > 4) return fault_at("each group must have 4 or less digits", text);
    if (digits == 0) return fault_at("each colon-separated field must have at least one digit", text);
    if (text.substr(digits).starts_with('.')) {
      if (!groups.gap && groups.size != 12) {
        return fault_at("embedded IPv4 address must replace the final 2 fields of the address", text);
      }
      if (groups.size > 12) {
        return fault_at("too many hex fields to fit an embedded IPv4 at the end of the address", text);
      }
      groups.size += 4;
      return read_ipv4(text, &groups.bytes[groups.size - 4]);
    }
    int value = 0;
    for (const char digit : text.substr(0, digits)) value = value * 16 + hex_value(digit);
    groups.bytes[groups.size++] = static_cast<std::uint8_t>(value >> 8);
    groups.bytes[groups.size++] = static_cast<std::uint8_t>(value);
    text.remove_prefix(digits);
    if (text.empty()) return std::nullopt;
    if (text == ":") return fault_at("colon must be followed by more characters", text);
    if (!skip(text, ":")) return fault_at("unexpected character, want colon", text);
    if (!text.starts_with(':')) continue;
    if (groups.gap) return fault_at("multiple :: in address", text);
    groups.gap = groups.size;
    text.remove_prefix(1);
    if (text.empty()) return std::nullopt;
  }
  return fault_at("trailing garbage after address", text);
}

AddressFault read_ipv6(std::string_view text, IpAddress& address) {
  const std::size_t zone = text.find('%');
  if (zone == text.size() - 1) return "zone must be a non-empty string";
  WrittenGroups groups;
  if (auto fault = read_ipv6_groups(text.substr(0, zone), groups)) return fault;
  const bool is_complete = groups.size == groups.bytes.size();
  if (!is_complete && !groups.gap) return "address string too short";
  if (is_complete && groups.gap) return "the :: must expand to at least one field of zeros";
  address.bytes = groups.bytes;
  if (groups.gap) std::rotate(address.bytes.data() + *groups.gap, &address.bytes[groups.size], address.bytes.end());
  return std::nullopt;
}

}  // namespace

std::uint32_t IpAddress::v4_number() const {
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < 4; ++i) number = number << 8U | bytes[i];
  return number;
}

bool IpNetwork::contains(const IpAddress& other) const {
  if (ip.is_v4 != other.is_v4) return false;
  for (int i = 0; i < bits; ++i) {
    const auto byte = static_cast<std::size_t>(i / 8);
    if (((ip.bytes[byte] ^ other.bytes[byte]) >> (7 - i % 8) & 1) != 0) return false;
  }
  return true;
}

std::expected<IpAddress, std::string> parse_address(std::string_view text) {
  IpAddress address;
  const std::size_t first = text.find_first_of(".:%");
  AddressFault fault;
  if (first == std::string_view::npos) {
    fault = "unable to parse IP";
  } else if (text[first] == '%') {
    fault = "missing IPv6 address";
  } else if (text[first] == '.') {
    address.is_v4 = true;
    fault = read_ipv4(text, address.bytes.data());
  } else {
    fault = read_ipv6(text, address);
  }
  if (fault) return std::unexpected(fmt::format("ParseAddr({}): {}", go_quoted(text), *fault));
  return address;
}

std::expected<IpNetwork, std::string> parse_prefix(std::string_view text) {
  const auto refuse = [&](std::string_view why) {
    return std::unexpected(fmt::format("netip.ParsePrefix({}): {}", go_quoted(text), why));
  };
  const std::size_t slash = text.rfind('/');
  if (slash == std::string_view::npos) return refuse("no '/'");
  const auto address = parse_address(text.substr(0, slash));
  if (!address) return refuse(address.error());
  if (text.substr(0, slash).contains('%')) return refuse("IPv6 zones cannot be present in a prefix");
  const std::string_view length = text.substr(slash + 1);
  const auto bits = parse_number<std::int64_t>(length);
  if (!bits || !is_digit(length[0]) || (length.size() > 1 && length[0] == '0')) {
    return refuse("bad bits after slash: " + go_quoted(length));
  }
  if (*bits > (address->is_v4 ? 32 : 128)) return refuse("prefix length out of range");
  return IpNetwork{*address, static_cast<int>(*bits)};
}

bool is_mapped_ipv4(const IpAddress& address) {
  constexpr std::uint8_t kPrefix[] = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
  return !address.is_v4 && std::equal(std::begin(kPrefix), std::end(kPrefix), address.bytes.begin());
}

std::string address_text(const IpAddress& address) {
  const auto& bytes = address.bytes;
  if (address.is_v4) return fmt::format("{}.{}.{}.{}", bytes[0], bytes[1], bytes[2], bytes[3]);
  const auto group = [&](std::size_t index) { return bytes[2 * index] << 8 | bytes[2 * index + 1]; };
  // The first of the longest runs of zeros becomes "::", unless it is a single group.
  std::size_t gap = 8;
  std::size_t gap_size = 1;
  for (std::size_t begin = 0; begin < 8; ++begin) {
    std::size_t end = begin;
    while (end < 8 && group(end) == 0) ++end;
    if (end - begin <= gap_size) continue;
    gap = begin;
    gap_size = end - begin;
  }
  std::string text;
  for (std::size_t index = 0; index < 8; ++index) {
    if (index == gap) text += "::";
    if (index >= gap && index < gap + gap_size) continue;
    if (!text.empty() && text.back() != ':') text += ':';
    text += fmt::format("{:x}", group(index));
  }
  return text;
}

}  // namespace kubeloop
