// Implements tls_settings.hpp and the TLS functions of socket_stream.hpp: sets up the contexts of servers and clients
// (certificates, keys, ciphers), sets the expected server name, and reads the client's certificate.
#include "libs/base/node_mode.hpp"
#include "libs/http/socket_stream.hpp"
#include "libs/http/tls_settings.hpp"

#include <openssl/core_names.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "libs/base/crypto/chain_verification.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::http {
namespace {

namespace ssl = boost::asio::ssl;
using boost::system::error_code;

// Those of Go. In TLS 1.2, the list also says which curves the peer's certificate may have.
constexpr const char* kAllCurves = "X25519:P-256:P-384:P-521";

std::unexpected<Status> unreadable(const char* what, const error_code& error) {
  return failure(400, "BadRequest", std::string("TLS: ") + what + " is not usable: " + error.message());
}

boost::asio::const_buffer bytes_of(const std::string& pem) {
  return boost::asio::const_buffer(pem.data(), pem.size());
}

Result<TlsContext> make_context() {
  auto context = std::make_shared<ssl::context>(ssl::context::tls);
  auto* native = context->native_handle();
  SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
  // With records of exactly 16 KB, OpenSSL copies each between nearly the same offsets of two pages, which is
  // slow on AMD's processors (glibc bug 30995).
  SSL_CTX_set_max_send_fragment(native, 16000);
  // In Go's order, and so that of Kubernetes: the first is the fastest.
  SSL_CTX_set_ciphersuites(native, "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256");
  // Like Go, sends only the chain that it was given. Otherwise each handshake would verify our own certificate, and
  // make the peer parse that of the CA.
  SSL_CTX_set_mode(native, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
  SSL_CTX_set_session_cache_mode(native, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_options(native, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_num_tickets(native, 0);
  return context;
}

Result<void> use_credential(ssl::context& context, const std::string& certificate_pem, const std::string& key_pem) {
  error_code error;
  context.use_certificate_chain(bytes_of(certificate_pem), error);
  if (error) return unreadable("the certificate", error);
  context.use_private_key(bytes_of(key_pem), ssl::context::pem, error);
  if (error) return unreadable("the key", error);
  return Result<void>();
}

// Replaces the verification of a client's certificate, which is left to the handler. Only refuses keys that are made to
// waste the server's time; Go has the same limits.
int check_client_key(X509_STORE_CTX* check, void*) {
  constexpr int kMaxBits = 8192;
  // The curve of the key exchange has been chosen by now, so this concerns only the client's signature.
  auto* connection = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx()));
  SSL_set1_groups_list(connection, kAllCurves);
  const EVP_PKEY* key = X509_get0_pubkey(X509_STORE_CTX_get0_cert(check));
  if (key == nullptr || EVP_PKEY_get_bits(key) > kMaxBits) return 0;
  const bool is_rsa = EVP_PKEY_is_a(key, "RSA") || EVP_PKEY_is_a(key, "RSA-PSS");
  BIGNUM* exponent = nullptr;
  const bool is_cheap =
      !is_rsa || (EVP_PKEY_get_bn_param(key, OSSL_PKEY_PARAM_RSA_E, &exponent) == 1 && BN_num_bits(exponent) < 32);
  BN_free(exponent);
  return is_cheap;
}

// By OpenSSL's clock, which is the host's: handshakes happen only on sockets, never in virtual time.
WallTime time_of_handshake() {
  tm date{};
  ASN1_TIME_to_tm(nullptr, &date);
  return WallTime(std::chrono::seconds(timegm(&date)));
}

// What expect_server_name() has set.
std::string expected_server_name(SSL* connection) {
  auto* parameters = SSL_get0_param(connection);
  if (const char* host = X509_VERIFY_PARAM_get0_host(parameters, 0)) return host;
  char* address = X509_VERIFY_PARAM_get1_ip_asc(parameters);
  std::string name = address == nullptr ? "" : address;
  OPENSSL_free(address);
  return name;
}

// Replaces OpenSSL's verification of a server's certificate. The connection's app data, if it has any, is a string for
// the reason of a refusal.
int check_server_chain(X509_STORE_CTX* check, void*) {
  auto* connection = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx()));
  const auto* sent = X509_STORE_CTX_get0_untrusted(check);  // begins with the server's own
  std::vector<X509*> shown(static_cast<std::size_t>(std::max(sk_X509_num(sent), 0)));
  for (std::size_t i = 0; i < shown.size(); ++i) shown[i] = sk_X509_value(sent, static_cast<int>(i));
  const crypto::ChainDemands demands{time_of_handshake(), expected_server_name(connection),
                                     crypto::CertificateUsage::kServer};
  const auto verdict = crypto::verify_chain(X509_STORE_CTX_get0_store(check), shown, demands);
  if (verdict) return 1;
  if (auto* reason = static_cast<std::string*>(SSL_get_app_data(connection))) *reason = verdict.error();
  X509_STORE_CTX_set_error(check, X509_V_ERR_CERT_REJECTED);  // the alert "bad certificate"
  return 0;
}

