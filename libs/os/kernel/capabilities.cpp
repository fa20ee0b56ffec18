// The names of the capabilities.
#include "libs/os/kernel/capabilities.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

std::optional<std::uint64_t> capabilities_named(std::string_view name) {
  static const auto kNames = split(
      "chown dac_override dac_read_search fowner fsetid kill setgid setuid setpcap linux_immutable net_bind_service "
      "net_broadcast net_admin net_raw ipc_lock ipc_owner sys_module sys_rawio sys_chroot sys_ptrace sys_pacct "
      "sys_admin sys_boot sys_nice sys_resource sys_time sys_tty_config mknod lease audit_write audit_control setfcap "
      "mac_override mac_admin syslog wake_alarm block_suspend audit_read perfmon bpf checkpoint_restore",
      ' ');
  std::string plain = to_lower(name);
  if (plain == "all") return kAllCapabilities;
  if (plain.starts_with("cap_")) plain.erase(0, 4);
  const auto found = std::ranges::find(kNames, plain);
  if (found == kNames.end()) return std::nullopt;
  return std::uint64_t{1} << (found - kNames.begin());
}

}  // namespace kubeloop::kubelet_sim
