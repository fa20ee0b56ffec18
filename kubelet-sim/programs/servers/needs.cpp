// Checks the indented lines of the image tables against a container.
#include "kubelet-sim/programs/servers/needs.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "kubelet-sim/programs/clients/database_login.hpp"
#include "kubelet-sim/traffic/reach.hpp"
#include "libs/os/kernel/confinement.hpp"
#include "libs/os/kernel/made_up.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kNumberedDenial = "13: Permission denied", kNumberedReadOnly = "30: Read-only file system";
constexpr Duration kDatabaseTimeout = 5s, kDatabasePatience = 60s;

struct NeededHost {
  std::string name;  // "": the container does not use one
  int port = 0;
  DatabaseLogin login{};  // without a user, it only connects
};

// WORDPRESS_DB_HOST has WORDPRESS_DB_USER and WORDPRESS_DB_PASSWORD beside it.
DatabaseLogin login_beside(const Shell& shell, std::string_view host_variable) {
  if (!host_variable.ends_with("_HOST")) return {};
  const std::string prefix(host_variable.substr(0, host_variable.rfind('_')));
  if (!shell.has_variable(prefix + "_PASSWORD")) return {};
  return {shell.variable(prefix + "_USER"), shell.variable(prefix + "_PASSWORD")};
}

// `need.names` are variables and "=DEFAULT", of which the first with a value counts, and at last the usual port.
NeededHost needed_host(const Shell& shell, const ServerNeed& need) {
  for (const auto name : std::span(need.names).first(need.names.size() - 1)) {
    const std::string value = name.starts_with('=') ? std::string(name.substr(1)) : shell.variable(name);
    if (value.empty()) continue;
    const auto address = traffic::WebAddress::parse(value.substr(0, value.find(',')));
    return {address.host, static_cast<int>(whole_number(address.port.empty() ? need.names.back() : address.port)),
            login_beside(shell, name)};
  }
  return {};
}

bool answers(Process& process, const NeededHost& host) {
  if (host.name.empty() || host.name.contains(kMadeUpValue)) return true;
  auto connection = connect_to(process, host.name, host.port, kDatabaseTimeout);
  return connection && (host.login.user.empty() || log_in_to_database(process, *connection, host.login).is_accepted());
}

bool wait_for_host(Process& process, const NeededHost& host) {
  for (const Instant deadline = process.now() + kDatabasePatience; !answers(process, host); process.sleep(2s)) {
    if (process.now() >= deadline) return false;
  }
  return true;
}

bool has_mount_at_or_below(const Container& container, std::string_view folder) {
  return container.files->is_in_volume(folder) ||
         std::ranges::any_of(container.files->mounts(), [&](const auto& one) { return one.first.starts_with(folder); });
}

// /var/run is a link to /run.
std::string other_name_of(std::string_view path) {
  if (is_within(path, "/var/run")) return std::string(path.substr(4));
  return is_within(path, "/run") ? "/var" + std::string(path) : std::string(path);
}

// The tables do not say whether a path is a file or a directory, so a rule for either allows it.
bool is_denied_by_apparmor(const Container& container, std::string_view path) {
  const AppArmorProfile* profile = container.confinement ? container.confinement->apparmor() : nullptr;
  if (!profile) return false;
  const std::string resolved = is_within(path, "/var/run") ? other_name_of(path) : std::string(path);
  return std::ranges::none_of(std::array{resolved, resolved + "/"}, [profile](const std::string& name) {
    const auto verdict = judge_file_access(*profile, name, 'w', true);
    return verdict == AppArmorVerdict::kAllowed || (verdict == AppArmorVerdict::kNoRule && profile->complains);
  });
}

// The line of a need is written for one obstacle, and a server prints the one that it has met.
std::string log_of_unmet_need(const Container& container, const ServerNeed& need) {
  const bool is_about_path = need.kind == ServerNeed::Kind::kRoot || need.kind == ServerNeed::Kind::kWrite;
  if (!is_about_path) return need.log;
  if (write_obstacle(container, need.names.at(0)) == kNumberedReadOnly)
    return replace_all(need.log, kNumberedDenial, kNumberedReadOnly);
  std::string log = replace_all(need.log, "Read-only file system", "Permission denied");
  return replace_all(replace_all(std::move(log), "(30)", "(13)"), "errno: 30", "errno: 13");
}

bool is_need_met(const Shell& shell, const ServerNeed& need) {
  const Container& container = shell.container();
  switch (need.kind) {
    case ServerNeed::Kind::kVariable:
      return !container.uses_entrypoint ||
             std::ranges::any_of(need.names, [&](auto name) { return !shell.variable(name).empty(); });
    case ServerNeed::Kind::kRoot:
      return write_obstacle(container, need.names.at(0)).empty();
    case ServerNeed::Kind::kWrite:
      return write_obstacle(container, need.names.at(0)) != kNumberedReadOnly &&
             !is_denied_by_apparmor(container, need.names.at(0));
    case ServerNeed::Kind::kFile:
      return has_mount_at_or_below(container, need.names.at(0));
    case ServerNeed::Kind::kCommand:
      return !container.uses_entrypoint || container.has_arguments;
    case ServerNeed::Kind::kHost:
      return wait_for_host(shell.process(), needed_host(shell, need));
    case ServerNeed::Kind::kCapability:
      return !container.uses_entrypoint || container.credentials.user != 0 ||
             std::ranges::all_of(need.names, [&](auto name) {
               return (container.credentials.capabilities & capabilities_named(name).value_or(0)) != 0;
             });
    case ServerNeed::Kind::kWantedHost:
      break;
  }
  return true;
}

}  // namespace

std::string_view write_obstacle(const Container& container, std::string_view path) {
  const auto& mounts = container.files->mounts();
  const std::string same = other_name_of(path);
  const auto mount = std::find_if(mounts.rbegin(), mounts.rend(), [&](const auto& one) {
    return is_within(path, one.first) || is_within(same, one.first);
  });
  if (is_within(path, "/dev")) return "";
  if (mount->second.is_read_only) return kNumberedReadOnly;
  if (is_denied_by_apparmor(container, path)) return kNumberedDenial;
  const bool is_open = mount->first != "/" || is_within(path, "/tmp") || is_within(path, "/var/tmp");
  const bool owns_files = container.credentials.user == 0 || (container.image && container.image->user != 0);
  return is_open || owns_files ? "" : kNumberedDenial;
}

bool meet_needs(Shell& shell, const KnownImage& image) {
  for (const auto& need : image.needs) {
    if (is_need_met(shell, need)) continue;
    shell.write(2, log_of_unmet_need(shell.container(), need));
    return false;
  }
  return true;
}

WebHandler depending_on_hosts(const Shell& shell, const KnownImage& image, WebHandler handler) {
  for (const auto& need : image.needs) {
    if (need.kind != ServerNeed::Kind::kWantedHost) continue;
    handler = [inner = std::move(handler), host = needed_host(shell, need), &need](const WebRequest& web) {
      const bool is_plain_file = web.path.contains('.') && !web.path.ends_with(".php");
      return is_plain_file || answers(web.process, host) ? inner(web) : http::Response(500, "text/html", need.log);
    };
  }
  return handler;
}

}  // namespace kubeloop::kubelet_sim
