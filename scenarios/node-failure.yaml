# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: node-failure
  description: A node stops, and the pod of a Deployment is evicted and replaced on another node. Then the node starts again.
  labels: {suite: nodes, topic: nodes, featured: "true"}
spec:
  question: What happens to the pod of a Deployment when its node fails?
  answer: >-
    When the heartbeats stay away, the node is marked unreachable, and when the pod has tolerated that for 5 minutes (by
    default), it is evicted. Only then does the ReplicaSet create a new pod, which runs on another node.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster:
    nodes: 3
    realTimings:
      node-monitor-period: 500ms
      node-monitor-grace-period: 5s
      node-lease-renew-interval: 1s
      default-unreachable-toleration-seconds: 3s
      default-not-ready-toleration-seconds: 3s
  setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}}
            containers: [{name: nginx, image: "nginx:1.27"}]
  - wait: {objects: pods, selector: app=web, condition: Ready, matches: {spec: {nodeName: node-2}}, count: {$gte: 1}, within: 60s}
  - wait: {object: node/node-2, condition: Ready, matches: {spec: {taints: null}}, within: 30s}
  steps:
  - node: {stop: node-2}
  - wait: {object: node/node-2, condition: Ready=Unknown, within: 60s}
  - wait:
      object: node/node-2
      matches: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}}
      within: 15s
  - wait:
      object: node/node-2
      matches: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute}]}}
      within: 15s
  - wait: {objects: pods, selector: app=web, condition: DisruptionTarget, count: {$gte: 1}, within: 320s}
  - wait: {objects: pods, selector: app=web, condition: Ready, matches: {spec: {nodeName: {$ne: node-2}}}, count: {$gte: 1}, within: 60s}
  - node: {start: node-2}
  - wait: {object: node/node-2, condition: Ready, within: 60s}
  - wait: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: {$exists: true}}}, count: 0, within: 60s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
