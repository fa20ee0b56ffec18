// Computes the hash of bytes that arrive piece by piece, as md5sum and its relatives do.
#pragma once
#include <functional>
#include <string>

namespace kubeloop::crypto {

enum class Checksum { kMd5, kSha1, kSha224, kSha256, kSha384, kSha512 };

// Calls `next_piece` until it returns an empty text. Returns the hash in lower-case hexadecimal digits.
std::string checksum_hex(Checksum kind, const std::function<std::string()>& next_piece);

}  // namespace kubeloop::crypto
