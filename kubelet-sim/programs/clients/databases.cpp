// The clients of databases, as probes and init containers use them: they find out whether the server takes a
// connection. Queries and passwords are not simulated.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// In the texts, {0} is the host, {1} the port and {2} the error of the C library.
struct DatabaseClient {
  std::string_view names;
  int port = 0;  // 0: whichever the server in the same pod has
  std::string_view options = "host,h,H= port=";
  std::string_view question = "ping", answer;  // it prints the answer if its command line contains the question
  std::string_view error = "Error: could not connect to {0}:{1}: {2}";
  int error_code = 1;
};

constexpr std::string_view kPostgresOptions = "host,h= port,p= timeout,t= U,username= d,dbname= c,command= q,quiet";
constexpr std::string_view kMysqlOptions = "host,h= port,P= timeout,connect-timeout= u,user= p= e,execute=";
constexpr DatabaseClient kDatabaseClients[] = {
    {"pg_isready", 5432, kPostgresOptions, "", "{0}:{1} - accepting connections", "{0}:{1} - no response", 2},
    {"psql", 5432, "host,h= port,p= U,username= d,dbname= c,command=", "select 1",
     " ?column? \n----------\n        1\n(1 row)\n",
     "psql: error: connection to server at \"{0}\", port {1} failed: {2}", 2},
    {"redis-cli valkey-cli", 6379, "host,h= port,p= timeout,t= a=", "ping", "PONG",
     "Could not connect to Redis at {0}:{1}: {2}"},
    {"mysqladmin mariadb-admin", 3306, kMysqlOptions, "ping", "mysqld is alive",
     "mysqladmin: connect to server at '{0}' failed\nerror: 'Can't connect to MySQL server on '{0}:{1}' ({2})'"},
    {"mysql mariadb", 3306, kMysqlOptions, "select 1", "1\n1",
     "ERROR 2003 (HY000): Can't connect to MySQL server on '{0}:{1}' ({2})"},
    {"mongo mongosh", 27017, "host= port= u= p=", "ping", "{{ ok: 1 }}", "MongoNetworkError: connect to {0}:{1}: {2}"},
    {"rabbitmq-diagnostics rabbitmqctl", 0, "", "ping", "Ping succeeded",
     "Error: unable to perform an operation on node 'rabbit@{0}'", 69},
};

DatabaseClient database_client_named(std::string_view name) {
  for (const auto& client : kDatabaseClients) {
    if (std::ranges::count(split(client.names, ' '), name) > 0) return client;
  }
  return {};
}

}  // namespace

int play_database_client(Shell& shell, const Words& line) {
  if (has_word(line, "--version")) return not_simulated(shell);
  const auto client = database_client_named(base_name(line[0]));
  const ClientOptions options(line, client.options);
  const bool is_postgres = client.port == 5432, is_isready = client.names == "pg_isready";
  const auto url = std::ranges::find_if(line, [](const auto& word) { return word.contains("://"); });
  auto server = traffic::WebAddress::parse(
      url != line.end() ? *url : options.value("host", is_postgres ? shell.variable("PGHOST") : ""));
  if (server.port.empty()) server.port = options.value("port", is_postgres ? shell.variable("PGPORT") : "");
  const auto& listeners = shell.container().network->listeners;
  const int usual = client.port != 0 || listeners.empty() ? client.port : static_cast<int>(listeners[0].port);
  const int port = traffic::parse_port_number(server.port).value_or(usual);
  const auto host = server.host.empty() ? "127.0.0.1" : server.host;
  const auto dialed = dial(shell, host, port, options.seconds("timeout", is_isready ? 3s : kTcpConnectTimeout));
  const int code = dialed.connection ? 0 : client.error_code;
  if (is_isready && options.has("q")) return code;
  const auto text = fmt::format(fmt::runtime(code == 0 ? client.answer : client.error),
                                is_postgres && server.host.empty() ? "/var/run/postgresql" : host, port,
                                dialed.ip.empty() ? "Name or service not known" : dialed.error_text());
  if (code != 0 && !is_isready) return fail_by_rule(shell, text, dialed.error.rule, code);
  const bool is_asked =
      std::ranges::any_of(line, [&](const auto& word) { return to_lower(word).contains(client.question); });
  if (!is_asked || text.empty()) return not_simulated(shell);
  shell.print(text + "\n");
  return fail_by_rule(shell, "", dialed.error.rule, code);
}

}  // namespace kubeloop::kubelet_sim
