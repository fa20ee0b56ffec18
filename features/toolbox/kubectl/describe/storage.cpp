// Describes the volumes of pods, PersistentVolumes, PVCs and the classes of storage.
#include <fmt/format.h>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

std::string storage_class_of(const Json& object) {
  const Json& old_form =
      api::member_of(json_at(object, "metadata.annotations"), "volume.beta.kubernetes.io/storage-class");
  return old_form.is_string() ? old_form.get<std::string>() : text_at(object, "spec.storageClassName");
}

// The values stand further right than those of the other lines.
void add_indented_column(Page& page, std::string_view title, Words values) {
  for (auto& value : values) value.insert(0, "    ");
  page.add_column(title, values);
}

void add_empty_dir(Page& page, const Json& source) {
  const bool has_limit = api::quantity_milli(text_at(source, "sizeLimit")) > 0;
  page.add(has_limit ? "    SizeLimit:\t{sizeLimit}\n" : "    SizeLimit:\t<unset>\n", source);
}

void add_host_path_type(Page& page, const Json& source) {
  page.add(source.contains("type") ? "    HostPathType:\t{type}\n" : "    HostPathType:\t<none>\n", source);
}

void add_projections(Page& page, const Json& projected) {
  for (const Json& source : json_at(projected, "sources")) {
    if (source.contains("secret"))
      page.add("    SecretName:\t{name}\n    Optional:\t{optional|false}\n", source["secret"]);
    if (source.contains("configMap"))
      page.add("    ConfigMapName:\t{name}\n    Optional:\t{optional|false}\n", source["configMap"]);
    if (source.contains("downwardAPI")) page.add_text("    DownwardAPI:\ttrue\n");
    page.add("?    TokenExpirationSeconds:\t{serviceAccountToken.expirationSeconds}\n", source);
  }
}

void add_downward_items(Page& page, const Json& source) {
  page.add_table("", "?      {fieldRef.fieldPath} -> {path}\n?      {resourceFieldRef.resource} -> {path}\n",
                 json_at(source, "items"));
}

void add_csi_attributes(Page& page, const Json& source) {
  constexpr std::size_t kMaxWidth = 140;
  Words lines = element_texts(json_at(source, "volumeAttributes"));
  for (auto& line : lines) {
    if (line.size() > kMaxWidth) line.replace(kMaxWidth, line.npos, "...");
  }
  add_indented_column(page, "    VolumeAttributes", lines);
}

void add_ephemeral_claim(Page& page, const Json& source) {
  const Json& claim = json_at(source, "volumeClaimTemplate");
  page.add_text(fmt::format("    StorageClass:\t{}\n", storage_class_of(claim)));
  page.add("    Volume:\t{spec.volumeName}\n", claim);
  for (const auto& [title, layout] : {std::pair("    Labels", "{labels:labels|<none>}"),
                                      std::pair("    Annotations", "{annotations:annotations|<none>}")}) {
    const std::string text = page.filled(layout, json_at(claim, "metadata"));
    Words lines;
    for (const auto line : split(text, '\n')) lines.emplace_back(line.substr(line.starts_with('\t') ? 1 : 0));
    add_indented_column(page, title, lines);
  }
  page.add("    Capacity:\t\n    Access Modes:\t\n?    VolumeMode:\t{spec.volumeMode}\n", claim);
}

struct VolumeSource {
  std::string_view field, type, layout;
  Describer* add_more = nullptr;
};

