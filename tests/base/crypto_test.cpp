// Tests base64, the hashes SHA-256 and FNV-1a, random seeds, signing keys and the creation of certificates.
#include <doctest/doctest.h>

#include "libs/base/crypto/certificates.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/rsa_key.hpp"
#include "libs/base/crypto/signing.hpp"
#include "libs/base/rng.hpp"

using namespace kubeloop;
using namespace kubeloop::crypto;

TEST_CASE("base64: the examples of RFC 4648, section 10") {
  const std::pair<const char*, const char*> examples[] = {{"", ""},
                                                          {"f", "Zg=="},
                                                          {"fo", "Zm8="},
                                                          {"foo", "Zm9v"},
                                                          {"foob", "Zm9vYg=="},
                                                          {"fooba", "Zm9vYmE="},
                                                          {"foobar", "Zm9vYmFy"}};
  for (const auto& [plain, encoded] : examples) {
    CHECK(base64_encode(plain) == encoded);
    CHECK(base64_decode(encoded).value() == plain);
  }
  CHECK(base64_decode("Zm9v\nYmFy\r\n").value() == "foobar");
}

TEST_CASE("base64: every byte value is decoded back, and the URL form has no padding") {
  std::string all;
  for (int i = 0; i < 256; ++i) all += static_cast<char>(i);
  CHECK(base64_decode(base64_encode(all)).value() == all);
  CHECK(base64url_decode(base64url_encode(all)).value() == all);
  CHECK(base64url_encode("\xfb\xff") == "-_8");
  CHECK(base64_encode("\xfb\xff") == "+/8=");
}

TEST_CASE("base64: invalid input gives an error") {
  for (const char* text : {"Zg", "Zg=", "Z===", "Zm9v!mFy", "====", "Zg==Zg==", "Zm9v YmFy", "-_8="}) {
    auto decoded = base64_decode(text);
    CHECK_MESSAGE(!decoded.has_value(), text);
  }
  CHECK(!base64url_decode("+/8").has_value());
  CHECK(!base64url_decode("A").has_value());
}

TEST_CASE("sha256: the examples of FIPS 180-2; fnv128a: known hashes") {
  CHECK(sha256_hex("") == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
  CHECK(sha256_hex("abc") == "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  CHECK(fnv128a_hex("") == "6c62272e07bb014262b821756295c58d");
  CHECK(fnv128a_hex("a") == "d228cb696f1a8caf78912b704e4a8964");
  CHECK(sha256("abc").size() == 32);
}

TEST_CASE("random seeds differ") {
  CHECK(random_seed() != random_seed());
}

// TLS handshakes with these certificates are tested in tests/http.
TEST_CASE("certificates: they are returned as PEM, and invalid input gives an error") {
  Validity validity(WallTime(std::chrono::sys_days(std::chrono::year(2026) / 1 / 1)));
  auto ca = make_ca("kubeloop-ca", validity);
  REQUIRE(ca.has_value());
  CHECK(ca->certificate_pem.starts_with("-----BEGIN CERTIFICATE-----\n"));
  CHECK(ca->key_pem.starts_with("-----BEGIN EC PRIVATE KEY-----\n"));
  auto client = make_client_certificate(*ca, "system:kube-scheduler", {"system:masters"}, validity);
  REQUIRE(client.has_value());
  CHECK(client->certificate_pem != ca->certificate_pem);
  auto bad_ip = make_server_certificate(*ca, "hub", {"localhost"}, {"127.0.0"}, validity);
  REQUIRE(!bad_ip.has_value());
  CHECK(bad_ip.error().message() == "\"127.0.0\" is not an IP address");
  Credential broken = *ca;
  broken.key_pem = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
  CHECK(!make_client_certificate(broken, "x", {}, validity).has_value());
  CHECK(!make_server_certificate(Credential(), "x", {}, {}, validity).has_value());
  CHECK(!make_ca(std::string(100, 'x'), validity).has_value());  // X.509 allows 64 characters
}

TEST_CASE("certificates: a request cannot hide a group in another encoding") {
  // Both names are BMPStrings (UTF-16): `openssl req` with string_mask=MASK:0x800.
  const auto subject = read_request(R"(-----BEGIN CERTIFICATE REQUEST-----
MIH0MIGcAgEAMDoxJTAjBgNVBAoeHABzAHkAcwB0AGUAbQA6AG0AYQBzAHQAZQBy
AHMxETAPBgNVBAMeCABqAGEAbgBlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
61vAbL7c9Nyo3HgQX8D2IpWBLmqEEIMVyW2Xr+6ObLbOJEYicZlpTyT2irlvY7x8
/nmIqRzysVWsaRMPTWD/NaAAMAoGCCqGSM49BAMCA0cAMEQCIAJgBrGaJk8bshlE
sE5vmEel7O5kvIKfVrO/EOHEtp9nAiBOwg3fDX5ioLpY2bEiyHlb7N6GcKS7F4sU
cN3TewVjVA==
-----END CERTIFICATE REQUEST-----
)");
  REQUIRE(subject.has_value());
  CHECK(subject->common_name == "jane");
  CHECK(subject->organizations == std::vector<std::string>{"system:masters"});
}

TEST_CASE("a new RSA key has 2048 bits and two primes, and passes OpenSSL's check of all its numbers") {
  const ossl::KeyHandle key = ossl::make_rsa_2048_key();
  REQUIRE(key);
  const ossl::Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new(key.get(), nullptr));
  CHECK(EVP_PKEY_check(context.get()) == 1);
  const std::string text = ossl::written([&](BIO* out) { EVP_PKEY_print_private(out, key.get(), 0, nullptr); });
  CHECK(text.contains("(2048 bit, 2 primes)"));
  CHECK(text.contains("publicExponent: 65537 "));
}

TEST_CASE("a signing key signs, and its public part checks") {
  const auto key = crypto::SigningKey::make().value();
  const auto signature = key.sign("text").value();
  CHECK(key.is_signed("text", signature, "RS256"));
  CHECK_FALSE(key.is_signed("other", signature, "RS256"));
  CHECK_FALSE(key.is_signed("text", "", "RS256"));
  const auto again = crypto::SigningKey::read(key.private_pem().value()).value();
  CHECK(again.id() == key.id());
  CHECK(again.is_signed("text", signature, "RS256"));
  CHECK(crypto::SigningKey::make().value().id() != key.id());
  CHECK_FALSE(crypto::SigningKey::read("nonsense").has_value());
}
