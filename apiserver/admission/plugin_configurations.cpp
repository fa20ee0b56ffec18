// Implements the readers of plugins' configurations.
#include "apiserver/admission/plugin_configurations.hpp"

#include <fmt/format.h>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {
namespace {

// Reads a number of `unit`s. 0 keeps the default, and -1 turns the thing off.
Result<void> read_image_duration(const ConfigFile& file, const std::string& name, Duration unit, Duration most,
                                 Duration& into) {
  const Json& value = member(member(file.value(), "imagePolicy"), name);
  if (value.is_null() || value == 0) return {};
  if (!value.is_number_integer() || value < -1 || value > most / unit) {
    return file.error("/imagePolicy/" + name, fmt::format("{} must be a whole number of {} up to {}, or -1", name,
                                                          unit == 1s ? "seconds" : "milliseconds", most / unit));
  }
  into = std::max<std::int64_t>(value.get<std::int64_t>(), 0) * unit;
  return {};
}

Result<void> read_exemptions(const ConfigFile& file, const std::string& name, api::Messages (*check)(std::string_view),
                             NameSet& into) {
  const Json& list = member(member(file.value(), "exemptions"), name);
  for (std::size_t i = 0; i < list.size(); ++i) {
    const auto pointer = fmt::format("/exemptions/{}/{}", name, i);
    const auto& text = list[i].get_ref<const std::string&>();
    const auto shown = fmt::format("exemptions.{}: {}", name, api::go_quoted(text));
    if (const auto messages = check(text); !messages.empty()) return file.error(pointer, shown + ": " + messages[0]);
    if (!into.insert(text).second) return file.error(pointer, shown + " is listed twice");
  }
  return {};
}

api::Messages check_exempt_user(std::string_view name) {
  return name.empty() ? api::Messages{"username must not be empty"} : api::Messages();
}

}  // namespace

Result<void> read_event_limits(ConfigFile& file, AdmissionOptions& options) {
  constexpr std::size_t kDefaultBuckets = 4096;
  constexpr std::string_view kExample = R"({"apiVersion": "eventratelimit.admission.k8s.io/v1alpha1",
      "kind": "Configuration", "limits": [{"type": "", "qps": null, "burst": null, "cacheSize": null}]})";
  if (auto fits = file.expect(kExample); !fits) return fits;
  const Json& limits = member(file.value(), "limits");
  if (limits.empty()) return file.error("/limits", "limits must not be empty");
  for (std::size_t i = 0; i < limits.size(); ++i) {
    const auto pointer = fmt::format("/limits/{}/", i);
    const auto& type = text_at(limits[i], "type");
    if (type != "Server" && type != "Namespace" && type != "User" && type != "SourceAndObject") {
      return file.error(pointer + "type", "type must be one of Server, Namespace, User, SourceAndObject");
    }
    for (const std::string name : {"qps", "burst", "cacheSize"}) {
      const Json& value = member(limits[i], name);
      if (name == "cacheSize" && (value.is_null() || value == 0)) continue;
      if (value.is_number_integer() && value > 0 && value <= INT32_MAX) continue;
      return file.error(pointer + name, fmt::format("{} must be a whole number from 1 to {}", name, INT32_MAX));
    }
    const auto buckets = static_cast<std::size_t>(number_at(limits[i], "cacheSize"));
    auto limit = std::make_shared<EventLimit>(buckets > 0 ? buckets : kDefaultBuckets);
    limit->type = type;
    limit->per_second = limits[i]["qps"];
    limit->burst = limits[i]["burst"];
    options.event_limits.push_back(std::move(limit));
  }
  return {};
}

Result<void> read_image_policy(ConfigFile& file, AdmissionOptions& options) {
  constexpr std::string_view kExample = R"({"apiVersion": null, "kind": null, "imagePolicy": {"kubeConfigFile": "",
      "allowTTL": null, "denyTTL": null, "retryBackoff": null, "defaultAllow": true}})";
  if (auto fits = file.expect(kExample); !fits) return fits;
  const Json& given = member(file.value(), "imagePolicy");
  const auto& path = text_at(given, "kubeConfigFile");
  if (path.empty()) return file.error("/imagePolicy", "imagePolicy.kubeConfigFile is required");
  auto policy = std::make_shared<ImagePolicy>();
  policy->kubeconfig_path = path_beside(file.name(), path);
  policy->allows_on_failure = member(given, "defaultAllow") == true;
  if (auto read = read_image_duration(file, "allowTTL", 1s, 30min, policy->allowed_ttl); !read) return read;
  if (auto read = read_image_duration(file, "denyTTL", 1s, 30min, policy->refused_ttl); !read) return read;
  if (auto read = read_image_duration(file, "retryBackoff", 1ms, 5min, policy->retry_backoff); !read) return read;
  options.image_policy = std::move(policy);
  return {};
}

Result<void> read_node_selectors(ConfigFile& file, AdmissionOptions& options) {
  const std::string name = "podNodeSelectorPluginConfig";
  if (auto fits = file.expect(R"({"apiVersion": null, "kind": null, ")" + name + R"(": null})"); !fits) return fits;
  const Json& given = member(file.value(), name);
  if (!given.is_object() && !given.is_null()) return file.error("/" + name, "expected namespaces and their selectors");
  for (const auto& entry : given.items()) {
    const auto pointer = concatenated({"/", name, "/", entry.key()});
    if (!entry.value().is_string() && !entry.value().is_null()) {
      return file.error(pointer, "expected a selector such as zone=a,disk=ssd");
    }
    const auto& text = text_at(given, entry.key());
    if (auto parsed = parse_node_selector(text); !parsed) return file.error(pointer, parsed.error().message());
    options.node_selectors[entry.key()] = text;
  }
  return {};
}

Result<void> read_pod_security(ConfigFile& file, AdmissionOptions& options) {
  constexpr std::string_view kExample = R"({"apiVersion": "pod-security.admission.config.k8s.io/v1",
      "kind": "PodSecurityConfiguration",
      "defaults": {"enforce": "", "enforce-version": "", "audit": "", "audit-version": "", "warn": "",
                   "warn-version": ""},
      "exemptions": {"usernames": [""], "namespaces": [""], "runtimeClasses": [""]}})";
  auto fits = file.expect(
      kExample, {"pod-security.admission.config.k8s.io/v1beta1", "pod-security.admission.config.k8s.io/v1alpha1"});
  if (!fits) return fits;
  auto& into = options.pod_security;
  const Json& defaults = member(file.value(), "defaults");
  for (const auto& [name, mode] : pod_security::kModes) {
    auto key = std::string(name);
    const auto level =
        pod_security::parse_level(text_at(defaults, key).empty() ? "privileged" : text_at(defaults, key));
    if (!level) return file.error("/defaults/" + key, concatenated({key, " ", pod_security::kLevelRule}));
    key += "-version";
    const auto version =
        pod_security::parse_version(text_at(defaults, key).empty() ? "latest" : text_at(defaults, key));
    if (!version) return file.error("/defaults/" + key, concatenated({key, " ", pod_security::kVersionRule}));
    into.defaults.*mode = {*level, *version};
  }
  if (auto read = read_exemptions(file, "usernames", check_exempt_user, into.exempt_users); !read) return read;
  if (auto read = read_exemptions(file, "namespaces", api::check_dns1123_label, into.exempt_namespaces); !read) {
    return read;
  }
  return read_exemptions(file, "runtimeClasses", api::check_dns1123_subdomain, into.exempt_runtime_classes);
}

}  // namespace kubeloop::apiserver
