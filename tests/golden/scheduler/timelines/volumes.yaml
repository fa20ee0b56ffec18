# Pods with volumes: what the scheduler writes before it binds them, and which events wake them. The steps play the
# volume binder and the provisioner. tests/scheduler/timelines_test.cpp explains them.
parts:
- &by-hand {provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
- &on-demand {provisioner: disks.example.com, volumeBindingMode: WaitForFirstConsumer}
- &claim {spec: {storageClassName: s, accessModes: [ReadWriteOnce], resources: &size {requests: {storage: 1Gi}}}}
- &volume {spec: {storageClassName: s, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: disks.example.com, volumeHandle: v}}}
- &user-of-c {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}}
- &user-of-d {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: d}}]}}
- &pod {create: {pods/p: *user-of-c}}
- &pair {create: {persistentvolumeclaims/c: *claim, persistentvolumes/v: *volume}}
- &bind
  patch:
    persistentvolumes/v: {spec: {claimRef: {namespace: default, name: c}}}
    persistentvolumeclaims/c: {metadata: {annotations: {pv.kubernetes.io/bind-completed: "yes"}}, spec: {volumeName: v}}
- &provisioning {create: {storageclasses/s: *on-demand, persistentvolumeclaims/c: *claim}}
- &selected {has: {persistentvolumeclaims/c: '"volume.kubernetes.io/selected-node":"n1"'}}
- &room-for-one {create: {csinodes/n1: {spec: {drivers: [{name: disks.example.com, nodeID: n1, allocatable: {count: 1}}]}}}}
- &one-in-use {create: {persistentvolumeclaims/d: *claim, pods/a: {spec: {nodeName: n1, volumes: [{name: v, persistentVolumeClaim: {claimName: d}}]}}}}
- &over-limit {has: {pods/p: exceed max volume count}}
- &zone-a {metadata: {labels: {topology.kubernetes.io/zone: a}}}
- &zone-b {metadata: {labels: {topology.kubernetes.io/zone: b}}}
- &apart {patch: {nodes/n1: *zone-a, persistentvolumes/v: *zone-b}}
- &disk {spec: {volumes: [{name: v, gcePersistentDisk: {pdName: one}}]}}
- &waits {bound: {pods/p: ""}}
- &on-n1 {bound: {pods/p: n1}}
timelines:
  the claim is created, and then bound: [*pod, has: {pods/p: not found}, *pair, has: {pods/p: unbound immediate}, *bind, *on-n1]
  the class is created: [create: {persistentvolumeclaims/c: *claim}, *pod, create: {storageclasses/s: *on-demand}, *selected]
  the pod waits for the provisioner: [*provisioning, *pod, *selected, *waits, create: {persistentvolumes/v: *volume}, *bind, *on-n1]
  the provisioner gives up, and is asked again:
  - *provisioning
  - *pod
  - patch: {persistentvolumeclaims/c: {metadata: {annotations: null}}}
  - has: {pods/p: "binding volumes: provisioning failed for PVC"}
  - *selected
  the provisioner never answers: [*provisioning, *pod, lacks: {pods/p: deadline}, sleep: {seconds: 600}, has: {pods/p: context deadline exceeded}]
  a free volume appears, and only the first of two pods gets it:
  - create: {storageclasses/s: *by-hand, persistentvolumeclaims/c: *claim, persistentvolumeclaims/d: *claim}
  - create: {pods/p: *user-of-c, pods/q: *user-of-d}
  - create: {persistentvolumes/v: *volume}
  - has: {persistentvolumes/v: '"name":"c"', pods/q: didn't find available persistent volumes}
  - has: {persistentvolumes/v: bound-by-controller}
  - lacks: {events: PreBind}
  - *waits
  - *bind
  - *on-n1
  the driver reports capacity:
  - *provisioning
  - create: {csidrivers/disks.example.com: {spec: {storageCapacity: true}}}
  - *pod
  - has: {pods/p: enough free storage}
  - create: {csistoragecapacities/all: {storageClassName: s, capacity: 5Gi, nodeTopology: {}}}
  - *selected
  the node gets the label that the volume needs:
  - *pair
  - *bind
  - patch: {persistentvolumes/v: {spec: {nodeAffinity: {required: {nodeSelectorTerms: [matchExpressions: [{key: disk, operator: Exists}]]}}}}}
  - *pod
  - *waits
  - patch: {nodes/n1: {metadata: {labels: {disk: ssd}}}}
  - *on-n1
  zone, the node's label changes: [*pair, *bind, *apart, *pod, has: {pods/p: volume zone}, patch: {nodes/n1: *zone-b}, *on-n1]
  zone, the volume's label changes: [*pair, *bind, *apart, *pod, *waits, patch: {persistentvolumes/v: *zone-a}, *on-n1]
  limit, a pod is deleted: [*provisioning, *room-for-one, *one-in-use, *pod, *over-limit, delete: {pods/a: 0}, *selected]
  limit, it is lifted: [*provisioning, *room-for-one, *one-in-use, *pod, *over-limit, delete: {csinodes/n1: 0}, *selected]
  limit, a volume is detached:
  - *provisioning
  - *room-for-one
  - create: {persistentvolumes/v: *volume, volumeattachments/v: {spec: {attacher: disks.example.com, nodeName: n1, source: {persistentVolumeName: v}}}}
  - *pod
  - *over-limit
  - delete: {volumeattachments/v: 0}
  - has: {persistentvolumes/v: claimRef}
  the user of a disk is deleted: [create: {pods/a: *disk, pods/p: *disk}, has: {pods/p: no available disk}, delete: {pods/a: 0}, *on-n1]
  the user of a ReadWriteOncePod claim is deleted:
  - create: {persistentvolumeclaims/c: {spec: {accessModes: [ReadWriteOncePod], resources: *size}}, persistentvolumes/v: *volume}
  - *bind
  - create: {pods/a: *user-of-c, pods/p: *user-of-c}
  - has: {pods/p: already in-use}
  - delete: {pods/a: 0}
  - *on-n1
