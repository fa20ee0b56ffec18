// Checks the version and the disabled plugins, and names the settings that have no effect.
#include "features/toolbox/console/config_containerd.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "features/toolbox/console/config_toml.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kNewestContainerdConfig = 3;
constexpr std::size_t kMaxContainerdNotes = 20;

// Whether it has an effect, or says what a node does anyway.
bool is_simulated_containerd_setting(const std::vector<std::string>& key, const TomlValue& value) {
  static const TomlSettings kDefaults = read_toml(kDefaultContainerdConfig).value();
  if (key.back() == "SystemdCgroup") return value == TomlValue(true);
  if (key[0] == "grpc" && (key.back() == "uid" || key.back() == "gid")) return true;
  if (key.back() == "runtime_type" || key[0] == "version" || key[0] == "disabled_plugins") return true;
  const auto usual = kDefaults.find(key);
  return usual != kDefaults.end() && usual->second == value;
}

// Nothing if the setting has another type.
template <class Value>
std::optional<Value> toml_setting(const TomlSettings& settings, const std::vector<std::string>& key, Value otherwise) {
  const auto found = settings.find(key);
  if (found == settings.end()) return otherwise;
  const Value* value = std::get_if<Value>(&found->second);
  return value ? std::optional(*value) : std::nullopt;
}

std::string toml_failure(const TomlError& error) {
  const std::string place = error.row == 0 ? "" : fmt::format(" at row {} column {}", error.row, error.column);
  return fmt::format("failed to unmarshal TOML{}: toml: {}", place, error.message);
}

}  // namespace

std::expected<ContainerdSetup, std::string> read_containerd_setup(std::string_view text) {
  auto settings = read_toml(text);
  if (!settings) return std::unexpected(toml_failure(settings.error()));
  const auto version = toml_setting<std::int64_t>(*settings, {"version"}, 1);
  if (!version) return std::unexpected(toml_failure({.message = "version must be an integer"}));
  if (*version > kNewestContainerdConfig) {
    return std::unexpected(
        fmt::format("expected containerd config version equal to or less than `3`, got `{}`", *version));
  }
  const auto user = toml_setting<std::int64_t>(*settings, {"grpc", "uid"}, 0);
  const auto group = toml_setting<std::int64_t>(*settings, {"grpc", "gid"}, 0);
  if (!user || !group || !std::in_range<int>(*user) || !std::in_range<int>(*group))
    return std::unexpected(toml_failure({.message = "grpc.uid and grpc.gid must be integers"}));
  ContainerdSetup setup{.socket_user = static_cast<int>(*user), .socket_group = static_cast<int>(*group)};
  const auto disabled = toml_setting<std::vector<std::string>>(*settings, {"disabled_plugins"}, {});
  if (!disabled) return std::unexpected(toml_failure({.message = "disabled_plugins must be an array of strings"}));
  for (const std::string& name : *disabled) {
    if (*version > 1 && !name.starts_with("io.containerd."))
      return std::unexpected(fmt::format("invalid disabled plugin URI {:?} expect io.containerd.x.vx", name));
    if (name == "cri" || name == "io.containerd.grpc.v1.cri" || name.starts_with("io.containerd.cri.v1."))
      setup.serves_cri = false;
  }
  for (const auto& [key, value] : *settings) {
    if (setup.notes.size() < kMaxContainerdNotes && !is_simulated_containerd_setting(key, value))
      setup.notes.push_back(fmt::format("kubeloop: the effect of {} is not simulated", fmt::join(key, ".")));
  }
  return setup;
}

}  // namespace kubeloop::kubelet_sim
