// The table of variables and files that real programs read, and the simulated ones do not.
#include "libs/os/shell/prompt_refusals.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Spaces separate the words of each member.
struct UnreadSettings {
  std::string_view programs;
  std::string_view variables;  // "NAME", "PREFIX*", or "NAME=A|B" with patterns for the values that change nothing
  std::string_view files;      // or folders
  std::string_view overrides;  // with such an argument, the real program ignores them too
};

constexpr UnreadSettings kUnreadSettings[] = {
    {"apt apt-get apt-cache", "APT_CONFIG http_proxy https_proxy",
     "/etc/apt/apt.conf /etc/apt/preferences /etc/apt/preferences.d"},
    {"bash", "BASH_ENV"},
    {"crictl",
     "CRI_CONFIG_FILE=/etc/crictl.yaml CONTAINER_RUNTIME_ENDPOINT=*/run/containerd/containerd.sock "
     "IMAGE_SERVICE_ENDPOINT=*/run/containerd/containerd.sock",
     "", "containerd.sock"},
    {"curl wget", "http_proxy https_proxy", "", "--noproxy --no-proxy"},
    {"curl", "HTTPS_PROXY all_proxy ALL_PROXY", "", "--noproxy"},
    {"curl", "SSL_CERT_DIR=/etc/ssl/certs*", "~/.curlrc"},
    {"date journalctl", "TZ=*UTC|*UTC0|*GMT|*GMT0", "", "--utc"},
    {"df du ls", "BLOCK_SIZE POSIXLY_CORRECT"},
    {"docker",
     "DOCKER_HOST=unix://*/run/docker.sock DOCKER_CONTEXT=default DOCKER_CONTENT_TRUST=0 DOCKER_TLS_VERIFY "
     "DOCKER_DEFAULT_PLATFORM=linux/amd64"},
    {"etcdctl", "ETCDCTL_USER ETCDCTL_PASSWORD ETCDCTL_DISCOVERY_SRV"},
    {"helm",
     "HELM_KUBEAPISERVER HELM_KUBEAS* HELM_KUBECAFILE HELM_KUBEINSECURE* HELM_KUBETLS* HELM_KUBETOKEN "
     "HELM_MAX_HISTORY HELM_REPOSITORY_*"},
    {"helm kubeadm kubectl k", "https_proxy HTTPS_PROXY"},
    {"jq", "", "~/.jq"},
    {"kubectl k", "KUBERC=off KUBERNETES_MASTER", "~/.kube/kuberc"},
    {"ls", "QUOTING_STYLE TIME_STYLE"},
    {"mysql mariadb mysqladmin", "", "~/.my.cnf", "--no-defaults"},
    {"openssl", "OPENSSL_CONF"},
    {"podman", "CONTAINER_HOST", "/etc/containers/policy.json /etc/containers/registries.conf"},
    {"ps", "PS_FORMAT"},
    {"ssh scp", "", "~/.ssh/config /etc/ssh/ssh_config /etc/ssh/ssh_config.d"},
    {"tar", "TAR_OPTIONS"},
    {"trivy", "TRIVY_*", ".trivyignore trivy.yaml"},
    {"useradd adduser", "", "/etc/adduser.conf /etc/default/useradd /etc/login.defs /etc/skel"},
    {"wget", "WGETRC", "~/.wgetrc /etc/wgetrc"}};

constexpr std::string_view kLoginFiles =
    "/etc/environment /etc/profile /etc/profile.d /etc/bash.bashrc ~/.bash_profile ~/.bash_login ~/.profile";

// The first of them that is not empty; "" if there is none.
std::string first_filled_file(const Shell& shell, std::string_view paths) {
  for (const auto word : split(paths, ' ')) {
    if (word.empty()) continue;
    const std::string path =
        shell.absolute(word.starts_with('~') ? shell.variable("HOME").append(word.substr(1)) : std::string(word));
    const auto file = shell.process().files->find(path);
    if (file && (file->is_folder() ? !file->entries().empty() : !file->text().empty())) return path;
  }
  return "";
}

