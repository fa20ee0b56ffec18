// An imported cluster is healthier and simpler than the real one. This undoes that where it would turn a verdict.
// Declared in whatif.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "features/scheduling/whatif/whatif.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/volume_rules.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

// As admission does for every pod. One that was written by hand would be evicted five minutes too early.
void tolerate_failed_nodes(json& pod) {
  constexpr int kUsualSeconds = 300;
  if (!annotation_of(pod, kPinnedAnnotation).empty()) return;
  for (const char* key : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    const auto covers = [key](const json& one) {
      const std::string &its_key = api::text_at(one, "key"), &effect = api::text_at(one, "effect");
      return (its_key.empty() || its_key == key) && (effect.empty() || effect == "NoExecute");
    };
    json& tolerations = pod["spec"]["tolerations"];
    if (std::ranges::none_of(tolerations, covers))
      tolerations.push_back(
          {{"key", key}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", kUsualSeconds}});
  }
}

class RealConditions {
 public:
  explicit RealConditions(Dump& dump) {
    for (json& object : dump.objects) index_[dump_key(object)] = &object;
  }

  std::set<std::string> restore(std::vector<Release>& releases) {
    for (json* node : all("Node/")) {
      let_everything_run(*node);
      for (const std::string pressure :
           {"DiskPressure", "MemoryPressure", "PIDPressure"}) {  // its kubelet will end that
        if (*Part(*node)["status"]["conditions"].find("type", pressure)["status"] == "True")
          (*node)["spec"]["taints"].push_back({{"key", "kubeloop.dev/" + pressure}, {"effect", "NoSchedule"}});
      }
    }
    for (json* pod : all("Pod/")) restore_pod(*pod);
    for (json* volume : all("PersistentVolume/")) restore_disk(*volume);
    for (const json* scaler : all("HorizontalPodAutoscaler/")) {
      const Part target = Part(*scaler)["spec"]["scaleTargetRef"];
      scopes["scaling by load: an HPA only enforces minReplicas and maxReplicas"].insert(
          fmt::format("{} {}/{}", target["kind"].text(), target.space(), target["name"].text()));
    }
    for (auto& release : releases) check_release(release.reduced);
    for (json* budget : all("PodDisruptionBudget/")) restore_budget(*budget);
    return notes_;
  }

  NoteScopes scopes;

 private:
  [[nodiscard]] std::vector<json*> all(const std::string& prefix) const {
    std::vector<json*> found;
    for (auto one = index_.lower_bound(prefix); one != index_.end() && one->first.starts_with(prefix); ++one)
      found.push_back(one->second);
    return found;
  }
  [[nodiscard]] Part find(const std::string& key) const {
    return index_.contains(key) ? Part(*index_.at(key)) : Part();
  }
  [[nodiscard]] json* owner_of(const json& object) const {
    const Part reference = Part(object)["metadata"]["ownerReferences"]["0"];
    const auto found =
        index_.find(fmt::format("{}/{}/{}", dump_kind(*reference), Part(object).space(), reference["name"].text()));
    return found != index_.end() && !is_custom_object(*reference) && Part(*found->second)["spec"]["template"]
               ? found->second
               : nullptr;
  }

  // "Deployment shop/web"; "" if the dump lacks the owner.
  [[nodiscard]] std::string workload_of(const json& pod) const {
    const json* owner = owner_of(pod);
    if (owner != nullptr && owner_of(*owner) != nullptr) owner = owner_of(*owner);
    return owner == nullptr ? "" : dump_kind(*owner) + " " + names_in_dump(*owner);
  }
  void note_about(const std::string& workload, const std::string& note) {
    workload.empty() ? notes_.insert(note) : scopes[note].insert(workload);
  }

  void restore_pod(json& pod) {
    for (const Part& volume : Part(pod)["spec"]["volumes"].items()) {
      if (const Part claim = volume["persistentVolumeClaim"]["claimName"])
        claim_users_[claim.space() + "/" + claim.text()].insert(workload_of(pod));
    }
    // The generation of an imported DaemonSet begins anew.
    if (pod["metadata"].contains("labels")) pod["metadata"]["labels"].erase("pod-template-generation");
    if (!annotation_of(pod, kWasUnreadyAnnotation).empty() && pod["spec"].contains("nodeName")) {
      pod["spec"]["readinessGates"][0]["conditionType"] = kWasUnreadyAnnotation;
      note_about(workload_of(pod), "whether the replacement of a pod that was not Ready becomes Ready");
    }
    for (const Part& claim : Part(pod)["status"]["resourceClaimStatuses"].items()) {
      if (pod["spec"].contains("nodeName") &&
          !find("ResourceClaim/" + claim.space() + "/" + claim["resourceClaimName"].text())["status"]["allocation"])
        notes_.emplace("the devices that running pods hold: the dump lacks their ResourceClaims");
    }
    tolerate_failed_nodes(pod);
    json* owner = owner_of(pod);
    if (owner == nullptr) return;
    for (const char* list : {"containers", "initContainers"}) {
      for (const Part& container : Part(pod)["spec"][list].items()) restore_container(container, list, *owner);
    }
  }

  // A container that the template lacks comes from a webhook, which would add it to each new pod too.
  void restore_container(const Part& container, const char* list, json& owner) {
    const auto in_template = [&](const json& one) {
      return Part(one)["spec"]["template"]["spec"][list].find("name", container["name"].text());
    };
    if (in_template(owner)) return;
    injected_.insert(container.space());
    std::vector<json*> family = {&owner};
    if (json* deployment = owner_of(owner)) {
      family = all("ReplicaSet/" + container.space() + "/");
      std::erase_if(family, [&](const json* set) { return owner_of(*set) != deployment; });
      family.push_back(deployment);
    }
    for (json* one : family) {
      if (!in_template(*one)) (*one)["spec"]["template"]["spec"][list].push_back(*container);
    }
  }

  void restore_disk(json& volume) {
    const std::string name = Part(volume)["spec"]["csi"]["driver"].text();
    const Part driver = find("CSIDriver//" + name);
    if (driver && *driver["spec"]["attachRequired"] != false)
      volume["metadata"]["annotations"][api::kNeedsAttachment] = "true";
    const Part claim = Part(volume)["spec"]["claimRef"];
    std::set<std::string> users = claim_users_[claim["namespace"].text() + "/" + claim["name"].text()];
    if (users.empty()) users.emplace();  // a new pod may take it
    const auto note = [&](const std::string& text) {
      for (const auto& workload : users) note_about(workload, text);
    };
    for (const char* disk : {"awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder"}) {
      if (Part(volume)["spec"][disk]) note(fmt::format("Multi-Attach errors of {} volumes", disk));
    }
    if (!driver && !name.empty()) note("Multi-Attach errors of volumes: the dump has no CSIDriver " + name);
  }

  void check_release(json& manifest) {
    const Part one(manifest);
    if (one.kind() == "Node") let_everything_run(manifest);
    if (one.kind() == "PodDisruptionBudget") restore_budget(manifest);
    if (one.kind() == "PersistentVolume") restore_disk(manifest);
    if (one.kind() == "PersistentVolumeClaim" || one["spec"]["volumeClaimTemplates"]) {
      for (const json* class_ : all("StorageClass/")) {
        const std::string& driver = Part(*class_)["provisioner"].text();
        if (!driver.ends_with("no-provisioner") && !find("CSIDriver//" + driver))
          notes_.insert("whether " + driver + " provisions and attaches volumes: the dump has no such CSIDriver");
      }
    }
    if (one.kind() != "Pod" && !one["spec"]["template"]) return;
    const Part labels = find("Namespace//" + one.space())["metadata"]["labels"];
    const bool injects =
        injected_.contains(one.space()) || (*labels).dump().contains("inject") || labels["istio.io/rev"];
    const auto asks = [](const Part& of) { return (*of["spec"]["template"]["metadata"]).dump().contains("inject"); };
    if (const Part live = find(dump_key(manifest)); (injects && !live) || (asks(one) && !asks(live)))
      notes_.insert(fmt::format("sidecars that a webhook may add to the {} {}", one.kind(), names_in_dump(manifest)));
    if (const Part level = labels["pod-security.kubernetes.io/enforce"]; level && *level != "privileged")
      notes_.insert("Pod Security admission in the namespace " + one.space());
  }

  // The disruption controller cannot find the scale of an owner that is not in the dump, and only the status may know
  // of unhealthy pods. A plain number says the same.
  void restore_budget(json& budget) {
    const Part spec = Part(budget)["spec"], status = find(dump_key(budget))["status"];
    if (!spec["selector"] || !(spec["maxUnavailable"] || spec["minAvailable"])) return;
    const auto selector = api::view_of<api::SelectorSpec>(*spec["selector"]);
    auto& pods = labelled_pods_[spec.space()];
    if (pods.empty()) {
      for (const json* pod : all("Pod/" + spec.space() + "/"))
        pods.emplace_back(pod, (*pod)["metadata"].value("labels", api::StringMap()));
    }
    std::int64_t count = 0, healthy = 0;
    bool lacks_owner = false;
    for (const auto& [pod, labels] : pods) {
      if (!scheduler::selects(selector, labels)) continue;
      ++count;
      healthy += (*pod)["spec"].contains("nodeName") && annotation_of(*pod, kWasUnreadyAnnotation).empty() ? 1 : 0;
      const std::string& owner = annotation_of(*pod, kStandInAnnotation);
      // The real owner may have no scale either.
      const bool has_scale = owner.starts_with("Replica") || owner.starts_with("StatefulSet/") ||
                             (!owner.starts_with("Job/") && (!status || status["expectedPods"].number() > 0));
      lacks_owner = lacks_owner || (!owner.empty() && has_scale);
    }
    const auto expected = status["expectedPods"].number();
    const auto hidden = expected > 0 ? std::max<std::int64_t>(healthy - status["currentHealthy"].number(), 0) : 0;
    if (!lacks_owner && hidden == 0) return;
    count = std::max(count, expected);
    const auto pods_in = [count](const Part& amount) {
      constexpr std::int64_t kWhole = 100;
      return amount.number(((std::min(leading_number<std::int64_t>(amount.text()), kWhole) * count) + kWhole - 1) /
                           kWhole);
    };
    if (!lacks_owner && spec["maxUnavailable"]) {  // it must still follow a change of replicas
      budget["spec"]["maxUnavailable"] = std::max<std::int64_t>(pods_in(spec["maxUnavailable"]) - hidden, 0);
      return;
    }
    const auto wanted = spec["minAvailable"] ? pods_in(spec["minAvailable"]) : count - pods_in(spec["maxUnavailable"]);
    budget["spec"].erase("maxUnavailable");
    budget["spec"]["minAvailable"] = std::max<std::int64_t>(wanted, 0) + hidden;
  }

  std::map<std::string, json*> index_;                                                        // by dump_key()
  std::map<std::string, std::vector<std::pair<const json*, api::StringMap>>> labelled_pods_;  // by namespace
  std::set<std::string> injected_;                                                            // namespaces
  std::map<std::string, std::set<std::string>> claim_users_;  // workloads, by the "namespace/name" of a PVC
  std::set<std::string> notes_;
};

}  // namespace

void let_everything_run(json& node) {
  json& annotations = node["metadata"]["annotations"];
  annotations["kwok.x-k8s.io/node"] = "fake";
  annotations["volumes.kubernetes.io/controller-managed-attach-detach"] = "true";
}

NoteScopes restore_real_conditions(Dump& dump, std::vector<Release>& releases, std::vector<std::string>& notes) {
  RealConditions conditions(dump);
  std::ranges::copy(conditions.restore(releases), std::back_inserter(notes));
  std::erase_if(conditions.scopes, [&notes](const auto& one) { return std::ranges::count(notes, one.first) > 0; });
  return std::move(conditions.scopes);
}

}  // namespace kubeloop::simulator
