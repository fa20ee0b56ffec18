// Completes the objects of a dump, and sorts them into the first contents of the store and what happens later.
#include "features/scheduling/import/state_maker.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "features/scheduling/import/immutable_fields.hpp"
#include "features/scheduling/import/imported_pods.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/device_rules.hpp"
#include "libs/api/status.hpp"
#include "libs/api/time.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

constexpr const char* kUnknownTime = "2026-01-01T00:00:00Z";  // when virtual time begins
constexpr const char* kImportedExtendedClaim = "resource.kubernetes.io/extended-resource-claim";
constexpr int kPodAddressesPerNode = 253;
constexpr std::size_t kAddressesPerByte = 256;
constexpr Duration kLongestTimeline = std::chrono::days(31);  // what is earlier happens at its beginning

std::string imported_uid(const std::string& key, std::uint64_t pod_seed = 1) {
  return Rng(key.starts_with("Pod/") ? pod_seed : 1).fork(key).uuid();
}

void complete_volumes(json& pod_spec) {
  if (!pod_spec.contains("volumes")) return;
  for (json& volume : pod_spec["volumes"]) {
    if (volume.contains("iscsi")) volume["iscsi"]["targetPortal"] = "imported";
  }
}

// Looking a kind up is slow.
const apiserver::Endpoint& endpoint_of_kind(const std::string& name, KubernetesRelease release) {
  thread_local std::map<KubernetesRelease, std::map<std::string, apiserver::Endpoint>> by_release;
  auto& known = by_release[release];
  if (const auto found = known.find(name); found != known.end()) return found->second;
  const api::KindInfo& kind = *kind_in_release(name, release);
  const auto endpoint = apiserver::find_endpoint(*api::Schema::of(release), kind.group, kind.version, kind.plural);
  return known[name] = endpoint.value_or(apiserver::Endpoint());
}

// Adds the status that a new object has.
void complete_status(const apiserver::Endpoint& endpoint, json& object) {
  // Not prepare_create() on the object itself: it would merge matchLabelKeys into the selectors a second time.
  json prepared = object;
  apiserver::prepare_create(*endpoint.kind, *endpoint.strategy, prepared);
  if (!prepared.contains("status")) return;
  if (member(object, "status").is_object()) prepared["status"].update(object["status"]);
  object["status"] = std::move(prepared["status"]);
}

}  // namespace

void StateMaker::learn_kinds(const json& object) {
  if (!is_definition(object)) return;
  definitions_.add(object);
  storage_versions_[text_at(object["metadata"], "name")] = storage_version_of(object);
}

Result<void> StateMaker::add(json object) {
  // Only `whatif` has a use for these: the Jobs would never end, and nothing would answer the calls.
  const std::string kind = dump_kind(object);
  if (kind == "Job" || kind == "CronJob" || (is_webhook_configuration(kind) && !options_.has_webhooks)) return {};
  auto added = is_custom_object(object) ? add_custom(std::move(object)) : add_built_in(std::move(object), validates_);
  for (json& addition : std::exchange(additions_, {})) {
    if (added) added = add_built_in(std::move(addition), false);
  }
  return added;
}

Result<void> StateMaker::add_built_in(json object, bool validates) {
  const apiserver::Endpoint& endpoint = endpoint_of_kind(text_at(object, "kind"), release_);
  const api::KindInfo& kind = *endpoint.kind;
  const apiserver::Strategy& strategy = *endpoint.strategy;
  const bool is_pod = kind.kind == "Pod", is_whole = !options_.take;
  complete_metadata(object, strategy.has_generation);
  const std::string name = text_at(object["metadata"], "name"), namespace_ = text_at(object["metadata"], "namespace");
  if (kind.kind == "Namespace") {
    object["spec"]["finalizers"] = {"kubernetes"};
    // Imported templates have lost their security contexts, so their pods would be refused.
    if (object["metadata"].contains("labels")) object["metadata"]["labels"].erase("pod-security.kubernetes.io/enforce");
    additions_.push_back(
        {{"apiVersion", "v1"}, {"kind", "ServiceAccount"}, {"metadata", {{"namespace", name}, {"name", "default"}}}});
  }
  complete_spec(object);
  if (is_pod && is_whole) describe_containers(object);
  api::apply_defaults(*kind.type, object);
  if (strategy.set_defaults) strategy.set_defaults(object);
  if (is_whole || !is_pod) complete_status(endpoint, object);
  if (validates) {
    auto errors = apiserver::validate_write({kind, kind, strategy, object}).errors;
    if (!errors.empty()) return failure(api::invalid(kind.group_kind(), name, std::move(errors)));
  }
  if (kind.kind == "Node") complete_node(object);
  if (kind.kind == "ResourceClaim") complete_device_claim(object);
  // The scheduler makes such a claim anew when it places the pod.
  if (!annotation_of(object, kImportedExtendedClaim).empty() && !member(object, "status").contains("allocation"))
    return {};
  if (auto completed = is_pod ? complete_pod(object) : Result<void>(); !completed) return completed;
  store(kind, endpoint.key(namespace_, name), std::move(object));
  return {};
}

