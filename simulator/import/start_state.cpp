// Turns a settled dump into the first contents of the store. Fills in what the import has dropped (uids, addresses, the
// status of containers), so that the kubelets find their pods running. The objects are validated like any other, but
// admission does not see them: they have been admitted once. Declared in import.hpp.
#include <fmt/format.h>

#include "apiserver/registry/endpoint.hpp"
#include "apiserver/storage/object_header.hpp"
#include "apiserver/storage/sqlite_disk.hpp"
#include "apiserver/strategies/validation.hpp"
#include "kubelet-sim/runtime/image.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/status.hpp"
#include "libs/api/time.hpp"
#include "libs/base/rng.hpp"
#include "simulator/import/import.hpp"
#include "simulator/scenario/object_reference.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

constexpr const char* kUnknownTime = "2026-01-01T00:00:00Z";  // when virtual time begins
constexpr int kPodAddressesPerNode = 253;

std::string imported_uid(const std::string& key) {
  return Rng(1).fork(key).uuid();
}

// The real programs are unknown, so containers just run, and init containers just end.
void describe_containers(json& pod) {
  json& annotations = pod["metadata"]["annotations"];
  annotations["kubeloop.dev/run"] = "forever";
  for (const json& container : member(pod["spec"], "initContainers")) {
    if (text_at(container, "restartPolicy") == "Always") continue;
    const std::string name = "run." + text_at(container, "name");
    if (name.size() <= 63) annotations["kubeloop.dev/" + name] = "1s";
  }
}

// What the kubelet would report, so that it need not write every pod when it starts.
json imported_container_status(const json& pod, const json& container, bool has_ended) {
  const json& time = pod["status"]["startTime"];
  const std::string& name = text_at(container, "name");
  const std::string& image = text_at(container, "image");
  json status = {{"name", name},
                 {"image", kubelet_sim::normalized_image(image)},
                 {"imageID", kubelet_sim::image_digest(image)},
                 {"ready", true},
                 {"started", !has_ended},
                 {"restartCount", 0}};
  const json& resources = member(container, "resources");
  status["resources"] = resources.is_null() ? json::object() : resources;
  if (resources.contains("requests")) status["allocatedResources"] = resources["requests"];
  status["user"]["linux"] = {{"uid", 0}, {"gid", 0}, {"supplementalGroups", {0}}};
  status["containerID"] = "containerd://" + Rng(1).fork(dump_key(pod)).fork(name).word(64, "0123456789abcdef");
  json& state = status["state"][has_ended ? "terminated" : "running"];
  if (has_ended) {
    state = {{"containerID", status["containerID"]}, {"exitCode", 0}, {"reason", "Completed"}, {"finishedAt", time}};
  }
  state["startedAt"] = time;
  return status;
}

// Replaces what was not imported but is required.
void complete_spec(json& object) {
  const std::string& kind = text_at(object, "kind");
  if (!object.contains("spec")) return;
  json& spec = object["spec"];
  if (kind == "Pod") describe_containers(object);
  if (spec.contains("template")) describe_containers(spec["template"]);
  // Their templates have lost fields, so their pods look outdated.
  if (kind == "DaemonSet" || kind == "StatefulSet") spec["updateStrategy"]["type"] = "OnDelete";
  if (kind == "Service")
    spec.update(
        {{"clusterIP", "None"}, {"clusterIPs", {"None"}}, {"ipFamilies", {"IPv4"}}, {"ipFamilyPolicy", "SingleStack"}});
  if (kind != "PersistentVolume") return;
  if (!spec.contains("csi") && !spec.contains("awsElasticBlockStore") && !spec.contains("gcePersistentDisk")) {
    spec["hostPath"]["path"] = "/volumes/" + text_at(object["metadata"], "name");
  }
  if (spec.contains("claimRef")) {
    spec["claimRef"]["uid"] =
        imported_uid(dump_key({{"kind", "PersistentVolumeClaim"}, {"metadata", spec["claimRef"]}}));
  }
}

