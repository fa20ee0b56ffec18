// Creates, signs and verifies X.509 certificates with OpenSSL. Also reads and signs certificate requests.
#include "libs/base/crypto/certificates.hpp"

#include <arpa/inet.h>
#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <memory>

#include "libs/base/crypto/chain_verification.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/openssl_objects.hpp"
#include "libs/base/crypto/peer_certificate.hpp"
#include "libs/base/crypto/request_names.hpp"

namespace kubeloop::crypto {
namespace {

template <auto Free>
struct Freer {
  template <class T>
  void operator()(T* p) const {
    Free(p);
  }
};
using Key = std::unique_ptr<EVP_PKEY, Freer<EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Freer<X509_free>>;
using Bio = std::unique_ptr<BIO, Freer<BIO_free_all>>;
using Extension = std::unique_ptr<X509_EXTENSION, Freer<X509_EXTENSION_free>>;
using Names = std::unique_ptr<GENERAL_NAMES, Freer<GENERAL_NAMES_free>>;
using SigningRequest = std::unique_ptr<X509_REQ, Freer<X509_REQ_free>>;
using Number = std::unique_ptr<BIGNUM, Freer<BN_free>>;

// `what` is the action that failed, such as "make a key".
std::unexpected<Status> openssl_failure(const char* what) {
  char text[256] = "unknown error";
  if (auto code = ERR_get_error(); code != 0) ERR_error_string_n(code, text, sizeof text);
  ERR_clear_error();
  return failure(500, "InternalError", std::string("cannot ") + what + ": " + text);
}

std::string drain(BIO* bio) {
  char* data = nullptr;
  long size = BIO_get_mem_data(bio, &data);
  return std::string(data, static_cast<std::size_t>(size));
}

// PKCS #8 only for keys that have no format of their own, such as Ed25519.
bool write_private_key(BIO* out, const EVP_PKEY* key) {
  const bool has_own_format = EVP_PKEY_is_a(key, "EC") || EVP_PKEY_is_a(key, "RSA");
  const auto write = has_own_format ? PEM_write_bio_PrivateKey_traditional : PEM_write_bio_PrivateKey;
  return write(out, key, nullptr, nullptr, 0, nullptr, nullptr) == 1;
}

struct Authority {
  Certificate certificate;
  Key key;
};

Result<Authority> read_authority(const Credential& ca) {
  Authority authority;
  authority.certificate.reset(ossl::read_certificate(ca.certificate_pem).release());
  authority.key.reset(ossl::read_private_key(ca.key_pem).release());
  if (authority.certificate && authority.key) return authority;
  ERR_clear_error();
  return failure(400, "BadRequest", "the certificate authority's certificate or key is not readable PEM");
}

// A certificate under construction, with its private key unless it is made for a request.
struct Draft {
  Certificate certificate;
  Key key;

  bool add_name(const char* field, const std::string& value) {
    const ossl::NameHandle name(X509_NAME_dup(X509_get_subject_name(certificate.get())));
    return name && ossl::add_name_entry(name.get(), field, value) &&
           X509_set_subject_name(certificate.get(), name.get()) == 1;
  }

  bool add_extension(int nid, const char* value, X509* issuer) {
    X509V3_CTX context;
    X509V3_set_ctx_nodb(&context);
    X509V3_set_ctx(&context, issuer, certificate.get(), nullptr, nullptr, 0);
    Extension extension(X509V3_EXT_conf_nid(nullptr, &context, nid, value));
    return extension && X509_add_ext(certificate.get(), extension.get(), -1) == 1;
  }
};

bool set_random_serial(X509* certificate) {
  Number serial(BN_new());
  // 126 bits: positive, and within the 20 bytes that a serial number may have.
  return serial && BN_rand(serial.get(), 126, BN_RAND_TOP_ANY, BN_RAND_BOTTOM_ANY) == 1 &&
         BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate)) != nullptr;
}

