// The entry point of the program apiserver: parses the flags, then runs the server until it is stopped.
#include <cstdlib>

#include "apiserver/server/server_program.hpp"
#include "apiserver/system/store_tool.hpp"
#include "libs/base/node_mode.hpp"

int main(int argc, char** argv) {
  if (std::getenv(kubeloop::kStoreToolVariable)) return kubeloop::apiserver::run_store_tool(argc, argv);
  if (!kubeloop::enter_node_mode_if_asked()) return 1;
  auto parsed = kubeloop::apiserver::parse_server_options(argc, argv);
  if (parsed.exit_code) return *parsed.exit_code;
  return kubeloop::apiserver::run_server(parsed.options);
}
