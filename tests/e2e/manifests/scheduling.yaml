# Where pods run, and which of them first.
# A class for important pods, and one that never takes the place of others.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: important}
value: 100000
description: for what customers see
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: patient}
value: 1000
preemptionPolicy: Never
---
apiVersion: v1
kind: Pod
metadata: {name: with-priority}
spec:
  priorityClassName: important
  containers: [{name: main, image: "nginx:1.27"}]
---
# A node that is added by hand.
apiVersion: v1
kind: Node
metadata: {name: special, labels: {disk: fast, topology.kubernetes.io/zone: a}}
spec: {podCIDR: 10.200.0.0/24, podCIDRs: [10.200.0.0/24], providerID: example://special}
---
# Tolerations: the pod may run on nodes with these taints.
apiVersion: v1
kind: Pod
metadata: {name: tolerations}
spec:
  tolerations:
  - {key: dedicated, operator: Equal, value: batch, effect: NoSchedule}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
  containers: [{name: main, image: "nginx:1.27"}]
---
# Only nodes with this label.
apiVersion: v1
kind: Pod
metadata: {name: node-selector}
spec:
  nodeSelector: {disk: fast}
  containers: [{name: main, image: "nginx:1.27"}]
---
# A node that is chosen by hand.
apiVersion: v1
kind: Pod
metadata: {name: node-name}
spec:
  nodeName: special
  containers: [{name: main, image: "nginx:1.27"}]
---
# Nodes that it must have, and nodes that it would like.
apiVersion: v1
kind: Pod
metadata: {name: node-affinity}
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a, b]}]
        - matchFields: [{key: metadata.name, operator: In, values: [special]}]
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 10, preference: {matchExpressions: [{key: cores, operator: Gt, values: ["7"]}]}}
  containers: [{name: main, image: "nginx:1.27"}]
---
# Near the cache.
apiVersion: v1
kind: Pod
metadata: {name: pod-affinity}
spec:
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector: {matchLabels: {app: cache}}
        namespaceSelector: {}
        topologyKey: kubernetes.io/hostname
  containers: [{name: main, image: "nginx:1.27"}]
---
# Away from others of the same app.
apiVersion: v1
kind: Pod
metadata: {name: pod-anti-affinity, labels: {app: store}}
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: topology.kubernetes.io/zone
          labelSelector: {matchExpressions: [{key: app, operator: In, values: [store]}]}
          matchLabelKeys: [pod-template-hash]
  containers: [{name: main, image: "nginx:1.27"}]
---
# The same number in each zone.
apiVersion: v1
kind: Pod
metadata: {name: topology-spread, labels: {app: spread}}
spec:
  topologySpreadConstraints:
  - maxSkew: 1
    minDomains: 2
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector: {matchLabels: {app: spread}}
    nodeTaintsPolicy: Honor
  containers: [{name: main, image: "nginx:1.27"}]
---
# Another scheduler.
apiVersion: v1
kind: Pod
metadata: {name: own-scheduler}
spec:
  schedulerName: my-scheduler
  containers: [{name: main, image: "nginx:1.27"}]
---
# Not scheduled before another program removes the gate.
apiVersion: v1
kind: Pod
metadata: {name: scheduling-gate}
spec:
  schedulingGates: [{name: example.com/quota-checked}]
  containers: [{name: main, image: "nginx:1.27"}]
---
# Another runtime, which needs resources itself.
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: sandboxed
overhead: {podFixed: {cpu: 250m, memory: 120Mi}}
scheduling: {nodeSelector: {runtime: sandbox}, tolerations: [{key: runtime, operator: Exists}]}
---
# A class of devices, a claim for one, and a pod that uses a claim of its own.
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu}
spec: {selectors: [{cel: {expression: 'device.driver == "gpu.example.com"'}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: one-gpu}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu, allocationMode: ExactCount, count: 1}}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu-each}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu, allocationMode: All}}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: device}
spec:
  resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu-each}]
  containers: [{name: main, image: "nginx:1.27", resources: {claims: [{name: gpu}]}}]
---
# What a driver offers on one node.
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: special-gpus}
spec:
  driver: gpu.example.com
  nodeName: special
  pool: {name: special, generation: 1, resourceSliceCount: 1}
  devices: [{name: gpu-0, attributes: {model: {string: A1}}, capacity: {memory: {value: 16Gi}}}]
