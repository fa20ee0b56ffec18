// `kubeloop up`: starts a cluster, or the missing parts of a running one, and adds its context to the user's
// kubeconfig.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <tuple>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/release_change.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "clusters/spec/component_options.hpp"
#include "kubeloop/cluster/owner.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/run/run.hpp"
#include "scenario-runner/language/loading.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

// The flags that kubectl needs to find this cluster; none when it is the current context.
std::string kubectl_flags(const UpCommand& command) {
  std::string flags;
  if (!command.kubeconfig.empty()) flags += "--kubeconfig " + shell_word(command.kubeconfig) + " ";
  if (command.keeps_context) flags += "--context " + context_of(command.name) + " ";
  return flags;
}

// Prints commands to try next on stdout, ready to be copied.
void print_next_commands(const UpCommand& command, const ClusterDirectory& directory, const ClusterRecord& record) {
  fmt::print("kubectl {}get nodes\n", kubectl_flags(command));
  std::string identity;
  if (!record.is_insecure) {
    identity = fmt::format("--cacert {} --cert {} --key {} ", shell_word(directory.file("pki/ca.crt")),
                           shell_word(directory.file("pki/admin.crt")), shell_word(directory.file("pki/admin.key")));
  }
  fmt::print("curl {}{}/api/v1/namespaces/default/pods\n", identity, server_url(record));
}

bool has_unlimited_pace(const UpOptions& options) {
  const auto is_unlimited = [](const auto& named) {
    return std::ranges::count(named.second.flags, Flag("pace", "unlimited")) > 0;
  };
  return std::ranges::any_of(options.components, is_unlimited);
}

Result<UpOptions> describe_cluster(const UpCommand& command) {
  UpOptions options;
  options.nodes = command.nodes;
  options.store = command.store;
  if (!command.cluster_file.empty()) {
    const auto scenario = load_cluster_file(InputFile::named(command.cluster_file));
    if (!scenario) return failure(scenario.error());
    if (scenario->is_start_instant && command.is_kubeadm)
      return failure(400, "BadRequest", "\"podStart: instant\" cannot be used with --kubeadm");
    options = up_options_of(*scenario);
    options.store = with_control_plane(command.store, scenario->control_plane);
  }
  if (command.release) options.release = command.release;
  options.is_kubeadm |= command.is_kubeadm;
  options.apiserver_flags = command.apiserver_flags;
  if (command.pace == "unlimited" && options.is_kubeadm)
    return failure(400, "BadRequest", "--pace cannot be used with --kubeadm; edit the static pod manifests instead");
  if (command.pace == "unlimited") lift_limits(options.components);
  if (command.pace == "real" && has_unlimited_pace(options))
    return failure(400, "BadRequest", "--pace real contradicts " + command.cluster_file);
  for (const auto& name : command.without) options.components[name].is_off = true;
  if (!command.scheduler_config.empty()) {
    auto config = load_scheduler_config(command.scheduler_config);
    if (!config) return failure(config.error());
    options.components["scheduler"].config = std::move(*config);
  }
  return options;
}

Result<void> refuse_change(const std::string& cluster, const std::string& difference) {
  return failure(409, "Conflict",
                 fmt::format("cluster \"{0}\" {1}; run kubeloop down --name {0} first to create a different one",
                             cluster, difference));
}

// --cluster-config and --without cannot change a cluster that exists.
Result<void> check_same_cluster(const UpCommand& command, const ClusterDirectory& directory, const UpOptions& options) {
  auto record = directory.read();
  if (!record) return {};
  if (!options.state.path.empty()) return refuse_change(record->name, "already has objects");
  if (!options.machines.empty() && read_file(directory.file(kMachinesFile)).value_or("") != options.machines) {
    return refuse_change(record->name, "has different nodes, behaviors, kubeProxyDelay or podStart");
  }
  if (!command.cluster_file.empty() && options.machines.empty() && has_instant_starts(directory))
    return refuse_change(record->name, "was created with podStart: instant");
  if (command.pace == "real" && std::ranges::count(record->flags["scheduler"], "--pace=unlimited") > 0)
    return refuse_change(record->name, "was created with --pace=unlimited");
  for (const auto& [name, setup] : options.components) {
    if (setup.is_off && !record->off.contains(name)) return refuse_change(record->name, "was created with a " + name);
    for (const auto& [flag, value] : setup.flags) {
      const std::string word = "--" + flag + "=" + value;
      if (std::ranges::count(record->flags[name], word) == 0)
        return refuse_change(record->name, "was created without " + word);
    }
  }
  return {};
}

