// What a simulated database client asks its server: whether a login is accepted, and the value of a setting. Both
// speak a protocol of kubeloop's own, one line each way. No statement is ever run.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "libs/os/kernel/sockets.hpp"

namespace kubeloop::kubelet_sim {

struct DatabaseLogin {
  std::string user, password, database;  // each may be empty
  std::string setting;                   // whose value is wanted
  bool may_change_accounts = false;      // the client pretends to run statements that nobody has read
};

struct LoginReply {
  enum class Kind : std::uint8_t { kAccepted, kWrongPassword, kUnknownUser, kUnknownDatabase };
  Kind kind = Kind::kAccepted;
  std::optional<std::string> value;  // of the setting, if it is known

  bool is_accepted() const { return kind == Kind::kAccepted; }
};

// A server that does not speak this protocol accepts everybody.
LoginReply log_in_to_database(Process& process, Connection& connection, const DatabaseLogin& login);

// For the server. Nothing if the line is no login.
std::optional<DatabaseLogin> parse_database_login(std::string_view line);
std::string login_reply_line(const LoginReply& reply);

}  // namespace kubeloop::kubelet_sim
