// For tests of the checkers: builds the history of a cluster by hand (commits, responses and watch events). It is
// correct unless the test adds a violation.
#pragma once
#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include <map>
#include <string>
#include <vector>

#include "apiserver/storage/object_header.hpp"
#include "clusters/observe/checkers.hpp"
#include "clusters/observe/watch_log.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {

using nlohmann::json;

struct CheckersWorld {
  Checkers checkers;
  Instant now{};
  apiserver::Revision revision = 0;
  std::map<std::string, apiserver::Change> objects;
  std::vector<apiserver::Change> history;  // by revision - 1
  std::uint64_t streams = 0;

  static const api::KindInfo& kind_of(const std::string& resource) {
    auto dot = resource.find('.');
    std::string group = dot == std::string::npos ? "" : resource.substr(dot + 1);
    const auto* kind = api::Schema::builtin().find_resource(group, "v1", resource.substr(0, dot));
    REQUIRE(kind != nullptr);
    return *kind;
  }

  void advance(Duration by) { now += by; }

  // Makes the change that writes `object`, but does not commit it.
  apiserver::Change make(const std::string& resource, json object) {
    const auto& kind = kind_of(resource);
    auto& metadata = object["metadata"];
    if (kind.is_namespaced && !metadata.contains("namespace")) metadata["namespace"] = "default";
    if (!metadata.contains("uid")) metadata["uid"] = "uid-" + metadata["name"].get<std::string>();
    auto header = apiserver::make_header(kind, object);
    apiserver::Change change;
    change.key = "/registry/" + kind.storage_prefix + "/";
    if (kind.is_namespaced) change.key += header->namespace_ + "/";
    change.key += header->name;
    change.header = std::move(header);
    change.object = std::make_shared<api::Object>(std::move(object));
    return change;
  }

  apiserver::Revision commit(apiserver::Change change) {
    auto it = objects.find(change.key);
    change.revision = ++revision;
    change.previous = it == objects.end() ? 0 : it->second.revision;
    change.create_revision = it == objects.end() ? revision : it->second.create_revision;
    change.object = std::make_shared<api::Object>(change.object->stored(), revision);
    return commit_as_it_is(std::move(change));
  }

  // Commits the change with the revisions that it has, also wrong ones.
  apiserver::Revision commit_as_it_is(apiserver::Change change) {
    checkers.committed(change, now);
    if (change.kind == apiserver::Change::Kind::kPut) {
      objects[change.key] = change;
    } else {
      objects.erase(change.key);
    }
    history.push_back(change);
    return change.revision;
  }

  apiserver::Revision put(const std::string& resource, json object) {
    return commit(make(resource, std::move(object)));
  }

  // Deletes the object in its present state.
  apiserver::Revision remove(const std::string& resource, const std::string& name) {
    auto wanted = make(resource, {{"metadata", {{"name", name}}}});
    auto change = objects.at(wanted.key);
    change.kind = apiserver::Change::Kind::kDelete;
    return commit(std::move(change));
  }

  // The JSON of the object that was committed at this revision.
  std::string text_at(apiserver::Revision at) const {
    const auto& change = history.at(at - 1);
    return api::Object(change.object->stored(), at).text();
  }

  void answer(std::string method, std::string target, int code, const std::string& body) {
    Answered answered;
    answered.actor = "test";
    answered.method = method;
    answered.target = target;
    answered.code = code;
    answered.body = body;
    checkers.answered(answered, now);
  }

  std::uint64_t open_watch(const std::string& resource, const std::string& version, const std::string& namespace_ = "",
                           const std::string& labels = "", const std::string& fields = "") {
    WatchOpened watch;
    watch.stream = ++streams;
    watch.actor = "test";
    watch.resource = resource;
    watch.namespace_ = namespace_;
    watch.label_selector = labels;
    watch.field_selector = fields;
    watch.resource_version = version;
    checkers.watch_opened(watch, now);
    return streams;
  }

  // Reports an event that the watch receives: `object` at revision `at`, or what was committed at that revision.
  void send_text(std::uint64_t stream, std::string_view type, const std::string& object, apiserver::Revision at) {
    WatchLine line;
    line.stream = stream;
    line.type = type;
    line.object = api::Object::received(object);
    line.revision = at;
    checkers.watch_line(line, now);
  }
  void send_event(std::uint64_t stream, std::string_view type, apiserver::Revision at) {
    send_text(stream, type, text_at(at), at);
  }
  void bookmark(std::uint64_t stream, apiserver::Revision at, bool is_end_of_initial = false) {
    json object = {{"metadata", {{"resourceVersion", std::to_string(at)}}}};
    if (is_end_of_initial) object["metadata"]["annotations"]["k8s.io/initial-events-end"] = "true";
    send_text(stream, "BOOKMARK", object.dump(), at);
  }

  // Runs the checkers for a cluster at rest.
  void rest() {
    StoredObjects stored;
    for (const auto& [key, change] : objects) stored[key] = change.object;
    checkers.came_to_rest(stored, now);
  }

  // The violations so far, one "checker: text" per line.
  std::string found() const {
    std::string out;
    for (const auto& violation : checkers.violations()) out += violation.checker + ": " + violation.text + "\n";
    return out;
  }
};

inline json pod(const std::string& name, const std::string& node = "", const std::string& phase = "Pending") {
  json out = {{"apiVersion", "v1"},
              {"kind", "Pod"},
              {"metadata", {{"name", name}, {"labels", {{"app", "web"}}}}},
              {"spec",
               {{"terminationGracePeriodSeconds", 30},
                {"containers", {{{"name", "c"}, {"resources", {{"requests", {{"cpu", "500m"}}}}}}}}}},
              {"status", {{"phase", phase}}}};
  if (!node.empty()) out["spec"]["nodeName"] = node;
  return out;
}

inline json node(const std::string& name, const std::string& cpu = "1") {
  return {{"apiVersion", "v1"},
          {"kind", "Node"},
          {"metadata", {{"name", name}}},
          {"status",
           {{"allocatable", {{"cpu", cpu}, {"memory", "4Gi"}, {"pods", "3"}}},
            {"conditions", {{{"type", "Ready"}, {"status", "True"}, {"lastHeartbeatTime", "2026-01-01T00:00:00Z"}}}}}}};
}

}  // namespace kubeloop::simulator
