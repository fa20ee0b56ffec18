// Stands in for the HTTPS server of a webhook, in virtual time. Each path allows everything, and converts by changing
// apiVersion alone, until `script` says otherwise (tests/golden/conversations/README.md has the keys).
#pragma once
#include <nlohmann/json.hpp>

#include <memory>
#include <string>

#include "apiserver/admission/webhooks/dialer.hpp"

namespace kubeloop::apiserver {

class ScriptedHook final : public WebhookDialer {
 public:
  static constexpr const char* kHost = "127.0.0.1:44300";  // other addresses refuse the connection
  static std::string url() { return std::string("https://") + kHost; }
  // A caBundle that trusts it, and one that does not.
  static std::string trusting_bundle();
  static std::string other_bundle();

  explicit ScriptedHook(DialerOptions given = {}) : WebhookDialer(std::move(given)) {}

  Result<std::shared_ptr<http::Transport>> open_url(const http::AbsoluteUrl& url, const http::ClientTls& tls) override;
  Result<std::shared_ptr<http::Transport>> open_local(const HandedPort& port, const http::ClientTls& tls) override;

  // The calls as a step records them. `fields` is its `hear`.
  nlohmann::json heard(const nlohmann::json& fields) const;

  const Env* env = nullptr;  // for delays
  nlohmann::json script = nlohmann::json::object();
  nlohmann::json calls = nlohmann::json::array();  // {path, query, type, review}
  std::string server_name;                         // for which the last local port was opened
};

// The value at a.b.0.c, or null. A key with dots stands in brackets, and so does a search: items.[metadata.name=x].
nlohmann::json pick_field(const nlohmann::json& value, std::string_view path);

}  // namespace kubeloop::apiserver
