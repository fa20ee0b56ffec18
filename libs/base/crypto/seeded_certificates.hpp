// Certificates for simulated programs: the same random generator gives the same bytes. The keys are Ed25519, which
// signs without randomness. They are no more secret than the seed, so nothing real must trust them.
#pragma once
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::crypto {

struct SeededCertificates {
  std::string ca_pem;
  Credential server;
};

// A new authority, and a server certificate that it has signed for these names and addresses.
Result<SeededCertificates> make_seeded_certificates(Rng& rng, const std::vector<std::string>& dns_names,
                                                    const std::vector<std::string>& ip_addresses, Validity validity);

}  // namespace kubeloop::crypto