// A server's context, which names the authorities of clients in each handshake.
class ContextWithAuthorities final : public ssl::context {
 public:
  ContextWithAuthorities(ssl::context&& context, std::function<const std::string&()> source)
      : ssl::context(std::move(context)), source_(std::move(source)) {
    const auto before_request = [](SSL*, void* self) {
      static_cast<ContextWithAuthorities*>(self)->follow_source();
      return 1;
    };
    SSL_CTX_set_cert_cb(native_handle(), before_request, this);
  }

 private:
  void follow_source() {
    constexpr int kMaxNameBytes = 60'000;  // TLS has room for 64 KiB
    const std::string& pem = source_();
    if (pem == named_) return;
    named_ = pem;
    SSL_CTX_set_client_CA_list(native_handle(), sk_X509_NAME_new_null());
    BIO* text = BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()));
    int bytes = 0;
    while (X509* authority = PEM_read_bio_X509(text, nullptr, nullptr, nullptr)) {
      bytes += 2 + i2d_X509_NAME(X509_get_subject_name(authority), nullptr);
      SSL_CTX_add_client_CA(native_handle(), authority);
      X509_free(authority);
    }
    BIO_free(text);
    ERR_clear_error();
    // An empty list lets clients send any certificate.
    if (bytes > kMaxNameBytes) SSL_CTX_set_client_CA_list(native_handle(), sk_X509_NAME_new_null());
  }

  std::function<const std::string&()> source_;
  std::string named_;
};

Result<void> use_cipher_suites(SSL_CTX* context, const std::string& names) {
  if (names.empty()) return {};
  std::string list;
  for (auto name : split(names, ',')) {
    const std::string known = OPENSSL_cipher_name(std::string(name).c_str());
    if (known == "(NONE)") return failure(400, "BadRequest", "TLS: unknown cipher suite " + std::string(name));
    list += known + ":";
  }
  // This fails if all of them are for TLS 1.3, whose suites are always on.
  if (SSL_CTX_set_cipher_list(context, list.c_str()) != 1) SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
  ERR_clear_error();
  return {};
}

template <bool kHasHttp2>
int select_protocol(SSL*, const unsigned char** out, unsigned char* out_size, const unsigned char* offered,
                    unsigned int offered_size, void*) {
  static constexpr unsigned char kOurs[] = "\x02h2\x08http/1.1";
  constexpr unsigned int kSkipped = kHasHttp2 ? 0 : 3;
  unsigned char* chosen = nullptr;
  int result =
      SSL_select_next_proto(&chosen, out_size, kOurs + kSkipped, sizeof kOurs - 1 - kSkipped, offered, offered_size);
  *out = chosen;
  return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

std::string der_of(const X509* certificate) {
  unsigned char* bytes = nullptr;
  const int size = i2d_X509(certificate, &bytes);
  std::string der(bytes, bytes + std::max(size, 0));
  OPENSSL_free(bytes);
  return der;
}

std::shared_ptr<const PeerCertificate> peer_certificate_of(const X509* own, const STACK_OF(X509) * others) {
  if (own == nullptr) return nullptr;
  auto certificate = std::make_shared<PeerCertificate>();
  certificate->chain.push_back(der_of(own));
  for (int i = 0; i < sk_X509_num(others); ++i) certificate->chain.push_back(der_of(sk_X509_value(others, i)));
  for (const auto& der : certificate->chain)
    certificate->hash = crypto::sha256(certificate->hash + crypto::sha256(der));
  return certificate;
}

}  // namespace

