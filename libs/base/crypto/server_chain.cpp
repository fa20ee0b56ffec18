// Reads and verifies the certificates of a server with OpenSSL.
#include "libs/base/crypto/server_chain.hpp"

#include "libs/base/crypto/openssl_objects.hpp"

namespace kubeloop::crypto {
namespace {

constexpr std::size_t kMaxChainTextBytes = 1'048'576, kMaxChainCertificates = 200;

std::vector<ossl::CertificateHandle> read_chain_certificates(const std::string& pem) {
  return ossl::read_certificates(pem.substr(0, kMaxChainTextBytes), kMaxChainCertificates);
}

std::string chain_name_text(const X509_NAME* name) {
  return ossl::written(
      [&](BIO* out) { X509_NAME_print_ex(out, name, 0, XN_FLAG_SEP_SPLUS_SPC | ASN1_STRFLGS_ESC_CTRL); });
}

void free_chain_list(STACK_OF(X509) * list) {
  sk_X509_free(list);
}

}  // namespace

struct ServerChain::Certificates {
  std::vector<ossl::CertificateHandle> all;  // never empty

  X509* server() const { return all[0].get(); }
};

std::optional<ServerChain> ServerChain::read(const std::string& pem, const std::string& key_pem) {
  auto all = read_chain_certificates(pem);
  if (all.empty()) return std::nullopt;
  const auto key = ossl::read_private_key(key_pem.substr(0, kMaxChainTextBytes));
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
  const ossl::Owned<X509_STORE, X509_STORE_free> store(X509_STORE_new());
  const ossl::Owned<STACK_OF(X509), free_chain_list> others(sk_X509_new_null());
  const ossl::Owned<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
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