constexpr VolumeSource kVolumeSources[] = {
    {"hostPath", "HostPath (bare host directory volume)", "    Path:\t{path}\n", add_host_path_type},
    {"emptyDir", "EmptyDir (a temporary directory that shares a pod's lifetime)", "    Medium:\t{medium}\n",
     add_empty_dir},
    {"secret", "Secret (a volume populated by a Secret)",
     "    SecretName:\t{secretName}\n    Optional:\t{optional|false}\n"},
    {"configMap", "ConfigMap (a volume populated by a ConfigMap)",
     "    Name:\t{name}\n    Optional:\t{optional|false}\n"},
    {"projected", "Projected (a volume that contains injected data from multiple sources)", "", add_projections},
    {"downwardAPI", "DownwardAPI (a volume populated by information about the pod)", "    Items:\n",
     add_downward_items},
    {"persistentVolumeClaim", "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
     "    ClaimName:\t{claimName}\n    ReadOnly:\t{readOnly|false}\n"},
    {"ephemeral", "EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)",
     "", add_ephemeral_claim},
    {"csi", "CSI (a Container Storage Interface (CSI) volume source)",
     "    Driver:\t{driver}\n    FSType:\t{fsType}\n?    VolumeHandle:\t{volumeHandle}\n"
     "    ReadOnly:\t{readOnly|false}\n",
     add_csi_attributes},
    {"image", "Image (a container image or OCI artifact)",
     "    Reference:\t{reference}\n    PullPolicy:\t{pullPolicy}\n"},
    {"local", "LocalVolume (a persistent volume backed by local storage on a node)", "    Path:\t{path}\n"},
    {"nfs", "NFS (an NFS mount that lasts the lifetime of a pod)",
     "    Server:\t{server}\n    Path:\t{path}\n    ReadOnly:\t{readOnly|false}\n"},
    {"gitRepo", "GitRepo (a volume that is pulled from git when the pod is created)",
     "    Repository:\t{repository}\n    Revision:\t{revision}\n"},
    {"fc", "FC (a Fibre Channel disk)",
     "    TargetWWNs:\t{targetWWNs:list}\n    LUN:\t{lun|<none>}\n    FSType:\t{fsType}\n"
     "    ReadOnly:\t{readOnly|false}\n"},
    {"gcePersistentDisk", "GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)",
     "    PDName:\t{pdName}\n    FSType:\t{fsType}\n    Partition:\t{partition|0}\n    ReadOnly:\t{readOnly|false}\n"},
    {"awsElasticBlockStore", "AWSElasticBlockStore (a Persistent Disk resource in AWS)",
     "    VolumeID:\t{volumeID}\n    FSType:\t{fsType}\n    Partition:\t{partition|0}\n"
     "    ReadOnly:\t{readOnly|false}\n"},
    {"azureDisk", "AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)",
     "    DiskName:\t{diskName}\n    DiskURI:\t{diskURI}\n    Kind: \t{kind}\n    FSType:\t{fsType}\n"
     "    CachingMode:\t{cachingMode}\n    ReadOnly:\t{readOnly|false}\n"}};

// `volume` is that of a pod, or the spec of a PersistentVolume.
void add_volume_source(Page& page, const Json& volume) {
  for (const auto& kind : kVolumeSources) {
    const Json& source = json_at(volume, kind.field);
    if (source.is_null()) continue;
    page.add_text(fmt::format("    Type:\t{}\n", kind.type));
    page.add(kind.layout, source);
    if (kind.add_more) kind.add_more(page, source);
    return;
  }
  page.add_text("    Type:\t(kubeloop: the description of this volume type is not simulated; use -o yaml)\n");
}

void add_phase(Page& page, const Json& object) {
  const bool is_deleted = !text_at(object, "metadata.deletionTimestamp").empty();
  page.add(is_deleted ? "Status:\tTerminating (lasts {metadata.deletionTimestamp:age})\n" : "Status:\t{status.phase}\n",
           object);
}

// The terms of a node affinity or of allowed topologies.
void add_selector_terms(Page& page, std::string_view indent, const Json& terms, std::string_view field) {
  for (std::size_t i = 0; i < terms.size(); ++i) {
    Words lines;
    for (const Json& one : json_at(terms.at(i), field))
      lines.push_back(page.filled("{key} {operator:lower|in}", one) + page.filled("? [{values:list}]", one));
    page.add_column(fmt::format("{}Term {}", indent, i), lines);
  }
}

Words users_of_claim(const Page& page, const Json& claim) {
  Words names;
  for (const Json& pod : page.list(collection_beside(claim, "/api/v1", "pods"))) {
    const Json& volume =
        element_with(json_at(pod, "spec.volumes"), "persistentVolumeClaim.claimName", text_at(claim, "metadata.name"));
    const Json& owner = element_with(json_at(claim, "metadata.ownerReferences"), "uid", text_at(pod, "metadata.uid"));
    if (!volume.is_null() || !owner.is_null()) names.push_back(text_at(pod, "metadata.name"));
  }
  return names;
}

}  // namespace

void add_pod_volumes(Page& page, const Json& volumes, bool is_template) {
  page.add_text(fmt::format("{}Volumes:{}\n", is_template ? "  " : "", volumes.empty() ? "\t<none>" : ""));
  for (const Json& volume : volumes) {
    page.add(is_template ? "   {name}:\n" : "  {name}:\n", volume);
    add_volume_source(page, volume);
  }
}

void add_persistent_volume(Page& page, const Json& volume) {
  const Json& spec = json_at(volume, "spec");
  page.add_name_and_labels(volume);
  page.add("Finalizers:\t{metadata.finalizers|[]}\n", volume);
  page.add_text(fmt::format("StorageClass:\t{}\n", storage_class_of(volume)));
  add_phase(page, volume);
  page.add(spec.contains("claimRef") ? "Claim:\t{claimRef.namespace}/{claimRef.name}\n" : "Claim:\t\n", spec);
  page.add(
      "Reclaim Policy:\t{persistentVolumeReclaimPolicy}\n"
      "Access Modes:\t{accessModes:modes}\n"
      "?VolumeMode:\t{volumeMode}\n"
      "Capacity:\t{capacity.storage|0}\n",
      spec);
  const Json& terms = json_at(spec, "nodeAffinity.required.nodeSelectorTerms");
  page.add_text(terms.empty() ? "Node Affinity:\t<none>\n" : "Node Affinity:\t\n  Required Terms:\t\n");
  add_selector_terms(page, "    ", terms, "matchExpressions");
  page.add("Message:\t{status.message}\nSource:\n", volume);
  add_volume_source(page, spec);
}

