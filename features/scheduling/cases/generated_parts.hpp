// The parts of a generated cluster, in YAML. In a string, "a|b" is one of the two at random, and a number may be a
// string such as "#1|#2". $self is the name of the node or pod, $app and $other are applications, $set is a ReplicaSet
// of $app with a few pods, and $zone is a zone.
#pragma once
#include <string_view>

namespace kubeloop::simulator {

inline constexpr std::string_view kGeneratedParts = R"(
common:
- {kind: StorageClass, metadata: {name: static}, provisioner: kubernetes.io/no-provisioner,
   volumeBindingMode: WaitForFirstConsumer}
- {kind: DeviceClass, metadata: {name: any}, spec: {}}
- {kind: DeviceClass, metadata: {name: fast}, spec: {selectors: [{cel: {
    expression: 'device.attributes["cards.example.com"].speed == 2'}}]}}
- {kind: PriorityClass, metadata: {name: polite}, value: 1000, preemptionPolicy: Never}
- {kind: Service, metadata: {name: app-0}, spec: {selector: {app: app-0}}}
- {kind: Service, metadata: {name: app-1}, spec: {selector: {app: app-1}}}
- {kind: PodDisruptionBudget, metadata: {name: app-2}, spec: {maxUnavailable: 0, selector: {matchLabels: {app: app-2}}}}

# Each node is the first object with one of the traits; the other objects come with it.
node:
- kind: Node
  metadata: {name: $self, labels: {kubernetes.io/hostname: $self, topology.kubernetes.io/zone: $zone, disk: ssd|hdd}}
  status:
    allocatable: {cpu: 4|8|16, memory: 8Gi|16Gi|32Gi, pods: "110"}
    images: [{names: ["example.com/$app:1"], sizeBytes: 200000000},
             {names: ["example.com/$other:1"], sizeBytes: 200000000}]
- {kind: CSINode, metadata: {name: $self}, spec: {drivers: [
    {name: disks.example.com, nodeID: $self, allocatable: {count: "#0|#1|#4"}}]}}
nodeTraits:
- [{status: {allocatable: {example.com/gpu: 2|4}}}]
- - {}
  - &slice {kind: ResourceSlice, metadata: {name: $self}, spec: {driver: cards.example.com, nodeName: $self,
      pool: {name: $self, generation: 1, resourceSliceCount: 1}, devices: [
        {name: a, attributes: {speed: {int: "#1|#2"}}}, {name: b, attributes: {speed: {int: 1}}},
        {name: c, attributes: {speed: {int: 1}}}]}}
- [{spec: {taints: [{key: spot, effect: PreferNoSchedule}]}}]
- [{spec: {taints: [{key: team, effect: NoSchedule}]}}]
- [{status: {allocatable: {example.com/gpu: 2|8}}}, *slice]
- [{spec: {unschedulable: true}}]
- [{spec: {taints: [{key: spot, effect: PreferNoSchedule}, {key: old, effect: PreferNoSchedule}]}}]
- [{}, *slice]
- [{}]
- [{spec: {taints: [{key: team, effect: NoExecute}]}}]

controller:
- kind: ReplicaSet
  metadata: {name: $set}
  spec:
    replicas: "#$replicas"
    selector: {matchLabels: {set: $set}}
    template: {metadata: {labels: {set: $set}}, spec: {containers: [{name: main, image: nginx}]}}

# A third of the pods get a second trait, from the first half of the list.
pod:
- kind: Pod
  metadata:
    name: $self
    labels: {app: $app, set: $set, version: v1|v2}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: $set, controller: true}]
  spec:
    priority: "#0|#0|#0|#100|#1000"
    containers:
    - {name: main, image: "example.com/$app:1", resources: {requests: {cpu: 100m|500m|1|2, memory: 128Mi|1Gi|3Gi}}}
podTraits:
- [{}]
- [{spec: {nodeSelector: {disk: ssd|hdd}}}]
- [{spec: {tolerations: [{key: team|spot, operator: Exists}]}}]
- - {spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
      {weight: "#5|#20|#80", preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}},
      {weight: 30, preference: {matchExpressions: [
        {key: topology.kubernetes.io/zone, operator: In, values: [$zone]}]}}]}}}}
