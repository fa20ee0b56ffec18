// Turns the writes that plans describe into requests.
#include "controller-manager/effects.hpp"

#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::controller_manager {

nlohmann::json document_of(const Fields& fields) {
  auto document = nlohmann::json::object();
  for (const auto& [path, value] : fields) {
    auto* at = &document;
    for (auto name : split(path, '.')) at = &(*at)[std::string(name)];
    *at = value;
  }
  return document;
}

std::string entry_of(const api::StringMap& map, const std::string& key) {
  auto entry = map.find(key);
  return entry == map.end() ? "" : entry->second;
}

Effects& Effects::create(const api::Resource& kind, const std::string& namespace_, const std::string& name,
                         const Fields& fields) {
  auto body = document_of(fields);
  body["apiVersion"] = kind.api_version();
  body["kind"] = kind.kind;
  body["metadata"]["name"] = name;
  writes.push_back({"POST", kind.path(namespace_, ""), api::json_text(body)});
  return *this;
}

Effects& Effects::patch(const api::Resource& kind, const api::ObjectMeta& object, const Fields& fields,
                        std::string_view subresource) {
  auto body = document_of(fields);
  body["metadata"]["uid"] = object.uid;
  if (!object.resourceVersion.empty()) body["metadata"]["resourceVersion"] = object.resourceVersion;
  writes.push_back({"PATCH", kind.path(object.namespace_, object.name, subresource), api::json_text(body)});
  return *this;
}

Effects& Effects::remove(const api::Resource& kind, const api::ObjectMeta& object) {
  if (!object.deletionTimestamp.empty()) return *this;
  auto body =
      document_of({{"preconditions.uid", object.uid}, {"preconditions.resourceVersion", object.resourceVersion}});
  writes.push_back({"DELETE", kind.path(object.namespace_, object.name), api::json_text(body)});
  return *this;
}

Effects& Effects::remove_after(Duration left, const api::Resource& kind, const api::ObjectMeta& object) {
  if (left <= Duration::zero()) return remove(kind, object);
  again_after = left;
  return *this;
}

Effects& Effects::normal(api::ObjectReference about, std::string reason, std::string message) {
  events.push_back({std::move(about), "Normal", std::move(reason), std::move(message)});
  return *this;
}

Effects& Effects::warning(api::ObjectReference about, std::string reason, std::string message) {
  events.push_back({std::move(about), "Warning", std::move(reason), std::move(message)});
  return *this;
}

api::ObjectMeta any_revision(api::ObjectMeta object) {
  object.resourceVersion.clear();
  return object;
}

}  // namespace kubeloop::controller_manager
