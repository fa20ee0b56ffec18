// The table of the fields that are not simulated, and the walk through a spec that finds them.
// tests/kubelet-sim/spec_fields_test.cpp checks that every field of the schema has an effect or is in this table.
#include "kubelet-sim/runtime/spec_extras.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <unordered_set>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/catalogue.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxFieldWarnings = 5;  // of one pod; a kubelet sends only 25 events about it at once

struct IdleFields {
  std::string_view parent;  // the name of the field that contains them
  std::string_view names;
  std::string_view harmless;  // the value, as JSON, that asks for nothing
  std::string_view instead;
};

constexpr IdleFields kIdleFields[] = {
    {"spec", "hostPID", "false", "the containers see only their own processes"},
    {"spec", "hostIPC", "false", "containers have no shared memory or message queues"},
    {"spec", "hostUsers", "true", "only /proc/self shows a user namespace, and the node sees the same ids"},
    {"securityContext", "seLinuxOptions seLinuxChangePolicy", "{}", "the nodes have no SELinux"},
    {"securityContext", "windowsOptions", "{}", "the nodes run Linux"},
    {"securityContext", "procMount", "\"Default\"", "/proc is the same in all containers"},
    {"containers", "volumeDevices", "[]", "the container has no block device"},
    {"resources", "claims", "[]", "the devices are allocated, but do not appear in the container"},
    {"volumeMounts", "mountPropagation", "\"None\"", "no mount is passed between a container and its node"},
    {"grpc", "service", "\"\"", "the probe asks about the whole server"},
    {"postStart", "tcpSocket", "", "the hook succeeds, though a real kubelet would fail it"},
    {"preStop", "tcpSocket", "", "the hook succeeds, though a real kubelet would fail it"},
    {"volumes",
     "awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc flexVolume flocker gcePersistentDisk gitRepo "
     "glusterfs iscsi photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume",
     "", "the volume is an empty directory"}};

constexpr std::string_view kReadFields =
    "fileKeyRef imagePullSecrets fsGroupChangePolicy supplementalGroupsPolicy image";

// Looks only at the keys, which takes much less time than parsing.
bool may_have_extras(std::string_view pod) {
  static const auto kKeys = [] {
    std::unordered_set<std::string_view> keys;
    for (const auto& row : kIdleFields) {
      for (const auto name : split(row.names, ' ')) keys.insert(name);
    }
    for (const auto name : split(kReadFields, ' ')) keys.insert(name);
    return keys;
  }();
  for (auto colon = pod.find(':', 2); colon != pod.npos; colon = pod.find(':', colon + 1)) {
    if (pod[colon - 1] != '"') continue;
    const auto start = pod.rfind('"', colon - 2) + 1;
    const std::string_view key = pod.substr(start, colon - 1 - start);
    const bool is_image_name = key == "image" && pod.substr(colon + 1).starts_with('"');
    if (!is_image_name && kKeys.contains(key)) return true;
  }
  return false;
}

const IdleFields* find_idle_field(std::string_view parent, std::string_view name) {
  if (parent.ends_with("Containers")) parent = "containers";
  const auto* found = std::ranges::find_if(kIdleFields, [&](const IdleFields& row) {
    return row.parent == parent && std::ranges::count(split(row.names, ' '), name) > 0;
  });
  return found == std::end(kIdleFields) ? nullptr : found;
}

// `value` is at `path`, and is the field `name` or an item of it. The parser has limited its depth.
void add_field_warnings(const nlohmann::json& value, std::string_view name, const std::string& path,
                        std::vector<std::string>& warnings) {
  if (value.is_array()) {
    for (std::size_t i = 0; i < value.size(); ++i)
      add_field_warnings(value[i], name, fmt::format("{}[{}]", path, i), warnings);
  }
  if (!value.is_object()) return;
  for (const auto& member : value.items()) {
    if (warnings.size() == kMaxFieldWarnings) return;
    const std::string place = path + "." + member.key();
    const IdleFields* idle = find_idle_field(name, member.key());
    if (!idle) {
      add_field_warnings(member.value(), member.key(), place, warnings);
    } else if (!member.value().is_null() && member.value().dump() != idle->harmless) {
      warnings.push_back(fmt::format("{} is not simulated: {}.", place, idle->instead));
    }
  }
}

void add_file_keys(const nlohmann::json& container, SpecExtras& extras) {
  const auto& variables = api::member_of(container, "env");
  for (std::size_t i = 0; variables.is_array() && i < variables.size(); ++i) {
    const auto& source = api::member_of(api::member_of(variables[i], "valueFrom"), "fileKeyRef");
    if (!source.is_object()) continue;
    extras.file_keys[{api::text_at(container, "name"), i}] = {api::text_at(source, "volumeName"),
                                                              api::text_at(source, "path"), api::text_at(source, "key"),
                                                              api::member_of(source, "optional") == true};
  }
}

void warn_of_image_volume(const nlohmann::json& volume, SpecExtras& extras) {
  const auto& source = api::member_of(volume, "image");
  if (!source.is_object()) return;
  const std::string name = api::text_at(volume, "name"), reference = api::text_at(source, "reference");
  const KnownImage* image = find_known_image(reference);
  if ((!image || image->has_every_program) && extras.warnings.size() < kMaxFieldWarnings)
    extras.warnings.push_back(fmt::format("The content of {} is not simulated: volume {} is empty.", reference, name));
}

}  // namespace

std::shared_ptr<const SpecExtras> read_spec_extras(std::string_view pod) {
  if (!may_have_extras(pod)) return nullptr;
  const auto parsed = api::parse_json(pod);
  if (!parsed) return nullptr;
  const auto& spec = api::member_of(*parsed, "spec");
  SpecExtras extras;
  add_field_warnings(spec, "spec", "spec", extras.warnings);
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const auto& container : api::member_of(spec, list)) add_file_keys(container, extras);
  }
  for (const auto& secret : api::member_of(spec, "imagePullSecrets"))
    extras.pull_secrets.push_back(api::text_at(secret, "name"));
  for (const auto& volume : api::member_of(spec, "volumes")) warn_of_image_volume(volume, extras);
  extras.has_own_users = api::member_of(spec, "hostUsers") == false;
  const auto& security = api::member_of(spec, "securityContext");
  extras.trusts_volume_root = api::text_at(security, "fsGroupChangePolicy") == "OnRootMismatch";
  extras.has_strict_groups = api::text_at(security, "supplementalGroupsPolicy") == "Strict";
  return std::make_shared<const SpecExtras>(std::move(extras));
}

}  // namespace kubeloop::kubelet_sim