- - {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
      {topologyKey: kubernetes.io/hostname, labelSelector: &own {matchLabels: {app: $app}}}]}}}}
- - {spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [&near
      {topologyKey: &key kubernetes.io/hostname|topology.kubernetes.io/zone,
       labelSelector: {matchLabels: {app: $other}}}]}}}}
- - {spec: {affinity: {podAffinity: &rather {preferredDuringSchedulingIgnoredDuringExecution: [
      {weight: "#2|#10|#50", podAffinityTerm: *near}]}}}}
- [{spec: {affinity: {podAntiAffinity: *rather}}}]
- [{spec: {initContainers: [{name: setup, image: busybox, resources: {requests: {cpu: 100m|3}}}]}}]
- [{spec: {initContainers: [{name: proxy, image: envoy, restartPolicy: Always, resources: {requests: {cpu: 100m|1}}}]}}]
- [{spec: {runtimeClassName: sandbox, overhead: {cpu: 250m, memory: 512Mi}}}]
- [{spec: {priorityClassName: polite, priority: 1000, preemptionPolicy: Never}}]
- [{spec: {topologySpreadConstraints: [
    {maxSkew: 1, topologyKey: *key, whenUnsatisfiable: DoNotSchedule, labelSelector: *own}]}}]
- [{spec: {topologySpreadConstraints: [{maxSkew: 3, topologyKey: topology.kubernetes.io/zone, minDomains: "#3|#4",
    whenUnsatisfiable: DoNotSchedule, labelSelector: *own}]}}]
- [{spec: {topologySpreadConstraints: [
    {maxSkew: 1, topologyKey: *key, whenUnsatisfiable: DoNotSchedule, labelSelector: *own,
     matchLabelKeys: [version]}]}}]
- - {metadata: {namespace: team, ownerReferences: null}, spec: {affinity: {podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: *own,
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}]}}}}
- [{spec: {resources: {requests: {cpu: 2|3, memory: 3Gi}}}}]
- [{metadata: {labels: {set: null}, ownerReferences: null}}]
- [{spec: {topologySpreadConstraints: [
    {maxSkew: 1, topologyKey: *key, whenUnsatisfiable: ScheduleAnyway, labelSelector: *own}]}}]
- [{spec: {containers: [{name: main, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]}}]
- [{spec: {containers: [{name: main, image: nginx, resources: {limits: {cpu: 500m, example.com/gpu: 1|2}}}]}}]
- [{spec: {volumes: [{name: data, iscsi: {iqn: "iqn.2020-01.com.example:one", lun: 1}}]}}]
- [{spec: {schedulingGates: [{name: example.com/later}]}}]
- - &claims {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: $self}}]}}
  - {kind: PersistentVolumeClaim, metadata: {name: $self}, spec: {
      accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: static}}
  - {kind: PersistentVolume, metadata: {name: $self}, status: {phase: Available}, spec: {
      accessModes: [ReadWriteOnce], capacity: {storage: $numberGi}, storageClassName: static, nodeAffinity: {required: {
        nodeSelectorTerms: [{matchExpressions: [
          {key: topology.kubernetes.io/zone, operator: In, values: [zone-0|zone-1]}]}]}}}}
- - *claims
  - {kind: PersistentVolumeClaim, metadata: {name: $self, annotations: {pv.kubernetes.io/bind-completed: "yes"}},
     spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: $self}}
  - {kind: PersistentVolume, metadata: {name: $self, labels: {topology.kubernetes.io/zone: $zone}}, spec: {
      accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: disks.example.com, volumeHandle: $self},
      claimRef: {namespace: default, name: $self}}}
- - {spec: {resourceClaims: [{name: card, resourceClaimName: $self}]}}
  - {kind: ResourceClaim, metadata: {name: $self}, spec: {devices: {requests: [{name: card, firstAvailable: [
      {name: fast, deviceClassName: fast}, {name: any, deviceClassName: any}]}]}}}
)";

}  // namespace kubeloop::simulator
