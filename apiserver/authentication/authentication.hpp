// The authenticators of one hub, and their options.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "apiserver/authentication/service_account_tokens.hpp"

namespace kubeloop::apiserver {

using StaticTokens = std::map<std::string, User, std::less<>>;

// Reads the lines `token,user,uid,"group,group"` of --token-auth-file. Errors (400) begin with `name` and the line.
Result<StaticTokens> parse_token_file(std::string_view text, const std::string& name);

struct AuthenticationOptions {
  StaticTokens static_tokens;
  TokenOptions service_accounts;
};

class Authentication {
 public:
  // `objects` must outlive this. Null `options` are the defaults.
  Authentication(Env env, const AuthenticationOptions* options, const ObjectMap& objects)
      : options_(options ? *options : AuthenticationOptions()),
        service_accounts_(options_.service_accounts, objects, env.clock) {}

  const ServiceAccountTokens& service_accounts() const { return service_accounts_; }

  // Asks all authenticators whose this bearer token is. It must be for one of `audiences`; empty: for the hub.
  TokenFinding check_token(std::string_view token, const std::vector<std::string>& audiences) const {
    const auto& wanted = audiences.empty() ? service_accounts_.audiences() : audiences;
    auto found = options_.static_tokens.find(token);
    if (found != options_.static_tokens.end() && audiences.empty()) return {true, found->second, wanted};
    return service_accounts_.check(token, wanted);
  }

 private:
  AuthenticationOptions options_;
  ServiceAccountTokens service_accounts_;
};

}  // namespace kubeloop::apiserver
