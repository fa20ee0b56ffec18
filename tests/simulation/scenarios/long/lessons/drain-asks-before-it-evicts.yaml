# Misunderstanding: cordon empties a node, and uncordon brings its pods back. Truth: cordon only keeps new pods away.
# A drain then evicts the pods one by one, as far as their PodDisruptionBudgets permit. Afterwards uncordon moves
# nothing back.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: drain-asks-before-it-evicts
  description: A node is cordoned, drained while a PDB limits evictions, and uncordoned.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 2}
  steps:
  - apply:
      inline:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              affinity:
                nodeAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}}
              containers: [{name: nginx, image: "nginx:1.27"}]
      - {apiVersion: v1, kind: Pod, metadata: {name: precious, labels: {app: precious}}, spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: "nginx:1.27"}]}}
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: precious}, spec: {minAvailable: 1, selector: {matchLabels: {app: precious}}}}
  - wait: {objects: pods, condition: Ready, count: 3, within: 60s}
  - wait: {object: pdb/default/precious, shows: {ALLOWED DISRUPTIONS: 0}, matches: {status: {currentHealthy: 1}}, within: 30s}
  - name: kubectl cordon node-1
    patch: {object: node/node-1, with: {spec: {unschedulable: true}}}
  - wait: {object: node/node-1, shows: {STATUS: "Ready,SchedulingDisabled"}, matches: {spec: {taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}, within: 10s}
  - sleep: 1m
  - name: cordon has moved nothing
    assert: {objects: pods, condition: Ready, matches: {spec: {nodeName: node-1}}, count: 3}
  - underFaults: false  # a pod that has become unready may be evicted until the budget's status has caught up
    delete: {object: pod/default/precious, evict: true}
    refused: {code: 429, message: Cannot evict pod as it would violate the pod's disruption budget.}
  - underFaults: false
    drain: {node: node-1, within: 1m, blocked: true, force: true}
  - assert: {object: pod/default/precious, condition: Ready}
  - delete: {object: pdb/default/precious}
  - drain: {node: node-1, within: 1m, force: true}
  - assert: {objects: pods, matches: {spec: {nodeName: node-1}}, count: 0}
  - wait: {objects: pods, selector: app=web, condition: Ready, matches: {spec: {nodeName: node-2}}, count: 2, within: 60s}
  - name: kubectl uncordon node-1
    patch: {object: node/node-1, with: {spec: {unschedulable: null}}}
  - wait: {object: node/node-1, shows: {STATUS: Ready}, matches: {spec: {taints: null}}, within: 10s}
  - sleep: 10m
  - assert: {objects: pods, selector: app=web, condition: Ready, matches: {spec: {nodeName: node-2}}, count: 2}
