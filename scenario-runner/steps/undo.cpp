// Runs the step `undo`: restores an earlier revision of a workload by the rule of libs/api/rollback.hpp. Declared in
// step_actions.hpp.
#include "scenario-runner/steps/step_actions.hpp"

#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/rollback.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/api/views/apps.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// A JSON patch; empty if the workload has that revision's template already.
Result<json> rollback_patch(std::string_view kind, const json& workload, const json& candidates, std::int64_t wanted) {
  const api::RevisionHistory history = api::revisions_of(workload, candidates);
  const auto number = api::revision_to_restore(kind, workload, history, wanted);
  const auto restored = number ? api::rolled_back(kind, workload, history.at(*number)) : failure(number.error());
  if (!restored) return failure(restored.error());
  json patch = json::array();
  if (*restored == workload) return patch;
  for (const char* path : {"/spec/template", "/metadata/annotations"}) {
    const json::json_pointer place(path);
    if (restored->contains(place)) patch.push_back({{"op", "add"}, {"path", path}, {"value", restored->at(place)}});
  }
  return patch;
}

}  // namespace

awaitable<Result<void>> undo_rollout(client::ApiClient& client, const UndoStep& step) {
  auto resource = find_resource(step.object.kind);
  if (!resource) co_return std::unexpected(resource.error());
  if (!api::has_rollouts(resource->kind)) {
    co_return failure(400, "BadRequest", step.object.text() + ": is not a Deployment, a DaemonSet or a StatefulSet");
  }
  std::string namespace_ = step.object.namespace_.empty() ? "default" : step.object.namespace_;
  client::Cause cause;
  auto text = co_await client.get(*resource, namespace_, step.object.name, cause);
  if (!text) co_return std::unexpected(text.error());
  client::ListOptions options;
  options.namespace_ = namespace_;
  const api::Resource revisions = resource->kind == "Deployment" ? api::kReplicaSets : api::kControllerRevisions;
  auto listed = co_await client.list(revisions, options);
  if (!listed) co_return std::unexpected(listed.error());
  auto workload = json::parse(*text, nullptr, false);
  auto candidates = json::parse(*listed, nullptr, false);
  if (!workload.is_object() || !candidates.is_object()) {
    co_return failure(500, "InternalError", "the API server's response cannot be parsed");
  }
  auto patch = rollback_patch(resource->kind, workload, api::member_of(candidates, "items"), step.to_revision);
  if (!patch) co_return std::unexpected(patch.error());
  if (patch->empty()) co_return Result<void>();
  std::string body = patch->dump();
  auto type = client::PatchType::kJson;
  auto patched = co_await client.patch(*resource, namespace_, step.object.name, type, body, cause);
  if (!patched) co_return std::unexpected(patched.error());
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
