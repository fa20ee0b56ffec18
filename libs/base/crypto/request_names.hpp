// Reads all the names in a certificate request (PKCS #10), to show them. Implemented in certificates.cpp.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::crypto {

struct RequestNames {
  std::map<std::string, std::vector<std::string>> subject;       // by OpenSSL's short names: "CN", "O", "street"
  std::map<std::string, std::vector<std::string>> alternatives;  // by "DNS", "email", "URI" and "IP"
};

// 400 BadRequest if the request is malformed or not signed with its own key.
Result<RequestNames> read_request_names(const std::string& pem);

}  // namespace kubeloop::crypto