Result<TlsContext> make_server_context(const ServerTls& tls) {
  auto context = make_context();
  if (auto used = use_credential(**context, tls.certificate_pem, tls.key_pem); !used) return failure(used.error());
  auto* native = (*context)->native_handle();
  // With any other curve, a handshake takes several milliseconds of CPU: a stranger could choose one, and keep the
  // server busy with a few hundred connections each second.
  SSL_CTX_set1_groups_list(native, "X25519:P-256");
  SSL_CTX_set_alpn_select_cb(native, select_protocol<false>, nullptr);
  if (tls.requires_tls_1_3) SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION);
  if (auto used = use_cipher_suites(native, tls.cipher_suites); !used) return failure(used.error());
  if (!tls.asks_for_certificate) return context;
  constexpr long kMaxChainBytes = 10 * 1024;
  SSL_CTX_set_max_cert_list(native, kMaxChainBytes);
  SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_cert_verify_callback(native, check_client_key, nullptr);
  if (!tls.client_authorities) return context;
  return std::make_shared<ContextWithAuthorities>(std::move(**context), tls.client_authorities);
}

Result<TlsContext> make_client_context(const ClientTls& tls) {
  auto context = make_context();
  auto* native = (*context)->native_handle();
  SSL_CTX_set1_groups_list(native, kAllCurves);
  // Go takes RSA keys from 1,024 bits, and servers that do not offer secure renegotiation, which we never ask for.
  SSL_CTX_set_security_level(native, 1);
  SSL_CTX_set_options(native, SSL_OP_LEGACY_SERVER_CONNECT);
  // For TLS 1.2, Go offers only suites with an elliptic key exchange.
  SSL_CTX_set_cipher_list(native, "ECDHE+AESGCM:ECDHE+CHACHA20:ECDHE+AES+SHA1");
  error_code error;
  if (!tls.trusts_any_server) {
    if (tls.ca_pem.empty()) {
      if (!node_mode()) (*context)->set_default_verify_paths(error);  // they are the host's
    } else if (!crypto::trust_certificates(SSL_CTX_get_cert_store(native), tls.ca_pem)) {
      return failure(400, "BadRequest", "TLS: the server authority is not usable: it has no readable certificate");
    }
    if (error) return unreadable("the server authority", error);
    SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
    SSL_CTX_set_cert_verify_callback(native, check_server_chain, nullptr);
  }
  if (!tls.certificate_pem.empty()) {
    auto used = use_credential(**context, tls.certificate_pem, tls.key_pem);
    if (!used) return failure(used.error());
  }
  return context;
}

void offer_only_http2(const TlsContext& context) {
  static constexpr unsigned char kOffer[] = {2, 'h', '2'};
  if (SSL_CTX_set_alpn_protos(context->native_handle(), kOffer, sizeof kOffer) != 0) throw std::bad_alloc();
}

void accept_http2_too(const TlsContext& context) {
  SSL_CTX_set_alpn_select_cb(context->native_handle(), select_protocol<true>, nullptr);
}

void expect_server_name(SSL* ssl, const std::string& name) {
  auto* parameters = SSL_get0_param(ssl);
  if (X509_VERIFY_PARAM_set1_ip_asc(parameters, name.c_str()) == 1) return;
  ERR_clear_error();
  X509_VERIFY_PARAM_set1_host(parameters, name.c_str(), name.size());
  const std::string without_final_dot(trim(name, "."));
  SSL_set_tlsext_host_name(ssl, without_final_dot.c_str());
}

void read_peer(SSL* ssl, Peer& peer) {
  peer.certificate = peer_certificate_of(SSL_get0_peer_certificate(ssl), SSL_get_peer_cert_chain(ssl));
}

Result<void> check_server_tls(const ServerTls& tls) {
  const auto context = make_server_context(tls);
  if (!context) return failure(context.error());
  return {};
}

Result<std::shared_ptr<const PeerCertificate>> certificate_of_client(ClientTls tls) {
  tls.trusts_any_server |= tls.ca_pem.empty();  // or the authorities of the host would be read
  const auto context = make_client_context(tls);
  if (!context) return failure(context.error());
  STACK_OF(X509)* others = nullptr;
  SSL_CTX_get0_chain_certs((*context)->native_handle(), static_cast<void*>(&others));
  return peer_certificate_of(SSL_CTX_get0_certificate((*context)->native_handle()), others);
}

}  // namespace kubeloop::http