class StateMaker {
 public:
  explicit StateMaker(const std::set<std::string>& rescheduled) : rescheduled_(rescheduled) {}

  StartState state;

  // For all objects, before the first add().
  void learn_kinds(const json& object) {
    if (!is_definition(object)) return;
    definitions_.add(object);
    storage_versions_[text_at(object["metadata"], "name")] = storage_version_of(object);
  }

  // Nodes must come before pods.
  Result<void> add(json object) {
    if (is_custom_object(object)) return add_custom(std::move(object));
    const api::KindInfo& kind = *find_served_kind(text_at(object, "kind"));
    const auto endpoint = *apiserver::find_endpoint(api::Schema::builtin(), kind.group, kind.version, kind.plural);
    const apiserver::Strategy& strategy = *endpoint.strategy;
    complete_metadata(object, strategy.has_generation);
    if (kind.kind == "Namespace") object["spec"]["finalizers"] = {"kubernetes"};
    complete_spec(object);
    api::apply_defaults(*kind.type, object);
    if (strategy.set_defaults) strategy.set_defaults(object);
    // Not prepare_create() on the object itself: it would merge matchLabelKeys into the selectors a second time.
    json prepared = object;
    apiserver::prepare_create(kind, strategy, prepared);
    if (prepared.contains("status")) {
      if (member(object, "status").is_object()) prepared["status"].update(object["status"]);
      object["status"] = std::move(prepared["status"]);
    }
    const std::string name = text_at(object["metadata"], "name"), namespace_ = text_at(object["metadata"], "namespace");
    auto errors = apiserver::validate_write({kind, kind, strategy, object}).errors;
    if (!errors.empty()) return failure(api::invalid(kind.group_kind(), name, std::move(errors)));
    if (kind.kind == "Node") complete_node(object);
    if (kind.kind == "Pod") complete_pod(object);

    store(kind, endpoint.key(namespace_, name), std::move(object));
    if (kind.kind != "Namespace") return {};
    return add(
        {{"apiVersion", "v1"}, {"kind", "ServiceAccount"}, {"metadata", {{"namespace", name}, {"name", "default"}}}});
  }

 private:
  struct Network {
    std::string address, prefix;
    int pods = 0;
  };

  void store(const api::KindInfo& kind, std::string key, json object) {
    apiserver::Change& change = state.objects.emplace_back();
    change.revision = change.create_revision = state.objects.size();
    change.key = std::move(key);
    change.header = apiserver::make_header(kind, object);
    auto stored = std::make_shared<api::Object>(std::move(object));
    stored->set_revision(change.revision);
    stored->forget();
    change.object = std::move(stored);
  }

