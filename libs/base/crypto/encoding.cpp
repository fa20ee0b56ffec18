// Implements base64, base64url, SHA-256 and SHA-1 with OpenSSL, and FNV-1a.
#include "libs/base/crypto/encoding.hpp"

#include <openssl/evp.h>
#include <openssl/sha.h>

#include <algorithm>

namespace kubeloop::crypto {

namespace {

bool is_base64_digit(char c) {
  return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '+' || c == '/';
}

// Exchanges the digits in which the two alphabets differ, so that those of the wrong one stay wrong.
char in_other_alphabet(char c) {
  const auto at = std::string_view("+/-_").find(c);
  return at == std::string_view::npos ? c : "-_+/"[at];
}

// `digits` has no padding. OpenSSL alone would also accept blanks around them, and '=' between them.
Result<std::string> decode_base64_digits(std::string digits) {
  if (digits.size() % 4 == 1) return failure(400, "BadRequest", "illegal base64: the text is cut off");
  if (!std::ranges::all_of(digits, is_base64_digit))
    return failure(400, "BadRequest", "illegal base64: a character outside the alphabet");
  const std::size_t size = digits.size() * 3 / 4;
  digits.resize((digits.size() + 3) / 4 * 4, '=');
  std::string bytes(digits.size() / 4 * 3, '\0');
  EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()), reinterpret_cast<const unsigned char*>(digits.data()),
                  static_cast<int>(digits.size()));
  bytes.resize(size);
  return bytes;
}

}  // namespace

std::string base64_encode(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()), reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  return text;
}

Result<std::string> base64_decode(std::string_view text) {
  std::string digits(text);
  std::erase_if(digits, [](char c) { return c == '\n' || c == '\r'; });
  if (digits.size() % 4 != 0) return failure(400, "BadRequest", "illegal base64: the padding is missing");
  for (int i = 0; i < 2 && digits.ends_with('='); ++i) digits.pop_back();
  return decode_base64_digits(std::move(digits));
}

std::string base64url_encode(std::string_view bytes) {
  std::string text = base64_encode(bytes);
  std::erase(text, '=');
  std::ranges::transform(text, text.begin(), in_other_alphabet);
  return text;
}

Result<std::string> base64url_decode(std::string_view text) {
  std::string digits(text);
  std::ranges::transform(digits, digits.begin(), in_other_alphabet);
  return decode_base64_digits(std::move(digits));
}

std::string sha256(std::string_view bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
         reinterpret_cast<unsigned char*>(digest.data()));
  return digest;
}

std::string sha256_hex(std::string_view bytes) {
  static constexpr char kHex[] = "0123456789abcdef";
  std::string out;
  for (unsigned char c : sha256(bytes)) {
    out += kHex[c >> 4];
    out += kHex[c & 15];
  }
  return out;
}

std::string sha1(std::string_view bytes) {
  std::string digest(SHA_DIGEST_LENGTH, '\0');
  SHA1(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
       reinterpret_cast<unsigned char*>(digest.data()));
  return digest;
}

std::string fnv128a_hex(std::string_view bytes) {
  using Number = unsigned __int128;
  constexpr Number kPrime = (Number(1) << 88) + 0x13b;
  Number hash = (Number(0x6c62272e07bb0142) << 64) + 0x62b821756295c58d;
  for (unsigned char c : bytes) hash = (hash ^ c) * kPrime;
  static constexpr char kHex[] = "0123456789abcdef";
  std::string out;
  for (int shift = 124; shift >= 0; shift -= 4) out += kHex[static_cast<int>(hash >> shift) & 15];
  return out;
}

}  // namespace kubeloop::crypto
