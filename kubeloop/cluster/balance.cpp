// `kubeloop balance`: gives several API servers one address, and logs like the other daemons.
#include "kubeloop/cluster/balance.hpp"

#include <sys/resource.h>

#include "clusters/balancer/balancer.hpp"
#include "kubeloop/command_runtime.hpp"

namespace kubeloop::cli {
namespace {

// The limit on open files is often only 1024.
void allow_many_connections() {
  rlimit files{};
  if (getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
}

awaitable<int> balance(const Env& quiet, boost::asio::io_context& context, simulator::BalancerOptions options) {
  const Log log("balancer", make_spdlog_sink(""), LogLevel::kInfo);
  const Env env(quiet.executor, quiet.clock, Rng(0), log, quiet.faults);
  try {
    const auto served = co_await simulator::run_balancer(env, context, std::move(options));
    if (!served) {
      log.error("{}", served.error().message());
      co_return exit_code(served.error());
    }
  } catch (const boost::system::system_error& error) {
    if (error.code() != asio::error::operation_aborted) throw;
  }
  log.info("stopped");
  co_return 0;
}

}  // namespace

void define_balance(CommandLine& line, BalanceCommand& command) {
  auto balance =
      line.add_command("balance", "run a load balancer for several API servers; `up` starts one automatically");
  balance.set_examples("kubeloop balance --kubeconfig admin.conf --server https://a:6443 --server https://b:6443");
  balance.add("--server", command.servers, "an API server; repeat it for each").named("URL").repeatable().required();
  balance.add("--kubeconfig", command.kubeconfig, "the CA and credentials for the /readyz checks").required();
  balance.add("--port", command.port, "port to listen on").in_range(1, 65535).named("PORT").shows_default();
  balance.add("--bind-address", command.address, "address to listen on").named("IP").shows_default();
}

int run_balance(const BalanceCommand& command) {
  auto checker = api::load_kubeconfig(command.kubeconfig);
  if (!checker) return Terminal().fail(checker.error());
  const simulator::BalancerOptions options{command.address, static_cast<std::uint16_t>(command.port), command.servers,
                                           std::move(*checker)};
  allow_many_connections();
  return run_real([&](const Env& env, boost::asio::io_context& context) { return balance(env, context, options); });
}

}  // namespace kubeloop::cli
