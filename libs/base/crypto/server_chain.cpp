// Reads and verifies the certificates of a server with OpenSSL.
#include "libs/base/crypto/server_chain.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <vector>

namespace kubeloop::crypto {
namespace {

constexpr std::size_t kMaxChainTextBytes = 1'048'576, kMaxChainCertificates = 200;

template <class T>
using ChainPart = std::unique_ptr<T, void (*)(T*)>;

ChainPart<BIO> chain_text_reader(const std::string& text) {
  return {BIO_new_mem_buf(text.data(), static_cast<int>(std::min(text.size(), kMaxChainTextBytes))), BIO_free_all};
}

// Without this callback, OpenSSL would ask at the terminal for the password of an encrypted block.
int refuse_chain_password(char*, int, int, void*) {
  return -1;
}

std::vector<ChainPart<X509>> read_chain_certificates(const std::string& pem) {
  std::vector<ChainPart<X509>> all;
  const auto reader = chain_text_reader(pem);
  while (reader && all.size() < kMaxChainCertificates) {
    X509* one = PEM_read_bio_X509(reader.get(), nullptr, refuse_chain_password, nullptr);
    if (!one) break;
    all.emplace_back(one, X509_free);
  }
  ERR_clear_error();
  return all;
}

std::string chain_name_text(const X509_NAME* name) {
  const ChainPart<BIO> out(BIO_new(BIO_s_mem()), BIO_free_all);
  if (!out || X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_SEP_SPLUS_SPC | ASN1_STRFLGS_ESC_CTRL) <= 0) return "";
  char* data = nullptr;
  const auto size = BIO_get_mem_data(out.get(), &data);
  return std::string(data, static_cast<std::size_t>(size));
}

}  // namespace

struct ServerChain::Certificates {
  std::vector<ChainPart<X509>> all;  // never empty

  X509* server() const { return all[0].get(); }
};

std::optional<ServerChain> ServerChain::read(const std::string& pem, const std::string& key_pem) {
  auto all = read_chain_certificates(pem);
  const auto reader = chain_text_reader(key_pem);
  if (all.empty() || !reader) return std::nullopt;
  const ChainPart<EVP_PKEY> key(PEM_read_bio_PrivateKey(reader.get(), nullptr, refuse_chain_password, nullptr),
                                EVP_PKEY_free);
  const bool fits = key && X509_check_private_key(all[0].get(), key.get()) == 1;
  ERR_clear_error();
  if (!fits) return std::nullopt;
  ServerChain chain;
  chain.certificates_ = std::make_shared<Certificates>(Certificates{std::move(all)});
  return chain;
}

std::string ServerChain::subject() const {
  return chain_name_text(X509_get_subject_name(certificates_->server()));
}

std::string ServerChain::issuer() const {
  return chain_name_text(X509_get_issuer_name(certificates_->server()));
}

bool ServerChain::has_name(const std::string& host) const {
  const bool fits = X509_check_host(certificates_->server(), host.data(), host.size(), 0, nullptr) == 1;
  ERR_clear_error();
  return fits;
}

std::string ServerChain::why_untrusted(const std::string& trusted_pem, WallTime now) const {
  const ChainPart<X509_STORE> store(X509_STORE_new(), X509_STORE_free);
  const ChainPart<STACK_OF(X509)> others(sk_X509_new_null(), [](STACK_OF(X509) * list) { sk_X509_free(list); });
  const ChainPart<X509_STORE_CTX> check(X509_STORE_CTX_new(), X509_STORE_CTX_free);
  if (!store || !others || !check) return "out of memory";
  for (const auto& one : read_chain_certificates(trusted_pem)) X509_STORE_add_cert(store.get(), one.get());
  for (const auto& one : certificates_->all) sk_X509_push(others.get(), one.get());
  if (X509_STORE_CTX_init(check.get(), store.get(), certificates_->server(), others.get()) != 1) return "out of memory";
  X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_PARTIAL_CHAIN);
  X509_STORE_CTX_set_time(check.get(), 0, std::chrono::floor<std::chrono::seconds>(now).time_since_epoch().count());
  const bool is_trusted = X509_verify_cert(check.get()) == 1;
  ERR_clear_error();
  return is_trusted ? "" : X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()));
}

bool has_certificate(const std::string& pem) {
  return !read_chain_certificates(pem).empty();
}

}  // namespace kubeloop::crypto
