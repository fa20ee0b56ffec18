// Reads the profiles that a container names from its node, and notes which of their rules have no effect.
#include "kubelet-sim/runtime/security_profiles.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "libs/api/codec/json.hpp"
#include "libs/os/kernel/confinement.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kCallsOfEveryProgram[] = {"execve", "mmap", "openat", "read", "write", "close"};

std::expected<SeccompProfile, std::string> seccomp_rules(const api::SecurityProfile& named, const NodeFiles& files) {
  const auto file = named.type == "Localhost" ? files(absolute_path(kSeccompFolder, named.localhostProfile)) : nullptr;
  if (!file) return SeccompProfile();
  const auto document = api::parse_json(file->text());
  if (!document) return std::unexpected(document.error().message());
  auto profile = read_seccomp_profile(*document);
  if (profile) profile->text = file->text();
  return profile;
}

void note_idle_rules(Container& inside, const std::string& profile, const Words& rules) {
  if (rules.empty()) return;
  const std::string text = fmt::format("in the profile {}, these have no effect: {}", profile, fmt::join(rules, ", "));
  inside.guess(text);
  inside.confinement->log("kubeloop: " + text.substr(0, kMaxPathBytes), inside.kernel.clock.wall());
}

}  // namespace

std::string apply_security_profiles(Container& inside, const api::Pod& pod, const api::Container& container,
                                    std::string_view program, const NodeFiles& files, bool has_seccomp_default) {
  const auto seccomp = seccomp_profile_of(pod, container), apparmor = apparmor_profile_of(pod, container);
  inside.has_seccomp_filter = seccomp.type.empty() ? has_seccomp_default : seccomp.type != "Unconfined";
  const bool has_own_apparmor = apparmor.type == "Localhost";
  if (apparmor.type != "Unconfined")
    inside.apparmor_profile = has_own_apparmor ? apparmor.localhostProfile : "cri-containerd.apparmor.d";
  if (!has_own_apparmor && seccomp.type != "Localhost") return "";
  if (!files) {
    inside.guess("its security profiles are assumed to allow everything");
    return "";
  }
  const auto rules = seccomp_rules(seccomp, files);
  if (!rules) return rules.error();
  inside.confinement = std::make_shared<Confinement>(files("/"), apparmor.localhostProfile, *rules);
  note_idle_rules(inside, seccomp.localhostProfile, rules->not_simulated);
  if (const AppArmorProfile* loaded = inside.confinement->apparmor()) {
    note_idle_rules(inside, loaded->name, loaded->not_simulated);
  } else if (has_own_apparmor) {
    inside.guess("the profile " + apparmor.localhostProfile + " is assumed to allow everything");
  }
  for (const auto call : kCallsOfEveryProgram) {
    const SeccompAction& action = inside.confinement->judge_call(program, call, inside.kernel.clock.wall());
    if (!action.error.empty())
      return fmt::format("error during container init: the seccomp profile refuses {}: {}", call, action.error);
  }
  return "";
}

}  // namespace kubeloop::kubelet_sim
