// The programs of simulated containers that are no usual commands: servers, and those that make load.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "kubelet-sim/programs/clients/databases.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

template <std::size_t N>
bool is_listed(std::string_view word, const std::array<std::string_view, N>& words) {
  return std::ranges::find(words, word) != words.end();
}

// A server that is not the image's own, such as nginx after "apt-get install nginx", does what its own image does.
int run_installed_server(Shell& shell, const Words& line) {
  const auto* image = shell.container().image ? find_known_image(base_name(line[0])) : nullptr;
  if (!image || !image->servers.contains(base_name(line[0]))) return run_unknown_server(shell);
  for (const auto& file : files_of(image)) {
    if (file.path.ends_with(".html") && !shell.find_file(file.path))
      shell.find_file("/")->add(file.path, File::Kind::kRegular, std::string(file.text));
  }
  return run_image_server(shell, *image, line);
}

// Programs that need a capability for all that they do, and what they say without it.
struct GuardedProgram {
  std::string_view name;
  Capability needed;
  std::string_view refusal;
};
constexpr GuardedProgram kGuardedPrograms[] = {
    {"iptables", Capability::kNetAdmin, "Could not fetch rule set generation id: Permission denied (you must be root)"},
    {"tc", Capability::kNetAdmin, "RTNETLINK answers: Operation not permitted"},
    {"tcpdump", Capability::kNetRaw, "eth0: You don't have permission to perform this capture on that device"},
    {"modprobe", Capability::kSysAdmin, "Operation not permitted"},
    {"insmod", Capability::kSysAdmin, "Operation not permitted"},
    {"umount", Capability::kSysAdmin, "Operation not permitted"},
    {"nsenter", Capability::kSysAdmin, "Operation not permitted"},
    {"swapoff", Capability::kSysAdmin, "Operation not permitted"},
    {"su", Capability::kSetuid, "Operation not permitted"}};

int run_busybox_httpd(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  Site site;
  site.root = shell.absolute(options.value('h', "."));
  if (!shell.has_folder(site.root))
    return shell.fail(fmt::format("httpd: can't change directory to '{}': {}", site.root, kNoSuchFile));
  site.texts.access_line =
      options.has('v') ? "[::ffff:{client}]: url:{path}\n[::ffff:{client}]: response:{code}\n" : "";
  ServerPlan plan;
  plan.is_daemon = !options.has('f');
  plan.handles_sigterm = false;
  return run_site(shell, port_in({"", "-p", options.value('p')}, 80), site, plan);
}

std::optional<int> try_command(ToolboxPrograms::TryCommand* command, Shell& shell, const Words& line) {
  return command ? command(shell, line) : std::nullopt;
}

bool is_interpreter(std::string_view name) {
  static constexpr std::array<std::string_view, 10> kInterpreters = {"node", "nodejs", "ruby", "perl", "php",
                                                                     "java", "go",     "npm",  "yarn", "dotnet"};
  return name.starts_with("python") || is_listed(name, kInterpreters);
}

}  // namespace

int as_fact(Shell& shell, int code) {
  shell.process().after_body = nullptr;
  shell.process().guess = nullptr;
  return code;
}

// stress and its relatives: "--vm 2 --vm-bytes 150M", "-mem-total 950Mi".
int run_stress(Shell& shell, const Words& line) {
  constexpr std::int64_t kUsual = 256'000'000;
  if (line.size() == 1 && !line[0].contains("-ng") && !line[0].starts_with('/')) {
    shell.print(
        "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n");
    return 0;
  }
  std::string bytes(option_value(line, {"--vm-bytes"}));
  std::int64_t each = kUsual;
  if (!bytes.empty()) {
    // Its units are binary, and K, M and G without more.
    if (bytes.back() == 'b' || bytes.back() == 'B') bytes.pop_back();
    if (!bytes.empty() && std::string_view("kKmMgG").contains(bytes.back())) {
      bytes.back() = static_cast<char>(std::toupper(static_cast<unsigned char>(bytes.back())));
      bytes += "i";
    }
    each = api::quantity_value(bytes);
  }
  constexpr std::int64_t kMost = 1 << 20;  // workers; more memory than a node has ends in the same way
  each = std::min(each, std::int64_t{1} << 40);
  const auto hogs = std::min(first_number(option_value(line, {"--vm", "-m"})), kMost);
  const auto cores = std::min(first_number(option_value(line, {"--cpu", "-cpus", "-c"})), kMost);
  const auto total = option_value(line, {"-mem-total"});
  shell.print(fmt::format("stress: info: [{}] dispatching hogs: {} cpu, 0 io, {} vm, 0 hdd\n", shell.process().id(),
                          cores, hogs));
  shell.process().pretended_millicores = cores * 1000;
  if (auto timeout = sleep_length(std::string(option_value(line, {"--timeout", "-t"}))))
    shell.process().exit_after(*timeout, 0);
  ServerPlan plan;
  plan.memory = total.empty() ? hogs * each + 1'000'000 : api::quantity_value(total);
  return run_server(shell, plan);
}

int play_program(Shell& shell, const Words& line) {
  static constexpr std::array<std::string_view, 10> kQuestions = {"--version", "-version", "version", "-v",     "-V",
                                                                  "--help",    "-h",       "-t",      "reload", "-s"};
  const auto name = base_name(line[0]);
  const auto* image = shell.container().image;
  const bool is_own = image && (image->servers.contains(name) || image->servers.contains(line[0]));
  const ToolboxPrograms& toolbox = toolbox_programs();
  // A component of the cluster that cannot run must not seem to.
  if (const auto code = try_command(toolbox.play_component, shell, line)) return as_fact(shell, *code);
  if (const auto program = find_image_program(name)) return program(shell, line);
  for (const auto& guarded : kGuardedPrograms) {
    if (name == guarded.name && !shell.container().credentials.can(guarded.needed))
      return shell.fail(fmt::format("{}: {}", name, guarded.refusal));
  }
  if (name == "httpd" && !is_own && shell.has_busybox()) return run_busybox_httpd(shell, line);
  const bool is_question = line.size() > 1 && is_listed(line[1], kQuestions);
  if (is_question && !(is_own && image->name.ends_with("nginx"))) return unsimulated_program(shell);
  if (const auto code = try_command(toolbox.play_network_addon, shell, line)) return as_fact(shell, *code);
  if (is_own) return run_image_server(shell, *image, line);
  if (!toolbox.play_interpreter && is_interpreter(name)) return refuse_without_toolbox(shell, line);
  if (const auto code = try_command(toolbox.play_interpreter, shell, line)) return *code;
  if (name == "service" && line.size() > 2 && line[2] == "start") {
    shell.fork([server = line[1]](Shell& child) { return run_installed_server(child, {server}); });
    shell.process().sleep(200ms);
    return 0;
  }
  if (image && image->name == "hello-world") return shell.print(server_texts("", image->name).greeting), 0;
  if (shell.container().is_machine && !line[0].contains('/')) {
    const auto* server = find_known_image(name);
    return server && server->servers.contains(name) ? run_installed_server(shell, line) : unsimulated_program(shell);
  }
  // What only an application's image may have is its server, if the container ends with it.
  const bool is_whole_container =
      &shell.process() == shell.container().main().get() && image && !image->has_program(name);
  if (is_usual_program(name) || (!shell.container().has_every_program && !line[0].contains('/') && !is_whole_container))
    return unsimulated_program(shell);
  return run_installed_server(shell, line);
}

}  // namespace kubeloop::kubelet_sim
