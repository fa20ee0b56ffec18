// Tests that remembering decoded certificates and keys changes no result.
#include <doctest/doctest.h>

#include "libs/base/crypto/issuing.hpp"
#include "libs/base/crypto/key_proof.hpp"
#include "libs/base/crypto/openssl_objects.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"

namespace kubeloop::crypto {
namespace {

Credential self_signed(const std::string& name, const std::string& key_pem) {
  CertificateOrder order;
  order.subject = {{"CN", name}};
  order.key_pem = key_pem;
  return {issue_certificate(order, {}).value().certificate_pem, key_pem};
}

TEST_CASE("a key that was used before draws the same random bytes as a new one") {
  for (const char* kind : {"RSA", "P-256", "P-384", "ED25519"}) {
    // The line break makes this a text that nobody has read yet.
    auto own = self_signed("jane", make_private_key(kind, 1024).value());
    own.key_pem += '\n';
    const auto proof_and_next_bytes = [&] {
      const SeededRandomness seeded(Rng(7));
      const auto proof = make_key_proof(own, "test").value();
      return proof + random_bytes(16);
    };
    const auto first = proof_and_next_bytes();
    CHECK_MESSAGE(proof_and_next_bytes() == first, kind);
  }
}

TEST_CASE("a certificate stays valid after hundreds of others were read") {
  const auto key = make_private_key("ED25519").value();
  const auto first = ossl::read_certificate(self_signed("first", key).certificate_pem);
  const auto subject = ossl::facts_of(first.get()).subject;
  for (int i = 0; i < 300; ++i) {
    const std::string name = "user-" + std::to_string(i);
    CHECK(read_certificate(self_signed(name, key).certificate_pem).value().subject.ends_with(name));
  }
  CHECK(subject.ends_with("first"));
  CHECK(ossl::facts_of(first.get()).subject == subject);
}

TEST_CASE("a list of certificates ends at a limit, or at the first malformed one") {
  const auto one = self_signed("jane", make_private_key("ED25519").value()).certificate_pem;
  const std::string malformed = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
  CHECK(ossl::read_certificates(one + one + one).size() == 3);
  CHECK(ossl::read_certificates(one + one + one, 2).size() == 2);
  CHECK(ossl::read_certificates(one + malformed + one).size() == 1);
  CHECK_FALSE(ossl::read_certificate(malformed));
}

}  // namespace
}  // namespace kubeloop::crypto