void add_volume_claim(Page& page, const Json& claim) {
  page.add(kNameLines, claim);
  page.add_text(fmt::format("StorageClass:\t{}\n", storage_class_of(claim)));
  add_phase(page, claim);
  page.add("Volume:\t{spec.volumeName}\n", claim);
  page.add(kLabelLines, claim);
  page.add("Finalizers:\t{metadata.finalizers|[]}\n", claim);
  const bool is_bound = !text_at(claim, "spec.volumeName").empty();
  page.add(is_bound ? "Capacity:\t{capacity.storage|0}\nAccess Modes:\t{accessModes:modes}\n"
                    : "Capacity:\t\nAccess Modes:\t\n",
           json_at(claim, "status"));
  page.add("?VolumeMode:\t{spec.volumeMode}\n", claim);
  if (const Json& source = json_at(claim, "spec.dataSource"); !source.is_null())
    page.add("DataSource:\n?  APIGroup:\t{apiGroup}\n  Kind:\t{kind}\n  Name:\t{name}\n", source);
  page.add_column("Used By", users_of_claim(page, claim));
  page.add_table(
      "Conditions:\n  Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage\n"
      "  ----\t------\t-----------------\t------------------\t------\t-------\n",
      "  {type} \t{status} \t{lastProbeTime:date} \t{lastTransitionTime:date} \t{reason} \t{message}\n",
      json_at(claim, "status.conditions"));
}

void add_claim_templates(Page& page, const Json& claims) {
  page.add_text(claims.empty() ? "Volume Claims:\t<none>\n" : "Volume Claims:\n");
  for (const Json& claim : claims) {
    page.add_text(
        fmt::format("  Name:\t{}\n  StorageClass:\t{}\n", text_at(claim, "metadata.name"), storage_class_of(claim)));
    page.add(
        "  Labels:\t{metadata.labels:labels|<none>}\n"
        "  Annotations:\t{metadata.annotations:labels|<none>}\n"
        "  Capacity:\t{spec.resources.requests.storage|<default>}\n"
        "  Access Modes:\t{spec.accessModes|[]}\n",
        claim);
  }
}

void add_storage_class(Page& page, const Json& storage) {
  const Json& annotations = json_at(storage, "metadata.annotations");
  const bool is_default = api::text_at(annotations, "storageclass.kubernetes.io/is-default-class") == "true" ||
                          api::text_at(annotations, "storageclass.beta.kubernetes.io/is-default-class") == "true";
  page.add(kNameLines, storage);
  page.add_text(is_default ? "IsDefaultClass:\tYes\n" : "IsDefaultClass:\tNo\n");
  page.add(
      "Annotations:\t{metadata.annotations:commas|<none>}\n"
      "Provisioner:\t{provisioner}\n"
      "Parameters:\t{parameters:commas|<none>}\n"
      "AllowVolumeExpansion:\t{allowVolumeExpansion:Bool|<unset>}\n",
      storage);
  if (json_at(storage, "mountOptions").empty()) page.add_text("MountOptions:\t<none>\n");
  page.add_table("MountOptions:\n", "  {}\n", json_at(storage, "mountOptions"));
  page.add("?ReclaimPolicy:\t{reclaimPolicy}\n?VolumeBindingMode:\t{volumeBindingMode}\n", storage);
  if (storage.contains("allowedTopologies")) page.add_text("AllowedTopologies:\t\n");
  add_selector_terms(page, "  ", json_at(storage, "allowedTopologies"), "matchLabelExpressions");
}

void add_attributes_class(Page& page, const Json& attributes) {
  page.add(
      "Name:\t{metadata.name}\n"
      "Annotations:\t{metadata.annotations:commas|<none>}\n"
      "DriverName:\t{driverName}\n"
      "Parameters:\t{parameters:commas|<none>}\n",
      attributes);
}

void add_csi_node(Page& page, const Json& node) {
  page.add_name_and_labels(node);
  page.add(kCreationLine, node);
  page.add_text(json_at(node, "spec.drivers").empty() ? "Spec:\n" : "Spec:\n  Drivers:\n");
  for (const Json& driver : json_at(node, "spec.drivers")) {
    page.add("    {name}:\n      Node ID:\t{nodeID}\n", driver);
    if (json_at(driver, "allocatable").contains("count"))
      page.add("      Allocatables:\n        Count:\t{allocatable.count}\n", driver);
    page.add("?      Topology Keys:\t{topologyKeys}\n", driver);
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
