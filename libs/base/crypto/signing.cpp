// Implements SigningKey with OpenSSL.
#include "libs/base/crypto/signing.hpp"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::crypto {
namespace {

EVP_PKEY* rsa_of(const std::shared_ptr<void>& key) {
  return static_cast<EVP_PKEY*>(key.get());
}

std::shared_ptr<void> own_rsa(EVP_PKEY* key) {
  return std::shared_ptr<void>(key, [](void* owned) { EVP_PKEY_free(static_cast<EVP_PKEY*>(owned)); });
}

struct Digest {
  EVP_MD_CTX* context = EVP_MD_CTX_new();
  ~Digest() { EVP_MD_CTX_free(context); }
};

struct TextSource {
  BIO* bio;
  explicit TextSource(const std::string& text) : bio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))) {}
  ~TextSource() { BIO_free_all(bio); }
};

EVP_PKEY* read_certified_key(BIO* bio) {
  X509* certificate = PEM_read_bio_X509(bio, nullptr, nullptr, nullptr);
  if (certificate == nullptr) return nullptr;
  EVP_PKEY* key = X509_get_pubkey(certificate);
  X509_free(certificate);
  return key;
}

std::string number_of(const std::shared_ptr<void>& key, const char* name) {
  BIGNUM* number = nullptr;
  if (EVP_PKEY_get_bn_param(rsa_of(key), name, &number) != 1) return "";
  std::string bytes(static_cast<std::size_t>(BN_num_bytes(number)), '\0');
  BN_bn2bin(number, reinterpret_cast<unsigned char*>(bytes.data()));
  BN_free(number);
  return bytes;
}

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

}  // namespace

SigningKey::SigningKey(std::shared_ptr<void> key) : key_(std::move(key)) {
  unsigned char* der = nullptr;
  const int size = i2d_PUBKEY(rsa_of(key_), &der);
  if (size > 0) id_ = base64url_encode(sha256({reinterpret_cast<char*>(der), static_cast<std::size_t>(size)}));
  OPENSSL_free(der);
}

Result<SigningKey> SigningKey::make() {
  EVP_PKEY* key = EVP_RSA_gen(2048);
  if (key == nullptr) return failure(500, "InternalError", "cannot make an RSA key");
  return SigningKey(own_rsa(key));
}

Result<SigningKey> SigningKey::read(const std::string& pem) {
  using Reader = EVP_PKEY* (*)(BIO*);
  const Reader readers[] = {[](BIO* bio) { return PEM_read_bio_PrivateKey(bio, nullptr, nullptr, nullptr); },
                            [](BIO* bio) { return PEM_read_bio_PUBKEY(bio, nullptr, nullptr, nullptr); },
                            read_certified_key};
  for (Reader reader : readers) {
    TextSource source(pem);
    EVP_PKEY* key = reader(source.bio);
    ERR_clear_error();
    if (key == nullptr) continue;
    auto owned = own_rsa(key);
    if (EVP_PKEY_get_base_id(key) == EVP_PKEY_RSA) return SigningKey(std::move(owned));
    break;
  }
  return failure(400, "BadRequest", "the key is not a PEM-encoded RSA key");
}

Result<std::string> SigningKey::private_pem() const {
  BIO* out = BIO_new(BIO_s_mem());
  const bool is_written = PEM_write_bio_PKCS8PrivateKey(out, rsa_of(key_), nullptr, nullptr, 0, nullptr, nullptr) == 1;
  char* data = nullptr;
  const auto size = BIO_get_mem_data(out, &data);
  std::string pem(data, is_written ? static_cast<std::size_t>(size) : 0);
  BIO_free_all(out);
  ERR_clear_error();
  if (!is_written) return failure(500, "InternalError", "the key has no private part");
  return pem;
}

Result<std::string> SigningKey::sign(std::string_view text) const {
  Digest digest;
  std::string signature(static_cast<std::size_t>(EVP_PKEY_get_size(rsa_of(key_))), '\0');
  std::size_t size = signature.size();
  const bool is_signed = EVP_DigestSignInit(digest.context, nullptr, EVP_sha256(), nullptr, rsa_of(key_)) == 1 &&
                         EVP_DigestSign(digest.context, reinterpret_cast<unsigned char*>(signature.data()), &size,
                                        bytes_of(text), text.size()) == 1;
  ERR_clear_error();
  if (!is_signed) return failure(500, "InternalError", "the key cannot sign");
  signature.resize(size);
  return signature;
}

bool SigningKey::is_signed(std::string_view text, std::string_view signature) const {
  Digest digest;
  const bool is_right =
      EVP_DigestVerifyInit(digest.context, nullptr, EVP_sha256(), nullptr, rsa_of(key_)) == 1 &&
      EVP_DigestVerify(digest.context, bytes_of(signature), signature.size(), bytes_of(text), text.size()) == 1;
  ERR_clear_error();
  return is_right;
}

std::string SigningKey::modulus() const {
  return number_of(key_, OSSL_PKEY_PARAM_RSA_N);
}

std::string SigningKey::exponent() const {
  return number_of(key_, OSSL_PKEY_PARAM_RSA_E);
}

std::string hmac_sha256(std::string_view key, std::string_view text) {
  std::string mac(32, 0);
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), reinterpret_cast<const unsigned char*>(text.data()),
       text.size(), reinterpret_cast<unsigned char*>(mac.data()), nullptr);
  return mac;
}

}  // namespace kubeloop::crypto
