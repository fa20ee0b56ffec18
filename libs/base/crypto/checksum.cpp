// Implements checksums with the low-level functions of OpenSSL. Unlike EVP, they read no configuration of the host.
#include "libs/base/crypto/checksum.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/md5.h>
#include <openssl/sha.h>

#include <utility>
#include <vector>

namespace kubeloop::crypto {
namespace {

template <class State>
std::string hash_pieces(int (*begin)(State*), auto add, auto finish, std::size_t bytes,
                        const std::function<std::string()>& next_piece) {
  State state;
  begin(&state);
  for (auto piece = next_piece(); !piece.empty(); piece = next_piece()) add(&state, piece.data(), piece.size());
  std::vector<unsigned char> hash(bytes);
  finish(hash.data(), &state);
  return fmt::format("{:02x}", fmt::join(hash, ""));
}

}  // namespace

std::string checksum_hex(Checksum kind, const std::function<std::string()>& next_piece) {
  switch (kind) {
    case Checksum::kMd5:
      return hash_pieces(MD5_Init, MD5_Update, MD5_Final, MD5_DIGEST_LENGTH, next_piece);
    case Checksum::kSha1:
      return hash_pieces(SHA1_Init, SHA1_Update, SHA1_Final, SHA_DIGEST_LENGTH, next_piece);
    case Checksum::kSha224:
      return hash_pieces(SHA224_Init, SHA224_Update, SHA224_Final, SHA224_DIGEST_LENGTH, next_piece);
    case Checksum::kSha256:
      return hash_pieces(SHA256_Init, SHA256_Update, SHA256_Final, SHA256_DIGEST_LENGTH, next_piece);
    case Checksum::kSha384:
      return hash_pieces(SHA384_Init, SHA384_Update, SHA384_Final, SHA384_DIGEST_LENGTH, next_piece);
    case Checksum::kSha512:
      return hash_pieces(SHA512_Init, SHA512_Update, SHA512_Final, SHA512_DIGEST_LENGTH, next_piece);
  }
  std::unreachable();
}

}  // namespace kubeloop::crypto
