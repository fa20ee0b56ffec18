// Finds the revisions of a workload, and restores one.
#include "libs/api/rollback.hpp"

#include <fmt/format.h>

#include <array>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

constexpr const char* kRevisionAnnotation = "deployment.kubernetes.io/revision";
constexpr std::array kAnnotationsThatStay = {kLastApplied,
                                             kRevisionAnnotation,
                                             "deployment.kubernetes.io/revision-history",
                                             "deployment.kubernetes.io/desired-replicas",
                                             "deployment.kubernetes.io/max-replicas",
                                             "deprecated.deployment.rollback.to"};

// A Deployment gets the annotations of the ReplicaSet back, except those that controllers and apply keep.
nlohmann::json annotations_after_rollback(const nlohmann::json& deployment, const nlohmann::json& replica_set) {
  const nlohmann::json& before = member_of(member_of(deployment, "metadata"), "annotations");
  nlohmann::json after = member_of(replica_set, "metadata").value("annotations", nlohmann::json::object());
  for (const char* name : kAnnotationsThatStay) {
    after.erase(name);
    if (before.contains(name)) after[name] = before[name];
  }
  return after;
}

}  // namespace

RevisionHistory revisions_of(const nlohmann::json& workload, const nlohmann::json& candidates) {
  RevisionHistory history;
  for (const nlohmann::json& candidate : candidates) {
    if (text_at(controller_reference_of(candidate), "uid") != text_at(member_of(workload, "metadata"), "uid")) continue;
    const nlohmann::json& annotations = member_of(member_of(candidate, "metadata"), "annotations");
    const std::int64_t number = candidate.contains("revision")
                                    ? number_at(candidate, "revision")
                                    : leading_number<std::int64_t>(text_at(annotations, kRevisionAnnotation));
    history[number] = candidate;
  }
  return history;
}

nlohmann::json template_of_revision(const nlohmann::json& revision) {
  const nlohmann::json& holder = revision.contains("data") ? revision["data"] : revision;
  nlohmann::json pod_template = member_of(member_of(holder, "spec"), "template");
  if (pod_template.is_object()) pod_template.erase("$patch");
  return pod_template;
}

Result<std::int64_t> revision_to_restore(std::string_view kind, const nlohmann::json& workload,
                                         const RevisionHistory& history, std::int64_t wanted) {
  if (wanted != 0) {
    if (history.contains(wanted)) return wanted;
    return failure(404, "NotFound", fmt::format("unable to find specified revision {} in history", wanted));
  }
  if (history.size() >= 2) return std::next(history.rbegin())->first;
  if (kind != "Deployment") return failure(404, "NotFound", "no last revision to roll back to");
  const std::string& name = text_at(member_of(workload, "metadata"), "name");
  return failure(404, "NotFound", fmt::format("no rollout history found for deployment \"{}\"", name));
}

Result<nlohmann::json> rolled_back(std::string_view kind, const nlohmann::json& workload,
                                   const nlohmann::json& revision) {
  if (member_of(member_of(workload, "spec"), "paused") == true) {
    return failure(
        400, "BadRequest",
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again");
  }
  nlohmann::json pod_template = template_of_revision(revision);
  if (kind == "Deployment" && member_of(member_of(pod_template, "metadata"), "labels").is_object())
    pod_template["metadata"]["labels"].erase("pod-template-hash");
  nlohmann::json restored = workload;
  restored["spec"]["template"] = std::move(pod_template);
  if (kind == "Deployment" && restored != workload)
    restored["metadata"]["annotations"] = annotations_after_rollback(workload, revision);
  return restored;
}

}  // namespace kubeloop::api
