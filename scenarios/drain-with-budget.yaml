# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: drain-with-budget
  description: A PDB that allows no disruption blocks a drain, until it is changed to allow one.
  labels: {suite: nodes, topic: nodes, featured: "true"}
spec:
  question: Why does `kubectl drain` hang, and what lets it finish?
  answer: >-
    The API server refuses an eviction that would leave fewer healthy pods than the PodDisruptionBudget requires, and
    the drain keeps trying. It finishes once the budget allows a disruption.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  setup:
  - apply:
      inline:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: web}
        spec: {minAvailable: 3, selector: {matchLabels: {app: web}}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {object: pdb/default/web, expr: self.status.currentHealthy > 0 && self.status.currentHealthy == self.status.expectedPods, within: 30s}
  - eventually: {object: pdb/default/web, condition: DisruptionAllowed=False, matches: {status: {desiredHealthy: 3, disruptionsAllowed: 0}}}
  steps:
  - drain: {node: node-1, within: 11s, blocked: true}
  - wait: {object: node/node-1, matches: {spec: {unschedulable: true}}, within: 5s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 5s}
  - patch: {object: pdb/default/web, with: {spec: {minAvailable: 2}}}
  - wait: {object: pdb/default/web, matches: {status: {desiredHealthy: 2}}, expr: &spare self.status.disruptionsAllowed == self.status.expectedPods - 2, within: 30s}
  - drain: {node: node-1, within: 180s}
  - wait: {objects: pods, selector: app=web, count: 0, matches: {spec: {nodeName: node-1}}, within: 5s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {object: pdb/default/web, expr: *spare, within: 30s}
