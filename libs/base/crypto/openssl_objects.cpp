// Decodes certificates and private keys. OpenSSL 3.0 takes half a millisecond for each, and a cluster reads the same
// few again and again, so each thread remembers the last ones.
#include "libs/base/crypto/openssl_objects.hpp"

#include <map>

namespace kubeloop::crypto::ossl {
namespace {

template <class Handle, auto AddReference>
class Remembered {
 public:
  Handle find(std::string_view text) const {
    const auto known = objects_.find(text);
    return known == objects_.end() ? Handle() : shared(known->second);
  }

  void add(std::string_view text, const Handle& object) {
    constexpr std::size_t kMaxObjects = 256, kMaxTextBytes = 4096;
    if (!object || text.size() > kMaxTextBytes) return;
    if (objects_.size() == kMaxObjects) objects_.clear();
    objects_.emplace(text, shared(object));
  }

 private:
  static Handle shared(const Handle& one) { return Handle(AddReference(one.get()) == 1 ? one.get() : nullptr); }

  std::map<std::string, Handle, std::less<>> objects_;
};

EC_KEY* read_elliptic_key(BIO* text, EC_KEY**, pem_password_cb* ask, void* password) {
  const auto decode = [](void**, const unsigned char** bytes, long size) -> void* {
    return d2i_ECPrivateKey(nullptr, bytes, size);
  };
  return static_cast<EC_KEY*>(PEM_ASN1_read_bio(decode, PEM_STRING_ECPRIVATEKEY, text, nullptr, ask, password));
}

}  // namespace

CertificateHandle decode_certificate(std::string_view der) {
  thread_local Remembered<CertificateHandle, X509_up_ref> remembered;
  if (auto known = remembered.find(der)) return known;
  const auto* bytes = reinterpret_cast<const unsigned char*>(der.data());
  CertificateHandle certificate(d2i_X509(nullptr, &bytes, std::ssize(der)));
  ERR_clear_error();
  remembered.add(der, certificate);
  return certificate;
}

std::vector<CertificateHandle> read_certificates(const std::string& pem, std::size_t limit) {
  const Owned<BIO, BIO_free_all> text(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  char no_password[] = "";
  std::vector<CertificateHandle> all;
  unsigned char* der = nullptr;
  long size = 0;
  while (all.size() < limit &&
         PEM_bytes_read_bio(&der, &size, nullptr, PEM_STRING_X509, text.get(), nullptr, no_password) == 1) {
    auto next = decode_certificate({reinterpret_cast<const char*>(der), static_cast<std::size_t>(size)});
    OPENSSL_free(der);
    if (!next) break;
    all.push_back(std::move(next));
  }
  ERR_clear_error();
  return all;
}

KeyHandle read_private_key(const std::string& pem) {
  thread_local Remembered<KeyHandle, EVP_PKEY_up_ref> remembered;
  if (auto known = remembered.find(pem)) return known;
  auto key = pem.starts_with("-----BEGIN EC PRIVATE KEY-----")
                 ? key_from(read_pem<Owned<EC_KEY, EC_KEY_free>, read_elliptic_key>(pem))
                 : read_pem<KeyHandle, PEM_read_bio_PrivateKey>(pem);
  // An RSA key draws random bytes at its first use only, so a second run with the same seed would differ.
  if (key && !EVP_PKEY_is_a(key.get(), "RSA") && !EVP_PKEY_is_a(key.get(), "RSA-PSS")) remembered.add(pem, key);
  return key;
}

}  // namespace kubeloop::crypto::ossl
