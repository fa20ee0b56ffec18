// Reads certificates with OpenSSL, and words the errors of their verification as Go does.
#include "libs/base/crypto/certificate_facts.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <ctime>

#include "libs/base/crypto/openssl_objects.hpp"

namespace kubeloop::crypto {
namespace {

std::vector<std::string> values_in_name(const X509_NAME* name, int attribute) {
  std::vector<std::string> values;
  for (int at = -1; (at = X509_NAME_get_index_by_NID(name, attribute, at)) >= 0;) {
    unsigned char* text = nullptr;
    const int size = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at)));
    values.emplace_back(text, text + std::max(size, 0));
    OPENSSL_free(text);
  }
  return values;
}

std::string common_name_in(const X509_NAME* name) {
  const auto values = values_in_name(name, NID_commonName);
  return values.empty() ? "" : values.back();
}

WallTime wall_time_of(const ASN1_TIME* time) {
  constexpr time_t kLatestSecond = 9'000'000'000;  // WallTime ends soon after
  tm date{};
  ASN1_TIME_to_tm(time, &date);
  return WallTime(std::chrono::seconds(std::clamp<time_t>(timegm(&date), 0, kLatestSecond)));
}

void read_alternative_names(const X509* certificate, CertificateFacts& facts) {
  const ossl::Owned<GENERAL_NAMES, GENERAL_NAMES_free> names(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    int type = 0;
    const auto* value =
        static_cast<ASN1_STRING*>(GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &type));
    if (type != GEN_DNS && type != GEN_IPADD) continue;
    const unsigned char* bytes = ASN1_STRING_get0_data(value);
    const int size = ASN1_STRING_length(value);
    char address[INET6_ADDRSTRLEN] = "";
    if (type == GEN_DNS) {
      facts.dns_names.emplace_back(bytes, bytes + size);
    } else if (size == 4 || size == 16) {
      facts.ip_addresses.emplace_back(inet_ntop(size == 4 ? AF_INET : AF_INET6, bytes, address, sizeof address));
    }
  }
}

CertificateFacts facts_of(X509* certificate) {
  const auto one_line = [](const X509_NAME* name) {
    return ossl::written([&](BIO* out) { X509_NAME_print_ex(out, name, 0, XN_FLAG_ONELINE); });
  };
  const auto *subject = X509_get_subject_name(certificate), *issuer = X509_get_issuer_name(certificate);
  CertificateFacts facts;
  facts.subject = one_line(subject);
  facts.issuer = one_line(issuer);
  facts.common_name = common_name_in(subject);
  facts.issuer_common_name = common_name_in(issuer);
  facts.organizations = values_in_name(subject, NID_organizationName);
  facts.not_before = wall_time_of(X509_get0_notBefore(certificate));
  facts.not_after = wall_time_of(X509_get0_notAfter(certificate));
  read_alternative_names(certificate, facts);
  facts.is_ca = X509_check_ca(certificate) == 1;
  facts.is_for_servers = (X509_get_extended_key_usage(certificate) & XKU_SSL_SERVER) != 0;
  facts.is_for_clients = (X509_get_extended_key_usage(certificate) & XKU_SSL_CLIENT) != 0;
  facts.serial = ossl::written([&](BIO* out) { i2a_ASN1_INTEGER(out, X509_get0_serialNumber(certificate)); });
  return facts;
}

std::string date_error(const CertificateFacts& facts, WallTime now) {
  const auto text_of = [](WallTime at) {
    const time_t seconds = at.time_since_epoch() / 1s;
    tm date{};
    char text[32];
    return std::string(text, std::strftime(text, sizeof text, "%FT%TZ", gmtime_r(&seconds, &date)));
  };
  const std::string start = "x509: certificate has expired or is not yet valid: current time " + text_of(now);
  if (now < facts.not_before) return start + " is before " + text_of(facts.not_before);
  if (now > facts.not_after) return start + " is after " + text_of(facts.not_after);
  return "";
}

