// Finds the custom objects that belong to pods, and hands them out as these pods arrive.
#include "features/scheduling/replay/arriving_objects.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/custom_groups.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;

// Each as "namespace/name".
std::set<std::string> names_in_pod(const api::Pod& pod) {
  const std::string prefix = pod.metadata.namespace_ + "/";
  std::set<std::string> names;
  for (const auto& [key, value] : pod.metadata.labels) names.insert(prefix + value);
  for (const auto& [key, value] : pod.metadata.annotations) names.insert(prefix + value);
  for (const auto& owner : pod.metadata.ownerReferences) names.insert(prefix + owner.name.str());
  return names;
}

std::string namespaced_name(const Change& object) {
  return object.header->namespace_ + "/" + object.header->name;
}

bool is_namespaced_custom(const Change& object) {
  const std::string& resource = object.header->resource;
  return !object.header->namespace_.empty() && resource.contains('.') &&
         api::is_custom_group(resource.substr(resource.find('.') + 1));
}

}  // namespace

std::vector<Change> ArrivingObjects::hold_back(std::vector<Change> objects,
                                               const std::vector<std::shared_ptr<api::Pod>>& pods) {
  if (std::ranges::none_of(objects, is_namespaced_custom)) return objects;
  std::set<std::string> of_waiting;
  std::set<std::string> of_placed;
  for (const auto& pod : pods) (pod->spec.nodeName.empty() ? of_waiting : of_placed).merge(names_in_pod(*pod));
  std::erase_if(objects, [&](const Change& object) {
    if (!is_namespaced_custom(object) || of_placed.contains(namespaced_name(object))) return false;
    const nlohmann::json metadata = object.object->copy_document()["metadata"];
    const bool belongs = object.header->resource.starts_with("podgroups.") || metadata.contains("ownerReferences") ||
                         of_waiting.contains(namespaced_name(object));
    if (belongs) held_.emplace(api::text_at(metadata, "creationTimestamp"), object);
    return belongs;
  });
  return objects;
}

std::vector<Change> ArrivingObjects::take_with(const api::Pod& pod) {
  std::vector<Change> arrived;
  if (held_.empty()) return arrived;
  const auto names = names_in_pod(pod);
  const std::string& created = pod.metadata.creationTimestamp.str();
  std::erase_if(held_, [&](const auto& entry) {
    const bool arrives = entry.first <= created || names.contains(namespaced_name(entry.second));
    if (arrives) arrived.push_back(entry.second);
    return arrives;
  });
  return arrived;
}

std::vector<Change> ArrivingObjects::take_all() {
  std::vector<Change> arrived;
  for (auto& [created, object] : std::exchange(held_, {})) arrived.push_back(std::move(object));
  return arrived;
}

}  // namespace kubeloop::simulator
