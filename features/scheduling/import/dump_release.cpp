// Decides which release an imported cluster has, and takes from a dump what that release lacks. Declared in import.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "features/scheduling/import/import.hpp"
#include "features/scheduling/import/newer_parts.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// The field exists in every release, but not this action. Returns whether the pod or template had one.
bool drop_restarts_of_all(json& pod) {
  bool has_dropped = false;
  for (const char* list : {"containers", "initContainers"}) {
    if (!api::member_of(api::member_of(pod, "spec"), list).is_array()) continue;
    for (json& container : pod["spec"][list]) {
      const json& rules = api::member_of(container, "restartPolicyRules");
      if (std::ranges::none_of(rules, is_restart_of_all)) continue;
      container.erase("restartPolicyRules");
      has_dropped = true;
    }
  }
  return has_dropped;
}

// Returns the paths of the rules.
std::set<std::string> drop_newer_restart_rules(Dump& dump) {
  std::set<std::string> paths;
  if (api::FeatureGates(dump.header.release).is_on("RestartAllContainersOnContainerExits")) return paths;
  for (json& object : dump.objects) {
    if (is_custom_object(object)) continue;
    const bool has_template = api::member_of(object, "spec").contains("template");
    if (!drop_restarts_of_all(has_template ? object["spec"]["template"] : object)) continue;
    paths.insert(fmt::format("{}.spec.{}containers.restartPolicyRules (RestartAllContainers)", dump_kind(object),
                             has_template ? "template.spec." : ""));
  }
  return paths;
}

// Decoding drops the fields that the schema lacks or has disabled.
void decode_in_release(Dump& dump, const std::set<std::string>& kinds) {
  const KubernetesRelease release = dump.header.release;
  for (json& object : dump.objects) {
    const api::KindInfo* kind =
        kinds.contains(dump_kind(object)) ? kind_in_release(dump_kind(object), release) : nullptr;
    if (kind == nullptr) continue;
    if (auto decoded = api::decode_document(*api::Schema::of(release), *kind, object))
      object = std::move(decoded->object);
  }
}

}  // namespace

bool is_restart_of_all(const json& rule) {
  return api::text_at(rule, "action") == "RestartAllContainers";
}

std::vector<std::string> fit_to_release(Dump& dump) {
  const NewerFindings found = std::exchange(dump.newer, {});
  const KubernetesRelease release = dump.header.release;
  std::set<std::string> paths = drop_newer_restart_rules(dump), kinds;
  for (const auto& [path, since] : found.fields) {
    if (since <= release) continue;
    paths.insert(path);
    kinds.insert(path.substr(0, path.find('.')));
  }
  if (!kinds.empty()) decode_in_release(dump, kinds);
  std::set<std::string> parts = found.unknown;
  std::erase_if(dump.objects, [&](const json& object) {
    const bool is_newer =
        dump_kind(object) == "DeviceTaintRule" && kind_in_release("DeviceTaintRule", release) == nullptr;
    if (is_newer) parts.insert("the kind DeviceTaintRule");
    return is_newer;
  });
  for (const auto& path : paths) parts.insert("the field " + path);
  if (found.minor > release.minor) {
    parts.insert(
        fmt::format("Kubernetes v1.{}, which nodes of the dump run; v{} is simulated", found.minor, release.text()));
  }
  for (const auto& part : parts) {
    std::string gap = fmt::format("{}{}", kNotUnderstood, part);
    if (std::ranges::count(dump.header.gaps, gap) == 0) dump.header.gaps.push_back(std::move(gap));
  }
  return {paths.begin(), paths.end()};
}

const api::KindInfo* kind_in_release(std::string_view name, KubernetesRelease release) {
  for (const auto& kind : api::Schema::of(release)->kinds()) {
    if (kind->is_served && kind->kind == name) return kind.get();
  }
  return nullptr;
}

}  // namespace kubeloop::simulator
