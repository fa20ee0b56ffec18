// Encodes and decodes base64 (RFC 4648), and computes SHA-256, SHA-1 and FNV-1a hashes. Pure functions.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::crypto {

std::string base64_encode(std::string_view bytes);
// Skips line breaks, as in PEM files and kubeconfigs. Anything else that is not base64, and missing or misplaced
// padding, is an error (400 BadRequest).
Result<std::string> base64_decode(std::string_view text);

// The URL-safe alphabet ('-' and '_') without padding, as in JSON web tokens and continue tokens.
std::string base64url_encode(std::string_view bytes);
Result<std::string> base64url_decode(std::string_view text);

// The SHA-256 hash as 64 lower-case hexadecimal digits.
std::string sha256_hex(std::string_view bytes);
// The SHA-256 hash as 32 raw bytes.
std::string sha256(std::string_view bytes);
// The SHA-1 hash as 20 raw bytes. Not secure: only for the handshake of WebSockets.
std::string sha1(std::string_view bytes);

// The 128-bit FNV-1a hash as 32 lower-case hexadecimal digits. Not secure: only for sorting where Kubernetes sorts by
// this hash.
std::string fnv128a_hex(std::string_view bytes);

}  // namespace kubeloop::crypto