bool set_validity(X509* certificate, const Validity& validity) {
  auto seconds = [](WallTime t) {
    return static_cast<time_t>(std::chrono::floor<std::chrono::seconds>(t).time_since_epoch().count());
  };
  return ASN1_TIME_set(X509_getm_notBefore(certificate), seconds(validity.not_before)) != nullptr &&
         ASN1_TIME_set(X509_getm_notAfter(certificate), seconds(validity.not_before + validity.lifetime)) != nullptr;
}

Result<Draft> start_draft(const std::string& common_name, const std::vector<std::string>& organizations,
                          const Validity& validity) {
  Draft draft;
  draft.key.reset(ossl::make_p256_key().release());
  draft.certificate.reset(X509_new());
  auto* certificate = draft.certificate.get();
  if (!draft.key || !certificate) return openssl_failure("make a key");
  bool is_ok = X509_set_version(certificate, X509_VERSION_3) == 1 && set_random_serial(certificate) &&
               set_validity(certificate, validity) && X509_set_pubkey(certificate, draft.key.get()) == 1;
  for (const auto& organization : organizations) is_ok = is_ok && draft.add_name("O", organization);
  is_ok = is_ok && draft.add_name("CN", common_name);
  if (!is_ok) return openssl_failure("make a certificate");
  return draft;
}

Result<Credential> sign_draft(Draft draft, X509* issuer, EVP_PKEY* issuer_key) {
  auto* certificate = draft.certificate.get();
  const auto* digest = EVP_PKEY_is_a(issuer_key, "ED25519") ? nullptr : EVP_sha256();
  bool is_ok = X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) == 1 &&
               draft.add_extension(NID_subject_key_identifier, "hash", issuer) &&
               draft.add_extension(NID_authority_key_identifier, "keyid:always", issuer) &&
               X509_sign(certificate, issuer_key, digest) > 0;
  Bio certificate_out(BIO_new(BIO_s_mem()));
  Bio key_out(BIO_new(BIO_s_mem()));
  is_ok = is_ok && certificate_out && key_out && PEM_write_bio_X509(certificate_out.get(), certificate) == 1 &&
          (!draft.key || write_private_key(key_out.get(), draft.key.get()));
  if (!is_ok) return openssl_failure("sign a certificate");
  Credential credential;
  credential.certificate_pem = drain(certificate_out.get());
  if (draft.key) credential.key_pem = drain(key_out.get());
  return credential;
}

bool add_dns(GENERAL_NAMES* names, const std::string& dns_name) {
  auto* name = GENERAL_NAME_new();
  auto* text = ASN1_IA5STRING_new();
  if (name == nullptr || text == nullptr) return false;
  ASN1_STRING_set(text, dns_name.data(), static_cast<int>(dns_name.size()));
  GENERAL_NAME_set0_value(name, GEN_DNS, text);
  return sk_GENERAL_NAME_push(names, name) > 0;
}

bool add_ip(GENERAL_NAMES* names, const std::string& address) {
  auto* bytes = a2i_IPADDRESS(address.c_str());
  if (bytes == nullptr) return false;
  auto* name = GENERAL_NAME_new();
  GENERAL_NAME_set0_value(name, GEN_IPADD, bytes);
  return sk_GENERAL_NAME_push(names, name) > 0;
}

// Like start_draft(), but without a name and without randomness.
Result<Draft> draft_for_key(EVP_PKEY* key, const Validity& validity, std::string_view unique) {
  Draft draft;
  draft.certificate.reset(X509_new());
  auto* certificate = draft.certificate.get();
  const Number serial(BN_bin2bn(reinterpret_cast<const unsigned char*>(sha256(unique).data()), 16, nullptr));
  const bool is_ok = certificate && serial && X509_set_version(certificate, X509_VERSION_3) == 1 &&
                     BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate)) &&
                     set_validity(certificate, validity) && X509_set_pubkey(certificate, key) == 1;
  if (!is_ok) return openssl_failure("make a certificate");
  return draft;
}

