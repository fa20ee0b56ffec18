// Counts creations and deletions, and compares the counts of two runs.
#include "features/operators/each-write/creations.hpp"

#include <fmt/format.h>

#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using RunObjectsByUid = std::map<std::string, const RunObject*>;

// The nearest among the object and its owners that a step or a program has created, or null.
const RunObject* created_by_client(const RunObject* object, const RunObjectsByUid& by_uid) {
  // Owners can form a cycle.
  for (std::size_t depth = 0; depth <= by_uid.size(); ++depth) {
    if (object->creator != RunObject::Creator::kControlPlane) return object;
    const auto& owners = api::member_of(api::member_of(object->object, "metadata"), "ownerReferences");
    const auto owner = owners.empty() ? by_uid.end() : by_uid.find(api::text_at(owners.front(), "uid"));
    if (owner == by_uid.end()) break;
    object = owner->second;
  }
  return nullptr;
}

}  // namespace

Creations count_creations(const RunObjects& objects, const RandomNames& names) {
  RunObjectsByUid by_uid;
  for (const RunObject& object : objects)
    by_uid[api::text_at(api::member_of(object.object, "metadata"), "uid")] = &object;
  Creations creations;
  for (const RunObject& object : objects) {
    const RunObject* origin = created_by_client(&object, by_uid);
    if (origin == nullptr || (origin != &object && !object.key.starts_with("pods/"))) continue;
    CreationCount& count = creations[(origin == &object ? "" : "pods of ") + names.masked_key(origin->key)];
    ++count.created;
    if (object.is_deleted) ++count.deleted;
  }
  return creations;
}

std::vector<CreationDifference> creation_differences(const Creations& expected, const Creations& found) {
  std::map<std::string, CreationDifference> all;
  for (const auto& [objects, count] : expected) all[objects].expected = count;
  for (const auto& [objects, count] : found) all[objects].found = count;
  std::vector<CreationDifference> differences;
  for (const auto& [objects, both] : all) {
    if (both.expected.created != both.found.created) differences.push_back({objects, both.expected, both.found});
  }
  return differences;
}

bool CreationDifference::is_of(const std::string& resource) const {
  const auto is_named = [&resource](const std::string& key) {
    return key.starts_with(resource) && std::string_view("./ ").contains(key[resource.size()]);
  };
  // A Job that may run twice may have its pods twice.
  return is_named(objects) || is_named(objects.substr(objects.rfind(' ') + 1));
}

std::string CreationDifference::text() const {
  return fmt::format("{}: {} created and {} deleted, but {} and {} without faults", objects, found.created,
                     found.deleted, expected.created, expected.deleted);
}

}  // namespace kubeloop::simulator
