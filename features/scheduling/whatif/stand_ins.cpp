// Lets the stand-in controller replace pods on failed nodes as their real owners would. Declared in play.hpp.
#include <algorithm>

#include "controller-manager/framework/effects.hpp"
#include "features/scheduling/whatif/play.hpp"
#include "libs/api/volume_rules.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;

// A volume that stays attached to the node for as long as the pod is Terminating, and that no other node can share.
bool holds_disk(Census& census, const api::Pod& pod) {
  const auto find = [&census](const char* plural, const std::string& key) {
    const auto found = census.objects(plural).find(key);
    return found == census.objects(plural).end() ? Part() : Part(found->second->document());
  };
  return std::ranges::any_of(pod.spec.volumes, [&](const auto& volume) {
    if (!volume.persistentVolumeClaim) return false;
    const Part claim =
        find("persistentvolumeclaims", pod.metadata.namespace_ + "/" + volume.persistentVolumeClaim->claimName);
    const Part disk = find("persistentvolumes", "/" + claim["spec"]["volumeName"].text());
    const std::string modes = (*disk["spec"]["accessModes"]).dump();
    return !annotation_of(*disk, api::kNeedsAttachment).empty() && !modes.contains("Many");
  });
}

}  // namespace

// A Job or a ReplicaSet replaces a pod that is Terminating, but its stand-in needs the name.
awaitable<void> release_stand_ins(Census& census, client::ApiClient& client) {
  std::vector<std::string> paths;
  for (const auto* pod : census.stranded_pods()) {
    const auto& metadata = pod->view->metadata;
    if (pod->is_deleted || metadata.deletionTimestamp.empty()) continue;
    const std::string owner = controller_manager::entry_of(metadata.annotations, kStandInAnnotation);
    if ((owner.starts_with("Job/") || owner.starts_with("Replica")) && !holds_disk(census, *pod->view))
      paths.push_back(api::kPods.path(metadata.namespace_, metadata.name) + "?gracePeriodSeconds=0");
  }
  for (const auto& path : paths) std::ignore = co_await client.raw("DELETE", path, "", "", client::Cause());
}

}  // namespace kubeloop::simulator
