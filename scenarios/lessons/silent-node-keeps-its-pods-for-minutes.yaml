# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: silent-node-keeps-its-pods-for-minutes
  description: The pod of an unreachable node is Running for minutes, and then Terminating until the node is back.
  labels: {suite: lessons, topic: nodes}
spec:
  question: What does `kubectl get pods` show for a pod whose node has died, and for how long?
  answer: >-
    It shows Running for about six minutes: 50 seconds until the node is NotReady, and 5 more minutes of toleration.
    Then the pod is replaced, but shows Terminating until its node is back.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 3}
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
                - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3]}]}}
            containers: [{name: nginx, image: "nginx:1.27"}]
  - wait: {objects: pods, selector: app=web, condition: Ready, matches: {spec: {nodeName: node-3}}, count: {$gte: 1}, within: 60s}
  steps:
  - node: {stop: node-3}
  - wait:
      object: node/node-3
      shows: {STATUS: NotReady}
      matches: {status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, message: Kubelet stopped posting node status.}]}}
      notBefore: 40s
      within: 61s
  - wait: {objects: pods, selector: app=web, condition: Ready=False, shows: {STATUS: Running}, count: {$gte: 1}, within: 1s}
  - wait:
      object: node/node-3
      matches: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}}
      within: 10s
  - sleep: 4m
  - assert: {objects: pods, selector: app=web, shows: {STATUS: Running}, matches: {spec: {nodeName: node-3}}, count: 1}
  - wait: {objects: pods, selector: app=web, shows: {STATUS: Terminating}, count: {$gte: 1}, notBefore: 55s, within: 65s}
  - wait: {objects: pods, selector: app=web, condition: Ready, matches: {spec: {nodeName: {$ne: node-3}}}, count: {$gte: 1}, within: 10s}
  - sleep: 5m
  - assert: {objects: pods, selector: app=web, shows: {STATUS: Terminating}, matches: {spec: {nodeName: node-3}}, count: 1}
  - node: {start: node-3}
  - wait: {objects: nodes, condition: Ready, count: 3, within: 60s}
  - wait: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: {$exists: true}}}, count: 0, within: 60s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
