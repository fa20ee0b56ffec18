// The flag --cert-dir: where a program finds its own certificate, or leaves one that it has made. Blocking.
#pragma once
#include <string>
#include <vector>

#include "libs/base/crypto/certificates.hpp"

namespace kubeloop::api {

struct ServingNames {
  std::string file;  // "apiserver", for apiserver.crt and apiserver.key
  // Besides localhost and 127.0.0.1.
  std::vector<std::string> dns_names, addresses;
};

// Reads the pair of files in `folder`. If both are missing, makes a certificate that is followed by its own new CA, and
// writes it there, unless `folder` is "". Errors name the file.
Result<crypto::Credential> serving_credential(const std::string& folder, ServingNames names, WallTime now);

}  // namespace kubeloop::api