std::string host_error(X509* certificate, const CertificateFacts& facts, const std::string& host) {
  constexpr int kNoAddress = -2;
  const int by_address = X509_check_ip_asc(certificate, host.c_str(), 0);
  const int by_name =
      X509_check_host(certificate, host.data(), host.size(), X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr);
  const bool is_address = by_address != kNoAddress;
  if ((is_address ? by_address : by_name) == 1) return "";
  std::string valid;
  for (const auto& name : is_address ? facts.ip_addresses : facts.dns_names) valid += name + ", ";
  if (!valid.empty()) return "x509: certificate is valid for " + valid + "not " + host;
  if (is_address) return "x509: cannot validate certificate for " + host + " because it doesn't contain any IP SANs";
  return "x509: certificate is not valid for any names, but wanted to match " + host;
}

void free_borrowed_chain(STACK_OF(X509) * chain) {
  sk_X509_free(chain);
}

std::string chain_error(const std::vector<ossl::CertificateHandle>& chain, const std::string& ca_pem, WallTime now) {
  const ossl::Owned<X509_STORE, X509_STORE_free> store(X509_STORE_new());
  for (const auto& authority : ossl::read_certificates(ca_pem)) X509_STORE_add_cert(store.get(), authority.get());
  const ossl::Owned<STACK_OF(X509), free_borrowed_chain> others(sk_X509_new_null());
  for (const auto& certificate : chain) sk_X509_push(others.get(), certificate.get());
  const ossl::Owned<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
  X509_STORE_CTX_init(check.get(), store.get(), chain[0].get(), others.get());
  X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_NO_CHECK_TIME | X509_V_FLAG_PARTIAL_CHAIN);
  if (X509_verify_cert(check.get()) != 1) return "x509: certificate signed by unknown authority";
  const auto* verified = X509_STORE_CTX_get0_chain(check.get());
  for (int i = 1; i < sk_X509_num(verified); ++i) {
    if (auto error = date_error(facts_of(sk_X509_value(verified, i)), now); !error.empty()) return error;
  }
  return "";
}

Result<std::string> public_key_as(int (*write)(BIO*, const EVP_PKEY*), const std::string& pem) {
  const auto certificate = ossl::read_certificate(pem);
  const auto key = certificate ? ossl::KeyHandle(X509_get_pubkey(certificate.get())) : ossl::read_any_key(pem);
  if (!key) return failure(400, "BadRequest", "data does not contain a valid key");
  return ossl::written([&](BIO* out) { write(out, key.get()); });
}

}  // namespace

Result<CertificateFacts> read_certificate(const std::string& pem) {
  const auto certificate = ossl::read_certificate(pem);
  if (!certificate) return failure(400, "BadRequest", "data does not contain any valid RSA or ECDSA certificates");
  return facts_of(certificate.get());
}

bool is_key_of(const std::string& certificate_pem, const std::string& key_pem) {
  const auto certificate = ossl::read_certificate(certificate_pem);
  const auto key = ossl::read_private_key(key_pem);
  const bool is_pair = certificate && key && X509_check_private_key(certificate.get(), key.get()) == 1;
  ERR_clear_error();
  return is_pair;
}

std::string verification_error(const std::string& certificate_pem, const std::string& ca_pem, WallTime now,
                               std::string_view host) {
  const auto chain = ossl::read_certificates(certificate_pem);
  if (chain.empty()) return "x509: malformed certificate";
  const auto facts = facts_of(chain[0].get());
  std::string error = date_error(facts, now);
  if (error.empty() && !host.empty()) error = host_error(chain[0].get(), facts, std::string(host));
  if (error.empty()) error = chain_error(chain, ca_pem, now);
  ERR_clear_error();
  return error;
}

Result<std::string> public_key_der(const std::string& pem) {
  return public_key_as(i2d_PUBKEY_bio, pem);
}

Result<std::string> public_key_pem(const std::string& pem) {
  return public_key_as(PEM_write_bio_PUBKEY, pem);
}

}  // namespace kubeloop::crypto
