// Implements SigningKey with OpenSSL: makes keys, reads and writes them as PEM or JSON web keys, signs texts and checks
// signatures (RSA, ECDSA). Also computes HMAC-SHA256.
#include "libs/base/crypto/signing.hpp"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include <algorithm>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/rsa_key.hpp"

namespace kubeloop::crypto {
namespace {

struct Curve {
  std::string_view name, openssl_name, algorithm;
  int bytes;  // of a coordinate, and of each half of a signature
};
constexpr Curve kCurves[] = {
    {"P-256", "prime256v1", "ES256", 32}, {"P-384", "secp384r1", "ES384", 48}, {"P-521", "secp521r1", "ES512", 66}};

// Null for RSA keys.
const Curve* curve_of(EVP_PKEY* key) {
  char name[32] = "";
  if (EVP_PKEY_get_base_id(key) == EVP_PKEY_EC) EVP_PKEY_get_group_name(key, name, sizeof name, nullptr);
  const auto* curve = std::ranges::find(kCurves, std::string_view(name), &Curve::openssl_name);
  return curve == std::end(kCurves) ? nullptr : curve;
}

const EVP_MD* hash_of(std::string_view algorithm) {
  return algorithm.ends_with("256") ? EVP_sha256() : algorithm.ends_with("384") ? EVP_sha384() : EVP_sha512();
}

EVP_PKEY* native_key(const std::shared_ptr<void>& key) {
  return static_cast<EVP_PKEY*>(key.get());
}

std::shared_ptr<void> own_key(EVP_PKEY* key) {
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

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

BIGNUM* make_number(std::string_view bytes) {
  return BN_bin2bn(bytes_of(bytes), static_cast<int>(bytes.size()), nullptr);
}

// Highest byte first, and at least `size` bytes.
std::string number_bytes(const BIGNUM* number, int size) {
  std::string bytes(static_cast<std::size_t>(std::max(size, BN_num_bytes(number))), '\0');
  BN_bn2binpad(number, reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(bytes.size()));
  return bytes;
}

// An ECDSA signature is two numbers. OpenSSL has them in DER; tokens have one after the other.
std::string signature_to_der(std::string_view halves) {
  const std::shared_ptr<ECDSA_SIG> pair(ECDSA_SIG_new(), ECDSA_SIG_free);
  ECDSA_SIG_set0(pair.get(), make_number(halves.substr(0, halves.size() / 2)),
                 make_number(halves.substr(halves.size() / 2)));
  std::string der(static_cast<std::size_t>(i2d_ECDSA_SIG(pair.get(), nullptr)), '\0');
  auto* out = reinterpret_cast<unsigned char*>(der.data());
  i2d_ECDSA_SIG(pair.get(), &out);
  return der;
}

std::string signature_from_der(std::string_view der, const Curve& curve) {
  const auto* in = bytes_of(der);
  const std::shared_ptr<ECDSA_SIG> pair(d2i_ECDSA_SIG(nullptr, &in, std::ssize(der)), ECDSA_SIG_free);
  return number_bytes(ECDSA_SIG_get0_r(pair.get()), curve.bytes) +
         number_bytes(ECDSA_SIG_get0_s(pair.get()), curve.bytes);
}

// Null unless the PEM block has a key that can be used for tokens.
std::shared_ptr<void> read_key_block(const std::string& pem) {
  using Reader = EVP_PKEY* (*)(BIO*);
  const Reader readers[] = {[](BIO* bio) { return PEM_read_bio_PrivateKey(bio, nullptr, nullptr, nullptr); },
                            [](BIO* bio) { return PEM_read_bio_PUBKEY(bio, nullptr, nullptr, nullptr); },
                            read_certified_key};
  for (Reader reader : readers) {
    TextSource source(pem);
    auto key = own_key(reader(source.bio));
    ERR_clear_error();
    if (key && (EVP_PKEY_get_base_id(native_key(key)) == EVP_PKEY_RSA || curve_of(native_key(key)))) return key;
  }
  return nullptr;
}

}  // namespace

bool is_signing_algorithm(std::string_view name) {
  constexpr std::string_view kNames[] = {"RS256", "RS384", "RS512", "PS256", "PS384",
                                         "PS512", "ES256", "ES384", "ES512"};
  return std::ranges::count(kNames, name) > 0;
}

SigningKey::SigningKey(std::shared_ptr<void> key) : key_(std::move(key)) {
  unsigned char* der = nullptr;
  const int size = i2d_PUBKEY(native_key(key_), &der);
  if (size > 0) id_ = base64url_encode(sha256({reinterpret_cast<char*>(der), static_cast<std::size_t>(size)}));
  OPENSSL_free(der);
}

Result<SigningKey> SigningKey::make() {
  ossl::KeyHandle key = ossl::make_rsa_2048_key();
  if (!key) return failure(500, "InternalError", "cannot make an RSA key");
  return SigningKey(own_key(key.release()));
}

Result<std::vector<SigningKey>> SigningKey::read_all(const std::string& pem) {
  constexpr std::string_view kBegin = "-----BEGIN ";
  std::vector<SigningKey> keys;
  for (std::size_t at = pem.find(kBegin), next = 0; at != std::string::npos; at = next) {
    next = pem.find(kBegin, at + 1);
    const auto block = pem.substr(at, next - at);
    if (block.contains("PARAMETERS-----")) continue;  // openssl ecparam writes them before the key
    if (auto key = read_key_block(block)) keys.push_back(SigningKey(std::move(key)));
  }
  if (keys.empty()) return failure(400, "BadRequest", "the key is not a PEM-encoded RSA or ECDSA key");
  return keys;
}

Result<SigningKey> SigningKey::read(const std::string& pem) {
  auto keys = read_all(pem);
  if (!keys) return failure(keys.error());
  return keys->front();
}

Result<SigningKey> SigningKey::from_web_key(WebKey fields) {
  constexpr int kFewestRsaBits = 1024;
  auto decoded = [&](const char* name) { return base64url_decode(fields[name]).value_or(""); };
  const bool is_rsa = fields["kty"] == "RSA";
  const std::shared_ptr<BIGNUM> n(make_number(decoded("n")), BN_free), e(make_number(decoded("e")), BN_free);
  const std::string point = "\x04" + decoded("x") + decoded("y");  // uncompressed
  const std::shared_ptr<OSSL_PARAM_BLD> list(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (is_rsa) {
    OSSL_PARAM_BLD_push_BN(list.get(), OSSL_PKEY_PARAM_RSA_N, n.get());
    OSSL_PARAM_BLD_push_BN(list.get(), OSSL_PKEY_PARAM_RSA_E, e.get());
  } else {
    OSSL_PARAM_BLD_push_utf8_string(list.get(), OSSL_PKEY_PARAM_GROUP_NAME, fields["crv"].c_str(), 0);
    OSSL_PARAM_BLD_push_octet_string(list.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  }
  const std::shared_ptr<OSSL_PARAM> parameters(OSSL_PARAM_BLD_to_param(list.get()), OSSL_PARAM_free);
  const std::shared_ptr<EVP_PKEY_CTX> maker(EVP_PKEY_CTX_new_from_name(nullptr, is_rsa ? "RSA" : "EC", nullptr),
                                            EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  const bool is_made = EVP_PKEY_fromdata_init(maker.get()) == 1 &&
                       EVP_PKEY_fromdata(maker.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get()) == 1;
  auto owned = own_key(key);
  ERR_clear_error();
  const bool is_usable = is_made && (is_rsa ? BN_num_bits(n.get()) >= kFewestRsaBits && BN_num_bits(e.get()) > 1
                                            : curve_of(key) != nullptr);
  if (!is_usable) return failure(400, "BadRequest", "the key is not a usable RSA or ECDSA key");
  return SigningKey(std::move(owned));
}

Result<std::string> SigningKey::private_pem() const {
  BIO* out = BIO_new(BIO_s_mem());
  const bool is_written =
      PEM_write_bio_PKCS8PrivateKey(out, native_key(key_), nullptr, nullptr, 0, nullptr, nullptr) == 1;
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
  std::string signature(static_cast<std::size_t>(EVP_PKEY_get_size(native_key(key_))), '\0');
  std::size_t size = signature.size();
  const bool is_signed =
      EVP_DigestSignInit(digest.context, nullptr, hash_of(algorithm()), nullptr, native_key(key_)) == 1 &&
      EVP_DigestSign(digest.context, reinterpret_cast<unsigned char*>(signature.data()), &size, bytes_of(text),
                     text.size()) == 1;
  ERR_clear_error();
  if (!is_signed) return failure(500, "InternalError", "the key cannot sign");
  signature.resize(size);
  const auto* curve = curve_of(native_key(key_));
  return curve ? signature_from_der(signature, *curve) : signature;
}

std::string SigningKey::algorithm() const {
  const auto* curve = curve_of(native_key(key_));
  return std::string(curve ? curve->algorithm : "RS256");
}

bool SigningKey::is_signed(std::string_view text, std::string_view signature, std::string_view algorithm) const {
  const auto* curve = curve_of(native_key(key_));
  const bool fits_key = curve ? algorithm == curve->algorithm && std::ssize(signature) == 2 * curve->bytes
                              : is_signing_algorithm(algorithm) && !algorithm.starts_with("ES");
  if (!fits_key) return false;
  const auto native = curve ? signature_to_der(signature) : std::string(signature);
  Digest digest;
  EVP_PKEY_CTX* settings = nullptr;
  const bool is_right =
      EVP_DigestVerifyInit(digest.context, &settings, hash_of(algorithm), nullptr, native_key(key_)) == 1 &&
      (!algorithm.starts_with("PS") || EVP_PKEY_CTX_set_rsa_padding(settings, RSA_PKCS1_PSS_PADDING) == 1) &&
      EVP_DigestVerify(digest.context, bytes_of(native), native.size(), bytes_of(text), text.size()) == 1;
  ERR_clear_error();
  return is_right;
}

WebKey SigningKey::web_key() const {
  const auto* curve = curve_of(native_key(key_));
  WebKey fields{{"use", "sig"}, {"kty", curve ? "EC" : "RSA"}, {"kid", id_}, {"alg", algorithm()}};
  auto add = [&](const char* field, const char* parameter) {
    BIGNUM* number = nullptr;
    if (EVP_PKEY_get_bn_param(native_key(key_), parameter, &number) != 1) return;
    fields[field] = base64url_encode(number_bytes(number, curve ? curve->bytes : 0));
    BN_free(number);
  };
  if (curve) {
    fields["crv"] = curve->name;
    add("x", OSSL_PKEY_PARAM_EC_PUB_X);
    add("y", OSSL_PKEY_PARAM_EC_PUB_Y);
  } else {
    add("n", OSSL_PKEY_PARAM_RSA_N);
    add("e", OSSL_PKEY_PARAM_RSA_E);
  }
  return fields;
}

std::string hmac_sha256(std::string_view key, std::string_view text) {
  std::string mac(32, 0);
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), reinterpret_cast<const unsigned char*>(text.data()),
       text.size(), reinterpret_cast<unsigned char*>(mac.data()), nullptr);
  return mac;
}

}  // namespace kubeloop::crypto
