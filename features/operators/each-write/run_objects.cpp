// Joins the recorded states of objects with the flow log, which knows their writers.
#include "features/operators/each-write/run_objects.hpp"

#include <map>
#include <set>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

std::map<std::string, nlohmann::json> secret_data_by_key(std::string_view secrets) {
  std::map<std::string, nlohmann::json> data;
  const auto list = nlohmann::json::parse(secrets, nullptr, false);
  for (const auto& secret : api::member_of(list, "items")) {
    const auto& metadata = api::member_of(secret, "metadata");
    data["secrets/" + api::text_at(metadata, "namespace") + "/" + api::text_at(metadata, "name")] =
        api::member_of(secret, "data");
  }
  return data;
}

}  // namespace

RunObjects run_objects(const std::vector<FlowEvent>& events, const ObjectRecord& record, std::string_view secrets) {
  std::map<const RecordedChange*, RunObject::Creator> writers;
  std::set<std::string> written;
  std::set<std::string> written_by_programs;
  for (const FlowEvent& event : events) {
    if (event.kind != FlowKind::kCommit || is_background(event) || !is_client(event.actor())) continue;
    const auto* change = record.find(event.revision, event.object_name());
    if (change == nullptr) continue;
    writers[change] = event.actor() == kScenarioActor ? RunObject::Creator::kStep : RunObject::Creator::kProgram;
    written.insert(change->key);
    if (event.actor() != kScenarioActor) written_by_programs.insert(change->key);
  }
  RunObjects objects;
  std::vector<const RecordedChange*> last_states;  // of `objects`
  std::map<std::string, std::size_t> existing;     // by key: the place in both
  for (const auto& [revision, change] : record.changes()) {
    if (is_background(change.key)) continue;
    const auto [found, is_new] = existing.emplace(change.key, objects.size());
    if (is_new) {
      RunObject& object = objects.emplace_back();
      object.key = change.key;
      object.is_written = written.contains(change.key);
      if (writers.contains(&change)) object.creator = writers.at(&change);
      last_states.emplace_back();
    }
    last_states[found->second] = &change;
    if (change.type == "DELETED") existing.erase(found);
  }
  const auto secret_data = secret_data_by_key(secrets);
  for (std::size_t i = 0; i < objects.size(); ++i) {
    RunObject& object = objects[i];
    // A CRD can have megabytes, and a fault does not change one that only steps write.
    const bool is_fixed =
        object.key.starts_with("customresourcedefinitions/") && !written_by_programs.contains(object.key);
    object.object = is_fixed ? nlohmann::json::object() : last_states[i]->parsed();
    object.is_deleted = last_states[i]->type == "DELETED";
    if (secret_data.contains(object.key)) object.object["data"] = secret_data.at(object.key);
  }
  return objects;
}

}  // namespace kubeloop::simulator
