// The authorities that the TLS handshake names to clients. Java, browsers and Go's crypto/tls choose their certificate
// by this list, and send none if no authority fits; so it follows the files as they change.
#pragma once
#include <string>
#include <utility>
#include <vector>

#include "apiserver/authentication/options.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {

class ClientAuthorities {
 public:
  // `clock` must outlive this.
  ClientAuthorities(const Clock& clock, const AuthenticationOptions& options)
      : clock_(clock), files_{options.client_ca, options.front_proxy.ca} {}

  // The certificates of both files, as PEM. Reads them at most once a second; a change that is not valid is ignored.
  const std::string& operator()() {
    if (clock_.now() < next_read_) return pem_;
    next_read_ = clock_.now() + 1s;
    pem_.clear();
    for (auto& file : files_) {
      if (file.path.empty()) continue;
      auto text = read_user_file(file.path);
      if (text && *text != file.text && crypto::Authorities::read(*text)) file.text = std::move(*text);
      pem_ += file.text + "\n";
    }
    return pem_;
  }

 private:
  const Clock& clock_;
  std::vector<ReloadedFile> files_;
  Instant next_read_{};
  std::string pem_;
};

}  // namespace kubeloop::apiserver
