// One function for each kind of stand-in.
#include "features/manifests/provided/stand_ins.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "clusters/spec/component_options.hpp"
#include "clusters/spec/object_reference.hpp"
#include "controller-manager/controllers/storage-driver/plan.hpp"
#include "features/manifests/provided/needs.hpp"
#include "features/manifests/provided/references.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/volume_rules.hpp"
#include "scenario-runner/diagnosis/volumes.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

namespace kubeloop::simulator {
namespace {

using controller_manager::storage_driver::kFilesDriver;
using diagnosis::Part;
using nlohmann::json;

using StandInKey = std::tuple<std::string, std::string, std::string>;  // kind, namespace and name

StandInKey stand_in_key(const json& object) {
  const Part part(object);
  return {part.kind(), part.space(), part.name()};
}

void mark_stand_in(json& object, const std::string& assumed) {
  object["metadata"].merge_patch({{"annotations", {{api::kAssumed, assumed}}}});
}

json bare_stand_in(const std::string& kind, const std::string& space, const std::string& name) {
  json object = {{"apiVersion", find_served_kind(kind)->api_version()}, {"kind", kind}, {"metadata", {{"name", name}}}};
  if (!space.empty()) object["metadata"]["namespace"] = space;
  mark_stand_in(object, kAssumedToWork);
  return object;
}

class StandIns {
 public:
  explicit StandIns(const std::vector<json>& checked) : checked_(checked) {}

  void add(const Declaration& declared) {
    const std::string& kind = declared.kind;
    if (kind == "Secret" || kind == "ConfigMap") return add_data(declared);
    if (kind == "PersistentVolume" || kind == kVolumeForClaim) return add_volume_for_claims(declared);
    if (kind == "StorageClass") return add_class(declared);
    json object = bare_stand_in(kind, declared.namespace_, declared.name);
    if (kind == "Service") describe_service(declared, object);
    if (kind == "ServiceAccount") add_permissions(declared);
    if (kind == "PriorityClass") object["value"] = 0;  // so it preempts nobody
    if (kind == "RuntimeClass") object["handler"] = "runc";
    if (kind == "IngressClass") object["spec"]["controller"] = "k8s.io/ingress-nginx";
    if (kind == "Node") describe_node(object);
    if (kind == "PersistentVolumeClaim") {
      object["spec"] = {{"accessModes", {"ReadWriteMany"}}, {"storageClassName", ""}};
      object["spec"]["resources"]["requests"]["storage"] = "1Mi";
      add_volume({declared.name, Part(object)["spec"]}, declared.namespace_);
    }
    objects.push_back(std::move(object));
  }

  // The default class stands in for the real cluster's, which can restore a volume from its data source.
  void assume_data_sources() {
    for (const json& manifest : checked_) {
      for (const WrittenClaim& claim : claims_of_manifest(Part(manifest))) {
        const Part name = claim.spec["storageClassName"];
        if ((claim.spec["dataSource"] || claim.spec["dataSourceRef"]) && (!name || name.text() == "standard")) {
          standard_class();
          return;
        }
      }
    }
  }

  // A PVC that the cluster has is bound, also if nobody has declared its class or volume.
  void bind_claim(const Part& claim, const std::set<StandInKey>& defined) {
    const Part spec = claim["spec"];
    const StandInKey source = spec["volumeName"] ? StandInKey("PersistentVolume", "", spec["volumeName"].text())
                                                 : StandInKey("StorageClass", "", spec["storageClassName"].text());
    if (!defined.contains(source) && std::ranges::count(objects, source, stand_in_key) == 0)
      add_volume({claim.name(), spec}, claim.space());
  }

  std::vector<json> objects;

 private:
  void add_data(const Declaration& declared) {
    AssumedSecret assumed{declared.name, declared.namespace_, declared.details, declared.is_open};
    if (!references_) references_ = references_of(checked_);
    for (const NamedByManifest& used : *references_) {
      if (declared.is_open && used.kind == declared.kind && used.name == declared.name &&
          declaration_error(used).empty())
        assumed.keys.insert(used.details.begin(), used.details.end());
    }
    objects.push_back(declared.kind == "Secret" ? placeholder_secret(std::move(assumed), checked_)
                                                : placeholder_config_map(std::move(assumed), checked_));
  }

  // The diagnosis does not look at the ports of an ExternalName, and the simulated DNS server ignores its target.
  static void describe_service(const Declaration& declared, json& service) {
    if (declared.is_open) {
      service["spec"] = {{"type", "ExternalName"}, {"externalName", "assumed.kubeloop.dev"}};
      return;
    }
    mark_stand_in(service, kAssumedPorts);
    for (const std::string& port : declared.details)
      service["spec"]["ports"].push_back({{"name", "port-" + port}, {"port", leading_number<int>(port)}});
  }

