# Queueing hints: a plugin rejects the pod p, and then the one event happens that makes it fit.
# tests/scheduler/timelines_test.cpp explains the steps.
parts:
- &big [{name: c, image: i, resources: {requests: {cpu: "3"}}}]
- &port [{name: c, image: i, ports: [{containerPort: 80, hostPort: 80}]}]
- &web {labels: {app: web}}
- &db {labels: {app: db}}
- &zone-b {metadata: {labels: {zone: b}}}
- &taints {taints: [{key: t, effect: NoSchedule}]}
- &tolerant
  spec:
    tolerations:
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
    - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
    - {operator: Exists}
- &near-web {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app: web}}}]}
- &web-on-n1 {metadata: *web, spec: {nodeName: n1}}
# The zone a has one pod too many, and the only node of the zone b is tainted.
- &skew
  create:
    nodes/n2: {metadata: {labels: {zone: b}}, spec: *taints}
    pods/a: *web-on-n1
    pods/p:
      metadata: *web
      spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}
- &skewed {has: {pods/p: topology spread}}
- &full {create: {pods/a: {spec: {containers: *big}}, pods/p: {spec: {containers: *big}}}}
- &no-cpu {has: {pods/p: Insufficient cpu}}
- &avoiding {create: {pods/a: *web-on-n1, pods/p: {spec: {affinity: {podAntiAffinity: *near-web}}}}}
- &avoided {create: {pods/a: {spec: {nodeName: n1, affinity: {podAntiAffinity: *near-web}}}, pods/p: {metadata: *web}}}
- &repelled {has: {pods/p: anti-affinity rules}}
- &seeking {create: {pods/p: {spec: {affinity: {podAffinity: *near-web}}}}}
- &lonely {has: {pods/p: pod affinity rules}}
- &plain {create: {pods/p: {}}}
- &waits {bound: {pods/p: ""}}
- &a-goes {delete: {pods/a: 0}}
- &on-n1 {bound: {pods/p: n1}}
- &on-n2 {bound: {pods/p: n2}}
timelines:
  no nodes, one is added: [delete: {nodes/n1: 0}, *plain, *waits, create: {nodes/n2: {}}, *on-n2]
  gates are removed: [create: {pods/p: {spec: {schedulingGates: [name: g]}}}, *waits, patch: {pods/p: {spec: {schedulingGates: null}}}, *on-n1]
  cordon is lifted: [patch: {nodes/n1: {spec: {unschedulable: true}}}, *plain, *waits, patch: {nodes/n1: {spec: {unschedulable: false}}}, *on-n1]
  cordon is tolerated: [patch: {nodes/n1: {spec: {unschedulable: true}}}, *plain, *waits, patch: {pods/p: *tolerant}, *on-n1]
  cordon, a node is added: [patch: {nodes/n1: {spec: {unschedulable: true}}}, *plain, create: {nodes/n2: {}}, *on-n2]
  taint is removed: [patch: {nodes/n1: {spec: *taints}}, *plain, *waits, patch: {nodes/n1: {spec: {taints: null}}}, *on-n1]
  taint is tolerated: [patch: {nodes/n1: {spec: *taints}}, *plain, *waits, patch: {pods/p: *tolerant}, *on-n1]
  selector, the node gets the label: [create: {pods/p: {spec: {nodeSelector: {zone: b}}}}, *waits, patch: {nodes/n1: *zone-b}, *on-n1]
  selector, a node is added: [create: {pods/p: {spec: {nodeSelector: {zone: b}}}}, create: {nodes/n2: *zone-b}, *on-n2]
  port is freed: [create: {pods/a: {spec: {containers: *port}}, pods/p: {spec: {containers: *port}}}, *waits, *a-goes, *on-n1]
  port, a node is added: [create: {pods/a: {spec: {containers: *port}}, pods/p: {spec: {containers: *port}}}, create: {nodes/n2: {}}, *on-n2]
  cpu, a pod is deleted: [*full, *no-cpu, *a-goes, *on-n1]
  cpu, a pod ends: [*full, *no-cpu, patch: {pods/a/status: {status: {phase: Succeeded}}}, *on-n1]
  cpu, a pod shrinks: [*full, *no-cpu, patch: {pods/a/resize: &small {spec: {containers: [{name: c, image: i, resources: {requests: {cpu: "1"}}}]}}}, *on-n1]
  cpu, the pod itself shrinks: [*full, *no-cpu, patch: {pods/p/resize: *small}, *on-n1]
  cpu, the node grows: [*full, *no-cpu, patch: {nodes/n1/status: {status: {allocatable: {cpu: "6"}}}}, *on-n1]
  cpu, a node is added: [*full, *no-cpu, create: {nodes/n2: {}}, *on-n2]
  spread, a pod is deleted: [*skew, *skewed, *a-goes, *on-n1]
  spread, a pod begins to terminate: [*skew, *skewed, delete: {pods/a: 30}, *on-n1]
  spread, a pod loses its label: [*skew, *skewed, patch: {pods/a: {metadata: *db}}, *on-n1]
  spread, the pod itself loses its label: [*skew, *skewed, patch: {pods/p: {metadata: *db}}, *on-n1]
  spread, the other zone gets a pod: [*skew, *skewed, create: {pods/b: {metadata: *web, spec: {nodeName: n2}}}, *on-n1]
  spread, the other zone gets a node: [*skew, *skewed, create: {nodes/n3: *zone-b}, bound: {pods/p: n3}]
  spread, the other zone is deleted: [*skew, *skewed, delete: {nodes/n2: 0}, *on-n1]
  spread, the zones are joined: [*skew, *skewed, patch: {nodes/n1: *zone-b}, *on-n1]
  spread by default, the service is deleted:
  - restart:
      scheduler: {args: {PodTopologySpread: {defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]}}}
  - create: {services/web: {spec: {selector: {app: web}, ports: [port: 80]}}}
  - create: {pods/p: {metadata: *web}}
  - *skewed
  - delete: {services/web: 0}
  - *on-n1
  affinity, the companion is scheduled: [*seeking, *lonely, create: {pods/a: {metadata: *web}}, *on-n1]
  affinity, a pod gets the label: [create: {pods/a: {}}, *seeking, *lonely, patch: {pods/a: {metadata: *web}}, *on-n1]
  affinity, the pod becomes its own companion: [*seeking, *lonely, patch: {pods/p: {metadata: *web}}, *on-n1]
  affinity, the last of its kind is deleted:
  - create: {nodes/n2: {metadata: {labels: {zone: b}}, spec: *taints}, pods/a: {metadata: *web, spec: {nodeName: n2}}}
  - create: {pods/p: {metadata: *web, spec: {affinity: {podAffinity: *near-web}}}}
  - *lonely
  - *a-goes
  - *on-n1
  affinity, the namespace gets the label:
  - create:
      pods/a: *web-on-n1
      pods/p:
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {}, namespaceSelector: {matchLabels: {app: db}}}]
  - *lonely
  - patch: {namespaces/default: {metadata: *db}}
  - *on-n1
  anti-affinity, the other pod is deleted: [*avoiding, *repelled, *a-goes, *on-n1]
  anti-affinity, the other pod loses its label: [*avoiding, *repelled, patch: {pods/a: {metadata: *db}}, *on-n1]
  anti-affinity, a node is added: [*avoiding, *repelled, create: {nodes/n2: *zone-b}, *on-n2]
  anti-affinity, the node loses its zone: [*avoiding, *repelled, patch: {nodes/n1: {metadata: {labels: {zone: null}}}}, *on-n1]
  anti-affinity, the other pod's node is deleted: [create: {nodes/n2: {metadata: {labels: {zone: a}}}}, *avoiding, *repelled, delete: {nodes/n1: 0}, *on-n2]
  anti-affinity of a running pod, which is deleted: [*avoided, *repelled, *a-goes, *on-n1]
  anti-affinity of a running pod, the pod changes its label: [*avoided, *repelled, patch: {pods/p: {metadata: *db}}, *on-n1]
