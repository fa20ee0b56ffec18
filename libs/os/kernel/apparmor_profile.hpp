// Reads AppArmor's policy language, and decides by the file rules of a profile. Pure functions.
#pragma once
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

inline constexpr std::size_t kMaxAppArmorBytes = 64 << 10;  // of a policy file
inline constexpr std::size_t kMaxAppArmorPatterns = 2000;   // of a file, after {a,b} and variables are expanded

struct AppArmorRule {
  std::string pattern;  // with *, **, ? and [a-z]
  std::string access;   // letters such as "rw"
  bool denies = false, is_audited = false, is_for_owner = false;
};

struct AppArmorProfile {
  std::string name;
  bool complains = false;
  std::vector<AppArmorRule> rules;
  std::vector<std::string> not_simulated;  // its other kinds of rules and its includes: "network", "<abstractions/X>"
};

// The profiles of a file. The error is "at line 3: syntax error, ...".
std::expected<std::vector<AppArmorProfile>, std::string> parse_apparmor_policy(std::string_view text);

enum class AppArmorVerdict {
  kAllowed,
  kNoRule,          // is logged, and refused unless the profile only complains
  kDenied,          // by a `deny` rule, which also holds in complain mode
  kDeniedAndLogged  // by `audit deny`
};
// `path` is absolute and has no links; that of a directory ends in "/". `access` is 'r', 'w', 'a', 'l' or 'x'.
AppArmorVerdict judge_file_access(const AppArmorProfile& profile, std::string_view path, char access, bool is_owner);

}  // namespace kubeloop::kubelet_sim