// The first of them with a value that matters; "" if there is none.
std::string first_set_variable(Shell& shell, std::string_view names) {
  const ScopeVariables& variables = shell.scope().variables;
  for (const auto word : split(names, ' ')) {
    const auto name = trim(word.substr(0, word.find('=')), "*");
    const bool is_prefix = !word.contains('=') && word.ends_with('*');
    const auto found = is_prefix ? variables.lower_bound(name) : variables.find(name);
    if (found == variables.end() || !found->first.starts_with(name) || found->second.value.empty()) continue;
    const auto is_its_value = [&](std::string_view pattern) { return matches_pattern(pattern, found->second.value); };
    if (std::ranges::none_of(split(word.substr(word.find('=') + 1), '|'), is_its_value)) return found->first;
  }
  return "";
}

// The first argument of a reader of files that a real /proc/PID has and a node's lacks; "" if there is none.
std::string first_missing_process_file(const Shell& shell, std::string_view program, const Words& line) {
  constexpr std::string_view kReaders = "cat find grep head ls readlink realpath stat tail";
  constexpr std::string_view kRealEntries = "cgroup cwd exe fd fdinfo io limits maps mountinfo net ns smaps stat task";
  if (!shell.container().is_machine || std::ranges::count(split(kReaders, ' '), program) == 0) return "";
  for (const std::string& word : line) {
    if (!word.starts_with("/proc/")) continue;
    const auto parts = split(word, '/');
    if (parts.size() < 4 || std::ranges::count(split(kRealEntries, ' '), parts[3]) == 0) continue;
    const std::string folder = concatenated({"/proc/", parts[2]});
    const auto& files = shell.process().files;
    // Any name below /proc/sys is assumed to exist, so /proc/*/fd expands to that and to no process.
    if (parts[2] == "sys" && parts[3] != "net") return concatenated({"/proc/*/", parts[3]});
    if (files->find(folder) && !files->find(concatenated({folder, "/", parts[3]}))) return word;
  }
  return "";
}

// Seconds since 1970 are the same in every zone.
bool is_date_without_zone(std::string_view program, const Words& line) {
  return program == "date" && (has_word(line, "-u") || line == Words{line[0], "+%s"});
}

}  // namespace

bool is_at_prompt(const Shell& shell) {
  return shell.container().is_machine || shell.process().session->is_attended;
}

bool refuses_at_prompt(Shell& shell, std::string_view what) {
  if (is_at_prompt(shell)) shell.fail(fmt::format("kubeloop: {} is not simulated", what));
  return is_at_prompt(shell);
}

bool refuses_connection_list(Shell& shell, const CommandLine& options) {
  if (options.has('a') && is_at_prompt(shell)) shell.fail("kubeloop: only the listening ports are listed");
  return !options.has('l') && !options.has('a') && refuses_at_prompt(shell, "the list of connections (without -l)");
}

std::string refusal_of_unread_setting(Shell& shell, const Words& line) {
  const std::string_view program = base_name(line[0]);
  if (!is_at_prompt(shell) || is_date_without_zone(program, line)) return "";
  if (const auto path = first_missing_process_file(shell, program, line); !path.empty())
    return fmt::format("{}: {} is not simulated", program, path);
  for (const UnreadSettings& row : kUnreadSettings) {
    if (!row.programs.contains(program) || std::ranges::count(split(row.programs, ' '), program) == 0) continue;
    const auto is_given = [&](std::string_view word) { return !word.empty() && has_word(line, word); };
    if (std::ranges::any_of(split(row.overrides, ' '), is_given)) continue;
    if (const auto name = first_set_variable(shell, row.variables); !name.empty())
      return fmt::format("{0}: the variable {1} is not simulated; `env -u {1} {0}` runs without it", program, name);
    if (const auto path = first_filled_file(shell, row.files); !path.empty())
      return fmt::format("{}: reading {} is not simulated; move it away", program, path);
  }
  return "";
}

void note_unread_login_files(Shell& shell) {
  if (const auto path = first_filled_file(shell, kLoginFiles); !path.empty())
    shell.fail(fmt::format("kubeloop: a login here reads only ~/.bashrc, not {}", path));
}

}  // namespace kubeloop::kubelet_sim
