// Shows a client certificate where there is no TLS handshake: the certificate, with a signature that only the owner of
// its key can make. ECDSA signs with the operating system's randomness, but a proof always has the same length.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/crypto/certificates.hpp"

namespace kubeloop::crypto {

// One line of text, which holds only for `purpose`. 400 BadRequest, in the words of Go's crypto/tls, if the certificate
// or the key is unreadable, or if they do not belong together.
Result<std::string> make_key_proof(const Credential& own, std::string_view purpose);

// The certificates in a proof as DER, the client's own first. Empty unless the signature is right. Nobody has checked
// yet who issued them.
std::vector<std::string> proven_chain(std::string_view proof, std::string_view purpose);

}  // namespace kubeloop::crypto
