// Draws two primes with OpenSSL, and computes the other numbers of an RSA key from them (RFC 8017, section 3.2).
#include "libs/base/crypto/rsa_key.hpp"

#include <openssl/bn.h>
#include <openssl/rsa.h>

namespace kubeloop::crypto::ossl {
namespace {

using SecretNumber = Owned<BIGNUM, BN_clear_free>;

// Computations with such a number take the same time, whatever its value.
SecretNumber make_secret_number() {
  SecretNumber number(BN_secure_new());
  if (number) BN_set_flags(number.get(), BN_FLG_CONSTTIME);
  return number;
}

// Sets `prime` to one of 1024 bits that suits the exponent, and `totient` to one less. OpenSSL sets the two highest
// bits, so that the product of two such primes has 2048.
bool draw_rsa_prime(BIGNUM* prime, BIGNUM* totient) {
  constexpr int kPrimeBits = 1024;
  do {
    if (BN_generate_prime_ex(prime, kPrimeBits, 0, nullptr, nullptr, nullptr) != 1) return false;
  } while (BN_mod_word(prime, RSA_F4) == 1);
  return BN_sub(totient, prime, BN_value_one()) == 1;
}

}  // namespace

KeyHandle make_rsa_2048_key() {
  SecretNumber p, q, p_totient, q_totient, totient, d, d_mod_p, d_mod_q, q_inverse;
  for (SecretNumber* number : {&p, &q, &p_totient, &q_totient, &totient, &d, &d_mod_p, &d_mod_q, &q_inverse}) {
    *number = make_secret_number();
    if (!*number) return {};
  }
  Owned<BIGNUM, BN_free> n(BN_new()), e(BN_new());
  const Owned<BN_CTX, BN_CTX_free> context(BN_CTX_secure_new());
  const Owned<RSA, RSA_free> rsa(RSA_new());
  KeyHandle key(EVP_PKEY_new());
  const bool is_computed = n && e && context && rsa && key && BN_set_word(e.get(), RSA_F4) &&
                           draw_rsa_prime(p.get(), p_totient.get()) && draw_rsa_prime(q.get(), q_totient.get()) &&
                           BN_mul(n.get(), p.get(), q.get(), context.get()) &&
                           BN_mul(totient.get(), p_totient.get(), q_totient.get(), context.get()) &&
                           BN_mod_inverse(d.get(), e.get(), totient.get(), context.get()) &&
                           BN_mod(d_mod_p.get(), d.get(), p_totient.get(), context.get()) &&
                           BN_mod(d_mod_q.get(), d.get(), q_totient.get(), context.get()) &&
                           BN_mod_inverse(q_inverse.get(), q.get(), p.get(), context.get());
  if (!is_computed) return {};
  RSA_set0_key(rsa.get(), n.release(), e.release(), d.release());
  RSA_set0_factors(rsa.get(), p.release(), q.release());
  RSA_set0_crt_params(rsa.get(), d_mod_p.release(), d_mod_q.release(), q_inverse.release());
  return EVP_PKEY_set1_RSA(key.get(), rsa.get()) == 1 ? std::move(key) : KeyHandle();
}

}  // namespace kubeloop::crypto::ossl
