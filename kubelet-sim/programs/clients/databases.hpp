// What the clients of databases share, and how any program says that its work is not simulated.
#pragma once
#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/clients/database_login.hpp"

namespace kubeloop::kubelet_sim {

// Whether a person has started the command, with `kubectl exec` or at the container's own terminal.
bool is_run_by_user(const Shell& shell);
// Fails if a person has started the program. Else it is taken to succeed (not_simulated), so that public charts, whose
// init containers, hooks and probes run such programs, become Ready.
int unsimulated_program(Shell& shell);

// A client that has reached its server.
struct DatabaseSession {
  Shell& shell;
  const Words& line;
  const CommandLine& options;
  traffic::WebAddress server;  // as given: without a host it uses the local socket
  std::string ip;
  int port = 0;
  Connection& connection;

  // The user and the password in a URL replace those of `login`.
  DatabaseLogin with_url(DatabaseLogin login) const;
};

// Each logs in, answers what it can, and returns the exit code (database_clients.cpp).
int talk_mysql(const DatabaseSession& session);
int talk_psql(const DatabaseSession& session);
int talk_mongo(const DatabaseSession& session);
int talk_redis(const DatabaseSession& session);

}  // namespace kubeloop::kubelet_sim
