// A certificate for a machine that both serves and calls others with it, as the members of etcd do.
#pragma once
#include <string>
#include <vector>

#include "libs/base/crypto/certificates.hpp"

namespace kubeloop::crypto {

// Like make_server_certificate(), but it is also valid as a client's certificate.
Result<Credential> make_peer_certificate(const Credential& ca, const std::string& common_name,
                                         const std::vector<std::string>& dns_names,
                                         const std::vector<std::string>& ip_addresses, Validity validity);

}  // namespace kubeloop::crypto
