# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: zone-failure-during-rollout
  description: All nodes of one of three zones stop in the middle of a rollout, which still completes.
  labels: {suite: nodes, topic: nodes}
spec:
  question: Does a rollout finish if a whole zone fails in the middle of it?
  answer: >-
    Yes, but late. It stalls until the pods on the unreachable nodes are evicted, 5 minutes later by default, and are
    replaced in the other zones.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster:
    nodePools:
    - {name: worker, count: 6, zones: [a, b, c], region: north}  # worker-2 and worker-5 are in zone b
    realTimings:
      node-monitor-period: 500ms
      node-monitor-grace-period: 5s
      node-lease-renew-interval: 1s
      default-unreachable-toleration-seconds: 3s
      default-not-ready-toleration-seconds: 3s
  setup:
  - wait: {objects: nodes, selector: topology.kubernetes.io/zone=b, count: 2, within: 5s}
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 6
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27", resources: {requests: {cpu: "1"}}}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - patch:
      object: deployment/default/web
      with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.29"}]}}}}
  - underFaults: false  # this state may be over before the step sees it
    wait: {objects: pods, selector: app=web, matches: {spec: {containers: [{image: "nginx:1.29"}]}}, count: {$gte: 3}, within: 30s}
  - name: zone b fails
    node: {stop: worker-2}
  - node: {stop: worker-5}
  - wait: {objects: nodes, selector: topology.kubernetes.io/zone=b, condition: Ready=Unknown, count: 2, within: 80s}
  - wait: {objects: nodes, selector: topology.kubernetes.io/zone=a, condition: Ready, count: 2, within: 5s}
  - wait: {object: deployment/default/web, expr: self.status.updatedReplicas == self.spec.replicas && self.status.availableReplicas == self.spec.replicas, within: 600s}
