// Makes the statuses and the stand-ins of imported pods.
#include "features/scheduling/import/imported_pods.hpp"

#include <algorithm>
#include <vector>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "controller-manager/controllers/factories.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/base/rng.hpp"
#include "libs/os/images/image.hpp"
#include "scheduler/framework/pod_info.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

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

// The API server has merged these keys into the selectors, and would do so again.
void drop_merged_label_keys(json& spec) {
  for (std::vector<json*> open = {&spec}; !open.empty();) {
    json& value = *open.back();
    open.pop_back();
    for (const char* list : {"matchLabelKeys", "mismatchLabelKeys"}) {
      if (!member(value, list).is_array()) continue;
      const json& merged = member(member(value, "labelSelector"), "matchExpressions");
      std::erase_if(value[list].get_ref<json::array_t&>(), [&merged](const json& key) {
        return std::ranges::any_of(merged, [&key](const json& one) { return member(one, "key") == key; });
      });
    }
    for (json& inner : value) {
      if (inner.is_structured()) open.push_back(&inner);
    }
  }
}

// Limits that are below what is held rise with it.
void set_held_requests(json& resources, const api::Amounts& held) {
  auto limits = api::read_amounts(api::view_of<api::ResourceRequirements>(resources).limits);
  for (auto& [name, limit] : limits) limit = held.contains(name) ? std::max(limit, held.at(name)) : limit;
  resources["requests"] = api::write_amounts(held);
  if (!limits.empty()) resources["limits"] = api::write_amounts(limits);
}

}  // namespace

void describe_containers(json& pod) {
  constexpr std::size_t kLongestAnnotationName = 63;
  json& annotations = pod["metadata"]["annotations"];
  annotations["kubeloop.dev/run"] = "forever";
  for (const json& container : member(pod["spec"], "initContainers")) {
    if (text_at(container, "restartPolicy") == "Always") continue;
    const std::string name = "run." + text_at(container, "name");
    if (name.size() <= kLongestAnnotationName) annotations["kubeloop.dev/" + name] = "1s";
  }
}

void request_what_is_held(json& pod) {
  const json& status = pod["status"];
  const bool resizes_containers = status.contains("containerStatuses") || status.contains("initContainerStatuses");
  if (!resizes_containers && !status.contains("resources")) return;
  const auto view = api::view_of<api::Pod>(pod);
  if (const auto held = scheduler::held_pod_level_requests(view); view.status.resources && !held.empty()) {
    set_held_requests(pod["spec"]["resources"], held);
  }
  if (!resizes_containers) return;
  for (const auto& [list, containers] :
       {std::pair("containers", &view.spec.containers), std::pair("initContainers", &view.spec.initContainers)}) {
    for (std::size_t i = 0; i < containers->size(); ++i) {
      set_held_requests(pod["spec"][list][i]["resources"], scheduler::container_requests(view, (*containers)[i]));
    }
  }
}

void report_running(json& pod, const std::string& node_address, const std::string& pod_address) {
  const json& spec = pod["spec"];
  json& status = pod["status"];
  status["observedGeneration"] = 1;
  status["hostIPs"][0]["ip"] = status["hostIP"] = node_address;
  status["podIPs"][0]["ip"] = status["podIP"] = pod_address;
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

json stand_in_template(const json& pod) {
  const json& own = pod["metadata"];
  json model = {{"spec", pod["spec"]}};
  for (const char* field : {"labels", "annotations", "ownerReferences"}) {
    if (own.contains(field)) model["metadata"][field] = own[field];
  }
  // The scheduler and admission set these.
  for (const char* field : {"nodeName", "priority", "preemptionPolicy"}) model["spec"].erase(field);
  if (model["spec"].contains("runtimeClassName")) model["spec"].erase("overhead");
  drop_merged_label_keys(model["spec"]);
  json metadata = {{"namespace", own["namespace"]}, {"name", own["name"]}};
  metadata["labels"][controller_manager::kStandInLabel] = "true";
  // So that it goes when the pod's owner does.
  if (own.contains("ownerReferences")) metadata["ownerReferences"] = own["ownerReferences"];
  return {{"apiVersion", "v1"}, {"kind", "PodTemplate"}, {"metadata", metadata}, {"template", model}};
}

}  // namespace kubeloop::simulator