  static void describe_node(json& node) {
    kubelet_sim::NodeProfile profile;
    profile.name = Part(node).name();
    node["metadata"]["labels"] = kubelet_sim::node_labels(profile);
    node["status"] = {{"capacity", profile.capacity}, {"allocatable", profile.capacity}};
  }

  // Nobody knows what the real ServiceAccount may do, so no request of its pods is denied.
  void add_permissions(const Declaration& account) {
    json binding = bare_stand_in("ClusterRoleBinding", "",
                                 fmt::format("kubeloop:assumed:{}:{}", account.namespace_, account.name));
    binding["roleRef"] = {
        {"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "ClusterRole"}, {"name", "cluster-admin"}};
    binding["subjects"][0] = {{"kind", "ServiceAccount"}, {"name", account.name}, {"namespace", account.namespace_}};
    objects.push_back(std::move(binding));
  }

  json& class_named(const std::string& name) {
    const auto known = std::ranges::find(objects, StandInKey("StorageClass", "", name), stand_in_key);
    if (known != objects.end()) return *known;
    json object = bare_stand_in("StorageClass", "", name);
    object.update({{"provisioner", kFilesDriver}, {"allowVolumeExpansion", true}});
    mark_stand_in(object, api::kAssumedVolumes);
    return objects.emplace_back(std::move(object));
  }
  json& standard_class() { return class_named("standard"); }

  void add_class(const Declaration& declared) {
    if (declared.is_default) standard_class()["metadata"]["annotations"][api::kIsDefaultClass] = "false";
    json& object = class_named(declared.name);
    mark_stand_in(object, diagnosis::volumes_of_provisioner(declared.provisioner));
    if (declared.is_default) object["metadata"]["annotations"][api::kIsDefaultClass] = "true";
    // The binding mode of the class that every cluster has cannot be changed.
    if (!declared.provisioner.empty() && declared.name != "standard")
      object["volumeBindingMode"] = "WaitForFirstConsumer";
  }

  // A volume that fits the claim, and is reserved for it.
  void add_volume(const WrittenClaim& claim, const std::string& space) {
    const Part named = claim.spec["volumeName"];
    json volume = bare_stand_in("PersistentVolume", "", named ? named.text() : space + "." + claim.name);
    mark_stand_in(volume, api::kAssumedContent);
    json& spec = volume["spec"];
    spec = {{"capacity", {{"storage", "1Pi"}}},
            {"accessModes", {"ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"}},
            {"storageClassName", claim.spec["storageClassName"] ? claim.spec["storageClassName"].text() : "standard"},
            {"claimRef", {{"namespace", space}, {"name", claim.name}}},
            {"csi", {{"driver", kFilesDriver}, {"volumeHandle", volume["metadata"]["name"]}}}};
    if (claim.spec["accessModes"]["0"].text() == "ReadWriteOncePod") spec["accessModes"] = {"ReadWriteOncePod"};
    if (claim.spec["volumeMode"].text() == "Block") spec["volumeMode"] = "Block";
    objects.push_back(std::move(volume));
  }

  void add_volume_for_claims(const Declaration& declared) {
    for (const json& manifest : checked_) {
      const std::string& space = Part(manifest).space();
      for (const WrittenClaim& claim : claims_of_manifest(Part(manifest))) {
        if (declared.kind == kVolumeForClaim ? claim.name == declared.name && space == declared.namespace_
                                             : claim.spec["volumeName"].text() == declared.name)
          return add_volume(claim, space);
      }
    }
  }

  const std::vector<json>& checked_;
  std::optional<std::vector<NamedByManifest>> references_;  // found at their first use
};

// Entries for the same thing add up.
std::vector<Declaration> joined_declarations(const std::vector<Declaration>& declared) {
  std::map<StandInKey, Declaration> joined;
  for (const Declaration& entry : declared) {
    Declaration& same = joined.try_emplace({entry.kind, entry.namespace_, entry.name}, entry).first->second;
    same.details.insert(entry.details.begin(), entry.details.end());
    same.is_open = same.is_open || entry.is_open;
    same.is_default = same.is_default || entry.is_default;
    if (!entry.provisioner.empty()) same.provisioner = entry.provisioner;
  }
  std::vector<Declaration> all;
  all.reserve(joined.size());
  for (auto& entry : joined) all.push_back(std::move(entry.second));
  return all;
}

// Gives every node the annotations that list the declared sysctls, host paths and runtime handlers.
void annotate_nodes(const std::vector<Declaration>& declared, const ClusterSpec& cluster, std::vector<json>& objects) {
  std::map<std::string, std::string> lists;
  for (const Declaration& entry : declared) {
    const char* annotation = find_declarable_kind(entry.kind)->node_annotation;
    if (annotation != nullptr) lists[annotation] += (lists[annotation].empty() ? "" : ",") + entry.name;
  }
  if (lists.empty()) return;
  for (const auto& node : machines_of(cluster).nodes) objects.push_back(bare_stand_in("Node", "", node.name));
  for (json& object : objects) {
    if (object["kind"] == "Node") object["metadata"].merge_patch({{"annotations", lists}});
  }
}

// Secrets and ConfigMaps stay as they are, because their values are not made up.
void adopt_as_stand_in(json& object) {
  const std::string kind = Part(object).kind();
  if (kind.ends_with("WebhookConfiguration") && object["webhooks"].is_array()) {
    for (json& webhook : object["webhooks"]) webhook.merge_patch({{"failurePolicy", "Ignore"}});
  }
  if (kind == "RuntimeClass") object["handler"] = "runc";
  if (is_stand_in(object) || kind == "Secret" || kind == "ConfigMap") return;
  const std::string assumed = kind == "StorageClass"       ? assumption_for_class(object)
                              : kind == "PersistentVolume" ? api::kAssumedContent
                                                           : kAssumedToWork;
  if (!assumed.empty()) mark_stand_in(object, assumed);
}

bool has_definition_of(const std::vector<json>& objects, const json& resource) {
  return std::ranges::any_of(objects, [&](const json& value) {
    const Part spec = Part(value)["spec"];
    return Part(value).kind() == "CustomResourceDefinition" && *spec["names"]["kind"] == resource["kind"] &&
           Part(resource)["apiVersion"].text().starts_with(spec["group"].text() + "/");
  });
}

// Namespaces that are only implied get no mark, and one that the list has comes before its objects.
std::vector<json> after_their_namespaces(std::vector<json> objects) {
  std::set<std::string> spaces = {"", "default"};
  std::vector<json> ordered;
  for (const json& object : objects) {
    if (const std::string& name = Part(object).space(); spaces.insert(name).second)
      ordered.push_back({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", name}}}});
  }
  std::ranges::move(objects, std::back_inserter(ordered));
  return ordered;
}

}  // namespace

bool is_stand_in(const json& object) {
  return static_cast<bool>(Part(object)["metadata"]["annotations"][api::kAssumed]);
}

std::string assumption_for_class(const json& storage_class) {
  const std::string& provisioner = Part(storage_class)["provisioner"].text();
  const std::vector<std::string> usual = {kFilesDriver, api::kDiskDriver, "k8s.io/minikube-hostpath",
                                          "rancher.io/local-path", api::kNoProvisioner};
  if (std::ranges::count(usual, provisioner) > 0 || !typo_doubt(provisioner, usual).empty()) return "";
  return diagnosis::volumes_of_provisioner(provisioner);
}

std::vector<json> stand_ins_for(const std::vector<Declaration>& declared, std::vector<json> objects,
                                const std::vector<json>& checked, const ClusterSpec& cluster) {
  const std::vector<json> manifests = with_namespaces(checked);
  objects = with_namespaces(std::move(objects));
  std::set<StandInKey> defined;
  for (const json& manifest : manifests) defined.insert(stand_in_key(manifest));
  std::vector<Declaration> entries = declared;
  std::vector<json> given;
  for (const json& object : objects) {
    if (const auto secret = declared_secret(object))
      entries.push_back({"Secret", secret->namespace_, secret->name, secret->keys, secret->has_unknown_keys});
    if (api::is_custom_group(api::group_of(Part(object)["apiVersion"].text())) && !target_of(object) &&
        !has_definition_of(objects, object) && cluster.state.path.empty())
      continue;
    given.push_back(object);
    if (!defined.contains(stand_in_key(object))) adopt_as_stand_in(given.back());
  }
  for (const json& object : given) defined.insert(stand_in_key(object));
  StandIns made(manifests);
  entries = joined_declarations(entries);
  for (const Declaration& entry : entries) {
    if (find_declarable_kind(entry.kind)->node_annotation == nullptr &&
        !defined.contains({entry.kind, entry.namespace_, entry.name}))
      made.add(entry);
  }
  for (const json& object : given) {
    if (is_stand_in(object) && object["kind"] == "PersistentVolumeClaim") made.bind_claim(Part(object), defined);
  }
  if (!defined.contains({"StorageClass", "", "standard"})) made.assume_data_sources();
  annotate_nodes(entries, cluster, made.objects);
  std::ranges::move(given, std::back_inserter(made.objects));
  return after_their_namespaces(std::move(made.objects));
}

}  // namespace kubeloop::simulator
