// Enables admission plugins, and finds the configuration of each in an AdmissionConfiguration. Source:
// k8s.io/apiserver/pkg/admission/config.go.
#include "apiserver/admission/options.hpp"

#include "apiserver/admission/plugin_configurations.hpp"
#include "apiserver/hub/hub.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {
namespace {

struct ConfigurablePlugin {
  std::string_view name;
  Result<void> (*read)(ConfigFile& file, AdmissionOptions& options);
  bool is_on_by_default = false;
  bool needs_configuration = false;
  // The member by which the plugin's own file is known if the flag names it directly; "" if that is not allowed.
  std::string_view own_member{};
};

constexpr std::array<ConfigurablePlugin, 4> kConfigurablePlugins{{
    {.name = "EventRateLimit", .read = read_event_limits, .needs_configuration = true},
    {.name = "ImagePolicyWebhook", .read = read_image_policy, .needs_configuration = true, .own_member = "imagePolicy"},
    {.name = "PodNodeSelector", .read = read_node_selectors, .own_member = "podNodeSelectorPluginConfig"},
    {.name = "PodSecurity", .read = read_pod_security, .is_on_by_default = true},
}};

bool plugin_runs(const ConfigurablePlugin& plugin, const HubOptions& options) {
  if (std::ranges::count(options.disabled_admission_plugins, plugin.name) > 0) return false;
  return plugin.is_on_by_default || admission_options(options).enabled.contains(plugin.name);
}

Result<ConfigFile> read_admission_file(const std::string& path, Pipes pipes) {
  const auto text = read_user_file(path, {.pipes = pipes});
  if (!text) return failure(text.error());
  return ConfigFile::read(*text, path);
}

// The part of `file`, or the other file, that configures the plugin; nothing if there is none.
Result<std::optional<ConfigFile>> find_configuration(const ConfigFile& file, const ConfigurablePlugin& plugin) {
  if (!plugin.own_member.empty() && file.value().contains(plugin.own_member)) return file.only(plugin.own_member);
  const Json& entries = member(file.value(), "plugins");
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (text_at(entries[i], "name") != plugin.name) continue;
    const auto pointer = fmt::format("/plugins/{}", i);
    if (entries[i].contains("configuration")) return file.part(pointer + "/configuration");
    const auto& path = text_at(entries[i], "path");
    if (path.empty()) break;
    auto named = read_admission_file(path_beside(file.name(), path), Pipes::kRefuse);
    if (!named) return file.error(pointer + "/path", named.error().message());
    return std::move(*named);
  }
  return std::nullopt;
}

Result<void> check_admission_file(ConfigFile& file) {
  for (const auto& plugin : kConfigurablePlugins) {
    if (plugin.own_member.empty() || !file.value().contains(plugin.own_member)) continue;
    return file.expect(R"({"imagePolicy": null, "podNodeSelectorPluginConfig": null})");
  }
  constexpr std::string_view kExample = R"({"apiVersion": "apiserver.config.k8s.io/v1",
      "kind": "AdmissionConfiguration", "plugins": [{"name": "", "path": "", "configuration": null}]})";
  if (auto fits = file.expect(kExample, {"apiserver.k8s.io/v1alpha1"}); !fits) return fits;
  const Json& entries = member(file.value(), "plugins");
  NameSet seen;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const auto pointer = fmt::format("/plugins/{}/name", i);
    const auto& name = text_at(entries[i], "name");
    if (!seen.insert(name).second) return file.error(pointer, name + " is configured twice");
    if (std::ranges::count(kConfigurablePlugins, name, &ConfigurablePlugin::name) > 0) continue;
    return file.error(pointer, "a configuration of the plugin " + api::go_quoted(name) +
                                   " is not simulated; only EventRateLimit, ImagePolicyWebhook, PodNodeSelector and "
                                   "PodSecurity take one");
  }
  return {};
}

std::string missing_configuration(const ConfigurablePlugin& plugin) {
  return fmt::format("the admission plugin {} needs a configuration in --admission-control-config-file", plugin.name);
}

}  // namespace

const AdmissionOptions& admission_options(const HubOptions& options) {
  static const AdmissionOptions kDefaults;
  return options.admission ? *options.admission : kDefaults;
}

std::string enable_admission_plugins(HubOptions& options, const std::string& names) {
  HubOptions tried;
  if (auto problem = disable_admission_plugins(tried, names); !problem.empty()) return problem;
  auto changed = std::make_shared<AdmissionOptions>(admission_options(options));
  for (const auto name : split(names, ',')) changed->enabled.emplace(name);
  options.admission = std::move(changed);
  return "";
}

std::string enable_unconfigured_plugins(HubOptions& options, const std::string& names) {
  const auto listed = split(names, ',');
  for (const auto& plugin : kConfigurablePlugins) {
    if (!plugin.needs_configuration || std::ranges::count(listed, plugin.name) == 0) continue;
    return fmt::format("{} needs a configuration file, which cannot be given here", plugin.name);
  }
  return enable_admission_plugins(options, names);
}

Result<void> read_admission_configuration(const std::string& path, HubOptions& options) {
  std::optional<ConfigFile> file;
  if (!path.empty()) {
    auto read = read_admission_file(path, Pipes::kRemember);
    if (!read) return failure(read.error());
    if (auto fits = check_admission_file(*read); !fits) return fits;
    file = std::move(*read);
  }
  auto changed = std::make_shared<AdmissionOptions>(admission_options(options));
  for (const auto& plugin : kConfigurablePlugins) {
    if (!plugin_runs(plugin, options)) continue;
    auto found = file ? find_configuration(*file, plugin) : std::nullopt;
    if (!found) return failure(found.error());
    auto& configuration = *found;
    if (!configuration && plugin.needs_configuration) return failure(400, "BadRequest", missing_configuration(plugin));
    if (!configuration) continue;
    if (auto read = plugin.read(*configuration, *changed); !read) return read;
  }
  options.admission = std::move(changed);
  return {};
}

}  // namespace kubeloop::apiserver
