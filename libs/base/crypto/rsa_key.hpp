// Makes the RSA key that signs a cluster's tokens. Only for the files of this folder.
#pragma once
#include "libs/base/crypto/openssl_objects.hpp"

namespace kubeloop::crypto::ossl {

// Returns a new key of 2048 bits with the public exponent 65537, from two random primes. Null if OpenSSL fails.
// EVP_RSA_gen takes over three times as long, because it builds its primes from auxiliary ones, which FIPS 186-5 does
// not require at this size.
KeyHandle make_rsa_2048_key();

}  // namespace kubeloop::crypto::ossl
