# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: node-autoscaling
  description: Pending pods get new nodes from the pool that suits them best, and the nodes go when they are not needed.
  labels: {suite: nodes, topic: scheduling}
spec:
  question: When does the cluster autoscaler add nodes, and when does it remove them?
  answer: >-
    It adds nodes when pods are Pending for lack of room, from the pool that wastes least. It removes a node that has
    not been needed for ten minutes.
  applyMode: kubectl
  seed: 1
  times: [virtual]
  cluster:
    nodePools:
    - {name: system, count: 1, capacity: {cpu: 2}}
    - {name: small, max: 5, bootTime: 90s, capacity: {cpu: 2, memory: 4Gi}}
    - {name: large, max: 5, bootTime: 90s, capacity: {cpu: 16, memory: 64Gi}}
  steps:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers: [{name: nginx, image: "nginx:1.27", resources: {requests: {cpu: 1500m, memory: 2Gi}}}]
  - wait: {object: deployment/default/web, rolledOut: true, within: 3m}
  - underFaults: false  # a pod of a failed node needs one more
    eventually: {objects: nodes, selector: kubeloop.dev/node-pool=small, count: 2}
  - scale: {object: deployment/default/web, replicas: 0}
  - wait: {objects: nodes, count: 1, notBefore: 10m, within: 12m}
