// AES-GCM and AES-CBC through OpenSSL.
#include "libs/base/crypto/aes.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/rand.h>

#include <memory>

namespace kubeloop::crypto {
namespace {

constexpr std::size_t kAesBlock = 16, kGcmNonce = 12, kGcmTag = 16;

const unsigned char* aes_input(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

// With GCM, encryption fills `tag` and decryption checks it.
std::optional<std::string> run_aes(const AesKey& key, bool encrypts, std::string_view nonce, std::string_view text,
                                   std::string_view context, std::string& tag) {
  const bool is_gcm = key.mode == AesMode::kGcm;
  const std::string name = "aes-" + std::to_string(key.bytes.size() * 8) + (is_gcm ? "-gcm" : "-cbc");
  const EVP_CIPHER* cipher = EVP_get_cipherbyname(name.c_str());
  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> owner(EVP_CIPHER_CTX_new(),
                                                                              EVP_CIPHER_CTX_free);
  EVP_CIPHER_CTX* state = owner.get();
  std::string out(text.size() + kAesBlock, '\0');
  auto* output = reinterpret_cast<unsigned char*>(out.data());
  int size = 0, last = 0;
  const bool is_done =
      cipher && state && EVP_CipherInit_ex(state, cipher, nullptr, aes_input(key.bytes), aes_input(nonce), encrypts) &&
      (!is_gcm || EVP_CipherUpdate(state, nullptr, &size, aes_input(context), static_cast<int>(context.size()))) &&
      EVP_CipherUpdate(state, output, &size, aes_input(text), static_cast<int>(text.size())) &&
      (!is_gcm || encrypts || EVP_CIPHER_CTX_ctrl(state, EVP_CTRL_GCM_SET_TAG, kGcmTag, tag.data()) == 1) &&
      EVP_CipherFinal_ex(state, output + size, &last) == 1 &&
      (!is_gcm || !encrypts || EVP_CIPHER_CTX_ctrl(state, EVP_CTRL_GCM_GET_TAG, kGcmTag, tag.data()) == 1);
  if (!is_done) return ERR_clear_error(), std::nullopt;
  out.resize(static_cast<std::size_t>(size + last));
  return out;
}

}  // namespace

std::optional<std::string> AesKey::encrypt(std::string_view plain, std::string_view context) const {
  const bool is_gcm = mode == AesMode::kGcm;
  std::string nonce(is_gcm ? kGcmNonce : kAesBlock, '\0'), tag(is_gcm ? kGcmTag : 0, '\0');
  if (RAND_bytes(reinterpret_cast<unsigned char*>(nonce.data()), static_cast<int>(nonce.size())) != 1) return {};
  const auto text = run_aes(*this, true, nonce, plain, context, tag);
  if (!text) return {};
  return nonce + *text + tag;
}

std::optional<std::string> AesKey::decrypt(std::string_view sealed, std::string_view context) const {
  const bool is_gcm = mode == AesMode::kGcm;
  const std::size_t nonce_size = is_gcm ? kGcmNonce : kAesBlock, tag_size = is_gcm ? kGcmTag : 0;
  if (sealed.size() < nonce_size + tag_size) return {};
  std::string tag(sealed.substr(sealed.size() - tag_size));
  sealed.remove_suffix(tag_size);
  return run_aes(*this, false, sealed.substr(0, nonce_size), sealed.substr(nonce_size), context, tag);
}

}  // namespace kubeloop::crypto