// The port at which the cluster serves Ingresses; "" if it serves nothing.
std::string served_port(ClusterRecord record) {
  for (const auto& flag : record.flags["kubelet-sim"]) {
    if (flag.starts_with("--serve=")) return flag.substr(flag.find('=') + 1);
  }
  return "";
}

// Like the other options, --serve cannot change a cluster that exists.
Result<void> add_serving(const UpCommand& command, const ClusterDirectory& directory, UpOptions& options) {
  if (!command.serves && command.ingress_port == 0) return {};
  const auto port = std::to_string(command.ingress_port != 0 ? command.ingress_port : find_free_port());
  options.components["kubelet-sim"].flags.emplace_back("serve", port);
  const auto record = directory.read();
  const auto served = record ? served_port(*record) : port;
  if (served == port || (!served.empty() && command.ingress_port == 0)) return {};
  return refuse_change(command.name, served.empty() ? "was created without --serve" : "has --ingress-port " + served);
}

// Tries for two seconds, because another program may be changing the files.
awaitable<Result<std::vector<std::string>>> add_with_retries(const Env& env, std::vector<std::string> files,
                                                             std::string config, bool switches_context) {
  constexpr int kAttempts = 40;
  for (int attempt = 1;; ++attempt) {
    auto added = add_to_kubeconfig(files, config, switches_context);
    if (added || added.error().code() != 409 || attempt == kAttempts) co_return added;
    co_await sleep_for(env, std::chrono::milliseconds(50));
  }
}

// If the current context is that of another of our clusters, that one may be gone first: so its own follow it.
std::vector<std::string> contexts_to_return_to(const ClusterRecord& record, const std::string& current) {
  constexpr std::size_t kMaxContexts = 32;
  std::vector<std::string> all = read_cluster(cluster_of_context(current)).value_or(ClusterRecord()).previous_contexts;
  all.insert(all.begin(), current);
  all.insert(all.end(), record.previous_contexts.begin(), record.previous_contexts.end());
  std::vector<std::string> contexts;
  for (auto& context : all) {
    const bool is_useful = !context.empty() && context != context_of(record.name);
    if (is_useful && std::ranges::count(contexts, context) == 0 && contexts.size() < kMaxContexts) {
      contexts.push_back(std::move(context));
    }
  }
  return contexts;
}

// Adds the context to the user's kubeconfig files, and records what was changed so that `down` can undo it.
awaitable<Result<void>> publish_context(const Env& env, UpCommand command, ClusterDirectory directory,
                                        ClusterRecord record, std::vector<std::string> files,
                                        std::string current_context) {
  auto config = admin_kubeconfig(directory, server_url(record), record.is_insecure);
  if (!config) co_return std::unexpected(config.error());
  if (!command.keeps_context) record.previous_contexts = contexts_to_return_to(record, current_context);
  // Recorded first, so that `down` finds the context even if this process is killed right after it has added it.
  ClusterRecord intended = record;
  for (const auto& file : files) intended.kubeconfig_files.push_back(std::filesystem::absolute(file).string());
  if (auto written = directory.write(intended); !written) co_return written;
  auto changed = co_await add_with_retries(env, files, *config, !command.keeps_context);
  if (!changed) {
    std::ignore = directory.write(record);  // the first error says more
    co_return std::unexpected(changed.error());
  }
  std::set<std::string> all(record.kubeconfig_files.begin(), record.kubeconfig_files.end());
  all.insert(changed->begin(), changed->end());
  record.kubeconfig_files.assign(all.begin(), all.end());
  co_return directory.write(record);
}

Result<void> tell_unsaved_files(const ClusterDirectory& directory, Terminal& terminal) {
  const auto record = directory.exists() ? directory.read() : failure(Status());
  if (!record || is_daemon_alive(*record, "kubelet-sim")) return {};
  const auto losses = note_unsaved_disks(directory, *record);
  if (!losses) return failure(losses.error());
  for (const auto& loss : *losses) terminal.line("warning: " + loss);
  return {};
}

