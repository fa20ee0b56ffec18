// Reads the labels of Pod Security, and lists the controls of each level and version.
#include "apiserver/admission/pod-security/standards.hpp"

#include <algorithm>

#include "apiserver/admission/pod-security/controls.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::pod_security {
namespace {

constexpr std::array<std::string_view, 3> kLevelNames{"privileged", "baseline", "restricted"};

struct Control {
  Finding (*check)(const CheckedPod& pod);
  Level level;
  Version since = 0;
  // From this version on, the level `restricted` has a stricter control in its place.
  std::optional<Version> replaced_since{};
};

// In the order in which violations are listed.
constexpr std::array<Control, 19> kControls{{
    {check_app_armor, Level::kBaseline},
    {check_added_capabilities, Level::kBaseline, 0, 22},
    {check_host_namespaces, Level::kBaseline},
    {check_host_paths, Level::kBaseline, 0, 0},
    {check_no_host_ports, Level::kBaseline},
    {check_probe_hosts, Level::kBaseline, 34},
    {check_privileged, Level::kBaseline},
    {check_proc_mount_of_host_users, Level::kBaseline, 0, 35},
    {check_se_linux, Level::kBaseline},
    {check_seccomp_not_unconfined, Level::kBaseline, 0, 19},
    {check_sysctls, Level::kBaseline},
    {check_host_process, Level::kBaseline},
    {check_privilege_escalation, Level::kRestricted, 8},
    {check_dropped_capabilities, Level::kRestricted, 22},
    {check_proc_mount, Level::kRestricted, 35},
    {check_volume_types, Level::kRestricted},
    {check_run_as_non_root, Level::kRestricted},
    {check_run_as_user, Level::kRestricted, 23},
    {check_seccomp_set, Level::kRestricted, 19},
}};

bool is_part_of(const Control& control, Standard standard) {
  if (control.level > standard.level || control.since > standard.version) return false;
  if (standard.level != Level::kRestricted || !control.replaced_since) return true;
  return standard.version < *control.replaced_since;
}

bool has_security_labels(const PackedPairs& labels) {
  for (const auto& [key, value] : labels) {
    if (key.starts_with(kLabelPrefix)) return true;
  }
  return false;
}

}  // namespace

std::optional<Level> parse_level(std::string_view text) {
  const auto found = std::ranges::find(kLevelNames, text);
  if (found == kLevelNames.end()) return std::nullopt;
  return static_cast<Level>(found - kLevelNames.begin());
}

std::optional<Version> parse_version(std::string_view text) {
  if (text == "latest") return kLatest;
  if (!text.starts_with("v1.")) return std::nullopt;
  const auto digits = text.substr(3);
  if (!std::ranges::all_of(digits, is_digit) || (digits.size() > 1 && digits[0] == '0')) return std::nullopt;
  return parse_number<Version>(digits);
}

std::string Standard::text() const {
  const auto name = kLevelNames[static_cast<std::size_t>(level)];
  return version == kLatest ? concatenated({name, ":latest"}) : concatenated({name, ":v1.", std::to_string(version)});
}

Modes read_modes(const PackedPairs& labels, const Modes& defaults, std::vector<StatusCause>& errors) {
  if (!has_security_labels(labels)) return defaults;
  Modes modes = defaults;
  auto refuse = [&errors](const std::string& key, std::string_view value, std::string_view rule) {
    errors.push_back(api::field::invalid("metadata.labels[" + key + "]", value, rule));
  };
  for (const auto& [name, mode] : kModes) {
    auto key = concatenated({kLabelPrefix, name});
    if (const auto text = labels.find(key)) {
      const auto level = parse_level(*text);
      if (!level) refuse(key, *text, kLevelRule);
      (modes.*mode).level = level.value_or(name == "enforce" ? Level::kRestricted : Level::kPrivileged);
    }
    key += "-version";
    if (const auto text = labels.find(key)) {
      const auto version = parse_version(*text);
      if (!version) refuse(key, *text, kVersionRule);
      (modes.*mode).version = version.value_or(kLatest);
    }
  }
  // Whoever writes a workload is warned of what will be enforced on its pods.
  const bool enforces = parse_level(labels.find("pod-security.kubernetes.io/enforce").value_or("")).has_value();
  if (enforces && !labels.find("pod-security.kubernetes.io/warn") && modes.enforce.level > modes.warn.level) {
    modes.warn.level = modes.enforce.level;
    if (!labels.find("pod-security.kubernetes.io/warn-version")) modes.warn.version = modes.enforce.version;
  }
  return modes;
}

std::vector<Violation> find_violations(const Json& pod, Standard standard) {
  std::vector<Violation> violations;
  if (standard.allows_everything()) return violations;
  const CheckedPod checked(pod, standard.version);
  for (const auto& control : kControls) {
    if (!is_part_of(control, standard)) continue;
    if (auto found = control.check(checked)) violations.push_back(std::move(*found));
  }
  return violations;
}

std::string list_reasons(const std::vector<Violation>& violations) {
  std::string text;
  for (const auto& violation : violations) text += concatenated({before_any(", ", text), violation.reason});
  return text;
}

std::string list_details(const std::vector<Violation>& violations) {
  std::string text;
  for (const auto& [reason, detail] : violations) {
    text += concatenated({before_any(", ", text), reason, " (", detail, ")"});
  }
  return text;
}

}  // namespace kubeloop::apiserver::pod_security
