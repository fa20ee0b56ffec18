// Puts each pod through kubectl's filters, in their order.
#include "libs/api/drain_plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/object_parts.hpp"

namespace kubeloop::api {
namespace {

using PodsByReason = std::map<std::string, std::vector<std::string>>;

std::vector<std::string> reasons_with_pods(const PodsByReason& by_reason) {
  std::vector<std::string> texts;
  for (const auto& [reason, pods] : by_reason) texts.push_back(fmt::format("{}: {}", reason, fmt::join(pods, ", ")));
  return texts;
}

bool has_empty_dir(const nlohmann::json& pod) {
  return std::ranges::any_of(member_of(member_of(pod, "spec"), "volumes"),
                             [](const nlohmann::json& volume) { return volume.contains("emptyDir"); });
}

}  // namespace

DrainPlan plan_drain(const nlohmann::json& pods, const DrainFlags& flags) {
  DrainPlan plan;
  PodsByReason refused;
  PodsByReason warned;
  for (const nlohmann::json& pod : pods) {
    const nlohmann::json& metadata = member_of(pod, "metadata");
    if (member_of(metadata, "annotations").contains("kubernetes.io/config.mirror")) continue;
    const std::string name = text_at(metadata, "namespace") + "/" + text_at(metadata, "name");
    const std::string& phase = text_at(member_of(pod, "status"), "phase");
    const std::string& controller = text_at(controller_reference_of(pod), "kind");
    const bool runs = phase != "Succeeded" && phase != "Failed";
    if (runs && controller == "DaemonSet") {
      auto& names = flags.ignores_daemon_sets
                        ? warned["ignoring DaemonSet-managed Pods"]
                        : refused["cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)"];
      names.push_back(name);
    } else if (runs && has_empty_dir(pod) && !flags.deletes_empty_dir_data) {
      refused["cannot delete Pods with local storage (use --delete-emptydir-data to override)"].push_back(name);
    } else if (runs && controller.empty() && !flags.forces) {
      refused["cannot delete Pods that declare no controller (use --force to override)"].push_back(name);
    } else {
      if (runs && controller.empty()) warned["deleting Pods that declare no controller"].push_back(name);
      plan.evicted.push_back(pod);
    }
  }
  plan.refusals = reasons_with_pods(refused);
  plan.warnings = reasons_with_pods(warned);
  return plan;
}

}  // namespace kubeloop::api