Result<Credential> sign_as_authority(Draft draft) {
  auto* certificate = draft.certificate.get();
  bool is_ok = draft.add_extension(NID_basic_constraints, "critical,CA:TRUE", certificate) &&
               draft.add_extension(NID_key_usage, "critical,digitalSignature,keyCertSign,cRLSign", certificate);
  if (!is_ok) return openssl_failure("make a certificate authority");
  auto* key = draft.key.get();
  return sign_draft(std::move(draft), certificate, key);
}

Result<SigningRequest> verified_request(const std::string& pem) {
  Bio text(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  char no_password[] = "";  // or OpenSSL would ask at the terminal
  SigningRequest request(PEM_read_bio_X509_REQ(text.get(), nullptr, nullptr, no_password));
  auto* key = request ? X509_REQ_get0_pubkey(request.get()) : nullptr;
  if (key && X509_REQ_verify(request.get(), key) == 1) return request;
  ERR_clear_error();
  return failure(400, "BadRequest", "the certificate request is malformed or has a wrong signature");
}

// Null if the request has none.
Names alternative_names(X509_REQ* request) {
  auto* extensions = X509_REQ_get_extensions(request);
  Names names(static_cast<GENERAL_NAMES*>(X509V3_get_d2i(extensions, NID_subject_alt_name, nullptr, nullptr)));
  sk_X509_EXTENSION_pop_free(extensions, X509_EXTENSION_free);
  ERR_clear_error();
  return names;
}

// As UTF-8, whatever their encoding: a request must not mean somebody else than the certificate that is made from it.
std::vector<std::string> name_entries(const X509_NAME* name, const char* attribute) {
  const std::unique_ptr<ASN1_OBJECT, Freer<ASN1_OBJECT_free>> id(OBJ_txt2obj(attribute, 0));
  std::vector<std::string> entries;
  for (int at = -1; (at = X509_NAME_get_index_by_OBJ(name, id.get(), at)) >= 0;) {
    unsigned char* text = nullptr;
    const int size = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at)));
    entries.emplace_back(text, text + std::max(size, 0));
    OPENSSL_free(text);
  }
  return entries;
}

bool add_usages(Draft& draft, const std::vector<std::string>& usages, X509* issuer) {
  const auto word = [&](const char* usage, const char* name) {
    return std::string(std::ranges::count(usages, usage) > 0 ? name : "");
  };
  const auto basic = word("digital signature", ",digitalSignature") + word("key encipherment", ",keyEncipherment");
  const auto extended = word("client auth", ",clientAuth") + word("server auth", ",serverAuth");
  return (basic.empty() || draft.add_extension(NID_key_usage, ("critical" + basic).c_str(), issuer)) &&
         (extended.empty() || draft.add_extension(NID_ext_key_usage, extended.c_str() + 1, issuer));
}

}  // namespace

Result<Credential> make_ca(const std::string& common_name, Validity validity) {
  auto draft = start_draft(common_name, {}, validity);
  if (!draft) return failure(draft.error());
  return sign_as_authority(std::move(*draft));
}

const Credential& practice_ca() {
  static const Credential kAuthority = [] {
    const unsigned char seed[32] = {};
    Key key(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed, sizeof seed));
    auto draft = draft_for_key(key.get(), Validity(WallTime(), std::chrono::years(200)), "");
    if (!draft || !draft->add_name("CN", "kubeloop-untrusted")) return Credential();
    draft->key = std::move(key);
    return sign_as_authority(std::move(*draft)).value_or(Credential());
  }();
  return kAuthority;
}

Result<RequestedSubject> read_request(const std::string& pem) {
  const auto request = verified_request(pem);
  if (!request) return failure(request.error());
  const auto* name = X509_REQ_get_subject_name(request->get());
  const auto common_names = name_entries(name, "CN");
  // Programs disagree on which of several counts.
  if (common_names.size() > 1) return failure(400, "BadRequest", "the certificate request has several common names");
  RequestedSubject subject{common_names.empty() ? "" : common_names[0], name_entries(name, "O"), {}};
  const auto names = alternative_names(request->get());
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    const int type = sk_GENERAL_NAME_value(names.get(), i)->type;
    subject.alternative_kinds.insert(type == GEN_DNS     ? "DNS"
                                     : type == GEN_IPADD ? "IP"
                                     : type == GEN_EMAIL ? "email"
                                     : type == GEN_URI   ? "URI"
                                                         : "other");
  }
  return subject;
}