// Not validated: a stored object may be older than its schema.
Result<void> StateMaker::add_custom(json object) {
  const auto custom = kind_in_dump(object, definitions_);
  if (!custom) return failure(400, "BadRequest", dump_key(object) + " has no definition");
  api::KindInfo kind = custom->info;
  kind.version = storage_versions_[kind.full_name];
  for (const json& field : member(custom->version, "selectableFields")) {
    const std::string& path = text_at(field, "jsonPath");
    if (!path.empty()) kind.selectable_fields.push_back(path.substr(1));
  }
  complete_metadata(object, true);
  object["apiVersion"] = kind.api_version();
  const std::string& namespace_ = text_at(object["metadata"], "namespace");
  std::string key = fmt::format("/registry/{}/{}/{}{}", kind.group, kind.plural,
                                namespace_.empty() ? "" : namespace_ + "/", text_at(object["metadata"], "name"));
  store(kind, std::move(key), std::move(object));
  return {};
}

void StateMaker::store(const api::KindInfo& kind, std::string key, json object) {
  const auto arrives = api::parse_time(annotation_of(object, kArrivesAnnotation));
  const auto leaves = api::parse_time(annotation_of(object, kLeavesAnnotation));
  if (arrives || leaves) {
    apiserver::Change change = make_change(kind, key, object);
    if (arrives) later_.emplace_back(*arrives, change);
    change.kind = apiserver::Change::Kind::kDelete;
    if (leaves) later_.emplace_back(std::max(*leaves, arrives.value_or(*leaves)), std::move(change));
  }
  if (arrives) return;
  if (options_.take) {
    options_.take(kind, std::move(key), std::move(object));
  } else {
    state_.objects.push_back(make_change(kind, std::move(key), std::move(object), state_.objects.size() + 1));
  }
}

StartState StateMaker::finish(StateHeader header) {
  state_.header = std::move(header);
  state_.is_one_by_one = !options_.rescheduled.empty();
  if (later_.empty()) return std::move(state_);
  // Within a second, room is freed before it is taken; but nothing leaves before it has arrived.
  const auto order = [](const auto& entry) {
    const auto& [time, change] = entry;
    const bool is_pod = change.header->resource == "pods";
    if (change.kind == apiserver::Change::Kind::kPut) return std::pair(time, is_pod ? 2 : 1);
    const json object = change.object->copy_document();
    return std::pair(time, api::parse_time(annotation_of(object, kArrivesAnnotation)) >= time ? 3 : 0);
  };
  std::multimap<std::pair<WallTime, int>, apiserver::Change> sorted;
  for (auto& entry : later_) sorted.emplace(order(entry), entry.second);
  const WallTime first = sorted.begin()->first.first, last = sorted.rbegin()->first.first;
  state_.taken_at = std::max(first - std::chrono::seconds(1), last - kLongestTimeline);
  for (auto& [place, change] : sorted) {
    state_.timeline.push_back({std::max(place.first - state_.taken_at, Duration::zero()), std::move(change)});
  }
  return std::move(state_);
}

void StateMaker::complete_time(json& time, const json& otherwise) {
  if (!time.is_string()) time = otherwise;
  const auto parsed = api::parse_time(time.get_ref<const std::string&>());
  state_.taken_at = std::max(state_.taken_at, parsed.value_or(WallTime()));
}

void StateMaker::complete_metadata(json& object, bool has_generation) {
  json& metadata = object["metadata"];
  std::string key = dump_key(object);
  // A later pod of the same name is another pod; of other kinds, it is a later version.
  const std::string& arrives = annotation_of(object, kArrivesAnnotation);
  const bool has_times = !arrives.empty() || !annotation_of(object, kLeavesAnnotation).empty();
  if (has_times && key.starts_with("Pod/") && !passing_pods_.insert(key).second) key += arrives;
  metadata["uid"] = imported_uid(key, options_.uid_seed);
  if (has_generation) metadata["generation"] = 1;
  complete_time(metadata["creationTimestamp"], kUnknownTime);
  if (!metadata.contains("ownerReferences")) return;
  for (json& owner : metadata["ownerReferences"])
    owner["uid"] = imported_uid(owner_key(object, owner, definitions_), options_.uid_seed);
}

void StateMaker::complete_node(json& node) {
  const std::size_t number = networks_.size();
  const auto [entry, is_new] = networks_.try_emplace(text_at(node["metadata"], "name"));
  Network& network = entry->second;
  if (is_new) {
    network.address = fmt::format("172.19.{}.{}", (number + 1) / kAddressesPerByte, (number + 1) % kAddressesPerByte);
    network.prefix =
        fmt::format("10.{}.{}.", (kAddressesPerByte / 2) + (number / kAddressesPerByte), number % kAddressesPerByte);
  }
  node["spec"]["podCIDRs"][0] = node["spec"]["podCIDR"] = network.prefix + "0/24";
  json& status = node["status"];
  status["addresses"][0] = {{"type", "InternalIP"}, {"address", network.address}};
  if (!status.contains("conditions")) status["conditions"][0] = {{"type", "Ready"}, {"status", "True"}};
  for (json& condition : status["conditions"]) {
    condition["lastHeartbeatTime"] = condition["lastTransitionTime"] = node["metadata"]["creationTimestamp"];
  }
}

