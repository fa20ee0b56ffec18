// Applies manifests to the API server of a replay of jobs, edits its objects, and makes its nodes.
#include "features/scheduling/batch/batch_cluster.hpp"

#include <fmt/format.h>

#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "clusters/spec/component_options.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/batch/built_in_placer.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/rules/legal_binding.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using nlohmann::json;

// Programs compare timestamps with their own clocks. In the future, none of their deadlines expires by mistake.
constexpr WallTime kJobsBegin = std::chrono::sys_days(std::chrono::year(2100) / 1 / 1);
constexpr int kMaxWaitsForDefinition = 100;
constexpr std::int64_t kNodeMemoryStep = 1 << 20;

}  // namespace

void BatchCluster::set_time(Duration now) {
  now_ = now;
  server_.set_time(kJobsBegin + now);
}

std::string BatchCluster::timestamp() const {
  return api::format_time(kJobsBegin + now_);
}

Result<void> BatchCluster::apply(const json& manifest) {
  definitions_.add(manifest);
  const std::string& kind = api::text_at(manifest, "kind");
  const std::string& name = api::text_at(manifest["metadata"], "name");
  const auto custom = definitions_.find(api::text_at(manifest, "apiVersion"), kind, Definitions::kLastStep);
  const auto target = target_of(manifest, custom);
  auto done = target ? server_.apply(target->resource, target->namespace_, name, manifest.dump())
                     : failure(target.error());
  // A new CRD is not served at once.
  for (int i = 0; custom && target && !done && done.error().code() == 404 && i < kMaxWaitsForDefinition; ++i) {
    server_.serve(20ms);
    done = server_.apply(target->resource, target->namespace_, name, manifest.dump());
  }
  if (!done) done.error().message().insert(0, fmt::format("{} {}: ", kind, name));
  return done;
}

Result<void> BatchCluster::put(const Change& change) {
  if (change.header->resource.starts_with(kCustomResourceDefinitions.plural))
    definitions_.add(change.object->copy_document());
  const auto done = server_.put(change);
  return done ? note(change) : done;
}

Result<void> BatchCluster::edit(const std::string& key, const std::function<void(json&)>& change) {
  json object = read(key);
  if (object.is_null()) return {};
  change(object);
  const api::KindInfo& kind = *find_served_kind(server_.find(key)->header->resource);
  return put(make_change(kind, key, std::move(object)));
}

Result<void> BatchCluster::erase(const std::string& key) {
  const Change* present = server_.find(key);
  if (present == nullptr) return {};
  Change gone = *present;
  gone.kind = Change::Kind::kDelete;
  const auto done = server_.erase(key);
  return done ? note(gone) : done;
}

Change BatchCluster::custom_change(json manifest) const {
  const api::KindInfo& kind = kind_in_dump(manifest, definitions_)->info;
  json& metadata = manifest["metadata"];
  const std::string namespace_ = metadata.value("namespace", "");
  std::string key = fmt::format("/registry/{}/{}/{}{}", kind.group, kind.plural,
                                namespace_.empty() ? "" : namespace_ + "/", metadata.value("name", ""));
  metadata.emplace("uid", Rng(1).fork(key).uuid());
  metadata.emplace("creationTimestamp", timestamp());
  return make_change(kind, std::move(key), std::move(manifest));
}

json BatchCluster::read(const std::string& key) const {
  const Change* present = server_.find(key);
  return present == nullptr ? json() : present->object->copy_document();
}

// The replay only ever frees room, so a program that sees it late has no excuse.
void BatchCluster::check_binding(const Change& change) {
  const apiserver::Header& header = *change.header;
  if (header.resource != api::kPods.plural || change.kind != Change::Kind::kPut) return;
  const std::string node = apiserver::header_field(header, "spec.nodeName");
  const HeldPodPtr pod = held_.find_pod(header.namespace_ + "/" + header.name);
  if (node.empty() || !pod || !pod->node.empty()) return;
  const auto breaches = breaches_of(held_, *pod, node, BindingStage::kWritten);
  if (!breaches.empty()) illegal_.add(pod->key, node, breaches.front().text);
}

Result<void> BatchCluster::note(const Change& change) {
  check_binding(change);
  held_.note(change);
  const std::string& resource = change.header->resource;
  if (placer_ != nullptr && is_mirrored(*change.header) && resource != "jobs.batch")
    placer_->note(change, Instant() + now_);
  if (resource != "queues.scheduling.volcano.sh" || change.kind != Change::Kind::kPut) return {};
  // Volcano schedules only from open queues, and its controller manager, which opens them, does not run.
  json queue = change.object->copy_document();
  if (!api::text_at(api::member_of(queue, "status"), "state").empty()) return {};
  queue["status"]["state"] = "Open";
  return server_.put(custom_change(std::move(queue)));
}

std::vector<Change> batch_nodes(const Scenario& scenario) {
  std::vector<Change> nodes;
  for (const auto& profile : machines_of(scenario).nodes) {
    json node = {{"apiVersion", "v1"}, {"kind", "Node"}, {"spec", json::object()}};
    node["metadata"] = {{"name", profile.name},
                        {"uid", Rng(1).fork(profile.name).uuid()},
                        {"creationTimestamp", api::format_time(kJobsBegin)},
                        {"labels", kubelet_sim::node_labels(profile)}};
    for (const auto& taint : profile.taints)
      node["spec"]["taints"].push_back({{"key", taint.key}, {"value", taint.value}, {"effect", taint.effect}});
    json capacity = profile.capacity;
    if (const auto memory = api::parse_quantity(capacity.value("memory", "")))
      capacity["memory"] = std::to_string(memory->value() + (std::ssize(nodes) * kNodeMemoryStep));
    node["status"] = {{"capacity", capacity}, {"allocatable", capacity}};
    node["status"]["conditions"][0] = {{"type", "Ready"}, {"status", "True"}};
    nodes.push_back(make_change(*find_served_kind("Node"), "/registry/minions/" + profile.name, std::move(node)));
  }
  return nodes;
}

}  // namespace kubeloop::simulator
