// A proof is "SIGNATURE,CERTIFICATE[,CERTIFICATE...]", each in base64. Dots fill the signature up to its longest form.
#include "libs/base/crypto/key_proof.hpp"

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/openssl_objects.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::crypto {
namespace {

constexpr std::size_t kMaxProofBytes = 16 << 10, kMaxProofCertificates = 4;
constexpr std::size_t kMaxProofPemBytes = 64 << 10;
constexpr int kMaxProofKeyBits = 8192;

using ProofDigest = ossl::Owned<EVP_MD_CTX, EVP_MD_CTX_free>;

// The beginning keeps the signature from meaning anything in another protocol.
std::string text_to_sign(std::string_view purpose) {
  return concatenated({"kubeloop key proof\n", purpose});
}

const unsigned char* proof_bytes(const std::string& text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

std::string listed_certificates(const std::string& pem) {
  std::string list;
  for (const auto& one : ossl::read_certificates(pem.substr(0, kMaxProofPemBytes), kMaxProofCertificates)) {
    unsigned char* der = nullptr;
    const int size = i2d_X509(one.get(), &der);
    if (size <= 0) break;
    list += "," + base64_encode({reinterpret_cast<const char*>(der), static_cast<std::size_t>(size)});
    OPENSSL_free(der);
  }
  return list;
}

// Empty if the key cannot sign.
std::string filled_signature(EVP_PKEY* key, const std::string& text) {
  if (EVP_PKEY_get_bits(key) > kMaxProofKeyBits || EVP_PKEY_get_size(key) <= 0) return "";
  const ProofDigest context(EVP_MD_CTX_new());
  std::string signature(static_cast<std::size_t>(EVP_PKEY_get_size(key)), '\0');
  const std::size_t longest = base64_encode(signature).size();
  std::size_t size = signature.size();
  auto* out = reinterpret_cast<unsigned char*>(signature.data());
  if (!context || EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key) != 1) return "";
  if (EVP_DigestSign(context.get(), out, &size, proof_bytes(text), text.size()) != 1) return "";
  std::string encoded = base64_encode(signature.substr(0, size));
  encoded.resize(longest, '.');
  return encoded;
}

bool is_signed_by_owner(const std::string& der, const std::string& signature, const std::string& text) {
  const auto certificate = ossl::decode_certificate(der);
  EVP_PKEY* key = certificate ? X509_get0_pubkey(certificate.get()) : nullptr;
  const ProofDigest context(EVP_MD_CTX_new());
  if (!key || !context || EVP_PKEY_get_bits(key) > kMaxProofKeyBits) return false;
  if (EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key) != 1) return false;
  return EVP_DigestVerify(context.get(), proof_bytes(signature), signature.size(), proof_bytes(text), text.size()) == 1;
}

}  // namespace

Result<std::string> make_key_proof(const Credential& own, std::string_view purpose) {
  const std::string certificates = listed_certificates(own.certificate_pem);
  const auto key = ossl::read_private_key(own.key_pem.substr(0, kMaxProofPemBytes));
  std::string proof = key ? filled_signature(key.get(), text_to_sign(purpose)) + certificates : "";
  ERR_clear_error();
  if (certificates.empty()) return failure(400, "BadRequest", "tls: failed to find any PEM data in certificate input");
  if (!key) return failure(400, "BadRequest", "tls: failed to find any PEM data in key input");
  if (proven_chain(proof, purpose).empty())
    return failure(400, "BadRequest", "tls: private key does not match public key");
  return proof;
}

std::vector<std::string> proven_chain(std::string_view proof, std::string_view purpose) {
  if (proof.size() > kMaxProofBytes) return {};
  std::vector<std::string> parts;
  for (auto encoded : split(proof, ',')) {
    auto part = base64_decode(encoded.substr(0, encoded.find('.')));
    if (!part || part->empty()) return {};
    parts.push_back(std::move(*part));
  }
  if (parts.size() < 2 || parts.size() > kMaxProofCertificates + 1) return {};
  const bool is_proven = is_signed_by_owner(parts[1], parts[0], text_to_sign(purpose));
  ERR_clear_error();
  if (!is_proven) return {};
  parts.erase(parts.begin());
  return parts;
}

}  // namespace kubeloop::crypto