Result<void> StateMaker::complete_pod(json& pod) {
  json &spec = pod["spec"], &status = pod["status"];
  if (status.is_null()) status = json::object();
  const bool stays = annotation_of(pod, kArrivesAnnotation).empty() && annotation_of(pod, kLeavesAnnotation).empty();
  if (!options_.take && stays && !annotation_of(pod, kStandInAnnotation).empty()) {
    additions_.push_back(stand_in_template(pod));
  }
  const bool is_pinned = !annotation_of(pod, kPinnedAnnotation).empty();
  if (!is_pinned && options_.rescheduled.contains(text_at(spec, "schedulerName"))) {
    if (spec.contains("nodeName")) pod["metadata"]["annotations"][kWasOnAnnotation] = spec["nodeName"];
    spec.erase("nodeName");
    status.erase("nominatedNodeName");
  }
  if (spec.contains("nodeName")) request_what_is_held(pod);
  for (const char* list : {"containerStatuses", "initContainerStatuses", "allocatedResources", "resources"}) {
    status.erase(list);
  }
  if (spec.contains("nodeName") || !spec.contains("schedulingGates")) status.erase("conditions");
  if (!spec.contains("nodeName")) {
    status["phase"] = "Pending";
    status.erase("startTime");
    status.erase("extendedResourceClaimStatus");
    return {};
  }
  const auto found = networks_.find(text_at(spec, "nodeName"));
  if (found == networks_.end()) return failure(400, "BadRequest", dump_key(pod) + " is on a node that is missing");
  if (spec.contains("resourceClaims") || status.contains("extendedResourceClaimStatus")) {
    device_users_.insert(dump_key(pod));
  }
  status["phase"] = "Running";
  complete_time(status["startTime"], pod["metadata"]["creationTimestamp"]);
  if (options_.take) return {};
  Network& network = found->second;
  const bool has_own_address = !spec.value("hostNetwork", false);
  report_running(
      pod, network.address,
      has_own_address ? network.prefix + std::to_string(2 + (network.pods++ % kPodAddressesPerNode)) : network.address);
  return {};
}

// A claim gives its devices back if all its pods have lost their nodes.
void StateMaker::complete_device_claim(json& claim) const {
  json& status = claim["status"];
  if (status.contains("reservedFor")) {
    const std::string pods = "Pod/" + text_at(claim["metadata"], "namespace") + "/";
    auto& users = status["reservedFor"].get_ref<json::array_t&>();
    std::erase_if(users, [&](const json& user) {
      return text_at(user, "resource") == "pods" && !device_users_.contains(pods + text_at(user, "name"));
    });
    for (json& user : users) user["uid"] = imported_uid(pods + text_at(user, "name"), options_.uid_seed);
    if (users.empty()) status = nullptr;
  }
  if (status.is_null()) status = json::object();
  if (status.contains("allocation")) claim["metadata"]["finalizers"] = {api::kClaimFinalizer};
}

void complete_spec(json& object) {
  const std::string& kind = text_at(object, "kind");
  if (has_rollouts(kind) || has_immutable_digests(kind)) forget_applied_version(object);
  if (!object.contains("spec")) return;
  json& spec = object["spec"];
  if (kind == "Pod") complete_volumes(spec);
  if (spec.contains("template")) complete_volumes(spec["template"]["spec"]);
  if (spec.contains("template")) describe_containers(spec["template"]);
  // Their templates have lost fields, so their pods look outdated.
  if (kind == "DaemonSet" || kind == "StatefulSet") spec["updateStrategy"]["type"] = "OnDelete";
  // Without a metric that can be read, it only enforces its bounds.
  if (kind == "HorizontalPodAutoscaler") {
    spec["metrics"] = json::parse(R"([{"type": "External", "external": {
        "metric": {"name": "not-imported"}, "target": {"type": "Value", "value": "1"}}}])");
  }
  if (kind == "Service") {
    spec.update(
        {{"clusterIP", "None"}, {"clusterIPs", {"None"}}, {"ipFamilies", {"IPv4"}}, {"ipFamilyPolicy", "SingleStack"}});
  }
  if (kind != "PersistentVolume") return;
  static constexpr std::array kSources = {"csi",       "awsElasticBlockStore", "gcePersistentDisk", "cinder",
                                          "azureDisk", "portworxVolume"};
  if (std::ranges::none_of(kSources, [&spec](const char* source) { return spec.contains(source); })) {
    spec["hostPath"]["path"] = "/volumes/" + text_at(object["metadata"], "name");
  }
  if (spec.contains("claimRef")) {
    spec["claimRef"]["uid"] =
        imported_uid(dump_key({{"kind", "PersistentVolumeClaim"}, {"metadata", spec["claimRef"]}}));
  }
}

}  // namespace kubeloop::simulator
