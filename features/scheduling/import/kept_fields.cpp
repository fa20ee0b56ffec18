// Lists what is imported: what the scheduler reads, and what controllers need to replace a pod. Whatever is not listed
// is dropped, so that Secrets, variables, commands and foreign annotations cannot get through. Custom kinds are named
// with their group.
#include "features/scheduling/import/kept_fields.hpp"

#include <sstream>

namespace kubeloop::simulator {
namespace {

// NAME { MEMBERS }. A name with a dollar sign stands for the members of its own entry above.
constexpr const char* kKeptFields = R"(
$object { apiVersion kind metadata {
  name namespace labels creationTimestamp deletionTimestamp ownerReferences { apiVersion kind name controller }
  annotations {
    kubeloop.dev/kubelet kubeloop.dev/pinned deployment.kubernetes.io/revision pv.kubernetes.io/bind-completed
    volume.kubernetes.io/selected-node storageclass.kubernetes.io/is-default-class
    storage.alpha.kubernetes.io/migrated-plugins api-approved.kubernetes.io
    volume.beta.kubernetes.io/storage-class resource.kubernetes.io/pod-claim-name scheduling.k8s.io/group-name
    kubeloop.dev/stand-in-for kubeloop.dev/arrives kubeloop.dev/leaves kubeloop.dev/was-unready
    resource.kubernetes.io/extended-resource-claim kubeloop.dev/template-digests kubeloop.dev/applied
    kubeloop.dev/immutable-digests kubeloop.dev/probe-delay kubeloop.dev/ready-after karpenter.sh/do-not-disrupt
    kubeloop.dev/protects-pods } } }
$container { name image resources restartPolicy restartPolicyRules ports { containerPort hostPort hostIP protocol } }
$claim { accessModes resources selector storageClassName volumeAttributesClassName volumeMode volumeName }
$disk {
  awsElasticBlockStore { volumeID readOnly } gcePersistentDisk { pdName readOnly } cinder { volumeID readOnly }
  azureDisk { diskName diskURI kind readOnly } portworxVolume { volumeID readOnly } }
$held { name allocatedResources resources { requests } }
$choice { name deviceClassName selectors allocationMode count adminAccess tolerations capacity }
$devices { devices {
  requests { name exactly { $choice } firstAvailable { $choice } }
  constraints { requests matchAttribute distinctAttribute } } }
$pod {
  nodeName nodeSelector affinity tolerations topologySpreadConstraints priority priorityClassName preemptionPolicy
  schedulerName schedulingGates overhead resources resourceClaims runtimeClassName hostNetwork restartPolicy
  terminationGracePeriodSeconds containers { $container } initContainers { $container }
  volumes {
    name persistentVolumeClaim $disk iscsi { iqn lun readOnly } rbd { monitors pool image readOnly }
    image { reference } ephemeral { volumeClaimTemplate { spec { $claim } } } } }
$workload { replicas selector minReadySeconds template { metadata { labels } spec { $pod } } }
$webhooks { webhooks {
  name failurePolicy rules matchPolicy namespaceSelector objectSelector matchConditions { name }
  clientConfig { service { namespace name } } } }

Namespace { $object }
Node { $object metadata { resourceVersion } spec { taints unschedulable } status {
  capacity allocatable images declaredFeatures conditions { type status } } }
Pod { $object spec { $pod } status {
  phase startTime nominatedNodeName resourceClaimStatuses conditions { type status reason }
  containerStatuses { $held } initContainerStatuses { $held }
  allocatedResources resources { requests } extendedResourceClaimStatus } }
LimitRange { $object spec }
ResourceQuota { $object spec status }
Deployment { $object spec { $workload strategy paused progressDeadlineSeconds } }
ReplicaSet { $object spec { $workload } }
ReplicationController { $object spec { $workload } }
DaemonSet { $object spec { $workload } }
StatefulSet { $object spec {
  $workload serviceName podManagementPolicy ordinals volumeClaimTemplates { metadata { name } spec { $claim } } } }
Job { $object }
CronJob { $object spec { suspend jobTemplate { spec { template { metadata { labels } spec { $pod } } } } } }
HorizontalPodAutoscaler { $object spec { scaleTargetRef minReplicas maxReplicas } }
Service { $object spec { selector } }
PriorityClass { $object value globalDefault preemptionPolicy }
RuntimeClass { $object handler overhead scheduling }
PodDisruptionBudget { $object spec status {
  currentHealthy desiredHealthy disruptionsAllowed expectedPods disruptedPods } }
PersistentVolumeClaim { $object spec { $claim } status { phase accessModes capacity } }
PersistentVolume { $object status { phase } spec {
  accessModes capacity nodeAffinity storageClassName volumeAttributesClassName volumeMode
  claimRef { apiVersion kind namespace name } csi { driver volumeHandle } $disk } }
StorageClass { $object provisioner volumeBindingMode allowedTopologies }
CSINode { $object spec }
CSIDriver { $object spec { attachRequired storageCapacity preventPodSchedulingIfMissing } }
CSIStorageCapacity { $object storageClassName nodeTopology capacity maximumVolumeSize }
VolumeAttachment { $object spec { attacher nodeName source { persistentVolumeName } } status { attached } }
DeviceClass { $object spec { selectors extendedResourceName } }
ResourceSlice { $object spec { driver pool nodeName nodeSelector allNodes perDeviceNodeSelection sharedCounters
  devices {
    name attributes capacity consumesCounters nodeName nodeSelector allNodes taints allowMultipleAllocations
    bindsToNode bindingConditions bindingFailureConditions } } }
DeviceTaintRule { $object spec }
ResourceClaimTemplate { $object spec { spec { $devices } } }
ResourceClaim { $object spec { $devices } status {
  reservedFor { apiGroup resource name }
  allocation { nodeSelector devices { results {
    request driver pool device adminAccess tolerations shareID consumedCapacity } } } } }
MutatingWebhookConfiguration { $object $webhooks }
ValidatingWebhookConfiguration { $object $webhooks }
CustomResourceDefinition { $object spec { group names scope versions conversion { strategy } } }

$conditions { conditions { type status reason lastTransitionTime observedGeneration transitionID } }
$template { template { metadata { labels } spec { $pod } } }
$gang { $object spec { minMember minResources scheduleTimeoutSeconds } status {
  phase occupiedBy scheduled running succeeded failed scheduleStartTime } }
$quota { $object spec { min max } status { used } }

NodePool.karpenter.sh { $object spec { limits weight replicas disruption template {
  metadata { labels }
  spec { requirements taints startupTaints nodeClassRef expireAfter terminationGracePeriod } } } }
PodGroup.scheduling.x-k8s.io { $gang }
PodGroup.scheduling.sigs.k8s.io { $gang }
ElasticQuota.scheduling.x-k8s.io { $quota }
ElasticQuota.scheduling.sigs.k8s.io { $quota }
NodeResourceTopology.topology.node.k8s.io { $object topologyPolicies attributes zones }
AppGroup.appgroup.diktyo.x-k8s.io { $object spec { numMembers topologySortingAlgorithm workloads } status {
  runningWorkloads topologyOrder } }
NetworkTopology.networktopology.diktyo.x-k8s.io { $object spec { configmapName weights } }
Queue.scheduling.volcano.sh { $object spec {
  weight capability deserved guarantee reclaimable priority parent affinity type dequeueStrategy extendClusters }
  status { state unknown pending running inqueue completed reservation allocated } }
PodGroup.scheduling.volcano.sh { $object spec {
  minMember minTaskMember minResources queue priorityClassName networkTopology subGroupPolicy } status {
  phase running succeeded failed $conditions } }
Job.batch.volcano.sh { $object spec {
  schedulerName queue priorityClassName minAvailable minSuccess networkTopology runningEstimate
  tasks { name replicas minAvailable topologyPolicy partitionPolicy $template } } status { state { phase } } }
HyperNode.topology.volcano.sh { $object spec { tier tierName members } }
Numatopology.nodeinfo.volcano.sh { $object spec { policies resReserved numares cpuDetail podAllocations } }
ClusterQueue.kueue.x-k8s.io { $object spec {
  resourceGroups cohort cohortName queueingStrategy namespaceSelector flavorFungibility preemption admissionChecks
  admissionChecksStrategy admissionScope concurrentAdmissionPolicy stopPolicy fairSharing } status {
  flavorsReservation flavorsUsage pendingWorkloads reservingWorkloads admittedWorkloads fairSharing $conditions } }
LocalQueue.kueue.x-k8s.io { $object spec { clusterQueue stopPolicy fairSharing } status {
  flavorsReservation flavorUsage flavorsUsage pendingWorkloads reservingWorkloads admittedWorkloads fairSharing
  $conditions } }
Cohort.kueue.x-k8s.io { $object spec { parent parentName resourceGroups fairSharing } }
ResourceFlavor.kueue.x-k8s.io { $object spec { nodeLabels nodeTaints tolerations topologyName } }
Topology.kueue.x-k8s.io { $object spec { levels } }
WorkloadPriorityClass.kueue.x-k8s.io { $object value }
AdmissionCheck.kueue.x-k8s.io { $object spec {
  controllerName retryDelayMinutes parameters { apiGroup kind name } } status { $conditions } }
Workload.kueue.x-k8s.io { $object spec {
  queueName priority priorityClassName priorityClassSource priorityClassRef active maximumExecutionTimeSeconds
  preemptionGates podSets { name count minCount topologyRequest $template } } status {
  admission reclaimablePods requeueState resourceRequests admissionChecks { name state lastTransitionTime }
  $conditions } }
Queue.scheduling.run.ai { $object spec { parentQueue priority resources preemptMinRuntime reclaimMinRuntime } }
PodGroup.scheduling.run.ai { $object spec {
  minMember queue priorityClassName preemptibility subGroups topologyConstraint markUnschedulable schedulingBackoff } }
)";

void read_kept_fields(std::istream& words, const KeptFields& table, KeptFields& fields) {
  for (std::string word, name; words >> word && word != "}"; name = word) {
    if (word == "{") {
      read_kept_fields(words, table, fields.members[name]);
    } else if (word.starts_with('$') && &fields != &table) {
      const auto& shared = table.members.at(word).members;
      fields.members.insert(shared.begin(), shared.end());
    } else {
      fields.members[word];
    }
  }
}

}  // namespace

const KeptFields* KeptFields::find(std::string_view name) const {
  if (members.empty()) return this;
  const auto found = members.find(name);
  return found == members.end() ? nullptr : &found->second;
}

void KeptFields::prune(nlohmann::json& value) const {
  if (members.empty() || !value.is_structured()) return;
  for (auto part = value.begin(); part != value.end();) {
    if (const KeptFields* inner = value.is_array() ? this : find(part.key())) {
      inner->prune(*part++);
    } else {
      part = value.erase(part);
    }
  }
}

KeptFields kept_fields_with(const std::set<std::string>& annotations) {
  KeptFields table;
  std::istringstream words(kKeptFields);
  read_kept_fields(words, table, table);
  const auto add_to = [&annotations](KeptFields& owner) {
    for (const auto& name : annotations) owner.members["metadata"].members["annotations"].members[name];
  };
  for (auto& [kind, fields] : table.members) {
    if (kind.starts_with('$')) continue;
    add_to(fields);
    const auto spec = fields.members.find("spec");
    if (spec != fields.members.end() && spec->second.members.contains("template") && !annotations.empty()) {
      add_to(spec->second.members["template"]);
    }
  }
  return table;
}

}  // namespace kubeloop::simulator