  // Not validated: a stored object may be older than its schema.
  Result<void> add_custom(json object) {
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

  void complete_time(json& time, const json& otherwise) {
    if (!time.is_string()) time = otherwise;
    state.taken_at = std::max(state.taken_at, api::parse_time(time.get<std::string>()).value_or(WallTime()));
  }

  void complete_metadata(json& object, bool has_generation) {
    json& metadata = object["metadata"];
    metadata["uid"] = imported_uid(dump_key(object));
    if (has_generation) metadata["generation"] = 1;
    complete_time(metadata["creationTimestamp"], kUnknownTime);
    if (!metadata.contains("ownerReferences")) return;
    for (json& owner : metadata["ownerReferences"]) owner["uid"] = imported_uid(owner_key(object, owner, definitions_));
  }

  void complete_node(json& node) {
    const std::size_t number = networks_.size();
    Network& network = networks_[text_at(node["metadata"], "name")];
    network.address = fmt::format("172.19.{}.{}", (number + 1) / 256, (number + 1) % 256);
    network.prefix = fmt::format("10.{}.{}.", 128 + number / 256, number % 256);
    node["spec"]["podCIDRs"][0] = node["spec"]["podCIDR"] = network.prefix + "0/24";
    node["status"]["addresses"][0] = {{"type", "InternalIP"}, {"address", network.address}};
    if (!node["status"].contains("conditions"))
      node["status"]["conditions"][0] = {{"type", "Ready"}, {"status", "True"}};
    for (json& condition : node["status"]["conditions"]) {
      condition["lastHeartbeatTime"] = condition["lastTransitionTime"] = node["metadata"]["creationTimestamp"];
    }
  }

  void complete_pod(json& pod) {
    json &spec = pod["spec"], &status = pod["status"];
    const bool is_pinned = pod["metadata"]["annotations"].contains(kPinnedAnnotation);
    if (!is_pinned && rescheduled_.contains(text_at(spec, "schedulerName"))) {
      spec.erase("nodeName");
      status.erase("nominatedNodeName");
    }
    if (!spec.contains("nodeName")) {
      status["phase"] = "Pending";
      status.erase("startTime");
      return;
    }
    status["phase"] = "Running";
    status["observedGeneration"] = 1;
    complete_time(status["startTime"], pod["metadata"]["creationTimestamp"]);
    Network& network = networks_.at(text_at(spec, "nodeName"));
    status["hostIPs"][0]["ip"] = status["hostIP"] = network.address;
    status["podIPs"][0]["ip"] = status["podIP"] =
        spec.value("hostNetwork", false) ? network.address
                                         : network.prefix + std::to_string(2 + network.pods++ % kPodAddressesPerNode);
    for (const char* type : {"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"}) {
      status["conditions"].push_back(
          {{"type", type}, {"status", "True"}, {"lastTransitionTime", status["startTime"]}, {"observedGeneration", 1}});
    }
    for (const json& container : member(spec, "initContainers")) {
      const bool has_ended = text_at(container, "restartPolicy") != "Always";
      status["initContainerStatuses"].push_back(imported_container_status(pod, container, has_ended));
    }
    for (const json& container : spec["containers"]) {
      status["containerStatuses"].push_back(imported_container_status(pod, container, false));
    }
    auto& statuses = status["containerStatuses"].get_ref<json::array_t&>();
    std::ranges::sort(statuses, {}, [](const json& one) { return text_at(one, "name"); });
  }

  const std::set<std::string>& rescheduled_;
  Definitions definitions_;
  std::map<std::string, std::string> storage_versions_;  // by the name of the definition
  std::map<std::string, Network> networks_;  // by node
};

}  // namespace

Result<StartState> make_start_state(Dump dump, const std::set<std::string>& rescheduled) {
  StateMaker maker(rescheduled);
  for (const json& object : dump.objects) maker.learn_kinds(object);
  std::size_t done = 0;
  for (json& object : dump.objects) {
    if (dump.goes_on && !dump.goes_on(done++, dump.objects.size())) return failure(500, "InternalError", "interrupted");
    if (auto added = maker.add(std::move(object)); !added) return failure(added.error());
  }
  return std::move(maker.state);
}

Result<StartState> load_start_state(const StateFile& file) {
  Dump dump;
  if (auto read = read_dump(file.path, dump); !read) return failure(read.error());
  const auto settled = settle_dump(dump);
  auto state = settled ? make_start_state(std::move(dump), file.rescheduled) : failure(settled.error());
  if (!state) state.error().message.insert(0, file.path + ": ");
  return state;
}

Result<void> write_database(const std::vector<apiserver::Change>& objects, const std::string& folder) {
  apiserver::DiskContents contents;
  const auto disk = apiserver::SqliteDisk::open(folder, apiserver::SqliteDiskOptions(), contents);
  if (!disk) return failure(disk.error());
  if (contents.current > 0) return failure(409, "Conflict", folder + " has the data of another cluster");
  if (auto written = (*disk)->append(objects); !written) return failure(written.error());
  return {};
}

}  // namespace kubeloop::simulator