Result<RequestNames> read_request_names(const std::string& pem) {
  static const std::map<int, std::string> kKinds = {
      {GEN_DNS, "DNS"}, {GEN_EMAIL, "email"}, {GEN_URI, "URI"}, {GEN_IPADD, "IP"}};
  const auto request = verified_request(pem);
  if (!request) return failure(request.error());
  RequestNames found;
  for (const char* attribute : {"CN", "serialNumber", "O", "OU", "C", "L", "ST", "street", "postalCode"})
    found.subject[attribute] = name_entries(X509_REQ_get_subject_name(request->get()), attribute);
  const auto names = alternative_names(request->get());
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    int type = 0;
    const void* value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &type);
    if (!kKinds.contains(type)) continue;
    const unsigned char* bytes = ASN1_STRING_get0_data(static_cast<const ASN1_STRING*>(value));
    const int size = ASN1_STRING_length(static_cast<const ASN1_STRING*>(value));
    char address[INET6_ADDRSTRLEN] = "";
    if (type != GEN_IPADD) {
      found.alternatives[kKinds.at(type)].emplace_back(bytes, bytes + size);
    } else if (size == 4 || size == 16) {
      found.alternatives["IP"].emplace_back(inet_ntop(size == 4 ? AF_INET : AF_INET6, bytes, address, sizeof address));
    }
  }
  return found;
}

Result<std::string> sign_request(const Credential& ca, const std::string& pem, const std::vector<std::string>& usages,
                                 Validity validity, std::string_view unique) {
  const auto request = verified_request(pem);
  if (!request) return failure(request.error());
  const auto authority = read_authority(ca);
  if (!authority) return failure(authority.error());
  auto draft = draft_for_key(X509_REQ_get0_pubkey(request->get()), validity, unique);
  if (!draft) return failure(draft.error());
  auto *certificate = draft->certificate.get(), *issuer = authority->certificate.get();
  const auto names = alternative_names(request->get());
  const bool is_ok = X509_set_subject_name(certificate, X509_REQ_get_subject_name(request->get())) == 1 &&
                     draft->add_extension(NID_basic_constraints, "critical,CA:FALSE", issuer) &&
                     add_usages(*draft, usages, issuer) &&
                     (!names || X509_add1_ext_i2d(certificate, NID_subject_alt_name, names.get(), 0, 0) == 1);
  if (!is_ok) return openssl_failure("make a certificate");
  auto issued = sign_draft(std::move(*draft), issuer, authority->key.get());
  if (!issued) return failure(issued.error());
  return std::move(issued->certificate_pem);
}

namespace {

Result<Credential> make_host_certificate(const Credential& ca, const std::string& common_name,
                                         const std::vector<std::string>& dns_names,
                                         const std::vector<std::string>& ip_addresses, Validity validity,
                                         const char* usages) {
  auto authority = read_authority(ca);
  if (!authority) return failure(authority.error());
  auto draft = start_draft(common_name, {}, validity);
  if (!draft) return failure(draft.error());
  Names names(GENERAL_NAMES_new());
  for (const auto& dns_name : dns_names) {
    if (!add_dns(names.get(), dns_name)) return openssl_failure("add a DNS name");
  }
  for (const auto& address : ip_addresses) {
    if (add_ip(names.get(), address)) continue;
    ERR_clear_error();
    return failure(400, "BadRequest", "\"" + address + "\" is not an IP address");
  }
  auto* issuer = authority->certificate.get();
  bool is_ok = draft->add_extension(NID_basic_constraints, "critical,CA:FALSE", issuer) &&
               draft->add_extension(NID_key_usage, "critical,digitalSignature", issuer) &&
               draft->add_extension(NID_ext_key_usage, usages, issuer);
  if (sk_GENERAL_NAME_num(names.get()) > 0) {
    is_ok = is_ok && X509_add1_ext_i2d(draft->certificate.get(), NID_subject_alt_name, names.get(), 0, 0) == 1;
  }
  if (!is_ok) return openssl_failure("make a server certificate");
  return sign_draft(std::move(*draft), issuer, authority->key.get());
}

}  // namespace