awaitable<int> up(const Env& env, boost::asio::io_context& context, UpCommand command,
                  std::optional<Ownership> ownership, Terminal& terminal) {
  Instant began = env.clock.now();
  auto described = describe_cluster(command);
  if (!described) co_return terminal.fail(described.error());
  UpOptions options = std::move(*described);
  auto directory = ClusterDirectory::of(command.name);
  if (directory && !directory->exists() && command.ingress_port != 0) {
    const auto checked = reserve_port(command.ingress_port);
    if (!checked) co_return terminal.fail(checked.error());
  }
  if (directory) {
    auto created = directory->create();
    if (!created) directory = std::unexpected(created.error());
  }
  if (!directory) co_return terminal.fail(directory.error());
  const CommandFeatures& features = command_features();
  if (features.labs) {
    const auto resumed = co_await features.labs->resume(env, context, command.name, options, terminal);
    if (!resumed) co_return terminal.fail(resumed.error());
  }
  auto lock = DirectoryLock::acquire(*directory);
  if (!lock) co_return terminal.fail(lock.error());
  auto files = kubeconfig_files(command.kubeconfig);
  auto current_context = files ? check_kubeconfig(*files) : Result<std::string>(std::unexpected(files.error()));
  if (!current_context) co_return terminal.fail(current_context.error());
  options.data_dir = command.data_dir;
  options.port = command.port;
  options.is_insecure = command.is_insecure;
  options.bin_dir = program_folder();
  if (auto same = check_same_cluster(command, *directory, options); !same) co_return terminal.fail(same.error());
  if (auto added = add_serving(command, *directory, options); !added) co_return terminal.fail(added.error());
  if (auto told = tell_unsaved_files(*directory, terminal); !told) co_return terminal.fail(told.error());
  if (auto owned = record_owner(*directory, ownership); !owned) co_return terminal.fail(owned.error());
  Progress progress = [&terminal](const std::string& text) { terminal.begin(text); };
  auto record = co_await start_cluster(env, context, *directory, options, progress);
  const std::string unfinished = record && features.kubeadm ? features.kubeadm->describe_unfinished(*record) : "";
  if (!unfinished.empty() && !options.release) terminal.line("warning: " + unfinished);
  if (record && features.kubeadm && record->is_kubeadm && options.release &&
      (!unfinished.empty() || *options.release != release_of(*record))) {
    const ClusterStart change{env, context, *directory, options, progress, false};
    record = co_await features.kubeadm->upgrade(change, *record);
  }
  if (!record) co_return terminal.fail(record.error());
  auto published = co_await publish_context(env, command, *directory, *record, *files, *current_context);
  if (!published) {
    terminal.error("the cluster runs, but the kubeconfig was not changed: " + published.error().message());
    co_return exit_code(published.error());
  }
  double seconds = static_cast<double>((env.clock.now() - began).count()) / 1e9;
  terminal.line(fmt::format("Ready in {:.1f} s", seconds));
  if (has_instant_starts(*directory)) terminal.line(kInstantStartNote);
  if (const auto port = served_port(*record); !port.empty()) {
    terminal.line("Ingresses are served at http://127.0.0.1:" + port + ", node ports at 127.0.0.1:NODEPORT");
  }
  if (!command.keeps_context) terminal.line("The current context is now \"" + context_of(command.name) + "\"");
  if (command.output == "json") {
    print_json(cluster_json(*record));
  } else {
    terminal.line("Try one of these commands:");
    print_next_commands(command, *directory, *record);
    const std::string name = command.name == kDefaultCluster ? "" : " --name " + command.name;
    terminal.line(fmt::format("`kubeloop ui{0}` shows the cluster, and `kubeloop down{0}` deletes it", name));
  }
  co_return 0;
}

}  // namespace

std::string program_folder() {
  std::error_code ec;
  return std::filesystem::read_symlink("/proc/self/exe", ec).parent_path().string();
}

int run_up(const UpCommand& command) {
  Terminal terminal;
  const auto ownership = start_owner_watcher(command);
  if (!ownership) return terminal.fail(ownership.error());
  const int code = run_real([&](const Env& env, boost::asio::io_context& context) {
    return up(env, context, command, *ownership, terminal);
  });
  if (code == kInterrupted) {
    terminal.error(read_cluster(command.name)
                       ? "interrupted; kubeloop status --name " + command.name + " shows what runs"
                       : "interrupted; no cluster was created");
  }
  return code;
}

}  // namespace kubeloop::cli
