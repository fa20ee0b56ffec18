// Implements `kubeloop fault`.
#include "features/operators/commands/fault.hpp"

#include <fmt/format.h>

#include <csignal>
#include <nlohmann/json.hpp>

#include "clusters/faults/fault_client.hpp"
#include "clusters/launcher/several_hubs.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/command_runtime.hpp"
#include "libs/api/status.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

Result<Fault> fault_of_command(const FaultCommand& command) {
  const bool is_kill = command.kind == "kill";
  if (is_kill != (command.pid != 0) || (is_kill && command.at_write == 0))
    return failure(api::bad_request("kill needs --at-write and --pid, and no other fault takes --pid"));
  if (is_kill && kill(command.pid, 0) != 0)
    return failure(api::bad_request(fmt::format("you have no process {}", command.pid)));
  nlohmann::json fault = {{"client", command.client},
                          {"kind", command.kind},
                          {"rate", command.rate},
                          {"arrives", is_kill},
                          {"resource", command.resource}};
  if (!command.duration.empty()) fault["for"] = command.duration;
  if (!command.delay.empty()) fault["by"] = command.delay;
  if (command.events > 0) fault["events"] = command.events;
  if (command.at_write > 0) fault["atWrite"] = command.at_write;
  return parse_client_fault(fault);
}

awaitable<Result<void>> kill_at_write(const Env& env, http::Transport& server, std::uint64_t id, int pid) {
  while (kill(pid, 0) == 0) {
    const auto listed = co_await list_client_faults(server, id);
    if (!listed) co_return failure(listed.error());
    if (listed->empty()) break;
    if (listed->front().began) {
      kill(pid, SIGKILL);
      print_text(fmt::format("killed process {}\n", pid));
      co_return Result<void>();
    }
    co_await sleep_for(env, 25ms);
  }
  co_return failure(409, "Conflict", "the process or the fault has ended before that write");
}

awaitable<Result<void>> aim_fault(const Env& env, const std::vector<NamedHub>& servers, Fault fault, int pid) {
  if (auto checked = check_fault_servers(fault, servers.size()); !checked) co_return checked;
  Result<FaultStatus> status;
  for (const NamedHub& server : servers) {
    status = co_await set_client_fault(*server.transport, fault);
    if (!status) co_return failure(status.error());
  }
  print_text(printable_line(status->description) + "\n");
  if (pid == 0) co_return Result<void>();
  Result<void> killed;
  std::exception_ptr interruption;
  try {
    killed = co_await kill_at_write(env, *servers.front().transport, status->id, pid);
  } catch (...) {
    interruption = std::current_exception();
  }
  co_await asio::this_coro::reset_cancellation_state();
  const auto removed = co_await remove_client_faults(*servers.front().transport, status->id);
  if (interruption) std::rethrow_exception(interruption);
  if (!removed) co_return failure(removed.error());
  co_return killed;
}

awaitable<Result<void>> list_faults(const std::vector<NamedHub>& servers, bool removes) {
  const auto call = removes ? remove_client_faults : list_client_faults;
  std::vector<std::vector<std::string>> rows = {{"STATE", "REQUESTS", "FAULT"}};
  for (const NamedHub& server : servers) {
    const auto faults = co_await call(*server.transport, 0);
    if (!faults) co_return failure(faults.error());
    for (const FaultStatus& fault : *faults) {
      rows.push_back({removes ? "removed" : fault.phase, std::to_string(fault.requests),
                      printable_line(fault.description) + (servers.size() > 1 ? ", at " + server.name : "")});
    }
  }
  print_text(rows.size() > 1 ? aligned_rows(rows) : "no faults are set\n");
  co_return Result<void>();
}

awaitable<int> carry_out_fault_command(const FaultCommand* command, std::optional<Fault> fault, const Env& env,
                                       boost::asio::io_context& context) {
  const auto servers = connect_to_apiservers(env, context, command->name);
  if (!servers) co_return Terminal().fail(servers.error());
  auto work = fault ? aim_fault(env, *servers, *fault, command->pid) : list_faults(*servers, command->heals);
  const auto done = co_await std::move(work);
  co_return done ? 0 : Terminal().fail(done.error());
}

}  // namespace

void define_fault(CommandLine& line, FaultCommand& command) {
  auto fault = line.add_command("fault", "aim a fault at one client of the API server; without arguments, list them");
  fault.set_examples(
      "kubeloop fault site-operator watch-delay --by 5s --resource configmaps\n"
      "kubeloop fault site-operator conflict --rate 0.5 --for 1m\n"
      "kubeloop fault site-operator lost-reply --at-write 2\n"
      "kubeloop fault --heal");
  const auto client = fault.add("CLIENT", command.client, "its name in `kubeloop flow`, or its user").named("CLIENT");
  fault.add("KIND", command.kind, "see `kubeloop help scenario-faults`").one_of(client_fault_names());
  fault.add("--for", command.duration, "how long the fault lasts (default: until --heal)").named("DURATION");
  fault.add("--by", command.delay, "the longest delay (default: 2s)").named("DURATION");
  fault.add("--heal", command.heals, "remove all faults").excludes(client);
  fault.begin_group("Aim more precisely");
  fault.add("--events", command.events, "watch-stale: by how many events a watch lags (default: 10)").at_least(1);
  fault.add("--rate", command.rate, "the share of the requests that it affects (default: 1)").named("SHARE");
  fault.add("--resource", command.resource, "affect only this resource, such as pods").named("PLURAL");
  fault.add("--at-write", command.at_write, "begin at this write of the client, counted from now").at_least(1);
  fault.add("--pid", command.pid, "kill: wait for that write, then send SIGKILL to this process").at_least(2);
  fault.begin_group("");
  add_server_options(fault, command.name);
}

int run_fault(const FaultCommand& command) {
  std::optional<Fault> fault;
  if (!command.client.empty()) {
    auto parsed = fault_of_command(command);
    if (!parsed) {
      Terminal().error(parsed.error().message());
      return 2;
    }
    fault = std::move(*parsed);
  }
  return run_real(std::bind_front(carry_out_fault_command, &command, fault));
}

}  // namespace kubeloop::cli
