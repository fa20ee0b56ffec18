// Draws two primes with OpenSSL, and computes the other numbers of an RSA key from them (RFC 8017, section 3.2).
#include "libs/base/crypto/rsa_key.hpp"

#include <openssl/bn.h>
#include <openssl/rsa.h>

namespace kubeloop::crypto::ossl {
namespace {

using SecretNumber = Owned<BIGNUM, BN_clear_free>;

// Returns a number for a part of a private key, with which OpenSSL computes in constant time. Null without memory.
SecretNumber make_secret_number() {
  SecretNumber number(BN_secure_new());
  if (number) BN_set_flags(number.get(), BN_FLG_CONSTTIME);
  return number;
}

// Draws a random prime of 1024 bits for an RSA key with the public exponent 65537, and sets `totient` to prime - 1.
// Returns false if OpenSSL fails. The prime's two highest bits are set, so the product of two has 2048 bits.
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
