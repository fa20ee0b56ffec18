# yaml-language-server: $schema=../docs/scenario.schema.json
# Draining a node evicts its pods. A PodDisruptionBudget decides whether a pod may be evicted now; if it allows no
# disruption, the drain waits forever.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: drain-with-budget
  description: A node is drained with a PDB that allows one eviction at a time, and with one that allows none.
  labels: {suite: nodes}
spec:
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  steps:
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
  - wait: {objects: pods, selector: app=web, count: 3, condition: Ready, within: 60s}
  - wait: {object: pdb/default/web, matches: {status: {currentHealthy: 3, desiredHealthy: 3, expectedPods: 3, disruptionsAllowed: 0}}, within: 30s}
  - wait: {object: pdb/default/web, condition: DisruptionAllowed=False, within: 10s}
  - drain: {node: node-1, within: 11s, blocked: true}
  - assert: {object: node/node-1, matches: {spec: {unschedulable: true}}}
  - assert: {objects: pods, selector: app=web, count: 3, condition: Ready}
  - patch: {object: pdb/default/web, with: {spec: {minAvailable: 2}}}
  - wait: {object: pdb/default/web, matches: {status: {desiredHealthy: 2, disruptionsAllowed: 1}}, within: 30s}
  - drain: {node: node-1, within: 180s}
  - assert: {objects: pods, selector: app=web, count: 0, matches: {spec: {nodeName: node-1}}}
  - wait: {objects: pods, selector: app=web, count: 3, condition: Ready, within: 60s}
  - wait: {object: pdb/default/web, matches: {status: {currentHealthy: 3, disruptionsAllowed: 1}}, within: 30s}
  - patch: {object: node/node-1, with: {spec: {unschedulable: null}}}
  - wait: {object: node/node-1, matches: {spec: {taints: null}}, within: 30s}