Result<Credential> make_server_certificate(const Credential& ca, const std::string& common_name,
                                           const std::vector<std::string>& dns_names,
                                           const std::vector<std::string>& ip_addresses, Validity validity) {
  return make_host_certificate(ca, common_name, dns_names, ip_addresses, validity, "serverAuth");
}

Result<Credential> make_peer_certificate(const Credential& ca, const std::string& common_name,
                                         const std::vector<std::string>& dns_names,
                                         const std::vector<std::string>& ip_addresses, Validity validity) {
  return make_host_certificate(ca, common_name, dns_names, ip_addresses, validity, "serverAuth,clientAuth");
}

Result<Credential> make_client_certificate(const Credential& ca, const std::string& common_name,
                                           const std::vector<std::string>& organizations, Validity validity) {
  auto authority = read_authority(ca);
  if (!authority) return failure(authority.error());
  auto draft = start_draft(common_name, organizations, validity);
  if (!draft) return failure(draft.error());
  auto* issuer = authority->certificate.get();
  bool is_ok = draft->add_extension(NID_basic_constraints, "critical,CA:FALSE", issuer) &&
               draft->add_extension(NID_key_usage, "critical,digitalSignature", issuer) &&
               draft->add_extension(NID_ext_key_usage, "clientAuth", issuer);
  if (!is_ok) return openssl_failure("make a client certificate");
  return sign_draft(std::move(*draft), issuer, authority->key.get());
}

Result<std::string> in_traditional_format(const std::string& key_pem) {
  const Bio text(BIO_new_mem_buf(key_pem.data(), static_cast<int>(key_pem.size())));
  char no_password[] = "";  // or OpenSSL would ask at the terminal
  const Key key(PEM_read_bio_PrivateKey(text.get(), nullptr, nullptr, no_password));
  const Bio out(BIO_new(BIO_s_mem()));
  if (!key || !out || !write_private_key(out.get(), key.get())) return openssl_failure("rewrite a private key");
  return drain(out.get());
}

Result<Authorities> Authorities::read(const std::string& pem) {
  const std::shared_ptr<X509_STORE> store(X509_STORE_new(), X509_STORE_free);
  const Bio text(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  int count = 0;
  while (Certificate one{PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr)}) {
    count += X509_STORE_add_cert(store.get(), one.get());
  }
  const bool is_at_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  if (count == 0 || !is_at_end) return failure(400, "BadRequest", "is not a list of PEM-encoded certificates");
  Authorities authorities;
  authorities.store_ = store;
  return authorities;
}

Result<CertifiedClient> Authorities::verify_client(const std::vector<std::string>& chain, WallTime now) const {
  auto refuse = [](const std::string& why) {
    ERR_clear_error();
    return failure(401, "Unauthorized", why);
  };
  std::vector<Certificate> owned;
  std::vector<X509*> shown;
  for (const auto& der : chain) {
    shown.push_back(owned.emplace_back(ossl::decode_certificate(der).release()).get());
    if (shown.back() == nullptr) return refuse("x509: malformed certificate");
  }
  const auto expiry = verify_chain(static_cast<X509_STORE*>(store_.get()), shown, {now, "", CertificateUsage::kClient});
  if (!expiry) return refuse(expiry.error());

  const auto* subject = X509_get_subject_name(shown.front());
  const auto names = name_entries(subject, "CN"), uids = name_entries(subject, "1.3.6.1.4.1.57683.2");
  if (uids.size() > 1) return refuse("x509: the certificate has several UIDs");
  return CertifiedClient{names.empty() ? "" : names.back(), name_entries(subject, "O"), uids.empty() ? "" : uids[0],
                         *expiry};
}

}  // namespace kubeloop::crypto
