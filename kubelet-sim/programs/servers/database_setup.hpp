// The accounts, databases and settings with which MySQL, PostgreSQL, MongoDB and Redis start. They come from the
// variables, the command line and the configuration file. The servers check logins against them, and keep no data.
#pragma once
#include <expected>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "kubelet-sim/programs/clients/database_login.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

struct DatabaseSetup {
  std::map<std::string, std::optional<std::string>> passwords;  // by user; nothing: any will do
  std::set<std::string> databases;                              // empty: any exists
  std::map<std::string, std::string> settings;
  bool trusts_loopback = false;
  bool is_complete = true;  // no script or statement may have added accounts or databases
  bool is_redis = false;
  std::int64_t port = 0;  // from its configuration; 0: that says nothing
  bool is_loopback_only = false;
};

// Null if the server is no such database. The error is what the server prints before it exits.
std::expected<std::shared_ptr<DatabaseSetup>, std::string> read_database_setup(Shell& shell, const KnownImage& image,
                                                                               const Words& line);
// Answers the logins on one connection.
void serve_database(DatabaseSetup& setup, Process& process, Connection& connection);

}  // namespace kubeloop::kubelet_sim
