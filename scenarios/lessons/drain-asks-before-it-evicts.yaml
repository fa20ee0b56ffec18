# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: drain-asks-before-it-evicts
  description: A node is cordoned, drained while a PDB limits evictions, and uncordoned.
  labels: {suite: lessons, topic: nodes, featured: "true"}
spec:
  question: Which of cordon, drain and uncordon move pods?
  answer: >-
    Only drain does: it evicts the pods, as fast as their PodDisruptionBudget allows. Cordon only keeps new pods away,
    and uncordon brings none back.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 2}
  setup:
  - apply:
      apiVersion: apps/v1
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
  - apply: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {object: pdb/default/web, expr: self.status.disruptionsAllowed == self.status.expectedPods - 1, within: 30s}
  steps:
  - name: kubectl cordon node-1
    patch: {object: node/node-1, with: {spec: {unschedulable: true}}}
  - wait: {object: node/node-1, shows: {STATUS: "Ready,SchedulingDisabled"}, matches: {spec: {taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}, within: 10s}
  - sleep: 1m
  - assert: {placement: {selector: app=web, on: node-1}}
  - drain: {node: node-1, within: 1m}
  - wait: {objects: pods, matches: {spec: {nodeName: node-1}}, count: 0, within: 1s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - name: kubectl uncordon node-1
    patch: {object: node/node-1, with: {spec: {unschedulable: null}}}
  - wait: {object: node/node-1, shows: {STATUS: Ready}, matches: {spec: {taints: null}}, within: 10s}
  - sleep: 10m
  - assert: {placement: {selector: app=web, on: node-2}}
