// What an authenticator says about a credential, and the interface of those for bearer tokens. Each kind of token has
// one file in this folder; authentication.cpp lists them in running order.
#pragma once
#include <algorithm>

#include "apiserver/authentication/options.hpp"
#include "apiserver/storage/object_map.hpp"

namespace kubeloop::apiserver {

// Whose credential it is, or why it is not valid. Neither: the authenticator does not know this kind of credential.
struct Identification {
  std::shared_ptr<const User> user;
  std::string error;
  bool must_wait = false;  // for an outside server: TokenAuthenticator::ask() has the answer
  Audiences audiences;     // those of the wanted ones that the token names; empty: it is for the hub's
  // Quickly tells whether a valid token is certainly still valid. If not, or if this is null, it is checked again.
  std::function<bool()> still_holds;

  static Identification of(User user);  // calls mark_authenticated()
  static Identification invalid(std::string error) { return {.error = std::move(error)}; }
};

// Adds the group system:authenticated, unless the user is anonymous.
void mark_authenticated(User& user);
Audiences common_audiences(const Audiences& one, const Audiences& other);

// The key in User::extra that tells the credentials of one user apart.
inline constexpr const char* kCredentialId = "authentication.kubernetes.io/credential-id";

class TokenAuthenticator {
 public:
  virtual ~TokenAuthenticator() = default;
  virtual Identification check(std::string_view token, const Audiences& wanted) = 0;
  virtual awaitable<Identification> ask(std::string token, Audiences wanted) { co_return check(token, wanted); }
};
using TokenAuthenticatorPtr = std::shared_ptr<TokenAuthenticator>;

// All references must outlive the authenticator.
TokenAuthenticatorPtr make_static_tokens(const StaticTokens& tokens);
TokenAuthenticatorPtr make_bootstrap_tokens(const ObjectMap& objects, const Clock& clock);
TokenAuthenticatorPtr make_oidc_tokens(const Env& env, const AuthenticationOptions& options, OidcOptions provider);
TokenAuthenticatorPtr make_webhook_tokens(const Env& env, const AuthenticationOptions& options);

// The decoded value of a key in a Secret, or "".
std::string secret_value(const StoredObject& secret, const char* key);

// Runs a function when a scope ends, also if its coroutine is cancelled.
class AtScopeEnd {
 public:
  explicit AtScopeEnd(Task task) : task_(std::move(task)) {}
  ~AtScopeEnd() { task_(); }

 private:
  Task task_;
};

}  // namespace kubeloop::apiserver
